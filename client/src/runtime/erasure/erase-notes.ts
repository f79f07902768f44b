/**
 * Erases deleted notes and their comments from this device and the relay. Compaction forgets which entries a note came
 * from, so the logs are scanned: completely for a new deletion, and afterwards from where the last scan ended.
 */
import { Writer } from "@skein/shared/bytes/writer.ts";
import { subjectOf } from "@skein/shared/catalog/item-fields.ts";
import { amendmentOf } from "@skein/shared/chat/amendment.ts";
import { seqOf, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import {
  deleteDocumentRows,
  type EntryPosition,
  eraseEntries,
  queueRelayErasure,
} from "@skein/shared/read-models/erased-documents.ts";
import { deleteCatalogTexts } from "@skein/shared/read-models/catalog-text-deletion.ts";
import { decryptHeld } from "@skein/shared/device/decrypt-held.ts";
import { stores } from "@skein/shared/device/stores.ts";
import {
  type DocumentId,
  prefixOf,
  type ReplicaId,
  type ReplicaPrefix,
} from "@skein/shared/id/id.ts";
import { clockKind, dependenciesMax, type Plain } from "@skein/shared/log/plain.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { hasBase } from "../backfill/backfill-state.ts";
import { LogScan } from "../backfill/log-scan.ts";
import { mayCommandDrops } from "../chat/body-drops.ts";
import { keepUnseenEdits } from "./kept-documents.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export interface EraseOptions {
  readonly core: SpaceCore;
  /** Saves the documents' files that other notes use. Resolves with a function that deletes the rest. */
  readonly prepareFiles?: (documents: readonly DocumentId[]) => Promise<() => Promise<void>>;
  /** Empty while something else reads the relay's logs. */
  readonly sessions: () => Iterable<Session>;
  readonly isClosed: () => boolean;
  /** Called after erasing, because the relay must be told and snapshots may be out of date. */
  readonly onErased: () => void;
}

/** Installing a snapshot deletes this row, so everything is erased again. */
interface Progress {
  readonly documents: readonly DocumentId[];
  readonly scannedTo: VersionVector;
  /** Logs whose beginning, which a snapshot replaced on this device, was scanned at the relay. */
  readonly scannedAtRelay: readonly ReplicaId[];
}

const initial: Progress = { documents: [], scannedTo: new Map(), scannedAtRelay: [] };
const readBytesMax = 65_536;

const progressKey = ({ tag }: SpaceCore): string[] => [tag, "erased notes"];

/** The documents that this device has erased, even if their deletion has become void since. */
export async function erasedOnDevice(core: SpaceCore): Promise<ReadonlySet<DocumentId>> {
  const row = await core.device.kv.read([stores.expiries], (tx) =>
    tx.get(stores.expiries, progressKey(core)),
  );
  return new Set((row as Progress | undefined)?.documents);
}

/** Resolves with false if it has to be tried again. */
export async function eraseNotes(options: EraseOptions): Promise<boolean> {
  const { core, prepareFiles, isClosed, onErased } = options;
  const { kv, store, suite } = core.device;
  const erased = core.rules.deletions.erased.get();
  const key = progressKey(core);
  const stored = await kv.write([stores.expiries], "relaxed", async (tx) => {
    const row = (await tx.get(stores.expiries, key)) as Progress | undefined;
    if (row === undefined) tx.put(stores.expiries, key, initial);
    return row ?? initial;
  });
  const done = new Set(stored.documents);
  if (erased.size === 0) return true;

  const added = [...erased.keys()].filter((document) => !done.has(document));
  const before = added.length > 0 ? initial : stored;
  const scan = new Scan(core);
  const { vector } = await store.applied(core.tag);
  if (!(await scan.readLocal(before.scannedTo, vector, isClosed))) return false;
  await scan.readDeferred(vector);
  const documents = [...new Set([...added, ...scan.documents])];
  if (documents.length > 0 && core.rules.deletions.documentCount.get() > 0)
    await keepUnseenEdits(core, documents);
  const dropFiles = await prepareFiles?.(documents);
  if (isClosed() || core.rules.deletions.erased.get() !== erased) return false;
  await dropFiles?.();
  await scan.restateDependencies();
  if (isClosed()) return false;
  await deleteCatalogTexts(kv, core.tag, core.documents, documents);
  await deleteDocumentRows(
    kv,
    core.tag,
    documents.filter((document) => !core.isCatalog(document)),
  );
  await eraseEntries(kv, suite, core.tag, scan.entries, (log) => mayCommandDrops(core, log));
  for (const document of documents) core.tellFilled(document);
  if (documents.length + scan.entries.length > 0) onErased();

  const scannedAtRelay = new Set(before.scannedAtRelay);
  const isComplete = await eraseBelowBases(options, scannedAtRelay);
  return kv.write([stores.expiries], "relaxed", async (tx) => {
    if ((await tx.get(stores.expiries, key)) === undefined) return false;
    const progress: Progress = {
      documents: [...done, ...added],
      scannedTo: vector,
      scannedAtRelay: [...scannedAtRelay],
    };
    tx.put(stores.expiries, key, progress);
    return isComplete;
  });
}

