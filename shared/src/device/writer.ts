/**
 * Appends one tab's operations to its device's log. They are queued, and become entries in order:
 * read the base, encrypt, and commit with strict durability. If another tab appended
 * first, the retry takes the log's lock. Uncommitted operations stay queued, so nothing overtakes
 * them. Bulk entries may share a commit (`Appending.shares`).
 *
 * Unlike the rest of the core, this uses `await`. The commit checks the base, so a missing or
 * stolen lock only costs a retry.
 *
 * Invariants:
 * 1. `append` resolves only after the entry's strict commit.
 * 2. Operations are committed in the order of `append`, each exactly once.
 * 3. A key and nonce never encrypt two plaintexts. The ciphertext for a seq is committed unchanged
 *    or never, unless the log has advanced and the seq with it.
 * 4. An entry's dependencies are the applied entries that its log does not already imply.
 * 5. Lamport time grows along the log, even if its newest entries were recovered from peers,
 *    provided they are readable.
 */
import { equalBytes } from "../bytes/bytes.ts";
import { Writer as ByteWriter } from "../bytes/writer.ts";
import type { RawOperation } from "../crdt/crdt.ts";
import { type EntryEncryptor, encryptEntry } from "../crypto/entry-cipher.ts";
import type { Env } from "../env.ts";
import { type DocumentId, prefixOf, type ReplicaId } from "../id/id.ts";
import { ifBranch } from "../log/branch.ts";
import { zeroHash } from "../log/chain.ts";
import { DamagedEntries } from "../log/damage.ts";
import { bodyBytes, type WriterSession } from "../log/entry.ts";
import { clockKind, dependenciesMax, lamportMax, type PlainDependency } from "../log/plain.ts";
import { isSameHead, type LogHead, type VerifiedBatch } from "../log/store.ts";
import { type Decryption, decryptEntries } from "./decryption.ts";
import type { Dependency, DeviceStore, WriterBase } from "./store.ts";

/** Larger commits are no cheaper per entry, and keep other tabs waiting. */
const batchEntriesMax = 64;
const batchBytesMax = 1_048_576;

/**
 * An entry starts with a `clock` operation if it opens a writer session or the last one is this
 * old, unless the entry disappears (docs/protocol.md section 4.2).
 */
const clockEveryMs = 30_000;

/** The position of the entry being built. CRDT peer references are relative to it. */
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
  /** The stored entry, so that it can be sent without reading it back. */
  readonly batch: VerifiedBatch;
}

/** Runs `body` while no other tab appends to the log. */
export type Lock = <T>(body: () => Promise<T>) => Promise<T>;

/** The two steps of an append. */
export type OwnAppends = Pick<DeviceStore, "writerBase" | "appendOwn">;

export interface WriterOptions {
  readonly env: Env;
  readonly encryptor: EntryEncryptor;
  readonly store: DeviceStore;
  readonly lock: Lock;
  /** Replaces the store's steps while this tab is the leader (joint-commits.ts). */
  readonly leading?: () => OwnAppends | undefined;
  /** Called when an entry is committed, and the leader may send it. */
  readonly onAppended: (written: WrittenEntry) => void;
  /**
   * Whether an entry may be cancelled before it is sent (erasure.ts). Its dependencies then go in
   * a separate, earlier entry, because later entries rely on them.
   */
  readonly mayBeTakenBack?: () => boolean;
  /**
   * Resolves when everything on screen is applied, so that a new entry depends on it. Undefined if
   * there is nothing to wait for.
   */
  readonly untilSeen?: () => Promise<void> | undefined;
  /** The highest Lamport time on screen. New entries follow it even if `untilSeen` times out. */
  readonly lamportSeen?: () => number;
  /** Called when a commit fails and waits for `retry`, then with undefined once it succeeds. */
  readonly onTrouble: (error: unknown) => void;
}

export interface Appending {
  /** The entry will expire, so it must carry nothing that other entries need. */
  readonly disappears?: boolean;
  /** Options that the entry waits for. Must not reject, or be combined with `shares`. */
  readonly deferred?: Promise<Pick<Appending, "disappears">>;
  /** The Lamport time of something that the entry refers to, which may not be applied here yet. */
  readonly after?: number;
  /** Allows one atomic commit together with adjacent queued entries that also set this. */
  readonly shares?: boolean;
  /** The entry states exactly these dependencies, such as those of an entry that is about to be erased. */
  readonly restates?: readonly PlainDependency[] | undefined;
}

