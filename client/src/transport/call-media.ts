/** Captures a call's microphone, camera and screen in a browser, and feeds them to its connections. */
import type { VideoSource } from "@skein/shared/protocol/call-signal.ts";
import type {
  CallConnection,
  CallMedia,
  CaptureProblem,
  CaptureState,
  ConnectionHost,
  DeviceKind,
  MediaDevice,
} from "../platform/call-port.ts";
import { Cell } from "../platform/observable.ts";
import { BrowserCallConnection } from "./call-connection.ts";
import { CallPlayers } from "./call-players.ts";

/** The upload that all copies of the video share. Browsers lower it further if the network needs that. */
const uploadBitsPerSecond = 1_800_000;
const cameraBitsPerSecondMax = 800_000;
const cameraSize = { width: { ideal: 640 }, height: { ideal: 480 }, frameRate: { ideal: 24 } };
const screenSize = { width: { max: 1_920 }, height: { max: 1_200 }, frameRate: { max: 15 } };

export const newCallMedia = (): CallMedia => new BrowserCallMedia();

class BrowserCallMedia implements CallMedia {
  readonly state = new Cell<CaptureState>({
    isMuted: true,
    video: "off",
    preview: undefined,
    devices: {},
    problem: undefined,
  });
  readonly #connections = new Set<BrowserCallConnection>();
  readonly #players = new CallPlayers((isSoundBlocked) => {
    if (isSoundBlocked !== (this.state.get().isSoundBlocked ?? false))
      this.#publish({ isSoundBlocked });
  });
  readonly #tracks: Partial<Record<"audio" | "video", MediaStreamTrack | undefined>> = {};
  /** Counts the user's commands. A capture that a later command has overtaken is discarded. */
  readonly #commands = { audio: 0, video: 0 };
  readonly #chosen: Partial<Record<DeviceKind, string>> = {};
  #isClosed = false;

  async setMuted(isMuted: boolean): Promise<void> {
    this.#commands.audio++;
    if (!isMuted && this.#tracks.audio === undefined && !(await this.#capture("microphone")))
      return;
    this.#publish({ isMuted });
  }

  async setVideo(source: VideoSource): Promise<void> {
    this.#commands.video++;
    if (source === "off") this.#replace("video", undefined);
    else if (!(await this.#capture(source))) return;
    this.#publishVideo(source);
  }

  startSound(): void {
    this.#players.resume();
  }

  async listDevices(): Promise<readonly MediaDevice[]> {
    const canChooseOutput = "setSinkId" in HTMLMediaElement.prototype;
    return (await navigator.mediaDevices.enumerateDevices())
      .filter(
        ({ kind, deviceId }) => deviceId !== "" && (kind !== "audiooutput" || canChooseOutput),
      )
      .map(({ kind, deviceId, label }) => ({ kind, id: deviceId, label }));
  }

  async chooseDevice(kind: DeviceKind, id: string): Promise<void> {
    if (kind === "audiooutput") await this.#players.chooseSpeaker(id);
    this.#chosen[kind] = id;
    this.#publish({ devices: { ...this.state.get().devices, [kind]: id } });
    // Phones cannot open a second camera or microphone while the first is in use.
    if (kind === "audioinput") await this.#reopenMicrophone();
    if (kind !== "videoinput" || this.state.get().video !== "camera") return;
    await this.setVideo("off");
    await this.setVideo("camera");
  }

  connect(host: ConnectionHost): CallConnection {
    const connection: BrowserCallConnection = new BrowserCallConnection(host, this.#players, () => {
      this.#connections.delete(connection);
      this.#feed();
    });
    this.#connections.add(connection);
    this.#feed();
    return connection;
  }

  close(): void {
    this.#isClosed = true;
    this.#replace("audio", undefined);
    this.#replace("video", undefined);
  }

  /** Returns false if it failed or was overtaken. */
  async #capture(source: CaptureProblem["source"]): Promise<boolean> {
    if (this.#isClosed) return false;
    const kind = source === "microphone" ? "audio" : "video";
    const command = this.#commands[kind];
    const isWanted = (): boolean => !this.#isClosed && command === this.#commands[kind];
    let track: MediaStreamTrack | undefined;
    try {
      [track] = (await this.#request(source)).getTracks();
    } catch (error) {
      const reason = reasonOf(error);
      // Closing the browser's list of screens counts as a refusal, but is no problem.
      const isCancelled = source === "screen" && reason === "refused";
      if (isWanted() && !isCancelled) this.#publish({ problem: { source, reason } });
      return false;
    }
    if (track === undefined || !isWanted()) {
      track?.stop();
      return false;
    }
    // On a slow network, text needs its resolution more than its frame rate.
    if (source === "screen") track.contentHint = "detail";
    track.addEventListener("ended", () => this.#onEnded(source));
    this.#replace(kind, track);
    this.#players.resume();
    const { devices, problem } = this.state.get();
    const { deviceId } = track.getSettings();
    this.#publish({
      problem: problem?.source === source ? undefined : problem,
      devices: source === "screen" ? devices : { ...devices, [`${kind}input`]: deviceId },
    });
    return true;
  }

  #request(source: CaptureProblem["source"]): Promise<MediaStream> {
    const { mediaDevices } = navigator;
    if (source === "screen") return mediaDevices.getDisplayMedia({ video: screenSize });
    const id = this.#chosen[source === "camera" ? "videoinput" : "audioinput"];
    const device = id === undefined ? {} : { deviceId: { exact: id } };
    if (source === "microphone") return mediaDevices.getUserMedia({ audio: device });
    const facing = id === undefined ? { facingMode: "user" } : {};
    return mediaDevices.getUserMedia({ video: { ...cameraSize, ...facing, ...device } });
  }

  /** The device was unplugged, or the user stopped sharing in the browser's own bar. */
  #onEnded(source: CaptureProblem["source"]): void {
    if (source === "microphone") {
      delete this.#chosen.audioinput;
      void this.#reopenMicrophone();
      return;
    }
    if (source === "camera") delete this.#chosen.videoinput;
    void this.setVideo("off");
  }

  async #reopenMicrophone(): Promise<void> {
    this.#commands.audio++;
    this.#replace("audio", undefined);
    if (this.state.get().isMuted) return;
    await this.#capture("microphone");
    if (this.#tracks.audio === undefined) this.#publish({ isMuted: true });
  }

  #replace(kind: "audio" | "video", track: MediaStreamTrack | undefined): void {
    this.#tracks[kind]?.stop();
    this.#tracks[kind] = track;
  }

  #publishVideo(video: VideoSource): void {
    const track = this.#tracks.video;
    this.#publish({ video, preview: track && new MediaStream([track]) });
  }

  #publish(change: Partial<CaptureState>): void {
    const state = { ...this.state.get(), ...change };
    if (this.#tracks.audio !== undefined) this.#tracks.audio.enabled = !state.isMuted;
    this.state.set(state);
    this.#feed();
  }

  #feed(): void {
    const isScreen = this.state.get().video === "screen";
    const share = Math.floor(uploadBitsPerSecond / Math.max(1, this.#connections.size));
    const feed = {
      audio: this.#tracks.audio ?? null,
      video: this.#tracks.video ?? null,
      maxBitrate: isScreen ? share : Math.min(share, cameraBitsPerSecondMax),
      // Each copy is encoded separately, and is shown small in a larger call.
      scaleResolutionDownBy: !isScreen && this.#connections.size > 2 ? 2 : 1,
    };
    for (const connection of this.#connections) connection.feed(feed);
  }
}

function reasonOf(error: unknown): CaptureProblem["reason"] {
  const { name = "", message = "" } = error instanceof Error ? error : {};
  // Only its message tells Chromium's "Permission denied by system" from the user's refusal.
  if (name === "NotAllowedError" && /by system/iu.test(message)) return "system";
  if (name === "NotAllowedError" || name === "SecurityError") return "refused";
  return name === "NotReadableError" || name === "AbortError" ? "busy" : "missing";
}
