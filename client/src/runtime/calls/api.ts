/** The views' interface to voice and video calls. */
import type { DocumentId, MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import type { VideoSource } from "@skein/shared/protocol/call-signal.ts";
import type { LinkState } from "../../model/calls/call-link.ts";
import type { SessionEnd } from "../../model/calls/call-session.ts";
import type {
  CaptureProblem,
  CaptureState,
  DeviceKind,
  MediaDevice,
} from "../../platform/call-port.ts";
import type { Events, Observable } from "../../platform/observable.ts";

export interface CallPlace {
  /** For a conversation, its own space. */
  readonly space: SpaceTag;
  readonly channel: DocumentId;
}

export interface CallMember {
  readonly member: MemberId;
  readonly name: string;
}

/** A call that this tab is not in. */
export interface LiveCall extends CallPlace {
  readonly members: readonly CallMember[];
  /** Set while this device should ring. */
  readonly caller: CallMember | undefined;
  readonly hasVideo: boolean;
}

export interface CallParticipant extends CallMember {
  readonly key: string;
  readonly isMuted: boolean;
  readonly video: VideoSource;
  /** `blocked`: the user has blocked this member, so they do not hear or see each other. */
  readonly link: LinkState | "blocked";
}

export interface CurrentCall extends CallPlace {
  /**
   * `preparing`: the browser is asked for the microphone. `calling`: no device has reported that it
   * rings.
   */
  readonly phase: "preparing" | "calling" | "ringing" | "joined";
  /** When the first connection opened. */
  readonly sinceMs: number | undefined;
  readonly participants: readonly CallParticipant[];
  /** Called members who have no device that supports calls. */
  readonly unsupported: readonly string[];
  /** The other called members whose devices have not reported ringing, a few seconds into the call. */
  readonly unreached: readonly string[];
  readonly hasRelay: boolean;
  /** False if the relay is known to offer no TURN server. */
  readonly mayHaveTurn: boolean;
}

export type CallEnd =
  | SessionEnd
  | "hung up"
  /** The user was removed, or this device was revoked. */
  | "removed"
  | "offline"
  /** *Hide my IP address* is on, and the request for TURN credentials failed. */
  | "relay failed"
  | "unsupported"
  | "not allowed"
  | "in another tab"
  /** *Hide my IP address* is on, and the relay offers no TURN server. */
  | "needs TURN"
  | CaptureProblem;

export interface CallControls {
  /** Leaves any current call. Starts a new one, unless `joinsOnly` is set or there is one. */
  join(place: CallPlace, options: { readonly video: boolean; readonly joinsOnly: boolean }): void;
  decline(place: CallPlace): void;
  hangUp(): void;
  setMuted(isMuted: boolean): Promise<void>;
  setVideo(source: VideoSource): Promise<void>;
  listDevices(): Promise<readonly MediaDevice[]>;
  chooseDevice(kind: DeviceKind, id: string): Promise<void>;
  /** A participant's video. It can change whenever their `link` does. */
  streamOf(participant: string): MediaStream | undefined;
}

export interface Calls {
  readonly live: Observable<readonly LiveCall[]>;
  readonly current: Observable<CurrentCall | undefined>;
  /** The user's own media in the current call. */
  readonly capture: Observable<CaptureState | undefined>;
  /** The keys of the participants who are speaking. */
  readonly speaking: Observable<readonly string[]>;
  /** Fires when the current call ends or cannot begin. */
  readonly onEnded: Pick<Events<CallEnd>, "on">;
  /** Fires when the user's video stays off, because too many others send theirs. */
  readonly onCameraLimit: Pick<Events<void>, "on">;
  /**
   * Call this while a view can show the current call, and the result when it no longer does. A call
   * that loses its last view ends, so that the microphone is never on unseen.
   */
  show(): () => void;
  /** Loads the code of calls. */
  controls(): Promise<CallControls>;
}