/**
 * Erases entries at the relay that lie below each log's base, where a snapshot replaced them on
 * this device. Adds finished logs to `scanned`.
 */
async function eraseBelowBases(
  { core, sessions, isClosed, onErased }: EraseOptions,
  scanned: Set<ReplicaId>,
): Promise<boolean> {
  const { kv, store } = core.device;
  const heads = (await store.heads(core.tag)).filter(
    (head) => hasBase(head) && mayCommandDrops(core, head.replica) && !scanned.has(head.replica),
  );
  for (const head of heads) {
    const relay = [...sessions()].find(({ withRelay, isFollowing }) => withRelay && isFollowing);
    if (relay === undefined || relay.reader !== undefined || isClosed()) return false;
    const scan = new Scan(core);
    const result = await new LogScan(core, head, (entry) => scan.isErased(entry)).run(relay);
    if (result === undefined) {
      // Fetch the relay's log list again, to learn where a pruned log begins now.
      relay.refresh();
      continue;
    }
    for (const entry of result.entries) scan.add(entry);
    await scan.restateDependencies();
    await queueRelayErasure(kv, core.tag, scan.entries);
    if (scan.entries.length > 0) onErased();
    scanned.add(head.replica);
  }
  return heads.every(({ replica }) => scanned.has(replica));
}

/** Such an entry has no content. It stays, or restoring the note would bring the comment back. */
function onlyDeletes({ operations }: Plain): boolean {
  const kinds = operations
    .filter(({ kind }) => kind !== clockKind)
    .map((operation) => amendmentOf(operation)?.kind);
  return kinds.length > 0 && kinds.every((kind) => kind === "delete" || kind === "erase");
}

/** Collects the entries of erased documents. */
class Scan {
  readonly entries: EntryPosition[] = [];
  readonly documents = new Set<DocumentId>();
  readonly #dependencies = new Map<ReplicaPrefix, number>();
  readonly #core: SpaceCore;

  constructor(core: SpaceCore) {
    this.#core = core;
  }

  isErased({ plain }: DecryptedEntry): boolean {
    return plain !== undefined && this.#core.rules.deletions.erased.get().has(subjectOf(plain));
  }

  add(entry: DecryptedEntry): void {
    const { replica, seq, hash, plain } = entry;
    if (plain === undefined || !this.isErased(entry)) return;
    this.documents.add(subjectOf(plain));
    if (onlyDeletes(plain)) return;
    this.entries.push({ replica, seq, hash });
    if (!mayCommandDrops(this.#core, replica)) return;
    for (const each of plain.deps)
      this.#dependencies.set(
        each.replica,
        Math.max(each.seq, this.#dependencies.get(each.replica) ?? 0),
      );
  }

  /** False if it was interrupted or an entry cannot be read. */
  async readLocal(
    after: VersionVector,
    upTo: VersionVector,
    isClosed: () => boolean,
  ): Promise<boolean> {
    const {
      device: { store },
      keyring,
      tag,
    } = this.#core;
    for (const { replica, from } of await store.heads(tag)) {
      const last = upTo.get(replica) ?? 0;
      for (let seq = Math.max(from, (after.get(replica) ?? 0) + 1); seq <= last;) {
        const opened = await decryptHeld({ keyring, store }, replica, seq, readBytesMax);
        if (opened.length === 0 || isClosed()) return false;
        for (const entry of opened) if (entry.seq <= last) this.add(entry);
        seq += opened.length;
      }
    }
    return true;
  }

  /**
   * Adds the late entries of former writers, which are stored but not applied. Their dependencies
   * are left out, because writing those again would make the earlier late entries count.
   */
  async readDeferred(applied: VersionVector): Promise<void> {
    const { device, keyring, tag, membership } = this.#core;
    for (const head of await device.store.heads(tag)) {
      const reach = membership.get().reach.get(head.replica);
      if (reach === undefined) continue;
      const first = Math.max(head.from, reach + 1, seqOf(applied, head.replica) + 1);
      for (let seq = first; seq <= head.to;) {
        const options = { keyring, store: device.store };
        const opened = await decryptHeld(options, head.replica, seq, readBytesMax);
        // This device lacks the key.
        if (opened.length === 0) break;
        for (const { replica, seq: at, hash } of opened.filter((entry) => this.isErased(entry)))
          this.entries.push({ replica, seq: at, hash });
        seq += opened.length;
      }
    }
  }

  /**
   * Writes the erased entries' dependencies again. Late entries of a removed member are delivered
   * only if something depends on them, and erased entries no longer do.
   */
  async restateDependencies(): Promise<void> {
    const core = this.#core;
    this.#dependencies.delete(prefixOf(core.log));
    const all = Array.from(this.#dependencies, ([replica, seq]) => ({ replica, seq }));
    while (all.length > 0 && core.mayWrite) {
      const payload = new Writer().varint(core.device.env.clock.now()).finish();
      const restates = all.splice(0, dependenciesMax);
      await core.append(core.documents.settings, () => [{ kind: clockKind, payload }], {
        restates,
      });
    }
  }
}
