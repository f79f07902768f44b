/**
 * An open Yjs room's document, held as encoded bytes instead of a `Y.Doc`. It keeps a state vector
 * and the merged updates since the snapshot (the "tail"), and caches the snapshot and recent
 * replies. That is enough to detect new content, and to send each client what it lacks by copying
 * bytes.
 */
import type { CacheBudget, CacheHolder } from "./cache-budget.ts";
import { coveredBy, Deletions } from "./deletions.ts";
import { batchFrom } from "./edited-runs.ts";
import { encodeAsOne, MergedUpdates, batchSince } from "./merged-updates.ts";
import { encodeStep1, encodeStep2, type StateVector } from "./protocol.ts";
import { decodeSnapshot, type Snapshot } from "./snapshot.ts";
import type { StoredSnapshot } from "../store/yjs-store.ts";
import type { StructRun, Update } from "./update.ts";

/** The reply to sync step 1, after which a client considers itself synced. */
export type Answer = Uint8Array;

export interface RoomDocumentOptions {
  readonly cache: CacheBudget;
  /** Reads the stored snapshot, which may be newer than the one that was evicted. */
  readonly readSnapshot: () => Promise<StoredSnapshot | undefined>;
}

/** Replies to longer state vectors are not cached. */
const rememberedVectorBytesMax = 4_096;
/** The overhead of a cached reply, and the minimum size of the reply cache. */
const answerBytes = 256;
const answersBytesMin = 65_536;

/** The memory for one client's clock, in the map and in step 1. */
const clientBytes = 96;

export class RoomDocument implements CacheHolder {
  readonly #options: RoomDocumentOptions;
  /** For each client, the clock up to which nothing is missing. */
  readonly #known = new Map<number, number>();
  /** Updates since the snapshot. The last element grows, and earlier ones are being compacted. */
  #tails = [new MergedUpdates()];
  /** The number of the last update in the snapshot, or 0 if there is none. */
  #snapshotLast = 0;
  #snapshotBytes = 0;
  #snapshot: Snapshot | undefined;
  #loading: Promise<Snapshot | undefined> | undefined;
  #step1: Uint8Array | undefined;
  /** Replies by state vector, cleared on change. After a restart, all clients send the same one. */
  readonly #answers = new Map<string, Answer>();
  #answersBytes = 0;

  constructor(options: RoomDocumentOptions) {
    this.#options = options;
  }

  /** True if there are updates since the snapshot. */
  get isBehind(): boolean {
    return this.#tails.some(({ isEmpty }) => !isEmpty);
  }

