/**
 * A failure detector for a relay connection. While entries are being written, the relay sends
 * heartbeats (docs/protocol.md 8.1). A device that writes after a silence sends a ping. If a
 * heartbeat is unusually late, by a smoothed estimate like TCP's (RFC 6298), the device probes for
 * another relay in parallel. A false alarm costs only a short-lived connection, and the timeout
 * adapts. This class does no I/O: it only says when to probe.
 *
 *   calm ──entry──▶ listening ──silent too long──▶ doubting: probes, backs off, probes again …
 *                       ▲                              │
 *                       └─────── frame received ───────┘
 */
import type { Env } from "@skein/shared/env.ts";
import { layouts } from "@skein/shared/protocol/frames.ts";
import { limits } from "@skein/shared/protocol/limits.ts";

/**
 * Shorter than the relay's heartbeat period, because the last entry may have spent time in transit.
 */
const listensMs = limits.beatsForMs - 300;
/** The minimum tolerance. Any process can pause this long without users noticing. */
const lateMsMin = 30;
/**
 * After a false alarm the tolerance becomes 1.5 times that delay, up to this limit. Delays tend to
 * recur, and each false alarm lengthens the backoff, during which a real failure goes unnoticed.
 */
const hiccupMsMax = 250;
/**
 * A tick later than this means that this device was busy or asleep. It then reads pending frames
 * first.
 */
const ownLateMsMax = 15;
const rereadMs = 5;
/**
 * Random jitter. All clients notice a relay's pause at once, and many need not probe if it recovers
 * within this time.
 */
const spreadMs = 26;
/**
 * Probes per round, because the balancer may pick the same relay or another stalled one. Browsers
 * open them one at a time (RFC 6455, 4.1), so Skein's balancer configuration also tries other
 * relays itself.
 */
const looksMax = 3;
const lookAgainMs = 100;
/**
 * The backoff between rounds. It doubles after each, even if another relay answered. Otherwise
 * overloaded relays could pass clients back and forth indefinitely.
 */
const restMsMin = 3_100;
const restMsMax = 300_000;
/** The backoff resets after this long without a probe. */
const forgetsMs = 2 * restMsMax;
/**
 * More than this many bytes in either direction can silence a slow connection, so detection is
 * suspended.
 */
const longBytes = 16_384;

type State =
  | { readonly kind: "calm" }
  /** Heartbeats are expected until `untilMs`. */
  | { readonly kind: "listening"; readonly untilMs: number }
  | {
      readonly kind: "doubting";
      readonly untilMs: number;
      readonly looks: number;
      readonly lookAtMs: number;
    };

const calm: State = { kind: "calm" };

export class Pulse {
  readonly #env: Env;
  #state: State = calm;
  /** Whether a heartbeat has arrived since writing began, so that more are expected. */
  #isGiven = false;
  /** Whether a ping was sent since the last received frame. */
  #isAsked = false;
  #silentSinceMs = 0;
  /** An upper bound for a round trip: the time that the connection took to open. */
  #openingMs = 0;
  #lateMs = 0;
  #deviationMs = lateMsMin / 4;
  /** The extra tolerance learned from false alarms. It resets with the backoff. */
  #hiccupMs = 0;
  #restMs = restMsMin;
  #lookedAtMs = Number.NEGATIVE_INFINITY;
  #notBeforeMs = Number.NEGATIVE_INFINITY;
  /** Entry bytes sent on all connections, and how many of them are known to have arrived. */
  #saidBytes = 0;
  #readBytes = 0;

  constructor(env: Env) {
    this.#env = env;
  }

  /** Called for a new connection, with the time that it took to open. */
  opened(openingMs: number): void {
    this.#openingMs = openingMs;
    this.#isGiven = false;
    this.#isAsked = false;
    this.#readBytes = this.#saidBytes;
    this.#state = calm;
  }

