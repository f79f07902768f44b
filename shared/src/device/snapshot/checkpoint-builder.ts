/**
 * Builds a checkpoint, a device's local snapshot of a space. It replays log entries on top of the
 * previous manifest (the list of a snapshot's encrypted parts) to get the next one. It never uses
 * in-memory state or derived rows, because a bug there would be signed and spread permanently.
 *
 * Invariants:
 * 1. The manifest depends only on the entries that it covers. Its canonical digest is the same for
 *    any delivery order and number of steps. After an erasure, only its content is the same
 *    (erasures.ts).
 * 2. Only parts that the entries touch are decrypted and encrypted again. Others are reused.
 * 3. A step keeps in memory at most `entriesMax` delivered entries, one batch per blocked log, and
 *    one part, with the messages that those entries concern. Converting a bare channel
 *    (manifest.ts) concerns every message that has an operation.
 * 4. A step that fails leaves behind only unreferenced blobs.
 */
import { equalBytes } from "../../bytes/bytes.ts";
import { isMalformed, type Malformed } from "../../bytes/malformed.ts";
import { seqOf, type VersionVector } from "../../clock/version-vector.ts";
import { compareStamps, type Stamp } from "../../crdt/crdt.ts";
import type { Keyring } from "../../crypto/keyring.ts";
import { type Blob, objectBytesMax, objectKeyBytes } from "../../crypto/encrypted-object.ts";
import { encryptObject } from "../../crypto/object-cipher.ts";
import type { Random } from "../../env.ts";
import type { BlobId, DocumentId, EpochId, MemberId, ReplicaId } from "../../id/id.ts";
import { type Branch, ifBranch, signerOf } from "../../log/branch.ts";
import { chainHashes, zeroHash } from "../../log/chain.ts";
import { DamagedEntries } from "../../log/damage.ts";
import { bodyBytes, lastSeq, type Batch } from "../../log/entry.ts";
import type { LogHead } from "../../log/store.ts";
import { grantsToNobody } from "../../space/epoch-operation.ts";
import { retireGrants } from "../../space/key-checkpoint.ts";
import { parentOf } from "../branch-parent.ts";
import { type DeliveredEntry, Delivery, type DecryptedEntry, readyOf } from "../delivery.ts";
import type { Gate } from "../gate.ts";
import { decryptEntries } from "../decryption.ts";
import {
  kept,
  manifestPlacementOf,
  placedIn,
  type PlacedOperation,
  rowsOf,
  updateFrom,
} from "../placement.ts";
import type { Dependency, ReadyEntry } from "../store.ts";
import type { TailUpdate } from "../tail-rows.ts";
import { concernsMessages, type CutLimits, messageKind } from "./channel-format.ts";
import {
  decodeOperations,
  decodeSessions,
  distinctOperations,
  encodeOperations,
  encodeSessions,
  isSameOperations,
  type SnapshotOperation,
} from "./contents.ts";
import { withoutUnusedDetails } from "./entry-details.ts";
import { type ErasedDocuments, isErasedWithin } from "./erasures.ts";
import {
  appliedStateOf,
  type ChannelPart,
  compareParts,
  type EnginePart,
  isBareChannel,
  type Manifest,
  type ManifestBranch,
  type ManifestLog,
  type OperationsPart,
  type Part,
  partDigest,
  type PartRef,
  type Stored,
} from "./manifest.ts";
import { type Compression, decryptPart } from "./decrypt-part.ts";

/** The state of a CRDT document after applying updates. */
export interface EngineState {
  /** In the CRDT engine's own format. */
  readonly bytes: Uint8Array;
  /** 32 bytes, equal for equal documents regardless of the order of updates. */
  readonly digest: Uint8Array;
}

export interface SnapshotEngines {
  /** Documents that this device has no engine for and never reads. They are stored unverified. */
  readonly unread?: readonly DocumentId[];
  /**
   * Applies causally ordered `updates` to `snapshot` (undefined: an empty document). Blocked and
   * invalid updates are handled as in a normal load. Returns undefined if the document is
   * corrupted.
   */
  advance(
    document: DocumentId,
    snapshot: Uint8Array | undefined,
    updates: readonly TailUpdate[],
  ): Promise<EngineState | undefined>;
}

