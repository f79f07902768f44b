/**
 * Counters of relay events, cheap enough to increment for every frame. `metrics.ts` exports them.
 * Labels hold reasons and codes, and never identify a user.
 */
import type { Code } from "@skein/shared/protocol/codes.ts";

/** Why an upgrade was refused. */
export type UpgradeRefusal =
  | "too_often"
  | "too_many"
  | "full"
  | "draining"
  | "foreign_host"
  | "foreign_origin"
  | "wrong_path"
  | "no_store"
  | "yjs_full";

/**
 * The limit that a Yjs client reached: the room's size, the total size of all rooms in the store or
 * in memory, the unsaved bytes, or the room's growth rate.
 */
export type YjsRefusal = "room" | "store" | "memory" | "unsaved" | "too_fast";

/** Why an ephemeral message was dropped. */
export type EphemeralDropReason = "slow_reader" | "space_too_fast";

export class Meter {
  // WebSocket messages of all connections.

  messagesIn = 0;
  bytesIn = 0;
  messagesOut = 0;
  bytesOut = 0;
  /** Sent messages that were the same buffer as the previous one (fan-out). */
  copiesOut = 0;
  #lastOut: Uint8Array | undefined;
  /** How often reading from a connection was paused. */
  pauses = 0;

  readonly upgradesRefused = new Tally<[reason: UpgradeRefusal]>();
  readonly ephemeralsLost = new Tally<[reason: EphemeralDropReason]>();
  /** Ended sync sessions. `by` is the side that ended it; "wire" is the network. */
  readonly ended = new Tally<[by: "us" | "them" | "wire", code: `${Code}`]>();
  readonly yjsRefused = new Tally<[reason: YjsRefusal]>();
  readonly closed = new Tally<[code: `${number}`]>();
  /** Spaces and requests that were refused without ending the session. */
  readonly refused = new Tally<[frame: string, code: `${Code}`]>();
  /** Messages that violated RFC 6455 or a size limit, by the error code of `ws`. */
  readonly broken = new Tally<[error: string]>();
  readonly answers = new Tally<[place: string, status: `${number}`]>();
  readonly scheduledPushes = new Tally<[outcome: "sent" | "postponed" | "refused" | "expired"]>();
  /** Connections closed immediately because too many were open. */
  dropped = 0;

  received(bytes: number): void {
    this.messagesIn++;
    this.bytesIn += bytes;
  }

  sent(message: Uint8Array): void {
    this.messagesOut++;
    this.bytesOut += message.length;
    if (message === this.#lastOut) this.copiesOut++;
    else this.#lastOut = message;
  }
}

/** A counter with labels, which must have few distinct values. `words` holds a row's labels. */
export class Tally<Labels extends readonly string[]> {
  readonly #rows = new Map<string, { readonly words: Labels; count: number }>();

  add(...words: Labels): void {
    const key = words.join(" ");
    const row = this.#rows.get(key);
    if (row === undefined) this.#rows.set(key, { words, count: 1 });
    else row.count++;
  }

  rows(): Iterable<{ readonly words: Labels; readonly count: number }> {
    return this.#rows.values();
  }
}
