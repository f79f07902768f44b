/**
 * How one tab appends to its device's log. Operations are queued in the order they were made and
 * become entries one by one: read what to build on, seal, commit strictly; under the log's lock where another tab
 * was first.
 * What was not committed stays queued, so nothing overtakes it. Entries that come in great numbers may
 * share a commit (`Appending.shares`).
 *
 * Unlike the rest of the core this is written with `await`: the commit checks what it was built on, so that a
 * missing or stolen lock costs a second try and nothing else.
 *
 * Invariants:
 *  1. An entry leaves `append` only after its strict commit.
 *  2. Operations are committed in the order of `append`, each exactly once.
 *  3. A key and nonce never meet two plains: what was sealed for a seq is committed as it is, or
 *     never, unless the log has moved on and the seq with it.
 *  4. Dependencies name what this device had applied and its log does not imply yet.
 *  5. Lamport time grows along the log, also where its newest entries came back from others, if they
 *     can be read.
 */
import { equalBytes } from "../bytes/bytes.ts";
import { Writer as ByteWriter } from "../bytes/writer.ts";
import type { RawOperation } from "../crdt/crdt.ts";
import { type EntrySealer, sealEntry } from "../crypto/seal.ts";
import type { Env } from "../env.ts";
import { type DocumentId, prefixOf, type ReplicaId } from "../id/id.ts";
import { ifBranch } from "../log/branch.ts";
import { zeroHash } from "../log/chain.ts";
import { DamagedEntries } from "../log/damage.ts";
import { bodyBytes, type WriterSession } from "../log/entry.ts";
import { clockKind, dependenciesMax, lamportMax, type PlainDependency } from "../log/plain.ts";
import { isSameHead, type LogHead, type VerifiedRun } from "../log/store.ts";
import { type Opening, openEntries } from "./opening.ts";
import type { Dependency, DeviceStore, WriterBase } from "./store.ts";

/** More in one commit make it no cheaper, and keep other tabs waiting. */
const batchEntriesMax = 64;
const batchBytesMax = 1_048_576;

/** Operation `clock` (docs/protocol.md section 4.2). */
const clockEveryMs = 30_000;

/** Where an operation will stand: what peer references count from. */
export interface WriterPosition {
  readonly seq: number;
  /** Seq of the entry that opened this tab's writer session; equal to `seq` if this one does. */
  readonly openedAt: number;
}

export interface WrittenEntry {
  readonly head: LogHead;
  readonly lamport: number;
  /** Index of the first of the caller's operations within the entry. */
  readonly index: number;
  /** The entry as it is in the log: it goes out without being read from there. */
  readonly run: VerifiedRun;
}

/** Runs `body` while no other tab appends to the log. */
export type Lock = <T>(body: () => Promise<T>) => Promise<T>;

export interface WriterOptions {
  readonly env: Env;
  readonly sealer: EntrySealer;
  readonly store: DeviceStore;
  readonly lock: Lock;
  /** An entry of ours is committed: the leader may send it. */
  readonly onAppended: (written: WrittenEntry) => void;
  /**
   * Whether an entry may be taken back before it leaves (hollowing.ts). What it depends on is then said by
   * one before it, for what comes after it relies on that, too.
   */
  readonly mayBeTakenBack?: () => boolean;
  /** What people see here that is not applied yet: what they say now comes after it. Undefined is now. */
  readonly untilSeen?: () => Promise<void> | undefined;
  /** The latest Lamport time among that: where it takes too long what is said now stands behind it all the same. */
  readonly lamportSeen?: () => number;
  /** A commit failed; the queue waits for `retry`. Undefined when the next one succeeded. */
  readonly onTrouble: (error: unknown) => void;
}

export interface Appending {
  /** The entry is to be gone some day, and takes nothing along that others need. */
  readonly disappears?: boolean;
  /** Options that are not known yet. The entry waits for them in the queue. Must not reject, or go with `shares`. */
  readonly deferred?: Promise<Pick<Appending, "disappears">>;
  /** A Lamport time of something that it speaks of, though this device has not applied that yet. */
  readonly after?: number;
  /** It may be committed in one with others that wait and may, too: all of them or none. */
  readonly shares?: boolean;
  /** The entry names exactly these dependencies, on behalf of an entry that is about to be erased. */
  readonly restates?: readonly PlainDependency[];
}

interface Queued extends Appending {
  readonly document: DocumentId;
  readonly build: (position: WriterPosition) => readonly RawOperation[];
  readonly done: (written: WrittenEntry) => void;
  readonly failed: (error: unknown) => void;
}