/** The logs of one space. */
export interface ReplayedLogs {
  heads(): Promise<readonly LogHead[]>;
  read(replica: ReplicaId, first: number, bytesMax: number): Promise<Batch | undefined>;
  hashes(replica: ReplicaId, first: number, last: number): Promise<readonly Uint8Array[]>;
}

/** This device's store of encrypted chunks. */
export interface SnapshotBlobs {
  get(id: BlobId): Promise<Uint8Array | undefined>;
  put(blobs: readonly Blob[]): Promise<void>;
}

export interface CheckpointPorts {
  readonly log: ReplayedLogs;
  readonly blobs: SnapshotBlobs;
  readonly keyring: Keyring;
  readonly gate: Pick<Gate, "admitted" | "passes" | "examine">;
  readonly engines: SnapshotEngines;
  readonly random: Random;
  readonly compression?: Compression | undefined;
  /** Who wrote a log. Without it, only the device that wrote a message can erase it. */
  readonly authorOf?: ((log: ReplicaId) => MemberId | undefined) | undefined;
  readonly isByOwner?: ((operation: Stamp) => boolean) | undefined;
  readonly erasedDocuments?: ErasedDocuments | undefined;
  /** Overridden only by tests with small channels. */
  readonly cutLimits?: CutLimits;
}

/**
 * Builds the channel parts. Without these rules, a step fails with `damaged` at the first operation
 * that concerns messages, because its manifest would differ from that of other devices.
 */
export interface CheckpointRules {
  /** Whether snapshots leave out the entry's operations. */
  omits(entry: DecryptedEntry): boolean;
  /** Updates a document's channel, and returns the operations that are left for its deferred part. */
  fold(
    step: CheckpointStep,
    document: DocumentId,
    changes: DocumentChanges,
  ): Promise<readonly SnapshotOperation[]>;
  /** Returns the step's parts without what erased documents have left in other documents. */
  finish(step: CheckpointStep, parts: readonly Part[]): Promise<readonly Part[]>;
}

/** What a step has for one document, besides CRDT updates and raw operations. */
export interface DocumentChanges {
  /** The new operations of `messageKind`. */
  readonly posts: readonly PlacedOperation[];
  /** The operations in its deferred part, and the new ones of such kinds. */
  readonly held: readonly SnapshotOperation[];
  readonly added: readonly SnapshotOperation[];
}

/** The manifest that is being built. `open` and `encrypt` throw to end a step that cannot go on. */
export interface CheckpointStep {
  readonly ports: CheckpointPorts;
  readonly vector: VersionVector;
  signerOf(log: ReplicaId): ReplicaId;
  channel(document: DocumentId): ChannelPart | undefined;
  put(part: ChannelPart): void;
  open<Content>(
    stored: Stored,
    decode: (bytes: Uint8Array) => Content | Malformed,
  ): Promise<Content>;
  encrypt(document: DocumentId, plain: Uint8Array): Promise<Stored>;
}

/** Why a log's next entry cannot be replayed. */
export interface StuckLog {
  readonly replica: ReplicaId;
  /** The sequence number of that entry. */
  readonly seq: number;
  readonly because:
    /** It depends on an entry that is in a stuck log, unknown, or beyond the target. */
    | { readonly kind: "past" }
    | { readonly kind: "not admitted" }
    | { readonly kind: "unknown epoch"; readonly epoch: EpochId }
    /** The entry is not stored on this device. */
    | { readonly kind: "not held" }
    | { readonly kind: "damaged"; readonly last: number }
    /** The stored log does not continue the manifest's log. */
    | { readonly kind: "fork" };
}

