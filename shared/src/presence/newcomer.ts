/**
 * Tracks the discovery phase of a device that has just connected or was disconnected for long. The
 * device probes peers in quick succession, starting with those that the relay listed, until a peer
 * has the same state or replies bring nothing new.
 */
import type { ReplicaId } from "../id/id.ts";

/** The limit on retries to listed peers while none replies. */
const strangerTurnsMax = 60;
/** Discovery ends after this many consecutive replies with nothing new. */
const fruitlessMax = 4;

export class Newcomer {
  #isLearning = true;
  /** Peers that are connected to the relay or to this device, but whose presence is unknown. */
  #unknownPeers: ReplicaId[] = [];
  #strangerTurns = 0;
  /** The number of consecutive replies with nothing new. */
  #fruitless = 0;
  /** The number of peers before the disconnection. They may still be present. */
  #previousPeerCount = 0;

  get isLearning(): boolean {
    return this.#isLearning;
  }

  get strangers(): readonly ReplicaId[] {
    return this.#unknownPeers;
  }

  /** Starts discovery with these reachable peers. */
  meet(strangers: readonly ReplicaId[]): void {
    this.#unknownPeers = [...strangers];
    this.#strangerTurns = strangerTurnsMax;
    this.#isLearning = true;
  }

  /** Restarts discovery after a disconnection in which all presence expired. */
  startAnew(crowdBefore: number): void {
    this.#isLearning = true;
    this.#previousPeerCount = crowdBefore;
  }

  /** The next peer to probe. All are retried until one replies, as they may not know us yet. */
  nextStranger(hasAnswer: boolean): ReplicaId | undefined {
    const stranger = this.#unknownPeers.shift();
    if (stranger === undefined || hasAnswer) return stranger;
    if (this.#strangerTurns-- > 0) this.#unknownPeers.push(stranger);
    return stranger;
  }

  answered(hasTaught: boolean): void {
    this.#fruitless = hasTaught ? 0 : this.#fruitless + 1;
    if (this.#fruitless >= fruitlessMax) this.#isLearning = false;
  }

  /** Ends discovery, because a peer has the same state. */
  isLevel(): void {
    this.#isLearning = false;
  }

  /** Estimates the number of peers, given that `hereCount` are known. */
  crowd(hereCount: number): number {
    return Math.max(
      hereCount,
      this.#unknownPeers.length,
      this.#isLearning ? this.#previousPeerCount : 0,
    );
  }
}
