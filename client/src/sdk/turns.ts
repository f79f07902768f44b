/** Delays a write until it continues the log that the relay has, in case this folder is a copy. */
import { setTimeout as pause } from "node:timers/promises";
import { limits } from "@skein/shared/protocol/limits.ts";
import { CopyTurns } from "../node/copy-turns.ts";
import { isReachable } from "../node/relay-sockets.ts";
import type { LiveSpace } from "../runtime/compose/space.ts";
import { SkeinError } from "./errors.ts";
import type { Lifetime } from "./lifetime.ts";

const pollMs = 10;
/** A fork that the relay can still take heals sooner than this. */
const overLimitMsMax = 15_000;

/** Only the first write waits for a connection, so an offline program is delayed once at most. */
const hasWaited = new WeakSet<LiveSpace>();
/** Spaces whose last wait timed out. They write at once until they are in step again. */
const isStalled = new WeakSet<LiveSpace>();

/** Runs `write` in this copy's turn, or without one if the relay is unreachable or too slow. */
export async function inTurn<Result>(
  space: LiveSpace,
  life: Lifetime,
  write: () => Promise<Result>,
): Promise<Result> {
  try {
    await untilTurn(space, life);
    hasWaited.add(space);
    return await write();
  } finally {
    CopyTurns.of(space.core)?.finish();
  }
}

async function untilTurn(space: LiveSpace, { signal, catchUpMs }: Lifetime): Promise<void> {
  const { core } = space;
  const { clock } = core.device.env;
  const startMs = clock.now();
  while (core.mayWrite) {
    const turns = CopyTurns.of(core);
    if (turns?.request() === true) return void isStalled.delete(space);
    const { network } = space.sync.get();
    // Parallel jobs can overload a machine until handshakes time out, and would then all fork.
    const isConnecting =
      network.kind === "waiting"
        ? core.record.get().relays.some(isReachable)
        : network.kind.startsWith("connect");
    if (turns?.isConnected !== true && (hasWaited.has(space) || !isConnecting)) return;
    if (clock.now() >= Math.max(startMs, turns?.advancedAtMs ?? 0) + catchUpMs)
      isStalled.add(space);
    if (isStalled.has(space)) return;
    await pause(pollMs, undefined, { signal });
  }
}

/** Like `wait`, but rejects if the relay will never take this copy's changes. */
export function unlessOverBranchLimit(space: LiveSpace, wait: Promise<void>): Promise<void> {
  const refused = Promise.withResolvers<never>();
  let overForMs = 0;
  const timer = setInterval(() => {
    overForMs = CopyTurns.of(space.core)?.isOverBranchLimit === true ? overForMs + 1_000 : 0;
    if (overForMs < overLimitMsMax) return;
    refused.reject(
      new SkeinError(
        "refused",
        `This folder's changes cannot be sent: its copies have diverged more than ${limits.branchesMax} times. Join with a new folder and repeat them there.`,
      ),
    );
  }, 1_000).unref();
  return Promise.race([wait, refused.promise]).finally(() => clearInterval(timer));
}
