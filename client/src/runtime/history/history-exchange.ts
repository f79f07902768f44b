/**
 * Shares note histories with devices that join later. Such a device starts from a snapshot, which
 * has only the notes' current content. So a device that publishes a snapshot also publishes the
 * earlier versions and authors that it knows, as encrypted objects at the relay that a register
 * points to (docs/protocol.md section 12.9). Loaded on demand, in the leader tab only.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import {
  type Blob,
  type ObjectRef,
  objectKeyBytes,
  objectChunkBytes,
} from "@skein/shared/crypto/encrypted-object.ts";
import { encryptObject } from "@skein/shared/crypto/object-cipher.ts";
import {
  decodeHistoryIndex,
  decodeHistories,
  encodeHistoryIndex,
  encodeHistories,
  type SharedNoteHistory,
  historySizeOf,
  type PackedNote,
  historyBytesMax,
  historyCharactersMax,
  type HistoryPack,
} from "@skein/shared/read-models/shared-note-history.ts";
import type { HeldNoteHistory } from "@skein/shared/device/register-topics.ts";
import type { SharedHistoryRef } from "@skein/shared/device/register-values.ts";
import { Records } from "@skein/shared/device/records.ts";
import type { BlobId, DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { ownFirst } from "@skein/shared/log/branch.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { lackingAt } from "../../engine/blobs/lost-files.ts";
import { deleteBlobs } from "../../engine/relays/delete-blobs.ts";
import { lacksHistory, historyToShare, mergeSharedHistory } from "./shared-versions.ts";
import type { EngineServices } from "../../engine/leader/engine-services.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";

/** Short histories are combined into one object, a pack, up to the size of one chunk. */
const packBytes = objectChunkBytes - 1_024;

/**
 * A published history that is younger than this is not published again, because relays store each
 * copy for 30 days.
 */
const freshMs = 24 * 3_600_000;

/** The progress in reading one publisher's histories. */
interface ReadProgress {
  /** The version of the publisher's register. */
  readonly number: number;
  /** The objects that need not be fetched again, identified by their first chunks. */
  readonly packs: readonly string[];
  /** The number of attempts to process an object since the last success. */
  readonly tries?: number;
}

/**
 * An object that crashes this tab must not crash every later one. One try is too few, because users
 * also reload.
 */
const triesMax = 3;

interface Encrypted {
  readonly ref: ObjectRef;
  readonly blobs: readonly Blob[];
}

export class HistoryExchange {
  readonly #space: EngineServices;
  readonly #progress: Records<string, ReadonlyMap<ReplicaId, ReadProgress>>;
  /** Notes that had no history to publish, each with the update number at which it was checked. */
  readonly #withoutHistory = new Map<DocumentId, number>();
  #queue: Promise<void> = Promise.resolve();
  #isClosed = false;

  constructor({ services }: LedSpace) {
    this.#space = services;
    const { kv } = services.core.device;
    this.#progress = new Records(kv, "meta", { form: 3 });
  }

  close(): void {
    this.#isClosed = true;
  }

