/** Swaps the own log for its re-signed ("rebased") entries while a snapshot is installed. */
import type { SpaceTag } from "../../id/id.ts";
import { signerOf } from "../../log/branch.ts";
import { isSameHead } from "../../log/store.ts";
import type { VerifyingSuite } from "../../log/suite.ts";
import { appendBatches, readHead } from "../device-log.ts";
import { deleteAlreadySentRange } from "../unsent-marker.ts";
import { beginningWith } from "../key.ts";
import type { Writing } from "../kv.ts";
import { dropSpares, putSpare } from "../spares.ts";
import { stores } from "../stores.ts";
import type { WriterRow } from "../writer-rows.ts";
import type { Rebase } from "./unsent.ts";

/** Returns false, without effect, if a tab has written since the rebase was planned. */
export async function dropReplaced(
  tx: Writing,
  space: SpaceTag,
  { replaces }: Rebase,
): Promise<boolean> {
  const { replica, to } = replaces;
  if (!isSameHead(await readHead(tx, space, replica), replaces)) return false;
  const { from, before } = beginningWith(space, replica);
  tx.deleteRange(stores.segments, from, before);
  tx.deleteRange(stores.sessions, from, before);
  tx.delete(stores.heads, [space, replica]);
  dropSpares(tx, space, signerOf(replaces), to);
  deleteAlreadySentRange(tx, space);
  return true;
}

/** Call it once the log begins at the snapshot's head. */
export async function appendRebased(
  tx: Writing,
  suite: VerifyingSuite,
  space: SpaceTag,
  { replaces, batches, lamport }: Rebase,
): Promise<void> {
  const outcomes = await appendBatches(tx, suite, space, batches);
  if (outcomes.some(({ kind }) => kind !== "held")) throw new Error("rebased entries do not fit");
  for (const batch of batches) putSpare(tx, suite, space, signerOf(batch), batch);
  const row: WriterRow = { lamport, named: new Map() };
  tx.put(stores.writers, [space, replaces.replica], row);
}