interface Queued extends Appending {
  readonly document: DocumentId;
  readonly build: (position: WriterPosition) => readonly RawOperation[];
  readonly done: (written: WrittenEntry) => void;
  readonly failed: (error: unknown) => void;
}

/** The caller's operations could not be built. Only that append fails. */
class BuildFailure extends Error {
  override readonly name = "NotBuilt";
}

/** A stretch of the log under one key. Each seq is encrypted at most once under its nonce. */
interface EncryptionSession {
  readonly nonce: Uint8Array<ArrayBuffer>;
  /** The seq of the session's first entry. */
  readonly openedAt: number;
}

/** The entries of one commit, taken from the front of the queue. */
interface Batch {
  readonly base: LogHead | undefined;
  readonly session: EncryptionSession;
  readonly entries: readonly Encrypted[];
}

interface Encrypted {
  readonly batch: Omit<VerifiedBatch, "replica" | "branch">;
  readonly lamport: number;
  readonly deps: readonly Dependency[];
  /** The time in its `clock` operation, if it has one. */
  readonly clockAtMs: number | undefined;
  readonly index: number;
  /** False for an entry that only merges dependencies. */
  readonly carries: boolean;
}

export class Writer {
  /** This tab's session nonce, from which its CRDT peer ids are derived. */
  readonly nonce: Uint8Array<ArrayBuffer>;
  readonly #options: WriterOptions;
  readonly #queue: Queued[] = [];
  #openedAt: number | undefined;
  /** The encryption session: that of `nonce`, or a later one. Undefined until the first commit. */
  #session: EncryptionSession | undefined;
  /** The highest seq encrypted under that session, committed or not. */
  #encryptedTo = 0;
  #clockAtMs = Number.NEGATIVE_INFINITY;
  /** An encrypted batch that is not known to be committed (invariant 3). */
  #encrypted: Batch | undefined;
  /** The log's first stored seq at the last write. */
  #from = 1;
  #running = false;
  #hasFailed = false;
  /** The replica's log or, if a copy of the device wrote conflicting entries, its own branch. */
  #log: ReplicaId;

  constructor(options: WriterOptions) {
    this.#options = options;
    this.nonce = options.env.random.bytes(16);
    this.#log = options.encryptor.replica;
  }

  /** The number of appends that are not committed yet. */
  get pending(): number {
    return this.#queue.length;
  }