  heard(frame: Uint8Array): void {
    const now = this.#env.clock.now();
    const silenceMs = now - this.#silentSinceMs;
    this.#silentSinceMs = now;
    if (now - this.#lookedAtMs > forgetsMs) this.#hiccupMs = 0;
    if (this.#state.kind === "doubting") {
      if (this.#lookedAtMs > now - silenceMs) {
        const lateMs = Math.min(1.5 * (silenceMs - limits.beatAfterMs), hiccupMsMax);
        this.#hiccupMs = Math.max(this.#hiccupMs, lateMs);
      }
      this.#state = { kind: "listening", untilMs: this.#state.untilMs };
      // The relay is alive, but its heartbeats may have ended, because the entry that started the
      // period may have arrived late.
      this.#isGiven &&= isBeat(frame);
    }
    this.#isAsked = false;
    const isListening = this.#state.kind === "listening" && now <= this.#state.untilMs;
    if (isOfEntries(frame)) {
      this.#isGiven &&= isListening;
      this.#talk(frame.length, now);
    } else if (isListening && isBeat(frame)) {
      if (this.#isGiven) this.#learn(silenceMs);
      this.#isGiven = true;
    }
  }

  /** Called for each sent frame. If a ping is needed, returns the callback for its reply. */
  said(frame: Uint8Array): (() => void) | undefined {
    if (!isOfEntries(frame)) return undefined;
    this.#saidBytes += frame.length;
    if (this.#state.kind === "doubting") return undefined;
    const now = this.#env.clock.now();
    const isListening = this.#state.kind === "listening" && now <= this.#state.untilMs;
    this.#isGiven &&= isListening;
    const unreadBytes = this.#saidBytes - this.#readBytes;
    // Heartbeats do not acknowledge data, so ping when much is unacknowledged.
    const asks = !this.#isAsked && (!this.#isGiven || unreadBytes > longBytes / 2);
    if (asks) {
      this.#isAsked = true;
      this.#silentSinceMs = now + this.#openingMs;
    }
    this.#talk(unreadBytes, Math.max(now, this.#silentSinceMs));
    if (!asks) return undefined;
    const saidBytes = this.#saidBytes;
    return () => {
      this.#readBytes = Math.max(this.#readBytes, saidBytes);
    };
  }

  wakeAtMs(): number {
    if (this.#state.kind === "doubting") return this.#state.lookAtMs;
    const isDue = this.#isGiven || this.#isAsked;
    if (this.#state.kind === "calm" || !isDue) return Number.POSITIVE_INFINITY;
    const beatAtMs = this.#silentSinceMs + limits.beatAfterMs;
    if (beatAtMs > this.#state.untilMs) return Number.POSITIVE_INFINITY;
    return Math.max(beatAtMs + this.#patienceMs, this.#notBeforeMs);
  }

  /** Returns true when it is time to probe for another relay. */
  tick(): boolean {
    const now = this.#env.clock.now();
    const dueAtMs = this.wakeAtMs();
    if (now < dueAtMs || this.#state.kind === "calm") return false;
    if (this.#state.kind === "listening") {
      if (now > dueAtMs + ownLateMsMax) this.#notBeforeMs = now + this.#patienceMs;
      else {
        const lookAtMs = now + rereadMs + this.#env.random.fraction() * spreadMs;
        this.#state = { ...this.#state, kind: "doubting", looks: 0, lookAtMs };
      }
      return false;
    }
    const looks = this.#state.looks + 1;
    if (looks === 1) {
      const isFirst = now - this.#lookedAtMs > forgetsMs;
      this.#restMs = isFirst ? restMsMin : Math.min(2 * this.#restMs, restMsMax);
    }
    this.#state =
      looks < looksMax
        ? { ...this.#state, looks, lookAtMs: now + lookAgainMs * looks }
        : { ...this.#state, looks: 0, lookAtMs: now + this.#restMs };
    this.#lookedAtMs = now;
    this.#notBeforeMs = now + this.#restMs;
    return true;
  }

  get #patienceMs(): number {
    return Math.max(lateMsMin, this.#hiccupMs, this.#lateMs + 4 * this.#deviationMs);
  }

  #talk(bytes: number, atMs: number): void {
    this.#state = bytes > longBytes ? calm : { kind: "listening", untilMs: atMs + listensMs };
  }

  #learn(silenceMs: number): void {
    const lateMs = Math.max(0, silenceMs - limits.beatAfterMs);
    this.#deviationMs += (Math.abs(lateMs - this.#lateMs) - this.#deviationMs) / 4;
    this.#lateMs += (lateMs - this.#lateMs) / 8;
  }
}

const isOfEntries = ([type]: Uint8Array): boolean =>
  type === layouts.entry.number || type === layouts.entries.number;

/** Whether the frame is a heartbeat: an unsolicited pong. */
export const isBeat = (frame: Uint8Array): boolean =>
  frame.length === 2 && frame[0] === layouts.pong.number && frame[1] === 0;
