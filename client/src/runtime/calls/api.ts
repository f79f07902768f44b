/** The views' interface to voice and video calls. */
import type { DocumentId, MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import type { VideoSource } from "@skein/shared/protocol/call-signal.ts";
import type { LinkState } from "../../model/calls/call-link.ts";
import type { SessionEnd } from "../../model/calls/call-session.ts";
import type { CaptureProblem } from "../../platform/call-port.ts";
import type { Engine } from "../../engine/engine.ts";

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

export type CallControls = Awaited<ReturnType<Calls["controls"]>>;

export type Calls = Awaited<ReturnType<Engine["calls"]>>;