  /** The size of the updates since the snapshot. */
  get tailBytes(): number {
    let sum = 0;
    for (const { bytes } of this.#tails) sum += bytes;
    return sum;
  }

  /** The approximate memory that cannot be evicted. */
  get heldBytes(): number {
    return this.tailBytes + this.#known.size * clientBytes;
  }

  /** The approximate size of the whole document. */
  get bytes(): number {
    return this.#snapshotBytes + this.tailBytes;
  }

  /** The sync step 1 message, which asks a client for missing updates. */
  get step1(): Uint8Array {
    return (this.#step1 ??= encodeStep1(this.#known));
  }

  /**
   * Stores a copy of the update and returns the part to broadcast, without known structs. Yjs does
   * not skip those safely in every case.
   */
  add(update: Update): Update {
    const news = this.#newsIn(update);
    this.#tail.add(news);
    for (const run of news.structs) this.#note(run);
    this.#changed();
    return news;
  }

  /** Whether the update contains anything new. */
  isNews({ structs, deletions }: Update): boolean {
    for (const { client, end } of structs) if (end > (this.#known.get(client) ?? 0)) return true;
    if (deletions.length === 0) return false;
    const held = this.#tails.map((tail) => tail.deletions);
    if (this.#snapshot !== undefined) held.push(this.#snapshot.deletions);
    return deletions.some((each) => !coveredBy(held, each));
  }

  /** The reply with everything that a client with this state vector lacks. */
  answer(vector: Uint8Array, state: StateVector): Answer | Promise<Answer> {
    const isRemembered = vector.length <= rememberedVectorBytesMax;
    const key = isRemembered ? Buffer.from(vector).toString("latin1") : "";
    const known = isRemembered ? this.#answers.get(key) : undefined;
    if (known !== undefined) return known;
    const compose = (snapshot: Snapshot | undefined): Answer => {
      const answer = this.#compose(snapshot, state);
      if (isRemembered) this.#remember(key, answer);
      this.#reportCacheSize();
      return answer;
    };
    const isLoaded = this.#snapshot !== undefined || this.#snapshotLast === 0;
    if (isLoaded) return compose(this.#snapshot);
    this.#loading ??= this.#load().finally(() => (this.#loading = undefined));
    return this.#loading.then(compose);
  }

  /**
   * Begins a compaction of all updates so far, except the `unsaved` ones. Call the returned
   * function with the resulting snapshot, or without one on failure.
   */
  compacting(unsaved: readonly MergedUpdates[]): (stored?: StoredSnapshot) => Promise<void> {
    const covered = this.#tails.length;
    const tail = new MergedUpdates();
    for (const each of unsaved) tail.add(each.whole());
    this.#tails.push(tail);
    return async (stored) => {
      if (stored === undefined) {
        const [first, ...others] = this.#tails;
        for (const each of others) first?.add(each.whole());
        this.#tails = first === undefined ? [] : [first];
        return;
      }
      await this.replace(stored);
      this.#tails.splice(0, covered);
      this.#changed();
    };
  }

  /** Adopts a stored snapshot unless a newer one is loaded. Returns it decoded. */
  async replace(stored: StoredSnapshot): Promise<Snapshot> {
    const snapshot = await decodeSnapshot(stored.bytes);
    this.#replace(stored.last, snapshot);
    return snapshot;
  }

  /** Like `replace`, for a snapshot that may contain unseen changes. Returns those as an update. */
  async catchUp(stored: StoredSnapshot): Promise<Uint8Array | undefined> {
    const snapshot = await decodeSnapshot(stored.bytes);
    const { runs, deletions } = snapshot;
    const isNews = this.isNews({ structs: runs, deletions: [...deletions.ranges()] });
    const missing = runs.flatMap((run) => this.#newsOf(run));
    this.#replace(stored.last, snapshot);
    return isNews ? encodeAsOne(missing, deletions) : undefined;
  }

  // CacheHolder

  forget(): void {
    this.#snapshot = undefined;
    this.#forgetAnswers();
  }

  close(): void {
    this.forget();
    this.#options.cache.release(this);
  }

  get #tail(): MergedUpdates {
    const tail = this.#tails.at(-1);
    if (tail === undefined) throw new Error("the document has no tail");
    return tail;
  }

  #newsIn(update: Update): Update {
    const isKnown = update.structs.some(
      ({ client, start }) => start < (this.#known.get(client) ?? 0),
    );
    if (!isKnown) return update;
    return { ...update, structs: update.structs.flatMap((run) => this.#newsOf(run)) };
  }

  #newsOf(run: StructRun): readonly StructRun[] {
    const known = this.#known.get(run.client) ?? 0;
    if (known >= run.end) return [];
    return [known > run.start ? batchFrom(run, known) : run];
  }

  #note({ client, start, end }: StructRun): void {
    const known = this.#known.get(client) ?? 0;
    if (start <= known && end > known) this.#known.set(client, end);
  }

  #replace(last: number, snapshot: Snapshot): void {
    if (last < this.#snapshotLast) return;
    this.#snapshotLast = last;
    this.#snapshotBytes = snapshot.bytes;
    this.#snapshot = snapshot;
    for (const run of snapshot.runs) this.#note(run);
    this.#changed();
    this.#reportCacheSize();
  }

  #changed(): void {
    this.#step1 = undefined;
    if (this.#answers.size > 0) this.#forgetAnswers();
  }

  /**
   * Clients can request endless different parts, so the cache is limited to the document's size.
   */
  #remember(vector: string, answer: Answer): void {
    const bytes = answer.length + vector.length + answerBytes;
    if (this.#answersBytes + bytes > this.bytes + answersBytesMin) this.#forgetAnswers();
    this.#answers.set(vector, answer);
    this.#answersBytes += bytes;
  }

  #forgetAnswers(): void {
    this.#answers.clear();
    this.#answersBytes = 0;
  }

  async #load(): Promise<Snapshot | undefined> {
    const stored = await this.#options.readSnapshot();
    if (stored === undefined) return undefined;
    const snapshot = await this.replace(stored);
    // A compaction may have finished during the read and dropped the updates after this snapshot.
    return stored.last < this.#snapshotLast ? (this.#snapshot ?? this.#load()) : snapshot;
  }

  #compose(snapshot: Snapshot | undefined, state: StateVector): Answer {
    const runs = [snapshot?.runs ?? [], ...this.#tails.map((tail) => tail.runs())].flat();
    const missing = runs.flatMap((run) => batchSince(run, state.get(run.client) ?? 0) ?? []);
    const deletions = Deletions.union(
      ...(snapshot === undefined ? [] : [snapshot.deletions]),
      ...this.#tails.map((tail) => tail.deletions),
    );
    return encodeStep2(encodeAsOne(missing, deletions));
  }

  #reportCacheSize(): void {
    this.#options.cache.use(this, (this.#snapshot?.bytes ?? 0) + this.#answersBytes);
  }
}