  /**
   * Resolves once the operations are committed, however long that takes. Rejects only with the
   * error that `build` threw, or with a `RangeError` if there are no operations, too many, or too
   * large ones. Nothing is written then, and later appends continue.
   */
  append(
    document: DocumentId,
    build: (position: WriterPosition) => readonly RawOperation[],
    appending: Appending = {},
  ): Promise<WrittenEntry> {
    return new Promise((done, failed) => {
      this.#queue.push({ ...appending, document, build, done, failed });
      if (!this.#hasFailed) this.#run();
    });
  }

  /** Resumes the queue after a failed commit. */
  retry(): void {
    this.#run();
  }

  #run(): void {
    if (this.#running || this.#queue.length === 0) return;
    this.#running = true;
    this.#drain().then(
      () => {
        this.#running = false;
        if (this.#hasFailed) this.#options.onTrouble(undefined);
        this.#hasFailed = false;
        this.#run();
      },
      (error: unknown) => {
        this.#running = false;
        this.#hasFailed = true;
        this.#options.onTrouble(error);
      },
    );
  }

  async #drain(): Promise<void> {
    // Try without the lock first. Contention is rare, and the commit detects it.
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
        if (!(error instanceof BuildFailure)) throw error;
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

  /** Commits the front of the queue. Empty if it only merged dependencies or another tab won. */
  async #write(): Promise<readonly WrittenEntry[]> {
    const { encryptor } = this.#options;
    const base = await this.#appends.writerBase(encryptor.space, this.#log);
    if (base.next !== undefined) {
      this.#log = base.next;
      return [];
    }
    const from = base.head?.from ?? 1;
    if (from !== this.#from && this.#session !== undefined) await this.#followRebase();
    this.#from = from;
    if (this.#encrypted === undefined || !isSameHead(this.#encrypted.base, base.head)) {
      this.#encrypted = await this.#encryptWaiting(base);
    }
    const { entries, session } = this.#encrypted;
    const place = { replica: this.#log, ...ifBranch(base.head?.branch) };
    const batches = entries.map(({ batch }) => ({ ...batch, ...place }));
    const last = entries.at(-1);
    if (last === undefined) throw new Error("the write queue is empty");
    const named = entries.reduce((before, each) => this.#namedAfter(before, each), base.named);
    const outcome = await this.#appends.appendOwn(
      encryptor.space,
      base,
      batches,
      last.lamport,
      named,
    );
    if (outcome.kind === "branched") {
      // The log was split meanwhile. The ciphertext stays valid, as the signer is the same.
      this.#log = outcome.into;
      return [];
    }
    this.#encrypted = undefined;
    if (outcome.kind === "moved") return [];
    this.#openedAt ??= session.openedAt;
    if (session !== this.#session) this.#encryptedTo = last.batch.first;
    this.#session = session;
    return entries.flatMap((entry, at) => {
      this.#clockAtMs = entry.clockAtMs ?? this.#clockAtMs;
      const batch = batches[at];
      if (!entry.carries || batch === undefined) return [];
      const { lamport, index } = entry;
      return [{ head: headAfter(outcome.head, batch), lamport, index, batch }];
    });
  }

  get #appends(): OwnAppends {
    return this.#options.leading?.() ?? this.#options.store;
  }

  /** A snapshot was installed, and may have moved this tab's entries (snapshot/rebase.ts). */
  async #followRebase(): Promise<void> {
    const { store, encryptor } = this.#options;
    const sessions = await store.sessionNonces(encryptor.space, this.#log);
    const [openedAt] = [...sessions].findLast(([, nonce]) => equalBytes(nonce, this.nonce)) ?? [];
    this.#openedAt = openedAt ?? this.#openedAt;
    // The next entry opens another session.
    this.#encryptedTo = Number.POSITIVE_INFINITY;
  }

  /** Encrypts as many queued entries as fit in one commit. */
  async #encryptWaiting(base: WriterBase): Promise<Batch> {
    const entries: Encrypted[] = [];
    const session = this.#sessionAt((base.head?.to ?? 0) + 1);
    let clockAtMs = this.#clockAtMs;
    let before = base;
    let bytes = 0;
    for (const queued of this.#queue) {
      const mayShare = queued.shares === true && this.#openedAt !== undefined;
      if (entries.length > 0 && !mayShare) break;
      let encrypted: Encrypted;
      try {
        encrypted = await this.#encrypt(before, queued, session, clockAtMs);
      } catch (error) {
        // Commit the earlier entries. This one fails when it reaches the front.
        if (entries.length > 0 && error instanceof BuildFailure) break;
        throw error;
      }
      entries.push(encrypted);
      clockAtMs = encrypted.clockAtMs ?? clockAtMs;
      bytes += bodyBytes(encrypted.batch);
      const isFull = entries.length >= batchEntriesMax || bytes >= batchBytesMax;
      if (!mayShare || !encrypted.carries || isFull || before.head === undefined) break;
      const { batch, lamport } = encrypted;
      const named = this.#namedAfter(before.named, encrypted);
      before = { ...before, head: headAfter(before.head, batch), lamport, named };
    }
    return { base: base.head, session, entries };
  }

  #namedAfter(
    before: ReadonlyMap<ReplicaId, number>,
    { deps, batch }: Encrypted,
  ): ReadonlyMap<ReplicaId, number> {
    const named = new Map(before);
    for (const { replica, seq } of deps) named.set(replica, seq);
    return named.set(this.#log, batch.first);
  }

  /** @param lastClockMs the time of the last `clock` operation. */
  async #encrypt(
    base: WriterBase,
    queued: Queued,
    session: EncryptionSession,
    lastClockMs: number,
  ): Promise<Encrypted> {
    const { env, encryptor } = this.#options;
    const seq = (base.head?.to ?? 0) + 1;
    const openedAt = this.#openedAt ?? seq;
    const writer: WriterSession =
      session.openedAt === seq
        ? { kind: "opens", nonce: session.nonce }
        : { kind: "continues", distance: seq - session.openedAt };

    const newDeps = (queued.restates ? [] : base.applied.frontier).filter(
      ({ replica, seq: to }) => replica !== this.#log && to > (base.named.get(replica) ?? 0),
    );
    const deps = newDeps.slice(0, dependenciesMax);
    const mayBeErased = queued.disappears === true || this.#options.mayBeTakenBack?.() === true;
    const needsMergeEntry = deps.length > 0 && mayBeErased;
    // If there are too many dependencies for one entry, extra entries merge them first. But a log's
    // first entry must introduce its writer, so it leaves the remaining dependencies to the next
    // one.
    const isFirst = base.head === undefined && queued.disappears !== true;
    const carries = isFirst || (deps.length === newDeps.length && !needsMergeEntry);

    const operations: RawOperation[] = [];
    const now = env.clock.now();
    const isDue = writer.kind === "opens" || now - lastClockMs >= clockEveryMs;
    const includesClock = !carries || (isDue && queued.disappears !== true);
    if (includesClock) {
      operations.push({ kind: clockKind, payload: new ByteWriter(8).varint(now).finish() });
    }
    const index = operations.length;
    if (carries) {
      try {
        operations.push(...queued.build({ seq, openedAt }));
      } catch (cause) {
        throw new BuildFailure("operations could not be made", { cause });
      }
    }

    const before = await this.#lamportBefore(base);
    const seen = Math.max(queued.after ?? 0, this.#options.lamportSeen?.() ?? 0);
    const counted = Math.max(before, base.applied.lamport, seen, seq - 1) + 1;
    const lamport = Math.min(lamportMax, counted);
    const previous = base.head?.hash ?? zeroHash;
    const encrypting = encryptEntry(encryptor, {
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
    const { entry, hash, signature } = await encrypting.catch((cause: unknown) => {
      if (!(cause instanceof RangeError)) throw cause;
      throw new BuildFailure("the operations do not fit in an entry", { cause });
    });
    if (session === this.#session) this.#encryptedTo = Math.max(this.#encryptedTo, seq);
    const batch = {
      publicKey: encryptor.publicKey,
      first: seq,
      entries: [entry],
      signature,
      previous,
      hashes: [hash],
    };
    const clockAtMs = includesClock ? now : undefined;
    return { batch, lamport, deps, clockAtMs, index, carries };
  }

  /**
   * The session for encrypting entries from `seq` on. If another tab appended before a batch was
   * committed, some seqs are reused, which needs a new session (invariant 3). CRDT peer ids still
   * derive from the first session.
   */
  #sessionAt(seq: number): EncryptionSession {
    if (this.#session === undefined) return { nonce: this.nonce, openedAt: seq };
    if (seq > this.#encryptedTo) return this.#session;
    return { nonce: this.#options.env.random.bytes(16), openedAt: seq };
  }

  /**
   * At least the Lamport time of the log's newest entry. A device restored from a copy recovers its
   * newest entries from peers, and must decrypt the last one if it is not applied yet.
   */
  async #lamportBefore({ head, lamport, named, applied }: WriterBase): Promise<number> {
    const replica = this.#log;
    const isKnown = (vector: ReadonlyMap<ReplicaId, number>): boolean =>
      (vector.get(replica) ?? 0) >= (head?.to ?? 0);
    if (head === undefined || isKnown(named) || isKnown(applied.vector)) return lamport;
    try {
      return Math.max(lamport, await this.#lamportOf(head));
    } catch (error) {
      // The repair needs a relay, and the user must be able to write until then.
      if (error instanceof DamagedEntries) return lamport;
      throw error;
    }
  }

  /** 0 if the newest entry cannot be decrypted. */
  async #lamportOf({ to: first, hash, branch }: LogHead): Promise<number> {
    const { store, encryptor } = this.#options;
    const { space, keyring } = encryptor;
    const replica = this.#log;
    const batch = await store.read(space, replica, first, 1);
    const hashes =
      first === 1 ? [zeroHash] : await store.hashes(space, replica, first - 1, first - 1);
    const [entry] = batch?.entries ?? [];
    const [previous] = hashes;
    if (entry === undefined || previous === undefined) return 0;
    const place = { replica, first, ...ifBranch(branch) };
    const newest = { ...place, entries: [entry], previous, hashes: [hash] };
    const decryption: Decryption = {
      keyring,
      sessionNonce: (of, seq) => store.sessionNonce(space, of, seq),
    };
    const { decrypted } = await decryptEntries(decryption, newest, new Map());
    return decrypted[0]?.plain?.lamport ?? 0;
  }
}

/** The log's head after appending one entry. */
const headAfter = (head: LogHead, { first, hashes }: Pick<VerifiedBatch, "first" | "hashes">) => ({
  ...head,
  to: first,
  hash: hashes[0] ?? head.hash,
});
