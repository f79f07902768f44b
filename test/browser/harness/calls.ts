/** Gives each device a tone for a microphone, and measures what its call connections receive. */
import { type Browser, type BrowserContextOptions, expect, type Page } from "@playwright/test";
import { type DeviceTab, openTab } from "./device.ts";
import type { Person } from "./people.ts";

export interface CallProbe {
  /** The loudest frequency of each playing track that is not silent, to the nearest 100 Hz. */
  tones(): number[];
  /** The `inbound-rtp` video statistics of each open connection. */
  videos(): Promise<{ readonly framesDecoded?: number; readonly frameWidth?: number }[]>;
  /** The connections of calls, without those that sync. */
  connections(): RTCPeerConnection[];
  readonly tracks: MediaStreamTrack[];
  isRefused: boolean;
}

declare const callProbe: CallProbe;

/** Runs in the page. Chromium's mock microphone is the same for all of a browser's contexts. */
export function installProbe(hertz: number) {
  const peers: RTCPeerConnection[] = [];
  const players = new Map<HTMLMediaElement, AnalyserNode>();
  let context: AudioContext | undefined;
  const probe: CallProbe = {
    tracks: [],
    isRefused: false,
    connections: () =>
      peers.filter((peer) => peer.getConfiguration().bundlePolicy === "max-bundle"),
    tones: () =>
      [...players]
        .filter(([player]) => player.srcObject !== null && !player.paused)
        .flatMap(([, analyser]) => {
          const levels = new Float32Array(analyser.frequencyBinCount);
          analyser.getFloatFrequencyData(levels);
          const loudest = Math.max(...levels);
          const peak = (levels.indexOf(loudest) * analyser.context.sampleRate) / analyser.fftSize;
          return loudest > -70 ? Math.round(peak / 100) * 100 : [];
        })
        .sort((a, b) => a - b),
    async videos() {
      const open = probe.connections().filter((peer) => peer.connectionState === "connected");
      const reports = await Promise.all(open.map((peer) => peer.getStats()));
      return reports.flatMap((report) =>
        ([...report.values()] as RTCInboundRtpStreamStats[]).filter(
          ({ type, kind }) => type === "inbound-rtp" && kind === "video",
        ),
      );
    },
  };
  globalThis.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(configuration?: RTCConfiguration) {
      super(configuration);
      peers.push(this);
    }
  };
  const { mediaDevices } = navigator;
  const getUserMedia = mediaDevices.getUserMedia.bind(mediaDevices);
  const getDisplayMedia = mediaDevices.getDisplayMedia.bind(mediaDevices);
  const noted = (stream: MediaStream) => {
    probe.tracks.push(...stream.getTracks());
    return stream;
  };
  mediaDevices.getDisplayMedia = async () =>
    noted(await getDisplayMedia({ video: { width: 320, frameRate: 5 } }));
  mediaDevices.getUserMedia = async ({ video } = {}) => {
    if (probe.isRefused) throw new DOMException("Permission denied", "NotAllowedError");
    // Small pictures leave processor time for the other tests.
    if (video)
      return noted(await getUserMedia({ video: { width: 160, height: 120, frameRate: 5 } }));
    context ??= new AudioContext();
    const oscillator = new OscillatorNode(context, { frequency: hertz });
    const microphone = context.createMediaStreamDestination();
    oscillator.connect(new GainNode(context, { gain: 0.3 })).connect(microphone);
    oscillator.start();
    return noted(microphone.stream);
  };
  // oxlint-disable-next-line typescript/unbound-method -- it is called with its element below
  const { play } = HTMLMediaElement.prototype;
  HTMLMediaElement.prototype.play = function () {
    if (this.srcObject instanceof MediaStream && this.srcObject.getAudioTracks().length > 0) {
      context ??= new AudioContext();
      const analyser = new AnalyserNode(context, { smoothingTimeConstant: 0 });
      context.createMediaStreamSource(this.srcObject).connect(analyser);
      players.set(this, analyser);
    }
    return play.call(this);
  };
  Object.assign(globalThis, { callProbe: probe });
}

/** A new device with WebRTC, whose user has only entered a name. */
export async function arriveWithTone(
  browser: Browser,
  origin: string,
  name: string,
  hertz: number,
  options: BrowserContextOptions = {},
): Promise<Person> {
  const context = await browser.newContext(options);
  await context.addInitScript(installProbe, hertz);
  const tab = await openTab(context, origin);
  await tab.introduce(name);
  return { context, tab };
}

export const press = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name, exact: true }).last().click();

export async function startCall({ page }: DeviceTab, kind: "Voice call" | "Video call") {
  await press(page, "Start a call");
  await page.getByRole("menuitem", { name: kind }).click();
}

export const expectTones = ({ page }: DeviceTab, ...hertz: number[]) =>
  expect.poll(() => page.evaluate(() => callProbe.tones()), { timeout: 60_000 }).toEqual(hertz);

/** Waits until that many connections decode further frames. */
export async function expectVideos({ page }: DeviceTab, count: number) {
  const frames = async () =>
    (await page.evaluate(() => callProbe.videos())).map(({ framesDecoded = 0 }) => framesDecoded);
  const before = await frames();
  await expect
    .poll(async () => (await frames()).filter((now, at) => now > (before[at] ?? 0) + 1).length)
    .toBe(count);
}

/** The numbers of captured tracks and call connections that have not ended. */
export const inUse = ({ page }: DeviceTab) =>
  page.evaluate(() => ({
    tracks: callProbe.tracks.filter(({ readyState }) => readyState === "live").length,
    connections: callProbe.connections().filter((peer) => peer.signalingState !== "closed").length,
  }));
