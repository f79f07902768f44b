/**
 * Makes copies of one device folder take turns writing. They share one append-only log, which would
 * fork if a copy wrote before it had the others' entries.
 */
import { setTimeout as pause } from "node:timers/promises";
import { CopyTurns } from "../node/copy-turns.ts";
import { isReachable } from "../node/relay-sockets.ts";
import type { Space } from "../engine/space.ts";
import { NoteLocked } from "../runtime/api/note-locked.ts";
import type { Lifetime } from "./lifetime.ts";
import { applyChange } from "./apply-change.ts";
import { SkeinError } from "./errors.ts";
import { LaterConversations } from "./later-conversations.ts";

const pollMs = 10;

/** Only the first write waits for a connection, so an offline program is delayed once at most. */
const hasWaited = new WeakSet<Space>();
/** Spaces whose last wait timed out. They write immediately until they are in sync again. */
const isStalled = new WeakSet<Space>();

/** Runs `write` in this copy's turn, or without one if the relay is unreachable or too slow. */
export async function inTurn<Result>(
  space: Space,
  life: Lifetime,
  write: () => Promise<Result>,
): Promise<Result> {
  try {
    await LaterConversations.of(space.core)?.untilWritable(space.core);
    const hasTurn = await untilTurn(space, life);
    const { mayWrite, isIntroduced, record } = space.core;
    const { admission } = record.get();
    // An earlier run may have joined the conversation and died before sending its first entry.
    const mayBegin = hasTurn && admission.kind === "named";
    if (mayWrite && !isIntroduced && "isDone" in admission && !mayBegin)
      throw new SkeinError(
        "unreachable",
        "A folder made from a credential must sync before it writes.",
      );
    hasWaited.add(space);
    return await write();
  } catch (error) {
    throw error instanceof NoteLocked ? new SkeinError("read-only", error.message) : error;
  } finally {
    CopyTurns.of(space.core)?.finish();
  }
}

/** Like `inTurn`, for members who may write. Resolves once reads show the change. */
export function change<Result>(
  space: Space,
  life: Lifetime,
  write: () => Promise<Result>,
): Promise<Result> {
  return applyChange(space, (task) => inTurn(space, life, task), write);
}

/** False if the wait ended without a turn. */
async function untilTurn(space: Space, { signal, catchUpMs }: Lifetime): Promise<boolean> {
  const { core } = space;
  const { clock } = core.device.env;
  const startMs = clock.now();
  while (core.mayWrite) {
    const turns = CopyTurns.of(core);
    if (turns?.request() === true) {
      isStalled.delete(space);
      return true;
    }
    const { network } = space.sync.get();
    // Parallel runs can overload a machine until handshakes time out, and would then all fork.
    const isConnecting =
      network.kind === "waiting"
        ? core.record.get().relays.some(isReachable)
        : network.kind.startsWith("connect");
    if (turns?.isConnected !== true && (hasWaited.has(space) || !isConnecting)) break;
    if (clock.now() >= Math.max(startMs, turns?.advancedAtMs ?? 0) + catchUpMs)
      isStalled.add(space);
    if (isStalled.has(space)) break;
    await pause(pollMs, undefined, { signal });
  }
  return false;
}
