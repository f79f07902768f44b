/**
 * Disconnects clients when a relay shuts down. A single relay disconnects all at once and gives
 * each a random retry delay. In a cluster, the relay first waits for the load balancer to notice,
 * then disconnects clients gradually and tells them to reconnect immediately.
 */
import type { Random } from "@skein/shared/env.ts";
import type { RelayLimits } from "../limits/limits.ts";
import type { Sockets } from "./socket.ts";

export interface DrainOptions {
  readonly sockets: Pick<Sockets, "size" | "sendAway">;
  readonly random: Random;
  readonly limits: RelayLimits;
  /** The time between reporting "not ready" and the first disconnection. 0 means a single relay. */
  readonly noticeMs: number;
  readonly wait: (ms: number) => Promise<unknown>;
}

/** The maximum duration of a shutdown, including closing connections and finishing writes. */
export const drainLongestMs = (limits: RelayLimits, noticeMs: number): number =>
  limits.drainWithinMs + (noticeMs === 0 ? 0 : noticeMs + limits.drainSpreadMs);

const leastWaitMs = 500;
const stepMs = 50;

/** Resolves once every client has been told to leave. */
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
