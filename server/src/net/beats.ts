/**
 * Signs of life for people who write to each other: where a relay has nothing else to say to them it says
 * `pong` (docs/protocol.md 8.1), so that its silence tells them at once that it has frozen. A second after
 * the last entry it is quiet again: who only has the app open costs nothing.
 */
import { encodeFrame } from "@skein/shared/protocol/codec.ts";
import { limits } from "@skein/shared/protocol/limits.ts";

/** A device watches for silence only once it has had a beat, so the first fills a shorter gap. */
const firstGapMs = limits.beatAfterMs / 2;
/** Beats due within this time share a timer. */
const slackMs = 3;

/** At a time: a tenth of a processor. Who comes beyond is given none, and misses none. */
const listenersMax = 1_000;

/** The same bytes for everybody: framed once. */
const beat = encodeFrame({ type: "pong", token: 0 });

/** One connection: there are thousands, so this is a plain field of it. */
export interface Listener {
  /** 0 = it is given no beats. Changed here alone. */
  roundsLeft: number;
  /** `performance.now()` of the last write. Without it, `wasSpokenTo` is polled, which costs more beats. */
  readonly spokenAtMs?: number;
  /** Whether anything has left for it since this was asked last. */
  wasSpokenTo(): boolean;
  send(frame: Uint8Array): void;
}

interface Period {
  untilMs: number;
  /** The silence that the next beat fills, and the earliest time that it can have passed. */
  gapMs: number;
  dueMs: number;
}

export class Beats {
  readonly #periods = new Map<Listener, Period>();

  /** An entry has come from it, or goes there. */
  stir(listener: Listener): void {
    const nowMs = performance.now();
    const untilMs = nowMs + limits.beatsForMs;
    const period = this.#periods.get(listener);
    if (period !== undefined) period.untilMs = untilMs;
    else if (this.#periods.size < listenersMax) {
      this.#periods.set(listener, { untilMs, gapMs: firstGapMs, dueMs: nowMs + firstGapMs });
      listener.roundsLeft = 1;
      if (this.#periods.size === 1) setTimeout(() => this.#round(), firstGapMs).unref();
    }
  }

  #round(): void {
    const nowMs = performance.now();
    let nextMs = nowMs + limits.beatAfterMs;
    for (const [listener, period] of this.#periods) {
      if (period.dueMs <= nowMs + slackMs) beatIfSilent(listener, period, nowMs);
      if (period.dueMs <= period.untilMs) nextMs = Math.min(nextMs, period.dueMs);
      else {
        this.#periods.delete(listener);
        listener.roundsLeft = 0;
      }
    }
    if (this.#periods.size === 0) return;
    setTimeout(() => this.#round(), Math.floor(nextMs - nowMs)).unref();
  }
}

function beatIfSilent(listener: Listener, period: Period, nowMs: number): void {
  const { spokenAtMs = listener.wasSpokenTo() ? nowMs : Number.NEGATIVE_INFINITY } = listener;
  period.dueMs = spokenAtMs + period.gapMs;
  if (period.dueMs > nowMs + slackMs) return;
  listener.send(beat);
  if (listener.spokenAtMs !== undefined) period.gapMs = limits.beatAfterMs;
  period.dueMs = nowMs + period.gapMs;
}