/** Operations could not be made: their caller's mistake, in nobody else's way. */
class NotBuilt extends Error {
  override readonly name = "NotBuilt";
}

/** Entries are sealed under its nonce, each seq once. */
interface SealingSession {
  readonly nonce: Uint8Array<ArrayBuffer>;
  /** Seq of the entry that opens it. */
  readonly openedAt: number;
}

/** What one commit holds: what waits first, in that order. */
interface Batch {
  readonly base: LogHead | undefined;
  readonly session: SealingSession;
  readonly entries: readonly Sealed[];
}

interface Sealed {
  readonly run: Omit<VerifiedRun, "replica" | "branch">;
  readonly lamport: number;
  readonly deps: readonly Dependency[];
  /** The time that it says, if it says one. */
  readonly clockAtMs: number | undefined;
  readonly index: number;
  /** False for an entry that only merges dependencies. */
  readonly carries: boolean;
}

export class Writer {
  /** This tab's session nonce: what its peer ids derive from. */
  readonly nonce: Uint8Array<ArrayBuffer>;
  readonly #options: WriterOptions;
  readonly #queue: Queued[] = [];
  #openedAt: number | undefined;
  /** Under which entries are sealed: that of `nonce`, or a later one. Undefined like `#openedAt`. */
  #session: SealingSession | undefined;
  /** Up to which seq something was sealed under it, committed or not. */
  #sealedTo = 0;
  #clockAtMs = Number.NEGATIVE_INFINITY;
  /** Sealed for the next seqs, and not known to be committed (invariant 3). */
  #sealed: Batch | undefined;
  /** Where the log began at the last write. */
  #from = 1;
  #running = false;
  #troubled = false;
  /** Where own entries go: the replica's log, or a branch of it that this device wrote. */
  #log: ReplicaId;

  constructor(options: WriterOptions) {
    this.#options = options;
    this.nonce = options.env.random.bytes(16);
    this.#log = options.sealer.replica;
  }

  /** Operations that are not committed yet. */
  get pending(): number {
    return this.#queue.length;
  }

  /** Undefined until this tab's first entry is committed. */
  get openedAt(): number | undefined {
    return this.#openedAt;
  }