  /**
   * Publishes the histories after this device published a snapshot, unless any device has done so
   * within a day.
   */
  handOn(): Promise<void> {
    return this.#enqueue(async () => {
      const { core, registerStore } = this.#space;
      const all = [registerStore.handedOn, ...this.#offered().map(([, offered]) => offered)];
      const now = core.device.env.clock.now();
      const isFresh = ({ index, atMs = 0 }: SharedHistoryRef) =>
        index !== undefined && Math.abs(now - atMs) < freshMs;
      if (!all.some(isFresh)) await this.#publish();
    });
  }

  /**
   * Renews the published histories' leases, which expire after 30 days. Only the device that
   * published last does this; the others withdraw their index.
   */
  renew(): Promise<void> {
    return this.#enqueue(async () => {
      const { registerStore, replica } = this.#space;
      const { index, atMs = 0 } = registerStore.handedOn;
      const relay = this.#relay();
      if (index === undefined || relay === undefined) return;
      if (this.#offered().some(([, other]) => other.index && (other.atMs ?? 0) > atMs)) {
        registerStore.setHandedOn({ index: undefined });
        return replica.tick();
      }
      const packs = await this.#packsAt(index);
      if (this.#hasErased(packs)) {
        await this.#publish();
        // Nothing was left to publish, or the relay had no room.
        if (registerStore.handedOn.index === index) registerStore.setHandedOn({ index: undefined });
        return replica.tick();
      }
      const lacking = await lackingAt(relay, [index, ...packs.map(({ object }) => object)]);
      if (packs.length === 0 || (lacking !== undefined && lacking.size > 0)) await this.#publish();
    });
  }

  /**
   * Lets an owner replace other devices' histories that have an erased note, because their
   * publishers may never return. Deleting an index is enough, as it has the keys of the packs.
   */
  deleteErased(): Promise<void> {
    return this.#enqueue(async () => {
      const { core } = this.#space;
      const relay = this.#relay();
      if (relay === undefined || core.record.get().seeds.role !== "owner") return;
      if (core.rules.deletions.erased.get().size === 0) return;
      const indexes: BlobId[] = [];
      for (const [replica, { index }] of core.board.pasts) {
        if (replica === core.replica || index === undefined) continue;
        if (this.#hasErased(await this.#packsAt(index))) indexes.push(...index.chunks);
      }
      if (indexes.length === 0) return;
      // They may have the only earlier versions of other notes.
      await this.#take();
      await this.#publish();
      // After a failure, the next connection repeats this.
      if (!this.#isClosed && !relay.isClosed) await deleteBlobs(core, indexes);
    });
  }

  /** Fetches other devices' histories for the notes whose history this device lacks. */
  take(): Promise<void> {
    return this.#enqueue(() => this.#take());
  }

  /**
   * Resets the reading progress, because a new snapshot may have left gaps that published histories
   * can fill.
   */
  forgetLooks(): Promise<void> {
    return this.#enqueue(async () => {
      await this.#progress.update(this.#progressKey, () => undefined);
    });
  }

  #isErased(note: DocumentId): boolean {
    return this.#space.core.rules.deletions.erased.get().has(note);
  }

  #hasErased(packs: readonly HistoryPack[]): boolean {
    return packs.some(({ notes }) => notes.some(({ note }) => this.#isErased(note)));
  }

  get #progressKey(): string {
    return `pasts/${this.#space.core.tag}`;
  }

  /** Runs jobs one at a time. A failure does not affect the next job. */
  #enqueue(job: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(() => (this.#isClosed ? undefined : job()));
    this.#queue = done.catch(() => {});
    return done;
  }

  #relay(): Session | undefined {
    return [...this.#space.replica.exchange.sessions].find(
      (session) => session.withRelay && session.isFollowing && !session.isClosed,
    );
  }

  /** Resolves when the user is idle, so that this work does not slow them down. */
  async #untilIdle(): Promise<void> {
    const { core, snapshots } = this.#space;
    for (;;) {
      const waitMs = snapshots.idleAtMs() - core.device.env.clock.now();
      if (waitMs <= 0 || this.#isClosed) return;
      if (!(await core.device.scheduler.sleep(waitMs))) return;
    }
  }

  async #packsAt(index: ObjectRef | undefined): Promise<readonly HistoryPack[]> {
    const plain = index && (await this.#space.snapshots.keeper.object(index));
    const packs = plain instanceof Uint8Array ? decodeHistoryIndex(plain) : [];
    return isMalformed(packs) ? [] : packs;
  }

  // Publishing

  async #publish(): Promise<void> {
    const { core, registerStore, replica } = this.#space;
    const relay = this.#relay();
    if (relay === undefined || !core.mayWrite) return;
    const tails = await core.device.models.tails(core.tag);
    const marks = new Map(
      tails
        .filter(({ document }) => !core.isCatalog(document) && !this.#isErased(document))
        // Recently changed notes come first, in case the relay has no room for all.
        .toSorted((a, b) => (b.changedMs ?? 0) - (a.changedMs ?? 0))
        .map(({ document, upTo }) => [document, upTo] as const),
    );
    const packs = await this.#reusablePacks(relay, marks);
    const published = new Set(packs.flatMap(({ notes }) => notes.map(({ note }) => note)));
    let pasts: SharedNoteHistory[] = [];
    let [bytes, characters] = [0, 0];
    const pack = async (): Promise<boolean> => {
      if (pasts.length === 0) return true;
      const inOrder = pasts.toSorted((a, b) => (a.note < b.note ? -1 : 1));
      const encrypted = await this.#encrypt(encodeHistories(inOrder));
      if (!(await upload(relay, encrypted.blobs))) return false;
      const notes = inOrder.map(({ note }): PackedNote => ({ note, mark: marks.get(note) ?? 0 }));
      packs.push({ object: encrypted.ref, notes });
      [pasts, bytes, characters] = [[], 0, 0];
      return true;
    };
    for (const [note, mark] of marks) {
      if (published.has(note) || this.#withoutHistory.get(note) === mark) continue;
      await this.#untilIdle();
      if (this.#isClosed) return;
      const past = await historyToShare(core, note);
      const length = past === undefined ? 0 : encodeHistories([past]).length;
      const count = past === undefined ? 0 : historySizeOf(past);
      if (past === undefined || length > historyBytesMax || count > historyCharactersMax) {
        this.#withoutHistory.set(note, mark);
        continue;
      }
      const isFull = bytes + length > packBytes || characters + count > historyCharactersMax;
      if (isFull && !(await pack())) break;
      pasts.push(past);
      bytes += length;
      characters += count;
    }
    await pack();
    if (packs.length === 0 || this.#isClosed) return;
    const index = await this.#encrypt(encodeHistoryIndex(packs));
    if (!(await upload(relay, index.blobs))) return;
    registerStore.setHandedOn({ index: index.ref, atMs: core.device.env.clock.now() });
    replica.tick();
  }

  /** The previously published packs whose notes have not changed and that the relay still has. */
  async #reusablePacks(
    relay: Session,
    marks: ReadonlyMap<DocumentId, number>,
  ): Promise<HistoryPack[]> {
    const before = await this.#packsAt(this.#space.registerStore.handedOn.index);
    const same = before.filter(({ notes }) =>
      notes.every(({ note, mark }) => marks.get(note) === mark),
    );
    const objects = same.map(({ object }) => object);
    const lacking = await lackingAt(relay, objects);
    if (lacking === undefined) return [];
    return same.filter(({ object }) => !object.chunks.some((id) => lacking.has(id)));
  }

  #encrypt(plain: Uint8Array): Promise<Encrypted> {
    const { suite, env } = this.#space.core.device;
    return encryptObject(suite, env.random.bytes(objectKeyBytes), plain);
  }

  // Fetching

  async #take(): Promise<void> {
    const { core } = this.#space;
    const progressByReplica = new Map(await this.#progress.get(this.#progressKey));
    const updated = this.#offered().filter(([replica, { number }]) => {
      return (progressByReplica.get(replica)?.number ?? 0) < number;
    });
    if (updated.length === 0) return;
    const heads = await core.device.store.heads(core.tag);
    // A device that has every log from its first entry already has the whole history.
    const hasAll = heads.every(({ from, branch }) => from <= ownFirst(branch));
    for (const [replica, { number, index }] of updated) {
      if (this.#isClosed) return;
      const before = progressByReplica.get(replica) ?? { number: 0, packs: [] };
      const saveProgress = async (progress: ReadProgress) => {
        progressByReplica.set(replica, progress);
        await this.#progress.update(this.#progressKey, () => progressByReplica);
      };
      if (hasAll || index === undefined || (before.tries ?? 0) >= triesMax) {
        await saveProgress({ number, packs: before.packs });
        continue;
      }
      const all = await this.#takeFrom(replica, index, before, saveProgress);
      if (all !== undefined) await saveProgress({ number, packs: all });
    }
  }

  /**
   * The other publishers. The user's own devices come first, because their histories are trusted.
   */
  #offered(): readonly (readonly [ReplicaId, HeldNoteHistory])[] {
    const { core, snapshots } = this.#space;
    const rank = (replica: ReplicaId) => (snapshots.memberOf(replica) === core.me ? 0 : 1);
    return [...core.board.pasts]
      .filter(([replica]) => replica !== core.replica && snapshots.memberOf(replica) !== undefined)
      .toSorted(([a], [b]) => rank(a) - rank(b) || (a < b ? -1 : 1));
  }

  /**
   * Fetches one publisher's packs. Returns the names of all packs in its index, or undefined if
   * some are still to be fetched.
   */
  async #takeFrom(
    replica: ReplicaId,
    index: ObjectRef,
    before: ReadProgress,
    saveProgress: (progress: ReadProgress) => Promise<void>,
  ): Promise<readonly string[] | undefined> {
    const { core, snapshots } = this.#space;
    const by = { replica, isOwn: snapshots.memberOf(replica) === core.me };
    const plain = await snapshots.keeper.object(index);
    if (plain === undefined) return undefined;
    const packs = plain === "void" ? [] : decodeHistoryIndex(plain);
    if (isMalformed(packs)) return [];
    const names = packs.map(({ object: { chunks } }) => chunks[0] ?? "");
    const known = new Set(before.packs);
    const seen = new Set<string>(names.filter((name) => known.has(name)));
    let { tries = 0 } = before;
    const keep = () => saveProgress({ number: before.number, packs: [...seen], tries });
    for (const [at, pack] of packs.entries()) {
      const name = names[at] ?? "";
      if (this.#isClosed) return undefined;
      if (seen.has(name)) continue;
      const lacking = new Set<DocumentId>();
      for (const each of pack.notes)
        if (await lacksHistory(core, each.note)) lacking.add(each.note);
      const held = lacking.size === 0 ? "void" : await snapshots.keeper.object(pack.object);
      if (held === undefined) continue;
      if (held === "void") {
        seen.add(name);
        continue;
      }
      await this.#untilIdle();
      if (this.#isClosed) return undefined;
      tries++;
      await keep();
      const pasts = decodeHistories(held);
      for (const past of isMalformed(pasts) ? [] : pasts) {
        await this.#untilIdle();
        if (this.#isClosed) return undefined;
        if (this.#isErased(past.note)) continue;
        if (lacking.has(past.note) && (await mergeSharedHistory(core, past, by))) {
          core.device.tabs.post({ kind: "past", space: core.tag, note: past.note });
          core.onPast.emit(past.note);
        }
      }
      seen.add(name);
      tries = 0;
      await keep();
    }
    return names.every((name) => seen.has(name)) ? names : undefined;
  }
}

/** Uploads the blobs. Returns false if the relay has no room or is disconnected. */
async function upload(relay: Session, blobs: readonly Blob[]): Promise<boolean> {
  for (const { bytes } of blobs) {
    const answer = await relay.askForBlob({ type: "blob", bytes });
    if (answer.type !== "kept" || answer.code !== 0) return false;
  }
  return true;
}
