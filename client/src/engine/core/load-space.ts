/** Loads the stored state of a space into a tab. */
import type { LogHead } from "@skein/shared/log/store.ts";
import { missesMin, readOpeningCache, writeOpeningCache } from "./opening-cache.ts";
import { readReceiptRow } from "./receipt-rows.ts";
import type { SpaceCore } from "./space-core.ts";
import type { SpaceMembers } from "./space-members.ts";
import { spansOf } from "@skein/shared/receipt/scope.ts";

/** Resolves to the head of this device's log, or undefined if the log is empty. */
export async function loadSpace(
  core: SpaceCore,
  members: SpaceMembers,
): Promise<LogHead | undefined> {
  const { store, models, kv } = core.device;
  const reads = core.preview?.outline && core.preview.reads;
  const [readingHeads, readingCache] = [store.heads(core.tag), readOpeningCache(kv, core.tag)];
  const [heads, log, applied, deferred, kept, registers, receipts, memo] = await Promise.all([
    readingHeads,
    store.ownLog(core.tag, core.replica),
    store.applied(core.tag),
    // Deferred operations are those that an older version could not interpret. Read them first,
    // because the leader tab moves them to `operations`.
    models.deferred(core.tag),
    reads?.membership(core, readingHeads, readingCache) ??
      models.operations(core.tag, core.documents.membership),
    reads?.registers(core) ?? store.registers(core.tag).then((all) => ({ registers: all })),
    readReceiptRow(kv, core.tag),
    readingCache,
    core.unsentFiles.readOutgoing(),
    core.follower?.readSettings(),
  ]);
  for (const { replica, branch } of heads) {
    if (branch !== undefined) members.knowBranch(replica, branch.signer);
  }
  core.scope.learnBranches(spansOf(heads));
  const head = heads.find(({ replica }) => replica === log);
  if (head !== undefined) core.ownLog.appendedElsewhere(head);
  core.entries.restore(applied);
  members.rules.holds(heads.reduce((sum, { to }) => sum + to, 0));
  const unknownBefore = deferred.filter(({ document }) => document === core.documents.membership);
  members.rules.evaluateBy(reads?.evaluation(memo));
  await members.rules.restore([...kept, ...unknownBefore], "kept", memo);
  core.follower?.addMembership(kept);
  if (receipts !== undefined) {
    core.registers.receipts.recall(receipts.ledger);
    core.ownLog.sentUpTo({
      sentTo: core.ledger.storedTo(core.log),
      storedTo: Math.max(core.sent.get().storedTo, receipts.storedTo),
    });
  }
  // This also evaluates and publishes the membership, once the read-only members are known.
  await core.registers.load(registers, memo);
  members.rules.evaluateBy();
  // A failed cache write only makes the next start slower.
  if (memo.misses >= missesMin) {
    core.device.shown.then(() => writeOpeningCache(kv, core.tag, memo)).catch(() => {});
  }
  return head;
}
