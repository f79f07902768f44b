/**
 * What a relay knows of a room's document while somebody is there. No document: the clocks that are held
 * of each client, the updates since the last snapshot put together, and, while there is memory for it, the
 * snapshot and what newcomers were answered. That is enough to tell news from what is known, and to give
 * anybody exactly what they lack, by copying bytes.
 */
import type { CacheBudget, CacheHolder } from "./cache-budget.ts";
import { coveredBy, Deletions } from "./deletions.ts";
import { runFrom } from "./edited-runs.ts";
import { encodeAsOne, MergedUpdates, runSince } from "./merged-updates.ts";
import { encodeStep1, encodeStep2, type StateVector } from "./protocol.ts";
import { decodeSnapshot, type Snapshot } from "./snapshot.ts";
import type { StoredSnapshot } from "../store/yjs-store.ts";
import type { StructRun, Update } from "./update.ts";

/** An answer to step 1: the message after which a client calls itself synced. */
export type Answer = Uint8Array;

export interface RoomDocumentOptions {
  readonly cache: CacheBudget;
  /** The snapshot that the store has now, which may reach further than the one that was forgotten. */
  readonly readSnapshot: () => Promise<StoredSnapshot | undefined>;
}

/** Longer state vectors are not worth remembering. */
const rememberedVectorBytesMax = 4_096;
/** What an answer takes up beside its bytes, and what all of a short document's may. */
const answerBytes = 256;
const answersBytesMin = 65_536;

/** A client's clock, and its place in step 1. */
const clientBytes = 96;

export class RoomDocument implements CacheHolder {
  readonly #options: RoomDocumentOptions;
  /** Of each client, the clock up to which nothing is missing. */
  readonly #known = new Map<number, number>();
  /** The last grows; those before it are being compacted. */
  #tails = [new MergedUpdates()];
  /** Up to which number the snapshot reaches; 0: there is none. */
  #snapshotLast = 0;
  #snapshotBytes = 0;
  #snapshot: Snapshot | undefined;
  #loading: Promise<Snapshot | undefined> | undefined;
  #step1: Uint8Array | undefined;
  /** By state vector, for the document as it is now: after a restart everybody asks the same. */
  readonly #answers = new Map<string, Answer>();
  #answersBytes = 0;

  constructor(options: RoomDocumentOptions) {
    this.#options = options;
  }

  /** Something came since the snapshot. */
  get isBehind(): boolean {
    return this.#tails.some(({ isEmpty }) => !isEmpty);
  }

  /** Of what came since the snapshot. */
  get tailBytes(): number {
    let sum = 0;
    for (const { bytes } of this.#tails) sum += bytes;
    return sum;
  }

  /** What it cannot let go of, about: the cache's memory is not in it. */
  get heldBytes(): number {
    return this.tailBytes + this.#known.size * clientBytes;
  }

  /** What it takes to hold all of it, about. */
  get bytes(): number {
    return this.#snapshotBytes + this.tailBytes;
  }

  /** Asks for what is not here yet. */
  get step1(): Uint8Array {
    return (this.#step1 ??= encodeStep1(this.#known));
  }

  /**
   * Copies what it keeps, and returns what others have to hear: the same, or without what is here already.
   * Yjs would skip that, too, but not in every place.
   */
  add(update: Update): Update {
    const news = this.#newsIn(update);
    this.#tail.add(news);
    for (const run of news.structs) this.#note(run);
    this.#changed();
    return news;
  }

  /** Whether any of it is not here yet. */
  isNews({ structs, deletions }: Update): boolean {
    for (const { client, end } of structs) if (end > (this.#known.get(client) ?? 0)) return true;
    if (deletions.length === 0) return false;
    const held = this.#tails.map((tail) => tail.deletions);
    if (this.#snapshot !== undefined) held.push(this.#snapshot.deletions);
    return deletions.some((each) => !coveredBy(held, each));
  }

  /** Everything that a client lacks who holds what `state` says. */
  answer(vector: Uint8Array, state: StateVector): Answer | Promise<Answer> {
    const isRemembered = vector.length <= rememberedVectorBytesMax;
    const key = isRemembered ? Buffer.from(vector).toString("latin1") : "";
    const known = isRemembered ? this.#answers.get(key) : undefined;
    if (known !== undefined) return known;
    const compose = (snapshot: Snapshot | undefined): Answer => {
      const answer = this.#compose(snapshot, state);
      if (isRemembered) this.#remember(key, answer);
      this.#weigh();
      return answer;
    };
    const isAtHand = this.#snapshot !== undefined || this.#snapshotLast === 0;
    if (isAtHand) return compose(this.#snapshot);
    this.#loading ??= this.#load().finally(() => (this.#loading = undefined));
    return this.#loading.then(compose);
  }

  /**
   * What came up to now will be compacted, once all but `unsaved` is in the store. What is returned is
   * called with the snapshot that holds it, or without one if that failed.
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

  /** Takes a snapshot of the store for its own, unless it has a newer one; returns what it holds. */
  async replace(stored: StoredSnapshot): Promise<Snapshot> {
    const snapshot = await decodeSnapshot(stored.bytes);
    this.#replace(stored.last, snapshot);
    return snapshot;
  }

  /** The same for one that may hold more than was heard of here: returns that, as an update. */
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
    if (tail === undefined) throw new Error("a document always has a tail");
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
    return [known > run.start ? runFrom(run, known) : run];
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
    this.#weigh();
  }

  #changed(): void {
    this.#step1 = undefined;
    if (this.#answers.size > 0) this.#forgetAnswers();
  }

  /** Anybody can ask for a part that nobody has asked for: all answers together are as long as one. */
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
    // Meanwhile it may have been compacted, and the updates in between are not kept here any more.
    return stored.last < this.#snapshotLast ? (this.#snapshot ?? this.#load()) : snapshot;
  }

  #compose(snapshot: Snapshot | undefined, state: StateVector): Answer {
    const runs = [snapshot?.runs ?? [], ...this.#tails.map((tail) => tail.runs())].flat();
    const missing = runs.flatMap((run) => runSince(run, state.get(run.client) ?? 0) ?? []);
    const deletions = Deletions.union(
      ...(snapshot === undefined ? [] : [snapshot.deletions]),
      ...this.#tails.map((tail) => tail.deletions),
    );
    return encodeStep2(encodeAsOne(missing, deletions));
  }

  #weigh(): void {
    this.#options.cache.use(this, (this.#snapshot?.bytes ?? 0) + this.#answersBytes);
  }
}
