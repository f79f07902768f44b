/** Imitates the browsers' rules for sound and capture. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { CallMedia } from "../platform/call-port.ts";
import { newCallMedia } from "./call-media.ts";

let isGesture: boolean;
let isCapturing: boolean;
let players: SafariAudio[];
let screenError: DOMException;

class SafariAudio {
  srcObject: unknown = null;
  paused = true;
  sinkId = "";

  constructor() {
    players.push(this);
  }

  async play(): Promise<void> {
    if (!isGesture && !isCapturing) throw new DOMException("", "NotAllowedError");
    this.paused = false;
  }

  async setSinkId(id: string): Promise<void> {
    if (!isGesture) throw new DOMException("", "NotAllowedError");
    this.sinkId = id;
  }
}

class Peer {
  ontrack: ((event: { track: { kind: string } }) => void) | undefined;
  createDataChannel = (): object => ({});
  getTransceivers = (): [] => [];
  createAnswer = async (): Promise<object> => ({});
  setLocalDescription = async (): Promise<void> => {};
  setRemoteDescription = async (): Promise<void> => this.ontrack?.({ track: { kind: "audio" } });
}

beforeEach(() => {
  [isGesture, isCapturing, players] = [false, false, []];
  const track = Object.assign(new EventTarget(), { getSettings: () => ({}) });
  vi.stubGlobal("Audio", SafariAudio);
  vi.stubGlobal("MediaStream", Object);
  vi.stubGlobal("RTCPeerConnection", Peer);
  vi.stubGlobal("navigator", {
    mediaDevices: {
      getDisplayMedia: () => Promise.reject(screenError),
      async getUserMedia() {
        isCapturing = true;
        return { getTracks: () => [track] };
      },
    },
  });
});
afterEach(() => void vi.unstubAllGlobals());

const inUse = (): SafariAudio[] => players.filter(({ srcObject }) => srcObject !== null);

function press<T>(action: () => T): T {
  isGesture = true;
  const result = action();
  isGesture = false;
  return result;
}

async function addParticipant(media: CallMedia): Promise<void> {
  const ignore = (): void => {};
  const connection = media.connect({
    settings: async () => ({ iceServers: [], iceTransportPolicy: "all" }),
    onDescribed: ignore,
    onCandidate: ignore,
    onConnected: ignore,
    onMessage: ignore,
  });
  const count = inUse().length;
  connection.follow({
    isOfferer: false,
    attempt: 1,
    round: 0,
    remote: { sdp: "", candidates: [] },
  });
  await vi.waitUntil(() => inUse().length > count);
}

it.each([
  ["presses the button for it", async (media: CallMedia) => press(() => media.startSound())],
  ["turns the microphone on", (media: CallMedia) => media.setMuted(false)],
])("reports blocked sound, and starts it when the user %s", async (_, act) => {
  const media = newCallMedia();
  await addParticipant(media);
  await expect.poll(() => media.state.get().isSoundBlocked).toBe(true);
  await act(media);
  await expect.poll(() => media.state.get().isSoundBlocked).toBe(false);
  expect(inUse().map(({ paused }) => paused)).toEqual([false]);
});

it("plays a later participant on the chosen speaker", async () => {
  const media = newCallMedia();
  await addParticipant(media);
  await press(() => media.chooseDevice("audiooutput", "headset"));
  await addParticipant(media);
  expect(inUse().map(({ sinkId }) => sinkId)).toEqual(["headset", "headset"]);
});

it("does not show a speaker as chosen if the browser refuses it", async () => {
  const media = newCallMedia();
  await expect(media.chooseDevice("audiooutput", "headset")).rejects.toThrow(DOMException);
  expect(media.state.get().devices).toEqual({});
});

it.each([
  ["Permission denied by system", { source: "screen", reason: "system" }],
  ["Permission denied", undefined],
])("reports the screen error %j as the problem %j", async (message, problem) => {
  screenError = new DOMException(message, "NotAllowedError");
  const media = newCallMedia();
  await media.setVideo("screen");
  expect(media.state.get().problem).toEqual(problem);
});
