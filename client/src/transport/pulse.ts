/**
 * Whether a relay still lives, heard from how it speaks: while somebody writes it gives beats (docs/protocol.md
 * 8.1), and who writes after a silence asks for an answer. One that is later than they usually are here, smoothed as TCP does
 * with round trips (RFC 6298), is reason to look for another relay *beside* this one. So a false alarm costs
 * a connection that is closed again, and they become rare by themselves. Pure: tells when, does nothing.
 *
 *   calm ──entry──▶ listening ──too long a silence──▶ doubting: looks for others, rests, looks again …
 *                       ▲                                │
 *                       └────────────── heard ───────────┘
 */
import type { Env } from "@skein/shared/env.ts";
import { layouts } from "@skein/shared/protocol/frames.ts";
import { limits } from "@skein/shared/protocol/limits.ts";

/** Shorter than a relay gives beats: the last entry may have been on its way for a while. */
const listensMs = limits.beatsForMs - 300;
/** However regular they are: any process pauses for so long, and nobody notices. */
const lateMsMin = 30;
/**
 * A line that has hiccuped will again, and each look in vain costs a longer rest, in which a relay may really
 * freeze. So there is patience for half as much again from then on, up to this.
 */
const hiccupMsMax = 250;
/** This device was busy or asleep itself: what has come meanwhile is read first. */
const ownLateMsMax = 15;
const rereadMs = 5;
/** A relay that pauses is missed by all its people at once: many are spared a look if it is back by then. */
const spreadMs = 26;
/**
 * One after the other: a balancer may lead to the same relay again, or to one that sleeps as well. Browsers
 * hold the next one back until the one before has opened or failed (RFC 6455, 4.1): ours tries others itself.
 */
const looksMax = 3;
const lookAgainMs = 100;
/**
 * Between such rounds: twice as long after each, whoever answered. Were it short again for who has moved,
 * relays with too much to do could go on handing their people to each other.
 */
const restMsMin = 3_100;
const restMsMax = 300_000;
/** After so long without a look the next one counts as the first. */
const forgetsMs = 2 * restMsMax;
/** On a slow line there is silence for as long as so much takes, in either direction. */
const longBytes = 16_384;

type State =
  | { readonly kind: "calm" }
  /** It gives beats until then. */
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
  /** A beat has come since people began to write: others follow. */
  #isGiven = false;
  /** Something was asked since the relay was heard last. */
  #isAsked = false;
  #silentSinceMs = 0;
  /** What a first word of ours and the answer take at most. */
  #openingMs = 0;
  #lateMs = 0;
  #deviationMs = lateMsMin / 4;
  /** What looks in vain have taught, until the last one is forgotten. */
  #hiccupMs = 0;
  #restMs = restMsMin;
  #lookedAtMs = Number.NEGATIVE_INFINITY;
  #notBeforeMs = Number.NEGATIVE_INFINITY;
  /** Of entries, on all connections; and how many of these bytes are known to have arrived. */
  #saidBytes = 0;
  #readBytes = 0;

  constructor(env: Env) {
    this.#env = env;
  }

  /** There is a new connection, and it took so long to open. */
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
      // It lives, and its beats may be over: we count their time from when we heard an entry, perhaps late.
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

  /** If the relay is to be asked for an answer: what to call when it has read as far as this. */
  said(frame: Uint8Array): (() => void) | undefined {
    if (!isOfEntries(frame)) return undefined;
    this.#saidBytes += frame.length;
    if (this.#state.kind === "doubting") return undefined;
    const now = this.#env.clock.now();
    const isListening = this.#state.kind === "listening" && now <= this.#state.untilMs;
    this.#isGiven &&= isListening;
    const unreadBytes = this.#saidBytes - this.#readBytes;
    // Beats do not tell how far it has read.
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

  /** Whether it is time to look for another relay beside this one. */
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

/** Said without having been asked for anything. */
export const isBeat = (frame: Uint8Array): boolean =>
  frame.length === 2 && frame[0] === layouts.pong.number && frame[1] === 0;
