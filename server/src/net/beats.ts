/**
 * Sends heartbeats on active connections, so that a device quickly notices a frozen relay
 * (docs/protocol/sync.md). A heartbeat is a `pong` frame, sent only when there is no other traffic.
 * They stop a second after the last entry, so idle connections cost nothing.
 */
import { encodeFrame } from "@skein/shared/protocol/codec.ts";
import { limits } from "@skein/shared/protocol/limits.ts";

/** A device starts watching for silence after its first heartbeat, so that one is sent sooner. */
const firstGapMs = limits.beatAfterMs / 2;
/** Heartbeats due within this time share a timer. */
const slackMs = 3;

/** About a tenth of a core. Further connections get no heartbeats, and so do not expect any. */
const listenersMax = 1_000;

/** One shared buffer, so it is framed only once. */
const heartbeatFrame = encodeFrame({ type: "pong", token: 0 });

/** A connection that can receive heartbeats. */
export interface HeartbeatTarget {
  /** `performance.now()` of the last write. */
  readonly spokenAtMs: number;
  send(frame: Uint8Array): void;
}

interface Period {
  untilMs: number;
  /** The silence that triggers the next heartbeat, and the earliest time that it can be due. */
  gapMs: number;
  dueMs: number;
}

export class HeartbeatSender {
  readonly #periods = new Map<HeartbeatTarget, Period>();

  /** Starts or extends heartbeats. Call it when an entry is sent or received. */
  stir(listener: HeartbeatTarget): void {
    const nowMs = performance.now();
    const untilMs = nowMs + limits.beatsForMs;
    const period = this.#periods.get(listener);
    if (period !== undefined) period.untilMs = untilMs;
    else if (this.#periods.size < listenersMax) {
      this.#periods.set(listener, { untilMs, gapMs: firstGapMs, dueMs: nowMs + firstGapMs });
      if (this.#periods.size === 1) setTimeout(() => this.#round(), firstGapMs).unref();
    }
  }

  #round(): void {
    const nowMs = performance.now();
    let nextMs = nowMs + limits.beatAfterMs;
    for (const [listener, period] of this.#periods) {
      if (period.dueMs <= nowMs + slackMs) beatIfSilent(listener, period, nowMs);
      if (period.dueMs <= period.untilMs) nextMs = Math.min(nextMs, period.dueMs);
      else this.#periods.delete(listener);
    }
    if (this.#periods.size === 0) return;
    setTimeout(() => this.#round(), Math.floor(nextMs - nowMs)).unref();
  }
}

function beatIfSilent(listener: HeartbeatTarget, period: Period, nowMs: number): void {
  period.dueMs = listener.spokenAtMs + period.gapMs;
  if (period.dueMs > nowMs + slackMs) return;
  listener.send(heartbeatFrame);
  period.gapMs = limits.beatAfterMs;
  period.dueMs = nowMs + period.gapMs;
}