export type Advance =
  /** Progress was made. Call again if the target is not reached. */
  | { readonly kind: "advanced"; readonly manifest: Manifest }
  /** No further entry can be replayed now. */
  | { readonly kind: "stuck"; readonly logs: readonly StuckLog[] }
  /** Blobs of `base` are missing. Fetch them, or start without a base. */
  | { readonly kind: "lacking"; readonly ids: readonly BlobId[] }
  /** An object of `base` does not match its manifest. Start without a base. */
  | { readonly kind: "unusable"; readonly reason: string }
  /** The engine cannot load or make this document. */
  | { readonly kind: "damaged"; readonly document: DocumentId }
  /** The document's data exceeds the size limit of an object. */
  | { readonly kind: "too large"; readonly document: DocumentId | undefined };

/** The bytes read at a time. One such batch per log may wait in memory. */
const batchBytes = 65_536;
/** A step also ends once it has read this much, because entries can be large. */
const stepBytes = 16 * 1_048_576;

/**
 * Replays at most `entriesMax` entries after `base` (undefined: from the start), up to `target`. It
 * may stop at any causally closed point. If `base` already covers the target, the manifest is equal
 * to it, except that bare channels are converted.
 */
export async function advance(
  ports: CheckpointPorts,
  base: Manifest | undefined,
  target: VersionVector,
  entriesMax: number,
  rules?: CheckpointRules,
): Promise<Advance> {
  try {
    return await new Step(ports, base, rules).run(target, entriesMax);
  } catch (error) {
    if (error instanceof Halt) return error.outcome;
    throw error;
  }
}

/** Thrown to end a step early. `advance` returns its outcome. */
class Halt extends Error {
  readonly outcome: Advance;

  constructor(outcome: Advance) {
    super(outcome.kind);
    this.outcome = outcome;
  }
}

class Step {
  readonly #ports: CheckpointPorts;
  readonly #base: Manifest | undefined;
  readonly #rules: CheckpointRules | undefined;
  readonly #delivery: Delivery;
  /** `#sessions` has the manifest's nonces. `#nonces` adds those of waiting and parent logs. */
  readonly #sessions = new Map<ReplicaId, Map<number, Uint8Array>>();
  readonly #nonces = new Map<ReplicaId, Map<number, Uint8Array>>();
  /** Branches (logs split off where a signer wrote conflicting entries) with a known parent. */
  readonly #branches = new Map<ReplicaId, ManifestBranch>();
  /** Hash of the newest entry that was read, by log. */
  readonly #hashes = new Map<ReplicaId, Uint8Array>();
  readonly #stuck = new Map<ReplicaId, StuckLog["because"]>();
  #readBytes = 0;