  /**
   * Resolves once the operations are committed, however long that takes. Rejects only with what
   * `build` threw, or with a `RangeError` if its operations fit no entry: none, too many, too large.
   * Then nothing of it is in the log, and what was appended later goes on.
   */
  append(
    document: DocumentId,
    build: (position: WriterPosition) => readonly RawOperation[],
    appending: Appending = {},
  ): Promise<WrittenEntry> {
    return new Promise((done, failed) => {
      this.#queue.push({ ...appending, document, build, done, failed });
      if (!this.#troubled) this.#run();
    });
  }

  /** Something may have changed since the last failure: try again. */
  retry(): void {
    this.#run();
  }

  #run(): void {
    if (this.#running || this.#queue.length === 0) return;
    this.#running = true;
    this.#drain().then(
      () => {
        this.#running = false;
        if (this.#troubled) this.#options.onTrouble(undefined);
        this.#troubled = false;
        this.#run();
      },
      (error: unknown) => {
        this.#running = false;
        this.#troubled = true;
        this.#options.onTrouble(error);
      },
    );
  }

  async #drain(): Promise<void> {
    // Mostly no other tab writes just now, and where one does the commit finds out.
    let isFirstTry = true;
    while (this.#queue.length > 0) {
      let written: readonly WrittenEntry[];
      try {
        const [next] = this.#queue;
        if (next?.deferred !== undefined) Object.assign(next, await next.deferred);
        const seen = this.#options.untilSeen?.();
        if (seen !== undefined) await seen;
        written = await (isFirstTry ? this.#write() : this.#options.lock(() => this.#write()));
        isFirstTry = written.length > 0;
      } catch (error) {
        if (!(error instanceof NotBuilt)) throw error;
        this.#queue.shift()?.failed(error.cause);
        continue;
      }
      for (const entry of written) {
        const queued = this.#queue.shift();
        this.#options.onAppended(entry);
        queued?.done(entry);
      }
    }
  }

  /**
   * One commit of what waits first. Nothing where it only merged dependencies, or another tab was first.
   */
  async #write(): Promise<readonly WrittenEntry[]> {
    const { store, sealer } = this.#options;
    const base = await store.writerBase(sealer.space, this.#log);
    if (base.next !== undefined) {
      this.#log = base.next;
      return [];
    }
    const from = base.head?.from ?? 1;
    if (from !== this.#from && this.#session !== undefined) await this.#followRebase();
    this.#from = from;
    if (this.#sealed === undefined || !isSameHead(this.#sealed.base, base.head)) {
      this.#sealed = await this.#sealWaiting(base);
    }
    const { entries, session } = this.#sealed;
    const place = { replica: this.#log, ...ifBranch(base.head?.branch) };
    const runs = entries.map(({ run }) => ({ ...run, ...place }));
    const last = entries.at(-1);
    if (last === undefined) throw new Error("nothing waits");
    const named = entries.reduce((before, each) => this.#namedAfter(before, each), base.named);
    const outcome = await store.appendOwn(sealer.space, base, runs, last.lamport, named);
    if (outcome.kind === "branched") {
      // Taken apart since the base was read. What was sealed stands: headers name the signer of both.
      this.#log = outcome.into;
      return [];
    }
    this.#sealed = undefined;
    if (outcome.kind === "moved") return [];
    this.#openedAt ??= session.openedAt;
    if (session !== this.#session) this.#sealedTo = last.run.first;
    this.#session = session;
    return entries.flatMap((entry, at) => {
      this.#clockAtMs = entry.clockAtMs ?? this.#clockAtMs;
      const run = runs[at];
      if (!entry.carries || run === undefined) return [];
      const { lamport, index } = entry;
      return [{ head: headAfter(outcome.head, run), lamport, index, run }];
    });
  }

  /** A snapshot was installed, and may have moved this tab's entries (snapshot/rebase.ts). */
  async #followRebase(): Promise<void> {
    const { store, sealer } = this.#options;
    const sessions = (await store.sessionNonces?.(sealer.space, this.#log)) ?? [];
    const [openedAt] = [...sessions].findLast(([, nonce]) => equalBytes(nonce, this.nonce)) ?? [];
    this.#openedAt = openedAt ?? this.#openedAt;
    // The next entry opens another session.
    this.#sealedTo = Number.POSITIVE_INFINITY;
  }

  /** As many as may stand in one commit. */
  async #sealWaiting(base: WriterBase): Promise<Batch> {
    const entries: Sealed[] = [];
    const session = this.#sessionAt((base.head?.to ?? 0) + 1);
    let clockAtMs = this.#clockAtMs;
    let before = base;
    let bytes = 0;
    for (const queued of this.#queue) {
      const mayShare = queued.shares === true && this.#openedAt !== undefined;
      if (entries.length > 0 && !mayShare) break;
      let sealed: Sealed;
      try {
        sealed = await this.#seal(before, queued, session, clockAtMs);
      } catch (error) {
        // Those before it are as good as ever, and its turn comes.
        if (entries.length > 0 && error instanceof NotBuilt) break;
        throw error;
      }
      entries.push(sealed);
      clockAtMs = sealed.clockAtMs ?? clockAtMs;
      bytes += bodyBytes(sealed.run);
      const isFull = entries.length >= batchEntriesMax || bytes >= batchBytesMax;
      if (!mayShare || !sealed.carries || isFull || before.head === undefined) break;
      const { run, lamport } = sealed;
      const named = this.#namedAfter(before.named, sealed);
      before = { ...before, head: headAfter(before.head, run), lamport, named };
    }
    return { base: base.head, session, entries };
  }

  #namedAfter(
    before: ReadonlyMap<ReplicaId, number>,
    { deps, run }: Sealed,
  ): ReadonlyMap<ReplicaId, number> {
    const named = new Map(before);
    for (const { replica, seq } of deps) named.set(replica, seq);
    return named.set(this.#log, run.first);
  }

  /** @param toldAtMs when the time was last said. */
  async #seal(
    base: WriterBase,
    queued: Queued,
    session: SealingSession,
    toldAtMs: number,
  ): Promise<Sealed> {
    const { env, sealer } = this.#options;
    const seq = (base.head?.to ?? 0) + 1;
    const openedAt = this.#openedAt ?? seq;
    const writer: WriterSession =
      session.openedAt === seq
        ? { kind: "opens", nonce: session.nonce }
        : { kind: "continues", distance: seq - session.openedAt };

    const news = (queued.restates ? [] : base.applied.frontier).filter(
      ({ replica, seq: to }) => replica !== this.#log && to > (base.named.get(replica) ?? 0),
    );
    const deps = news.slice(0, dependenciesMax);
    const mayGo = queued.disappears === true || this.#options.mayBeTakenBack?.() === true;
    const isApart = deps.length > 0 && mayGo;
    // More heads than one entry may name are merged by entries that do nothing else. But a log's first entry
    // says who writes it, and nothing may stand before that: what it does not name, the next one does.
    const isFirst = base.head === undefined && queued.disappears !== true;
    const carries = isFirst || (deps.length === news.length && !isApart);

    const operations: RawOperation[] = [];
    const now = env.clock.now();
    const isDue = writer.kind === "opens" || now - toldAtMs >= clockEveryMs;
    const saysTime = !carries || (isDue && queued.disappears !== true);
    if (saysTime) {
      operations.push({ kind: clockKind, payload: new ByteWriter(8).varint(now).finish() });
    }
    const index = operations.length;
    if (carries) {
      try {
        operations.push(...queued.build({ seq, openedAt }));
      } catch (cause) {
        throw new NotBuilt("operations could not be made", { cause });
      }
    }

    const before = await this.#lamportBefore(base);
    const seen = Math.max(queued.after ?? 0, this.#options.lamportSeen?.() ?? 0);
    const counted = Math.max(before, base.applied.lamport, seen, seq - 1) + 1;
    const lamport = Math.min(lamportMax, counted);
    const previous = base.head?.hash ?? zeroHash;
    const sealing = sealEntry(sealer, {
      seq,
      previous,
      writer,
      nonce: session.nonce,
      plain: {
        deps:
          queued.restates ??
          deps.map((each) => ({ replica: prefixOf(each.replica), seq: each.seq })),
        lamport,
        document: queued.document,
        operations,
      },
    });
    const { entry, hash, signature } = await sealing.catch((cause: unknown) => {
      if (!(cause instanceof RangeError)) throw cause;
      throw new NotBuilt("operations fit no entry", { cause });
    });
    if (session === this.#session) this.#sealedTo = Math.max(this.#sealedTo, seq);
    const run = {
      publicKey: sealer.publicKey,
      first: seq,
      entries: [entry],
      signature,
      previous,
      hashes: [hash],
    };
    const clockAtMs = saysTime ? now : undefined;
    return { run, lamport, deps, clockAtMs, index, carries };
  }

  /**
   * Under which entries from `seq` on are sealed. Where another tab had its turn before several were committed,
   * some seqs come a second time: then it is a session of their own (invariant 3). Peers go on deriving from the
   * first one.
   */
  #sessionAt(seq: number): SealingSession {
    if (this.#session === undefined) return { nonce: this.nonce, openedAt: seq };
    if (seq > this.#sealedTo) return this.#session;
    return { nonce: this.#options.env.random.bytes(16), openedAt: seq };
  }

  /**
   * At least the Lamport time of the log's newest entry. A device whose profile was put back takes its
   * newest entries from others: until they are applied, only they themselves say theirs.
   */
  async #lamportBefore({ head, lamport, named, applied }: WriterBase): Promise<number> {
    const replica = this.#log;
    const isKnown = (vector: ReadonlyMap<ReplicaId, number>): boolean =>
      (vector.get(replica) ?? 0) >= (head?.to ?? 0);
    if (head === undefined || isKnown(named) || isKnown(applied.vector)) return lamport;
    try {
      return Math.max(lamport, await this.#lamportOf(head));
    } catch (error) {
      // Nobody can say until it is mended, for which a relay is needed; people write all the same.
      if (error instanceof DamagedEntries) return lamport;
      throw error;
    }
  }

  /** 0 where the newest entry cannot be opened. */
  async #lamportOf({ to: first, hash, branch }: LogHead): Promise<number> {
    const { store, sealer } = this.#options;
    const { space, keyring } = sealer;
    const replica = this.#log;
    const run = await store.read(space, replica, first, 1);
    const hashes =
      first === 1 ? [zeroHash] : await store.hashes(space, replica, first - 1, first - 1);
    const [entry] = run?.entries ?? [];
    const [previous] = hashes;
    if (entry === undefined || previous === undefined) return 0;
    const place = { replica, first, ...ifBranch(branch) };
    const newest = { ...place, entries: [entry], previous, hashes: [hash] };
    const opening: Opening = {
      keyring,
      sessionNonce: (of, seq) => store.sessionNonce(space, of, seq),
    };
    const { opened } = await openEntries(opening, newest, new Map());
    return opened[0]?.plain?.lamport ?? 0;
  }
}

/** Of the same log, with an entry more. */
const headAfter = (head: LogHead, { first, hashes }: Pick<VerifiedRun, "first" | "hashes">) => ({
  ...head,
  to: first,
  hash: hashes[0] ?? head.hash,
});
