/**
 * Computes a digest of each document as a device displays it. Two devices that have applied the
 * same entries must get equal digests. They are computed from the rows that views read and not from
 * the logs, so they detect any divergence that users would see.
 *
 * Disappearing messages are left out, because each device erases them by its own clock.
 */
import { Writer } from "../bytes/writer.ts";
import { itemFieldsKind } from "../catalog/item-fields.ts";
import { encodeAmendment } from "../chat/amendment.ts";
import { firstKey, type OrderKey, orderKey } from "../crdt/order-key.ts";
import { type VersionVector, writeVector } from "../clock/version-vector.ts";
import { compareStamps, type Delivered, type Stamp } from "../crdt/crdt.ts";
import { shownDigestBytes } from "../gossip/shown-state.ts";
import type { DocumentId, SpaceTag } from "../id/id.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import type { DeviceStore } from "../device/store.ts";
import { dueEntries } from "./expiry-queue.ts";
import type { Kv } from "../device/kv.ts";
import { ReadModels } from "./read-models.ts";
import type { SnapshotEngines } from "../device/snapshot/checkpoint-builder.ts";
import { stores } from "../device/stores.ts";

export interface SpaceDigests {
  /** A digest of the applied vector. Document digests are comparable only if this is equal. */
  readonly vector: Uint8Array;
  readonly documents: ReadonlyMap<DocumentId, Uint8Array>;
}

export interface DigestOptions {
  readonly kv: Kv;
  readonly store: Pick<DeviceStore, "applied" | "isPartial">;
  readonly suite: VerifyingSuite;
  readonly space: SpaceTag;
  readonly engines: SnapshotEngines;
  /** Documents that are stored as raw operations, such as the membership record. */
  readonly records: readonly DocumentId[];
}

const label = "skein/shown-state/1";
/** Messages read per transaction, so that other work is not blocked. */
const pageMessages = 500;
const hashedBytes = 65_536;
/** The largest query limit that IndexedDB accepts. */
const queryLimitMax = 0xffff_ffff;

/** Undefined while snapshot parts are pending, or if entries were applied meanwhile. */
export async function digestSpace(options: DigestOptions): Promise<SpaceDigests | undefined> {
  const { kv, store, suite, space, engines, records } = options;
  const before = await store.applied(space);
  if (await store.isPartial(space)) return undefined;
  const models = new ReadModels(kv);
  const due = await kv.read([stores.expiries], (tx) =>
    dueEntries(tx, space, Number.MAX_SAFE_INTEGER - 1, queryLimitMax),
  );
  const disappearing = new Set(due.map(({ replica, seq }) => `${replica} ${seq}`));
  const isPermanent = ({ id }: Stamp) => !disappearing.has(`${id.replica} ${id.seq}`);

  const documents = new Map<DocumentId, Uint8Array>();
  for (const channel of (await models.channels(space)).keys()) {
    const digest = new Digest(suite);
    await addMessages(digest, models, space, channel, isPermanent);
    documents.set(channel, digest.end());
  }
  for (const { document } of await models.documents.tails(space)) {
    const { snapshot, updates } = await models.documents.document(space, document);
    // An erased document leaves an empty row, which a later member does not have.
    if (snapshot === undefined && updates.length === 0) continue;
    if (updates.some(({ kind }) => kind === itemFieldsKind)) {
      const digest = new Digest(suite);
      for (const each of updates.toSorted(compareStamps))
        digest.add(each, (to) => to.varint(each.kind).bytes(each.payload));
      documents.set(document, digest.end());
      continue;
    }
    const state = await engines.advance(document, snapshot?.bytes, updates);
    // A corrupted document gets a digest that no readable one has.
    const shown = state?.digest ?? new Uint8Array();
    documents.set(document, suite.hash(label, shown).slice(0, shownDigestBytes));
  }
  for (const record of records) {
    const digest = new Digest(suite);
    for (const operation of await models.documents.operations(space, record)) {
      digest.add(operation, (to) => to.varint(operation.kind).bytes(operation.payload));
    }
    documents.set(record, digest.end());
  }
  const after = await store.applied(space);
  if (after.version !== before.version) return undefined;
  return { vector: vectorDigest(suite, after.vector), documents };
}

function vectorDigest(suite: VerifyingSuite, vector: VersionVector): Uint8Array {
  const writer = new Writer(1_024);
  writeVector(writer, vector);
  return suite.hash(label, writer.finish()).slice(0, shownDigestBytes);
}

async function addMessages(
  digest: Digest,
  models: ReadModels,
  space: SpaceTag,
  channel: DocumentId,
  isPermanent: (stamp: Stamp) => boolean,
): Promise<void> {
  let from: OrderKey = firstKey;
  for (let hasMore = true; hasMore;) {
    const page = await models.messagesFrom(space, channel, from, pageMessages);
    for (const message of page.messages.filter(isPermanent)) {
      digest.add(message, (to) => to.varint(message.timeMs).text(message.text));
    }
    const last = page.messages.at(-1);
    hasMore = page.hasMore && last !== undefined;
    if (last !== undefined) from = `${orderKey(last)}\0` as OrderKey;
  }
  let after: number | Delivered<Parameters<typeof encodeAmendment>[0]> = 0;
  for (;;) {
    const amendments = await models.amendmentsAfter(space, channel, after, pageMessages);
    for (const each of amendments) if (isPermanent(each)) addAmendment(digest, each);
    const last = amendments.at(-1);
    if (last === undefined) break;
    after = last;
  }
  for (const each of await models.pins(space, channel))
    if (isPermanent(each)) addAmendment(digest, each);
}

function addAmendment(
  digest: Digest,
  amendment: Delivered<Parameters<typeof encodeAmendment>[0]>,
): void {
  const { kind, payload } = encodeAmendment(amendment.op);
  digest.add(amendment, (to) => to.varint(kind).bytes(payload));
}

/** A streaming hash. Its chunk boundaries depend only on the input. */
class Digest {
  readonly #suite: VerifyingSuite;
  #hash: Uint8Array = new Uint8Array();
  #writer = new Writer(4_096);

  constructor(suite: VerifyingSuite) {
    this.#suite = suite;
  }

  add(stamp: Stamp, write: (to: Writer) => void): void {
    write(this.#writer.text(orderKey(stamp)));
    if (this.#writer.length > hashedBytes) this.#flush();
  }

  end(): Uint8Array {
    this.#flush();
    return this.#hash.slice(0, shownDigestBytes);
  }

  #flush(): void {
    this.#hash = this.#suite.hash(label, this.#hash, this.#writer.finish());
    this.#writer = new Writer(4_096);
  }
}
