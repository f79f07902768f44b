/**
 * What happens at a relay, as plain numbers that only grow: cheap enough to be counted for every frame,
 * and read when somebody asks (`metrics.ts`). Reasons and codes, never whose.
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
 * Which limit somebody in a Yjs room has met: of the room; of all rooms together in the store or in memory;
 * of what waits for the store; of how fast a room may grow.
 */
export type YjsRefusal = "room" | "store" | "memory" | "unsaved" | "too_fast";

/** Why a whisper went to nobody. */
export type WhisperLoss = "slow_reader" | "space_too_fast";

export class Meter {
  // Messages of WebSockets, added to by every line

  messagesIn = 0;
  bytesIn = 0;
  messagesOut = 0;
  bytesOut = 0;
  /** Of those that went out: the very bytes that somebody else was sent just before. */
  copiesOut = 0;
  #lastOut: Uint8Array | undefined;
  /** How often a sender was not read for a while. */
  pauses = 0;

  readonly upgradesRefused = new Tally<[reason: UpgradeRefusal]>();
  readonly whispersLost = new Tally<[reason: WhisperLoss]>();
  /** Of conversations; `by` is who ended it. */
  readonly ended = new Tally<[by: "us" | "them" | "wire", code: `${Code}`]>();
  readonly yjsRefused = new Tally<[reason: YjsRefusal]>();
  readonly closed = new Tally<[code: `${number}`]>();
  /** Of spaces and requests, while the conversation went on. */
  readonly refused = new Tally<[frame: string, code: `${Code}`]>();
  /** Messages that are none by RFC 6455, or beyond what one may be: the error's code in `ws`. */
  readonly broken = new Tally<[error: string]>();
  readonly answers = new Tally<[place: string, status: `${number}`]>();
  /** Beyond what the process may have open: cut before a word was said. */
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

/** Counts by a few words that there are few of. */
export class Tally<Words extends readonly string[]> {
  readonly #rows = new Map<string, { readonly words: Words; count: number }>();

  add(...words: Words): void {
    const key = words.join(" ");
    const row = this.#rows.get(key);
    if (row === undefined) this.#rows.set(key, { words, count: 1 });
    else row.count++;
  }

  rows(): Iterable<{ readonly words: Words; readonly count: number }> {
    return this.#rows.values();
  }
}
