/** The interfaces through which a call uses the microphone, the camera and WebRTC. */
import type { VideoSource } from "@skein/shared/protocol/call-signal.ts";
import type { Candidate } from "@skein/shared/protocol/signal.ts";
import type { Observable } from "./observable.ts";

/** Each participant uploads a copy of their media to every other. */
export const otherParticipantsMax = 7;

export type DeviceKind = "audioinput" | "videoinput" | "audiooutput";

export interface MediaDevice {
  readonly kind: DeviceKind;
  readonly id: string;
  readonly label: string;
}

export interface CaptureProblem {
  readonly source: "microphone" | "camera" | "screen";
  /** `refused`: by the user or the browser. `system`: by the operating system's privacy settings. */
  readonly reason: "refused" | "system" | "missing" | "busy";
}

export interface CaptureState {
  readonly isMuted: boolean;
  readonly video: VideoSource;
  /** The user's own video. */
  readonly preview: MediaStream | undefined;
  /** The ids of the devices in use. */
  readonly devices: Partial<Record<DeviceKind, string>>;
  /** Why the last request to capture failed. */
  readonly problem: CaptureProblem | undefined;
  /** The browser plays nothing until the user presses a button that calls `startSound`. */
  readonly isSoundBlocked?: boolean;
}

/** The media of one call. It starts muted and without video, and captures nothing until asked. */
export interface CallMedia {
  readonly state: Observable<CaptureState>;
  setMuted(isMuted: boolean): Promise<void>;
  setVideo(source: VideoSource): Promise<void>;
  startSound(): void;
  listDevices(): Promise<readonly MediaDevice[]>;
  chooseDevice(kind: DeviceKind, id: string): Promise<void>;
  connect(host: ConnectionHost): CallConnection;
  /** Stops every track, including one that the user allows later. */
  close(): void;
}

/** The state that a connection should reach. */
export interface ConnectionPlan {
  readonly isOfferer: boolean;
  /** A new attempt needs a new connection. */
  readonly attempt: number;
  /** A new round needs an ICE restart. */
  readonly round: number;
  /** The other side's description for this round, once it has arrived. */
  readonly remote: { readonly sdp: string; readonly candidates: readonly Candidate[] } | undefined;
}

export interface IceSettings {
  readonly iceServers: RTCIceServer[];
  readonly iceTransportPolicy: "all" | "relay";
}

export interface ConnectionHost {
  /** Called before each round, because TURN credentials expire. */
  settings(round: number): Promise<IceSettings>;
  onDescribed(round: number, sdp: string): void;
  onCandidate(round: number, candidate: Candidate): void;
  onConnected(isConnected: boolean): void;
  /** The other side called `send`. */
  onMessage(bytes: Uint8Array): void;
}

/** Sends the captured media to one participant, and plays that participant's sound. */
export interface CallConnection {
  /** The participant's video. */
  readonly stream: MediaStream | undefined;
  readonly isSpeaking: boolean;
  follow(plan: ConnectionPlan): void;
  /** Dropped unless the connection is open. */
  send(bytes: Uint8Array<ArrayBuffer>): void;
  close(): void;
}

/** The tab that is in a call holds the Web Lock of its database's name and this suffix. */
export const callLockSuffix = "/call";
