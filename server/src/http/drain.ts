/**
 * How people leave a relay that ends. A single one is about to come back: everybody waits for it, and
 * not all for the same moment. In a fleet others are there: they are given time to notice that this one
 * takes nobody any more, and then people move over a few at a time, each in a moment.
 */
import type { Random } from "@skein/shared/env.ts";
import type { RelayLimits } from "../limits/limits.ts";
import type { Sockets } from "./socket.ts";

export interface DrainOptions {
  readonly sockets: Pick<Sockets, "size" | "sendAway">;
  readonly random: Random;
  readonly limits: RelayLimits;
  /** From "not ready" to the first goodbye; 0 = there is no fleet. */
  readonly noticeMs: number;
  readonly wait: (ms: number) => Promise<unknown>;
}

/** How long it may take at most, closing and storing included. */
export const drainLongestMs = (limits: RelayLimits, noticeMs: number): number =>
  limits.drainWithinMs + (noticeMs === 0 ? 0 : noticeMs + limits.drainSpreadMs);

const leastWaitMs = 500;
const stepMs = 50;

/** Resolves when everybody has been told. */
export async function drain(options: DrainOptions): Promise<void> {
  const { sockets, random, limits, noticeMs, wait } = options;
  const { drainSpreadMs } = limits;
  if (noticeMs === 0) {
    const later = (): number => leastWaitMs + Math.floor(random.fraction() * drainSpreadMs);
    return sockets.sendAway(sockets.size, later);
  }
  await wait(noticeMs);
  const atOnce = (): number => 0;
  for (let leftMs = drainSpreadMs; leftMs > 0 && sockets.size > 0; leftMs -= stepMs) {
    sockets.sendAway(Math.ceil((sockets.size * stepMs) / leftMs), atOnce);
    await wait(stepMs);
  }
  return sockets.sendAway(sockets.size, atOnce);
}