  constructor(ports: CheckpointPorts, base: Manifest | undefined, rules?: CheckpointRules) {
    this.#ports = ports;
    this.#rules = rules;
    this.#base = base;
    const applied = appliedStateOf(base ?? { logs: [], frontier: [], lamport: 0 }, 0);
    this.#delivery = new Delivery(applied, (entry) => ports.gate.passes(entry), {
      needsNamed: true,
    });
    for (const { replica, hash, branch } of base?.logs ?? []) {
      this.#hashes.set(replica, hash);
      if (branch !== undefined) this.#branches.set(replica, branch);
      this.#delivery.know(replica, branch);
    }
  }

  async run(target: VersionVector, entriesMax: number): Promise<Advance> {
    const sessions = this.#base && (await this.#open(this.#base.sessions));
    for (const [replica, nonces] of sessions ? this.#read(decodeSessions(sessions)) : []) {
      this.#sessions.set(replica, nonces);
    }
    const heads = new Map((await this.#ports.log.heads()).map((head) => [head.replica, head]));
    const delivered = await this.#replay(heads, target, entriesMax);
    const isReached = [...target].every(
      ([replica, seq]) => this.#delivery.appliedTo(replica) >= seq,
    );
    if (delivered.length === 0 && !isReached)
      return { kind: "stuck", logs: this.#stuckLogs(target) };
    return { kind: "advanced", manifest: await this.#fold(delivered, heads) };
  }

  // Replaying

  async #replay(
    heads: ReadonlyMap<ReplicaId, LogHead>,
    target: VersionVector,
    entriesMax: number,
  ): Promise<DeliveredEntry[]> {
    const delivery = this.#delivery;
    const delivered: DeliveredEntry[] = [];
    const replicas = [...target.keys()].sort();
    for (const replica of replicas) delivery.know(replica, heads.get(replica)?.branch);
    let progress = true;
    while (progress && delivered.length < entriesMax) {
      progress = false;
      for (const replica of replicas) {
        const last = seqOf(target, replica);
        const isNext = delivery.waiting(replica) === 0 && delivery.appliedTo(replica) < last;
        if (isNext && (await this.#load(replica, heads, last))) progress = true;
        // `take` visits every waiting log. Without new entries, once per round is enough.
        else if (replica !== replicas.at(-1)) continue;
        const now = delivery.take(entriesMax - delivered.length);
        if (now.length > 0) progress = true;
        delivered.push(...now);
        if (delivered.length >= entriesMax) break;
      }
      if (delivered.length > 0 && this.#readBytes >= stepBytes) break;
    }
    return delivered;
  }

  /** Reads, decrypts and examines a log's next batch. False if there is none. */
  async #load(
    replica: ReplicaId,
    heads: ReadonlyMap<ReplicaId, LogHead>,
    last: number,
  ): Promise<boolean> {
    if (this.#stuck.has(replica)) return false;
    const head = heads.get(replica);
    if (head?.branch !== undefined && !(await this.#isRooted(head, head.branch, heads))) {
      return false;
    }
    const first = this.#delivery.appliedTo(replica) + 1;
    const read = await this.#readBatch(replica, head, first);
    if (read === undefined) return false;
    const { batch, previous } = read;
    const entries = batch.entries.slice(0, last - first + 1);
    this.#readBytes += bodyBytes(batch);
    const { keyring, gate } = this.#ports;
    const hashes = chainHashes(keyring.suite, keyring.space, batch, previous);
    if (head?.to === lastSeq(batch) && !equalBytes(head.hash, hashes.at(-1) ?? zeroHash)) {
      return this.#markStuck(replica, { kind: "fork" });
    }
    const nonces = this.#noncesOf(replica);
    // The base lists all earlier sessions, so there is nothing to look up.
    const decryption = { keyring, sessionNonce: async () => undefined };
    const hashed = { replica, first, entries, previous, hashes, ...ifBranch(batch.branch) };
    const { decrypted, unknownEpoch } = await decryptEntries(decryption, hashed, nonces);
    await gate.examine(decrypted);
    for (const entry of decrypted) {
      this.#delivery.add(this.#rules?.omits(entry) ? { ...entry, plain: undefined } : entry);
    }
    const newest = decrypted.at(-1);
    if (newest !== undefined) this.#hashes.set(replica, newest.hash);
    if (unknownEpoch !== undefined) {
      this.#stuck.set(replica, { kind: "unknown epoch", epoch: unknownEpoch });
    }
    return decrypted.length > 0;
  }

  /**
   * Whether a branch can be replayed. It must follow the history shared with its parent, and the
   * first entry of its signer's log, which manifests use to identify it.
   */
  async #isRooted(
    head: LogHead,
    branch: Branch,
    heads: ReadonlyMap<ReplicaId, LogHead>,
  ): Promise<boolean> {
    const { replica } = head;
    const { signer, seq, hash } = branch;
    if (!this.#branches.has(replica)) {
      const parent = seq === 1 ? undefined : await this.#parentOf(head, seq, heads);
      if (seq > 1 && parent === undefined) return false;
      this.#branches.set(replica, { signer, seq, hash, parent });
    }
    const parent = this.#branches.get(replica)?.parent;
    const isReached = parent === undefined || this.#delivery.appliedTo(parent) >= seq - 1;
    return isReached && this.#delivery.appliedTo(signer) > 0;
  }

  async #parentOf(
    head: LogHead,
    seq: number,
    heads: ReadonlyMap<ReplicaId, LogHead>,
  ): Promise<ReplicaId | undefined> {
    const { log } = this.#ports;
    const siblings = [...heads.values()].filter((each) => signerOf(each) === signerOf(head));
    try {
      return await parentOf(head.replica, seq, siblings, (...range) => log.hashes(...range));
    } catch (error) {
      if (error instanceof DamagedEntries) return undefined;
      throw error;
    }
  }

  /** A log's session nonces. A branch inherits those of its ancestors. */
  #noncesOf(replica: ReplicaId): Map<number, Uint8Array> {
    const known = this.#nonces.get(replica);
    if (known !== undefined) return known;
    const nonces = new Map<number, Uint8Array>();
    const branch = this.#branches.get(replica);
    const before = branch?.parent === undefined ? [] : this.#noncesOf(branch.parent);
    for (const [seq, nonce] of before) if (seq < (branch?.seq ?? 0)) nonces.set(seq, nonce);
    for (const [seq, nonce] of this.#sessions.get(replica) ?? []) nonces.set(seq, nonce);
    this.#nonces.set(replica, nonces);
    return nonces;
  }

  async #readBatch(
    replica: ReplicaId,
    head: LogHead | undefined,
    first: number,
  ): Promise<{ readonly batch: Batch; readonly previous: Uint8Array } | undefined> {
    const { log } = this.#ports;
    if (head === undefined || first < head.from || first > head.to) {
      this.#markStuck(replica, { kind: "not held" });
      return undefined;
    }
    try {
      const known = this.#hashes.get(replica);
      const [held] = first > 1 ? await log.hashes(replica, first - 1, first - 1) : [];
      if (held !== undefined && known !== undefined && !equalBytes(held, known)) {
        this.#markStuck(replica, { kind: "fork" });
        return undefined;
      }
      const batch = await log.read(replica, first, batchBytes);
      const previous = known ?? (first === 1 ? zeroHash : held);
      if (batch !== undefined && previous !== undefined) return { batch, previous };
      this.#markStuck(replica, { kind: "not held" });
      return undefined;
    } catch (error) {
      if (!(error instanceof DamagedEntries)) throw error;
      this.#markStuck(replica, { kind: "damaged", last: error.last });
      return undefined;
    }
  }

  #markStuck(replica: ReplicaId, because: StuckLog["because"]): false {
    this.#stuck.set(replica, because);
    return false;
  }

  #stuckLogs(target: VersionVector): StuckLog[] {
    const logs: StuckLog[] = [];
    for (const [replica, last] of target) {
      const seq = this.#delivery.appliedTo(replica) + 1;
      if (seq > last) continue;
      const reason = this.#stuck.get(replica) ?? {
        kind: this.#ports.gate.admitted(replica) ? ("past" as const) : ("not admitted" as const),
      };
      logs.push({ replica, seq, because: reason });
    }
    return logs;
  }

  // Building the manifest

  async #fold(
    delivered: readonly DeliveredEntry[],
    heads: ReadonlyMap<ReplicaId, LogHead>,
  ): Promise<Manifest> {
    const { vector, frontier, lamport } = this.#delivery.state;
    const isRetained = ({ document }: Pick<Part, "document">): boolean =>
      !isErasedWithin(this.#ports.erasedDocuments, vector, document);
    const base =
      this.#base?.parts.every(isRetained) === false
        ? { ...this.#base, parts: this.#base.parts.filter(isRetained) }
        : this.#base;
    const rules = this.#rules;
    const bare = rules && base ? base.parts.filter(isBareChannel).map((part) => part.document) : [];
    if (base !== undefined && delivered.length === 0 && bare.length === 0) return base;
    const clocks = new Map<ReplicaId, number>();
    for (const { replica, timeMs } of base?.logs ?? []) {
      if (timeMs !== undefined) clocks.set(replica, timeMs);
    }
    // The time of application is only for display, so 0 will do.
    const entries = delivered.map((each) => readyOf(each, 0));
    const placed = placedIn(entries, clocks).filter(isRetained);
    const unknown = rules ? undefined : placed.find(({ kind }) => concernsMessages(kind));
    if (unknown !== undefined) throw new Halt({ kind: "damaged", document: unknown.document });
    const groups = Map.groupBy(placed, ({ kind }) =>
      kind === messageKind ? "message" : manifestPlacementOf(kind),
    );
    const parts = new Map((base?.parts ?? []).map((part) => [nameOf(part), part]));
    const put = (part: Part) => parts.set(nameOf(part), part);
    const held = <Kind extends Part["kind"]>(kind: Kind, document: DocumentId) =>
      parts.get(nameOf({ kind, document })) as Extract<Part, { kind: Kind }> | undefined;
    const step: CheckpointStep = {
      ports: this.#ports,
      vector,
      signerOf: (log) => this.#branches.get(log)?.signer ?? log,
      channel: (document) => held("channel", document),
      put,
      open: async (stored, decode) => this.#read(decode(await this.#open(stored))),
      encrypt: (document, plain) => this.#encrypt(document, plain),
    };

    for (const [document, updates] of rowsOf(groups.get("tail") ?? [], updateFrom)) {
      put(await this.#foldEngine(document, held("engine", document), updates));
    }
    for (const [document, added] of rowsOf(groups.get("whole") ?? [], kept)) {
      const all = await this.#mergeOperations(held("operations", document), added);
      put({
        kind: "operations",
        document,
        ...(await this.#encrypt(document, encodeOperations(all))),
      });
    }
    const posts = rowsOf(groups.get("message") ?? [], (each) => each);
    const deferred = rowsOf(groups.get("deferred") ?? [], kept);
    for (const document of new Set([...bare, ...posts.keys(), ...deferred.keys()])) {
      const before = held("parked", document);
      const stored = await this.#operationsOf(before);
      const changes: DocumentChanges = {
        posts: posts.get(document) ?? [],
        held: withoutUnusedDetails(this.#ports.keyring, document, stored),
        added: withoutUnusedDetails(this.#ports.keyring, document, deferred.get(document) ?? []),
      };
      const left = rules
        ? await rules.fold(step, document, changes)
        : distinctOperations([...changes.held, ...changes.added]);
      if (left.length === 0) parts.delete(nameOf({ kind: "parked", document }));
      else if (!isSameOperations(left, stored))
        put({
          kind: "parked",
          document,
          ...(await this.#encrypt(document, encodeOperations(left))),
        });
    }
    const sorted = [...parts.values()].sort(compareParts);
    const logs = this.#logs(entries, heads, clocks);
    return {
      space: this.#ports.keyring.space,
      logs,
      frontier: frontierOf(logs, frontier),
      lamport,
      sessions: await this.#foldSessions(entries),
      parts: (await rules?.finish(step, sorted)) ?? sorted,
    };
  }

  #logs(
    entries: readonly ReadyEntry[],
    heads: ReadonlyMap<ReplicaId, LogHead>,
    clocks: ReadonlyMap<ReplicaId, number>,
  ): ManifestLog[] {
    const logs = new Map((this.#base?.logs ?? []).map((log) => [log.replica, log]));
    for (const { replica, seq, hash } of entries) {
      const publicKey = (logs.get(replica) ?? heads.get(replica))?.publicKey;
      if (publicKey === undefined) throw new Error(`the log of ${replica} has no key`);
      const branch = this.#branches.get(replica);
      const log = { replica, publicKey, seq, hash, timeMs: clocks.get(replica) };
      logs.set(replica, branch === undefined ? log : { ...log, branch });
    }
    return [...logs.values()].sort((a, b) => (a.replica < b.replica ? -1 : 1));
  }

  async #foldSessions(entries: readonly ReadyEntry[]): Promise<Stored> {
    let decrypted = 0;
    for (const { replica, seq, openedAt, nonces } of entries) {
      const nonce = openedAt === seq ? nonces.get(seq) : undefined;
      if (nonce === undefined) continue;
      const known = this.#sessions.get(replica) ?? new Map<number, Uint8Array>();
      this.#sessions.set(replica, known.set(seq, nonce));
      decrypted++;
    }
    const held = this.#base?.sessions;
    if (held !== undefined && decrypted === 0) return held;
    return this.#encrypt(undefined, encodeSessions(this.#sessions));
  }

  async #foldEngine(
    document: DocumentId,
    held: EnginePart | undefined,
    updates: readonly TailUpdate[],
  ): Promise<EnginePart> {
    const snapshot = held && (await this.#open(held));
    const state = await this.#ports.engines.advance(document, snapshot, updates);
    if (state === undefined) throw new Halt({ kind: "damaged", document });
    const vector = new Map(held?.vector);
    // Branches of one signer arrive in any order, so take the maximum.
    for (const { id } of updates) {
      vector.set(id.replica, Math.max(id.seq, seqOf(vector, id.replica)));
    }
    // If the updates changed nothing, reuse the existing object.
    const isSame = held !== undefined && equalBytes(held.digest, state.digest);
    const object = isSame ? held.object : await this.#encryptObject(document, state.bytes);
    return { kind: "engine", document, vector, digest: state.digest, object };
  }

  async #mergeOperations(
    held: OperationsPart | undefined,
    operations: readonly SnapshotOperation[],
  ): Promise<readonly SnapshotOperation[]> {
    const all = [...(await this.#operationsOf(held)), ...operations].sort(compareStamps);
    if (!all.some(({ payload }) => grantsToNobody(payload))) return all;
    return retireGrants(this.#ports.keyring.suite, all);
  }

  async #operationsOf(part: OperationsPart | undefined): Promise<readonly SnapshotOperation[]> {
    const replicas = [...this.#delivery.state.vector.keys()];
    return part ? this.#read(decodeOperations(await this.#open(part), replicas)) : [];
  }

  // Objects

  #read<Content>(content: Content | Malformed): Content {
    if (!isMalformed(content)) return content as Content;
    throw new Halt({ kind: "unusable", reason: content.message });
  }

  async #open({ object }: Stored): Promise<Uint8Array> {
    const { blobs, keyring, compression } = this.#ports;
    const decrypted = await decryptPart(keyring.suite, compression, object, (id) => blobs.get(id));
    if (decrypted === "void") throw new Halt({ kind: "unusable", reason: "an object is void" });
    if ("kind" in decrypted) throw new Halt(decrypted);
    return decrypted;
  }

  async #encrypt(document: DocumentId | undefined, plain: Uint8Array): Promise<Stored> {
    const digest = partDigest(this.#ports.keyring.suite, plain);
    return { digest, object: await this.#encryptObject(document, plain) };
  }

  async #encryptObject(document: DocumentId | undefined, plain: Uint8Array): Promise<PartRef> {
    if (plain.length > objectBytesMax) throw new Halt({ kind: "too large", document });
    const { keyring, random, blobs, compression } = this.#ports;
    const smaller = await compression?.compress(plain);
    const key = random.bytes(objectKeyBytes);
    const { ref, blobs: pieces } = await encryptObject(keyring.suite, key, smaller ?? plain);
    await blobs.put(pieces);
    return smaller === undefined ? ref : { ...ref, expandedSize: plain.length };
  }
}

/**
 * After a fork, the branch that satisfies a dependency depends on delivery order. Including all
 * branches makes the frontier depend only on the vector (invariant 1).
 */
function frontierOf(
  logs: readonly ManifestLog[],
  maximal: readonly Dependency[],
): readonly Dependency[] {
  const forked = new Set(logs.flatMap(({ branch }) => branch?.signer ?? []));
  const frontier = new Map(maximal.map(({ replica, seq }) => [replica, seq]));
  for (const log of logs) if (forked.has(signerOf(log))) frontier.set(log.replica, log.seq);
  return [...frontier]
    .map(([replica, seq]) => ({ replica, seq }))
    .sort((a, b) => (a.replica < b.replica ? -1 : 1));
}

const nameOf = ({ kind, document }: Pick<Part, "kind" | "document">): string =>
  `${document} ${kind}`;
