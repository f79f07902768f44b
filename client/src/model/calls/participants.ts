/** The other participants of one call. Each repeats its status, and is dropped when that stops. */
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import type { CallStatus, Refusal } from "@skein/shared/protocol/call-signal.ts";
import { participantExpiresMs } from "./call-limits.ts";

/** The verified author of a signal. */
export interface Sender {
  readonly replica: ReplicaId;
  readonly member: MemberId;
}

export interface Participant extends Sender {
  /** Includes the replica, so that nobody can speak for another device's session. */
  readonly key: string;
  readonly firstHeardMs: number;
  status: CallStatus;
  heardAtMs: number;
  /** Set once the user has answered or declined this participant's call, on any device. */
  response: "answered" | Refusal | undefined;
}

/** A device has more than one only until a crashed tab's session expires. */
const sessionsPerDeviceMax = 4;
/** How long a session that has left is remembered, so that a late status cannot list it again. */
const departureMs = 60_000;
const departuresMax = 256;

export const participantKey = ({ replica }: Sender, session: string): string =>
  `${replica}/${session}`;

type Ranked = Pick<CallStatus, "isSettled" | "rank" | "session">;

/** A newcomer may not have heard of the call, so their rank counts only among newcomers. */
export const byArrival = (a: Ranked, b: Ranked): number =>
  Number(b.isSettled) - Number(a.isSettled) || a.rank - b.rank || (a.session < b.session ? -1 : 1);

export class Participants {
  /** Whether the last participant to go was dropped for silence. */
  wasLastLost = false;
  readonly #byKey = new Map<string, Participant>();
  readonly #leftAtMs = new Map<string, number>();
  #sorted: readonly Participant[] | undefined;

  /** In the order of their arrival. */
  get all(): readonly Participant[] {
    this.#sorted ??= [...this.#byKey.values()].sort((a, b) => byArrival(a.status, b.status));
    return this.#sorted;
  }

  /** Whether nothing is left to remember. */
  get isBlank(): boolean {
    return this.#byKey.size === 0 && this.#leftAtMs.size === 0;
  }

  /** Returns undefined if the status is outdated or refused. */
  update(sender: Sender, status: CallStatus, nowMs: number): Participant | undefined {
    const key = participantKey(sender, status.session);
    const known = this.#byKey.get(key);
    if (known !== undefined) {
      if (status.seq <= known.status.seq) return undefined;
      this.#sorted = undefined;
      return Object.assign(known, { status, heardAtMs: nowMs });
    }
    const sessions = this.all.filter(({ replica }) => replica === sender.replica);
    if (this.#leftAtMs.has(key) || sessions.length >= sessionsPerDeviceMax) return undefined;
    const times = { firstHeardMs: nowMs, heardAtMs: nowMs };
    const participant = { ...sender, key, status, ...times, response: undefined };
    this.#byKey.set(key, participant);
    this.#sorted = undefined;
    return participant;
  }

  remove(key: string, nowMs: number): void {
    this.#drop(key, false);
    this.#leftAtMs.set(key, nowMs);
    const [oldest] = this.#leftAtMs.keys();
    if (oldest !== undefined && this.#leftAtMs.size > departuresMax) this.#leftAtMs.delete(oldest);
  }

  expire(nowMs: number): void {
    for (const { key, heardAtMs } of this.all)
      if (nowMs >= heardAtMs + participantExpiresMs) this.#drop(key, true);
    for (const [key, atMs] of this.#leftAtMs)
      if (nowMs >= atMs + departureMs) this.#leftAtMs.delete(key);
  }

  #drop(key: string, isLost: boolean): void {
    if (!this.#byKey.delete(key)) return;
    this.#sorted = undefined;
    this.wasLastLost = isLost;
  }
}
