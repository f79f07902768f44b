/** This tab's part in a call, from joining to leaving: its status, its links and when it ends. */
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import {
  type CallContent,
  type CallStatus,
  rankMax,
  type Refusal,
  type VideoSource,
} from "@skein/shared/protocol/call-signal.ts";
import { sameValue } from "../../platform/observable.ts";
import {
  aloneMsMax,
  camerasMax,
  participantsMax,
  ringMs,
  settleMs,
  statusEveryMs,
} from "./call-limits.ts";
import type { Attendance } from "./attendance.ts";
import { CallLink } from "./call-link.ts";
import { byArrival, type Participant, type Participants } from "./participants.ts";

/** The facts about a call's channel. They can change during the call. */
export interface CallPolicy {
  readonly me: MemberId;
  readonly isDirect: boolean;
  /** The other members of a direct conversation. */
  invited(): readonly MemberId[];
  /** False for a removed member or a revoked device. */
  isMember(replica: ReplicaId): boolean;
  isBlocked(member: MemberId): boolean;
  /** False while the conversation is muted, and during quiet hours. */
  mayRing(): boolean;
}

export interface OutgoingSignal {
  /** Undefined for a broadcast. */
  readonly to: ReplicaId | undefined;
  readonly content: CallContent;
}

/** `ended`: the others hung up. `lost`: they stopped responding. */
export type SessionEnd = "full" | Refusal | "no answer" | "ended" | "lost";

/** The participants whom the user can talk to. The user's own devices make no call. */
export const companyOf = ({ all }: Participants, policy: CallPolicy): readonly Participant[] =>
  all.filter(({ member }) => member !== policy.me && !policy.isBlocked(member));

export const isRefusal = (reply: string | undefined): reply is Refusal =>
  reply === "declined" || reply === "unable";

export class CallSession {
  readonly id: string;
  /** Whether this session called the others, rather than joining them. */
  readonly isCaller: boolean;
  readonly attendance: Attendance;
  /** By participant key. */
  readonly links = new Map<string, CallLink>();
  /** How the invited members have reacted to this session's call. */
  readonly replies = new Map<MemberId, "ringing" | Refusal | "answered">();
  media: { readonly isMuted: boolean; readonly video: VideoSource } = {
    isMuted: true,
    video: "off",
  };
  readonly #policy: CallPolicy;
  readonly #participants: Participants;
  readonly #sinceMs: number;
  #rank: number;
  #accompaniedAtMs: number;
  #isSettled = false;
  #number = 0;
  #announced: CallStatus | undefined;
  #announceAtMs = -Infinity;

  constructor(
    id: string,
    policy: CallPolicy,
    participants: Participants,
    attendance: Attendance,
    nowMs: number,
  ) {
    this.id = id;
    this.attendance = attendance;
    this.#policy = policy;
    this.#participants = participants;
    this.#sinceMs = nowMs;
    this.#accompaniedAtMs = nowMs;
    this.#rank = rankAfter(Math.max(0, ...participants.all.map(({ status }) => status.rank)));
    this.isCaller = policy.isDirect && this.#company.length === 0;
  }

  /** Whether another member has been in the call. */
  get wasAnswered(): boolean {
    return [...this.replies.values()].includes("answered");
  }

