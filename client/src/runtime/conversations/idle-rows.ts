/**
 * Stores the summaries from which the sidebar lists *idle* conversations, those not loaded into
 * memory. A summary is valid only for the logs and registers it was made from: storing a register
 * deletes it in the same transaction, and the log heads are compared when it is read.
 */
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { queuedErasures } from "@skein/shared/read-models/erasure-queue.ts";
import { beginningWith, partOf } from "@skein/shared/device/key.ts";
import type { Key, Kv, Reading } from "@skein/shared/device/kv.ts";
import { headOf, type HeadRow } from "@skein/shared/device/segment-rows.ts";
import type { SpaceWatch } from "@skein/shared/device/space-watches.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { type InboxList, inboxListOf, isAddressed } from "@skein/shared/log/addressed.ts";
import { digestedHead, LogDigest, RegisterDigest } from "@skein/shared/log/digest.ts";
import type { StoredRegister } from "@skein/shared/log/store.ts";
import type { Handover } from "@skein/shared/space/handover-format.ts";
import { hasRelayBlobs } from "../files/relay-blobs-flag.ts";
import type { ListedConversation } from "./conversations.ts";

/**
 * The schema version. Raise it when the fields change, or the rules that produce them. Other
 * versions are ignored.
 */
const form = 7;

export interface IdleSummary
  extends ListedConversation, Pick<SpaceWatch, "replica" | "digests" | "inbox"> {
  /** The time of its last message, or 0. The chat list sorts by it. */
  readonly lastAtMs?: number;
  /** Including those who have left. */
  readonly members: readonly MemberId[];
  /** The outside state that the summary depends on, serialized by `IdleContext`. */
  readonly context: string;
  /** Keys for members' devices that have not joined yet. */
  readonly handover: Handover | undefined;
  /**
   * When the conversation must be loaded, because a message expires or its files' leases at the
   * relay need renewing.
   */
  readonly wakeAtMs: number;
}

interface Row {
  readonly form: number;
  readonly value: IdleSummary;
}

/** Returns only the summaries that match the stored logs. */
export function readSummaries(kv: Kv): Promise<ReadonlyMap<SpaceTag, IdleSummary>> {
  return kv.read([stores.registers, stores.heads], async (tx) => {
    const [rows, heads] = await Promise.all([
      tx.range(stores.registers, { from: "", before: [] }),
      tx.range(stores.heads, { from: [], before: ["\uffff"] }),
    ]);
    const headsByTag = Map.groupBy(heads, ({ key }): Key => partOf<SpaceTag>(key, 0));
    const summaries = new Map<SpaceTag, IdleSummary>();
    for (const { key, value } of rows) {
      const row = value as Row;
      if (row.form !== form) continue;
      const logs = new LogDigest();
      for (const head of headsByTag.get(key) ?? []) {
        logs.add(digestedHead(headOf(partOf<ReplicaId>(head.key, 1), head.value as HeadRow)));
      }
      if (equalBytes(logs.value(), row.value.digests.logs))
        summaries.set(key as SpaceTag, row.value);
    }
    return summaries;
  });
}

/**
 * Stores a summary, or deletes it if `value` is undefined. Returns false if the registers have
 * changed meanwhile, or another tab is the leader.
 */
export function putSummary(
  kv: Kv,
  leaderEpoch: number,
  tag: SpaceTag,
  value: IdleSummary | undefined,
): Promise<boolean> {
  return kv.write([stores.leadership, stores.registers], "relaxed", async (tx) => {
    if ((await tx.get(stores.leadership, "epoch")) !== leaderEpoch) return false;
    tx.delete(stores.registers, tag);
    if (value === undefined) return true;
    const registers = new RegisterDigest();
    const rows = await tx.range(stores.registers, beginningWith(tag));
    const stored = rows.map((row): StoredRegister => ({
      ...(row.value as StoredRegister),
      replica: partOf(row.key, 1),
      name: partOf(row.key, 2),
    }));
    for (const each of stored) if (!isAddressed(each)) registers.add(each.bodyHash);
    const { inbox } = value;
    if (inbox && hashesIn(inbox) !== hashesIn(inboxListOf(inbox, stored))) return false;
    if (!equalBytes(registers.value(), value.digests.registers)) return false;
    tx.put(stores.registers, tag, { form, value } satisfies Row);
    return true;
  });
}

const hashesIn = ({ hashes }: InboxList): string =>
  hashes
    .map((hash) => toHex(hash))
    .toSorted()
    .join();

const unfinished = [stores.outgoing, stores.pending, stores.deferred];
const leased = [stores.files, stores.keptFiles, stores.blobs];

/** Whether a space has unfinished work or leases to renew, according to the database. */
export function readBacklog(
  kv: Kv,
  tag: SpaceTag,
): Promise<{ readonly hasWork: boolean; readonly hasLeases: boolean }> {
  const has = async (
    tx: Reading,
    scope: readonly string[],
    ...key: [] | [string]
  ): Promise<boolean> => {
    const range = { ...beginningWith(tag, ...key), limit: 1 };
    return (await Promise.all(scope.map((store) => tx.range(store, range)))).flat().length > 0;
  };
  return kv.read([...unfinished, ...leased, stores.expiries, stores.meta], async (tx) => ({
    hasWork: (await has(tx, unfinished)) || (await has(tx, [stores.expiries], queuedErasures)),
    hasLeases: (await has(tx, leased)) || (await hasRelayBlobs(tx, tag)),
  }));
}
