/**
 * Signs of life for people who write to each other: where a relay has nothing else to say to them it says
 * `pong` (docs/protocol.md 8.1), so that its silence tells them at once that it has frozen. A second after
 * the last entry it is quiet again: who only has the app open costs nothing.
 */
import { encodeFrame } from "@skein/shared/protocol/codec.ts";
import { limits } from "@skein/shared/protocol/limits.ts";

/** A round passes over who was sent something since the last one: nobody waits for longer than two. */
const roundMs = limits.beatAfterMs / 2;
const rounds = Math.ceil(limits.beatsForMs / roundMs);

/** At a time: a tenth of a processor. Who comes beyond is given none, and misses none. */
const listenersMax = 1_000;

/** The same bytes for everybody: framed once. */
const beat = encodeFrame({ type: "pong", token: 0 });

/** One connection: there are thousands, so this is a plain field of it. */
export interface Listener {
  /** 0 = it is given no beats. Changed here alone. */
  roundsLeft: number;
  /** Whether anything has left for it since this was asked last. */
  wasSpokenTo(): boolean;
  send(frame: Uint8Array): void;
}

export class Beats {
  readonly #listeners = new Set<Listener>();
  #beating: NodeJS.Timeout | undefined;

  /** An entry has come from it, or goes there. */
  stir(listener: Listener): void {
    if (listener.roundsLeft === 0) {
      if (this.#listeners.size >= listenersMax) return;
      this.#listeners.add(listener);
      this.#beating ??= setInterval(() => this.#round(), roundMs).unref();
    }
    listener.roundsLeft = rounds;
  }

  #round(): void {
    for (const listener of this.#listeners) {
      // What is sent here counts in the next round.
      if (!listener.wasSpokenTo()) listener.send(beat);
      if (--listener.roundsLeft === 0) this.#listeners.delete(listener);
    }
    if (this.#listeners.size > 0) return;
    clearInterval(this.#beating);
    this.#beating = undefined;
  }
}