  /** The participants who arrived before this one. */
  get earlier(): readonly Participant[] {
    const own = { isSettled: this.#isSettled, rank: this.#rank, session: this.id };
    return this.#participants.all.filter(({ status }) => byArrival(status, own) < 0);
  }

  /** The participants within the limit. Later ones are about to leave. */
  get admitted(): readonly Participant[] {
    return this.#participants.all.slice(0, participantsMax - 1);
  }

  get mayStartVideo(): boolean {
    return this.media.video !== "off" || countCameras(this.admitted) < camerasMax;
  }

  /** True if several turned their cameras on at once, and this one must yield. */
  get isOverCameraLimit(): boolean {
    return this.media.video !== "off" && countCameras(this.earlier) >= camerasMax;
  }

  reply(member: MemberId, reply: "ringing" | Refusal): void {
    const before = this.replies.get(member);
    if (before === undefined || before === "ringing") this.replies.set(member, reply);
  }

  /** Repeats the status at the next tick. */
  announce(): void {
    this.#announceAtMs = -Infinity;
  }

  /** Appends the signals that are due to `outgoing`. Returns why the session must end, if so. */
  tick(nowMs: number, outgoing: OutgoingSignal[]): SessionEnd | undefined {
    this.#isSettled = nowMs >= this.#sinceMs + settleMs;
    for (const { status } of this.#isSettled ? [] : this.#participants.all)
      if (status.isSettled) this.#rank = Math.max(this.#rank, rankAfter(status.rank));
    for (const { member } of this.#company) this.replies.set(member, "answered");
    this.attendance.follow(this.#company, nowMs);
    if (this.#participants.all.length > 0) this.#accompaniedAtMs = nowMs;
    const end = this.#end(nowMs);
    if (end !== undefined) return end;
    this.#announceIfDue(nowMs, outgoing);
    this.#tickLinks(nowMs, outgoing);
    return undefined;
  }

  get #company(): readonly Participant[] {
    return companyOf(this.#participants, this.#policy);
  }

  #isRinging(nowMs: number): boolean {
    const isAwaited = (member: MemberId): boolean =>
      (this.replies.get(member) ?? "ringing") === "ringing";
    return (
      this.isCaller && nowMs < this.#sinceMs + ringMs && this.#policy.invited().some(isAwaited)
    );
  }

  #end(nowMs: number): SessionEnd | undefined {
    if (this.earlier.length >= participantsMax) return "full";
    if (nowMs >= this.#accompaniedAtMs + aloneMsMax) return "ended";
    if (!this.#policy.isDirect || this.#company.length > 0) return undefined;
    if (this.wasAnswered) return this.#participants.wasLastLost ? "lost" : "ended";
    if (this.#isRinging(nowMs)) return undefined;
    const replies = this.#policy.invited().map((member) => this.replies.get(member));
    if (replies.length === 0 || !replies.every(isRefusal)) return "no answer";
    return replies.includes("unable") ? "unable" : "declined";
  }

  #announceIfDue(nowMs: number, outgoing: OutgoingSignal[]): void {
    const [isSettled, isRinging] = [this.#isSettled, this.#isRinging(nowMs)];
    const status: CallStatus = {
      kind: "status",
      session: this.id,
      seq: this.#announced?.seq ?? 0,
      rank: this.#rank,
      isSettled,
      isRinging,
      ...this.media,
      // The length alone is no reason for a status.
      seconds: this.#announced?.seconds ?? 0,
      line: this.attendance.line,
    };
    if (nowMs < this.#announceAtMs && sameValue(status, this.#announced)) return;
    // Rounding up would add to the length each time it is passed on.
    const seconds = Math.floor(this.attendance.seconds);
    this.#announced = { ...status, seq: status.seq + 1, seconds };
    this.#announceAtMs = nowMs + statusEveryMs[isRinging || !isSettled ? "ringing" : "joined"];
    outgoing.push({ to: undefined, content: this.#announced });
  }

  #tickLinks(nowMs: number, outgoing: OutgoingSignal[]): void {
    const wanted = this.admitted.filter(({ member }) => !this.#policy.isBlocked(member));
    for (const key of this.links.keys())
      if (!wanted.some((each) => each.key === key)) this.links.delete(key);
    for (const { key, replica, status } of wanted) {
      const link =
        this.links.get(key) ?? new CallLink(this.id < status.session, () => ++this.#number, nowMs);
      this.links.set(key, link);
      const fields = link.tick(nowMs);
      if (fields === undefined) continue;
      const content = { kind: "link", session: this.id, to: status.session, ...fields } as const;
      outgoing.push({ to: replica, content });
    }
  }
}

const rankAfter = (rank: number): number => Math.min(rank + 1, rankMax);

const countCameras = (participants: readonly Participant[]): number =>
  participants.filter(({ status }) => status.video !== "off").length;
