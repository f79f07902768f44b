/** Signs an owner's commands to prune logs. A space can have more logs than fit in one. */
import type { Suite } from "@skein/shared/crypto/suite.ts";
import {
  baseOfRow,
  encodePruneCommand,
  pruneLabel,
  type PruneRow,
  type PruneStatement,
  pruneStatement,
} from "@skein/shared/log/prune-command.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { Session } from "@skein/shared/sync/session.ts";

type Relays = readonly Pick<Session, "holdsFrom" | "holdsTo">[];

/** Send the commands in sequence. A relay prunes by the first, and starts missing logs by all. */
export async function signPruning(
  suite: Suite,
  adminSeed: Uint8Array,
  whole: PruneStatement,
  relays: Relays,
): Promise<Uint8Array[]> {
  const { secret } = await suite.signingPairFromSeed(adminSeed);
  const rows = whole.rows.length > limits.logsMax ? byGain(suite, whole.rows, relays) : whole.rows;
  const commands: Uint8Array[] = [];
  for (let at = 0; at < rows.length; at += limits.logsMax) {
    const statement = { ...whole, rows: rows.slice(at, at + limits.logsMax) };
    const signature = await suite.sign(secret, pruneLabel, pruneStatement(statement));
    commands.push(encodePruneCommand({ ...statement, signature }));
  }
  return commands;
}

/** Sorts by how far a row moves the start of a stored log, so that pruned logs come last. */
function byGain(suite: Suite, rows: readonly PruneRow[], relays: Relays): PruneRow[] {
  const rated = rows.map((row) => {
    const { replica, seq } = baseOfRow(suite, row);
    const holders = relays.filter((relay) => relay.holdsTo(replica) > 0);
    return { row, gain: Math.max(0, ...holders.map((each) => seq + 1 - each.holdsFrom(replica))) };
  });
  return rated.sort((a, b) => b.gain - a.gain).map(({ row }) => row);
}
