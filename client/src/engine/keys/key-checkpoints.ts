/** Writes key checkpoints on an owner's device, and applies them to every device's stored rows. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { OpId, RawOperation } from "@skein/shared/crdt/crdt.ts";
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import type { KeptOperation } from "@skein/shared/device/operation-rows.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { Epochs, holdingOf } from "@skein/shared/space/epochs.ts";
import {
  parseKeyCheckpoint,
  retireGrants,
  signKeyCheckpoint,
} from "@skein/shared/space/key-checkpoint.ts";
import { isSplit } from "@skein/shared/space/writing-key.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { knownCertificate } from "../core/key-record.ts";
import { wholeChain } from "../core/whole-chain.ts";
import { hasVoidRecipient, isRevocationPending } from "./revocation-plan.ts";

/** Each checkpoint causes a snapshot, so it must retire this many operations. */
const retiredMin = 4;

/**
 * Call it only when caught up. Returns the newest checkpoint if this device wrote it, and so owes
 * the snapshot that covers it.
 */
export async function maintainKeyCheckpoints(core: SpaceCore): Promise<OpId | undefined> {
  const { suite, models } = core.device;
  const stored = await models.operations(core.tag, core.documents.membership);
  const operations = await retireGrants(suite, stored);
  await replaceRows(core, stored, operations);
  const checkpoint = await dueCheckpoint(core, operations);
  if (checkpoint !== undefined) {
    // A key from between two offline rotations has no grant at the relay.
    await core.changeRecord((record) => ({
      ...record,
      keysToArchive: record.contentKeys.length - 1,
    }));
    const after = core.membership.get().spokenAt;
    await core.append(core.documents.membership, () => [checkpoint], { after });
  }
  const id = operations.findLast((each) => parseKeyCheckpoint(suite, each))?.id;
  return id?.replica === core.log ? id : undefined;
}

async function replaceRows(
  { device, tag, documents }: SpaceCore,
  stored: readonly KeptOperation[],
  retired: readonly KeptOperation[],
): Promise<void> {
  const byKey = new Map(retired.map((each) => [orderKey(each), each]));
  const changed = stored.filter((each) => byKey.get(orderKey(each)) !== each);
  if (changed.length === 0) return;
  await device.kv.write([stores.operations], "relaxed", async (tx) => {
    for (const operation of changed) {
      const key = [tag, documents.membership, orderKey(operation)];
      const row = (await tx.get(stores.operations, key)) as KeptOperation | undefined;
      // A snapshot, a fork or leaving the space may have replaced the rows meanwhile.
      if (row === undefined || toHex(row.hash) !== toHex(operation.hash)) continue;
      const replacement = byKey.get(orderKey(operation));
      if (replacement === undefined) tx.delete(stores.operations, key);
      else tx.put(stores.operations, key, replacement);
    }
  });
}

async function dueCheckpoint(
  core: SpaceCore,
  operations: readonly KeptOperation[],
): Promise<RawOperation | undefined> {
  const { suite } = core.device;
  const { certificates, seeds, ahead } = core.record.get();
  if (seeds.role !== "owner" || ahead !== undefined) return undefined;
  const epochs = new Epochs(suite);
  for (const operation of operations) epochs.hear(operation);
  const newest = knownCertificate(suite, certificates.at(-1));
  const [membership, epoch] = [core.membership.get(), epochs.get(toHex(newest.hash))];
  const last = operations.at(-1);
  if (epoch === undefined || last === undefined) return undefined;
  // Until the newest key excludes everyone that it should, an earlier one may be needed beside it.
  const { gone, above } = holdingOf(membership, epoch);
  if (gone.length + above.length > 0) return undefined;
  if (isSplit(membership, epochs.all, epoch)) return undefined;
  if (isRevocationPending(membership, epoch)) return undefined;
  if (hasVoidRecipient(membership, epoch)) return undefined;

  const unlogged = (await wholeChain(core))
    .filter(({ n, hash }) => n > 0 && epochs.get(toHex(hash)) === undefined)
    .map(({ bytes }) => bytes);
  const checkpoint = await signKeyCheckpoint(suite, newest, seeds.admin, unlogged);
  const after = await retireGrants(suite, [...operations, { ...last, ...checkpoint }]);
  const unchanged = new Set(operations);
  const rewritten = after.slice(0, -1).filter((each) => !unchanged.has(each)).length;
  const { retireBytes = Infinity } = core.device.platform.snapshots ?? snapshotPolicy;
  const isWorthwhile = rewritten >= retiredMin && sizeOf(operations) - sizeOf(after) >= retireBytes;
  return isWorthwhile ? checkpoint : undefined;
}

const sizeOf = (operations: readonly RawOperation[]): number =>
  operations.reduce((sum, { payload }) => sum + payload.length, 0);
