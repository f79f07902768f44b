/**
 * Wraps one Yjs document as an operation-based CRDT over the logs. It validates updates from known
 * authors before Yjs sees them, and turns local edits into updates that every replica accepts.
 *
 * Invariants:
 * 1. The document never holds structs whose origins are missing, so Yjs never has pending updates.
 * 2. A client's structs are applied in log order, without gaps or overlaps. Every replica therefore
 *    skips the same updates.
 * 3. Formatting marks are deleted only by an author's edit, never by automatic cleanup (see
 *    `newDocument`).
 * 4. Local edits are written under the assigned client id, or are not sent at all.
 */
import * as Y from "yjs";
import { concatBytes } from "../../bytes/bytes.ts";
import { Malformed } from "../../bytes/malformed.ts";
import type { Applied } from "./applied.ts";
import { omissionOrigin } from "./omission.ts";
import { writeChecksummed, readChecksummed } from "./checksummed.ts";
import { patchDocument, runsUnderKeys } from "./yjs-patches.ts";
import {
  type Deletion,
  internUpdate,
  joinUpdates,
  type ResolvedUpdate,
  resolveUpdate,
} from "./yjs-update.ts";

/** The origin of remote updates' transactions, which stay out of this tab's undo history. */
export const remoteOrigin = "skein/remote";

/**
 * Creates a Y.Doc that converges. Use it for every Y.Doc.
 *
 * After a remote transaction, Yjs deletes "redundant" formatting marks based on each replica's
 * current state. Three updates applied in two valid causal orders can then give visibly different
 * results. The cleanup is cancelled in `afterTransaction`, which fires after observers request it
 * and before it runs.
 */
export function newDocument(): Y.Doc {
  const doc = new Y.Doc({ guid: "" });
  patchDocument(doc);
  doc.on("afterTransaction", (transaction) => {
    transaction._needFormattingCleanup = false;
  });
  return doc;
}

/** A logged update, encoded as in yjs-update.ts, with the client id of its writer. */
export interface AuthoredUpdate {
  readonly client: number;
  readonly update: Uint8Array;
  /** The result of `resolveUpdate`, if the caller already has it. */
  readonly resolved?: ResolvedUpdate | undefined;
}

/** The client id for local edits, and the clock that its next struct must have. */
export interface WritingPeer {
  readonly client: number;
  readonly clock: number;
}

export interface Taken<Peer extends WritingPeer> {
  /** In causal order; each is one operation. */
  readonly updates: readonly { readonly peer: Peer; readonly update: Uint8Array<ArrayBuffer> }[];
  /** The reason for each piece of content that was deleted because it could not be sent. */
  readonly omitted: readonly string[];
}

type DeleteSet = ReturnType<typeof Y.createDeleteSet>;
type Struct = Y.Item | Y.GC;

interface Batch {
  readonly client: number;
  readonly updates: ResolvedUpdate[];
  /** The client's clock after these updates are integrated. */
  end: number;
}

interface Waiting {
  readonly authored: AuthoredUpdate;
  readonly resolved: ResolvedUpdate;
}

export interface YjsDocumentOptions {
  /** Called after each local change, once all transactions have finished. */
  readonly edited?: () => void;
  /** Called when an observer (an editor) throws. The document is intact. */
  readonly observerFailed?: (error: unknown) => void;
}

const peersTriedMax = 16;

export class YjsDocument<Peer extends WritingPeer = WritingPeer> {
  readonly doc: Y.Doc;
  readonly #edited: () => void;
  readonly #observerFailed: (error: unknown) => void;
  #damage: string | undefined;

  /** Accepted updates of one client. Applying them together is five times faster. */
  #batch: Batch | undefined;

  /** Updates with missing dependencies, queued per client in log order. */
  readonly #waiting = new Map<number, Waiting[]>();

  #nextPeer: (() => Peer) | undefined;
  #peer: Peer | undefined;
  /** `take` has returned all local structs below this clock. */
  #takenTo = 0;
  /** Client ids that this document used earlier. */
  readonly #formerClients = new Set<number>();
  /** Local deletions that `take` has not returned yet. */
  #deletions: DeleteSet[] = [];

  constructor(options: YjsDocumentOptions = {}) {
    this.#edited = options.edited ?? (() => {});
    this.#observerFailed = options.observerFailed ?? raise;
    this.doc = newDocument();
    this.doc.on("beforeTransaction", (transaction) => this.#begin(transaction));
    this.doc.on("afterTransaction", (transaction) => this.#collect(transaction));
    this.doc.on("afterTransactionCleanup", () => this.#checkClientId());
    this.doc.on("afterAllTransactions", (_, transactions) => {
      const edited = transactions.some(({ local, origin }) => local && origin !== omissionOrigin);
      if (edited && this.hasEdits) this.#edited();
    });
  }

  /** Why the document is corrupted, if it is. The caller must then reload it from the log. */
  get damage(): string | undefined {
    return this.#damage;
  }

  /** The number of updates with missing dependencies. It is 0 among honest members. */
  get waiting(): number {
    let count = 0;
    for (const queue of this.#waiting.values()) count += queue.length;
    return count;
  }

  /** The waiting updates, sorted by client and then in log order. */
  get held(): readonly AuthoredUpdate[] {
    const queues = [...this.#waiting].sort(([a], [b]) => a - b);
    return queues.flatMap(([, queue]) => queue.map(({ authored }) => authored));
  }

  /** Whether there are local edits that `take` has not returned yet. */
  get hasEdits(): boolean {
    return this.#deletions.length > 0 || this.#ownState() > this.#takenTo;
  }

  /** The peer that local edits are written as. Undefined until `write` is called. */
  get peer(): Peer | undefined {
    return this.#peer;
  }

  /** The clock after the last struct that `take` returned for the current peer. */
  get clock(): number {
    return this.#takenTo;
  }

  // Remote updates

  /**
   * Applies causally ordered updates in one transaction, and returns an outcome for each. Must not
   * be called inside a transaction.
   */
  apply(updates: readonly AuthoredUpdate[], origin: unknown = remoteOrigin): readonly Applied[] {
    if (this.doc._transaction !== null)
      throw new Error("cannot apply updates within a transaction");
    const outcomes: Applied[] = [];
    const admitted = (): void => {
      for (const authored of updates) outcomes.push(this.#admit(authored));
      this.#integrate();
    };
    this.#guarded(admitted, origin);
    return this.#damage === undefined ? outcomes : updates.map(() => this.#damaged());
  }

  /** Runs `change` as one remote transaction, and tells Yjs failures from observer failures. */
  #guarded(change: () => void, origin: unknown): void {
    let done = false;
    const body = (): void => {
      change();
      done = true;
    };
    try {
      Y.transact(this.doc, body, origin, false);
      const { pendingStructs, pendingDs } = this.doc.store;
      if (pendingStructs || pendingDs) this.#damage ??= "Yjs keeps an update pending";
    } catch (error) {
      // Observers run after the change. A stack overflow comes from Yjs itself, on a tree that is
      // too deep. So does any error once the document is corrupted.
      const isObserverError = done && this.#damage === undefined && !isStackExhausted(error);
      if (isObserverError) this.#observerFailed(error);
      else this.#damage ??= reasonOf(error);
    }
  }

  #admit(authored: AuthoredUpdate): Applied {
    if (this.#damage !== undefined) return this.#damaged();
    const { client } = authored;
    const resolved = authored.resolved ?? resolveUpdate(authored.update, client);
    if (resolved instanceof Malformed) return { kind: "void", reason: resolved.message };

    const { span } = resolved;
    const queue = this.#waiting.get(client);
    if (span) {
      const next = this.#nextClock(client, queue);
      if (span.end <= next) return { kind: "known" };
      if (client === this.#peer?.client) {
        if (span.start !== next || this.#ownState() > next) return this.#collide();
        this.#changePeer();
      }
      if (span.start !== next) {
        return { kind: "void", reason: `begins at clock ${span.start}, not ${next}` };
      }
    }
    if (queue || !this.#hasDependencies(client, resolved)) {
      if (queue) queue.push({ authored, resolved });
      else this.#waiting.set(client, [{ authored, resolved }]);
      return { kind: "waiting" };
    }
    this.#enqueue(client, resolved);
    if (this.#waiting.size > 0) this.#applyWaiting();
    return { kind: "applied" };
  }

  /** The clock at which the next struct of `client` must begin. */
  #nextClock(client: number, queue: readonly Waiting[] | undefined): number {
    for (let at = (queue?.length ?? 0) - 1; at >= 0; at--) {
      const span = queue?.[at]?.resolved.span;
      if (span) return span.end;
    }
    // Local structs that were not taken are in no log yet.
    if (client === this.#peer?.client) return this.#takenTo;
    return this.#stateOf(client);
  }

  /** The clock after the last struct of `client`, including the pending batch. */
  #stateOf(client: number): number {
    const { store } = this.doc;
    return this.#batch?.client === client ? this.#batch.end : Y.getState(store, client);
  }

  #hasDependencies(client: number, { needs, span }: ResolvedUpdate): boolean {
    for (const [needed, clock] of needs) {
      const state = this.#stateOf(needed);
      const known = needed === client ? Math.max(state, span?.end ?? 0) : state;
      if (known < clock) return false;
    }
    return true;
  }

  #enqueue(client: number, resolved: ResolvedUpdate): void {
    if (this.#batch && this.#batch.client !== client) this.#integrate();
    this.#batch ??= { client, updates: [], end: this.#stateOf(client) };
    this.#batch.updates.push(resolved);
    if (resolved.span) this.#batch.end = Math.max(this.#batch.end, resolved.span.end);
  }

  #integrate(): void {
    const batch = this.#batch;
    this.#batch = undefined;
    const transaction = this.doc._transaction;
    if (!batch || !transaction) return;
    try {
      runsUnderKeys.set(transaction, []);
      Y.applyUpdate(this.doc, joinUpdates(batch.client, batch.updates));
      this.#keepLastUnderKeys(transaction);
    } catch (error) {
      this.#damage = reasonOf(error);
    }
  }

  /**
   * Editors store one value under a map key or attribute, but an update may store a run of several.
   * Yjs keeps the earlier ones alive until the run is split. A reloaded document then differs, and
   * Yjs throws when their parent is deleted. Only the last value is readable, so every replica
   * deletes the others immediately.
   */
  #keepLastUnderKeys(transaction: Y.Transaction): void {
    for (const { client, clock, end } of runsUnderKeys.get(transaction) ?? []) {
      const structs = this.doc.store.clients.get(client) ?? [];
      for (let at = Y.findIndexSS(structs, clock); at < structs.length; at++) {
        const item = structs[at];
        if (!(item instanceof Y.Item) || item.id.clock >= end) break;
        if (item.deleted) continue;
        // Split off the last value, so that the others have a right neighbour and are deleted.
        if (item.length > 1) Y.getItemCleanStart(transaction, item.lastId);
        if (item.right !== null) item.delete(transaction);
      }
    }
  }

  /** Applies waiting updates whose dependencies have arrived, until none is ready. */
  #applyWaiting(): void {
    let progress = true;
    while (progress) {
      progress = false;
      for (const [client, queue] of this.#waiting) {
        let ready = 0;
        for (const { resolved } of queue) {
          if (this.#damage !== undefined || !this.#hasDependencies(client, resolved)) break;
          this.#enqueue(client, resolved);
          ready++;
        }
        if (ready === 0) continue;
        progress = true;
        if (ready === queue.length) this.#waiting.delete(client);
        else this.#waiting.set(client, queue.slice(ready));
      }
    }
  }

  #damaged(): Applied {
    return { kind: "damaged", reason: this.#damage ?? "unknown" };
  }

  // Local edits

  /**
   * Enables editing as the peer that `nextPeer` returns. It is called again whenever that peer
   * turns out to be in use elsewhere. Editing before this call is an error.
   */
  write(nextPeer: () => Peer): void {
    this.#nextPeer = nextPeer;
    this.#changePeer();
  }

  #changePeer(): void {
    if (!this.#nextPeer) throw new Error("the document has no peer to write as");
    if (this.#peer) this.#formerClients.add(this.#peer.client);
    for (let tried = 0; tried < peersTriedMax; tried++) {
      const peer = this.#nextPeer();
      if (Y.getState(this.doc.store, peer.client) !== peer.clock) continue;
      if (this.#waiting.has(peer.client) || this.#formerClients.has(peer.client)) continue;
      this.#peer = peer;
      this.#takenTo = peer.clock;
      this.doc.clientID = peer.client;
      return;
    }
    throw new Error(`no usable peer was found in ${peersTriedMax} attempts`);
  }

  /** Another session used clocks at which this document has unsent local structs. */
  #collide(): Applied {
    this.#damage = "another session writes under the same peer";
    return this.#damaged();
  }

  #ownState(): number {
    return this.#peer ? Y.getState(this.doc.store, this.#peer.client) : 0;
  }

  #begin(transaction: Y.Transaction): void {
    if (transaction.local && this.#peer) this.doc.clientID = this.#peer.client;
  }

  #collect(transaction: Y.Transaction): void {
    if (!transaction.local) return;
    const { clientID } = this.doc;
    const wrote = transaction.afterState.get(clientID) !== transaction.beforeState.get(clientID);
    if (wrote && clientID !== this.#peer?.client) {
      this.#damage ??= `edited under client id ${clientID}, which nobody handed out`;
    }
    if (transaction.deleteSet.clients.size > 0) this.#deletions.push(transaction.deleteSet);
  }

  /**
   * When a remote transaction contains structs with the local client id, Yjs switches to a random
   * id and only logs a warning. `apply` prevents that by changing the peer first. This check
   * detects updates that bypassed `apply`.
   */
  #checkClientId(): void {
    if (!this.#peer || this.doc.clientID === this.#peer.client) return;
    this.#damage ??= "an update under this document's own peer was applied past its log";
  }

  /**
   * Returns all edits since the last call as causally ordered updates of at most about `bytesMax`.
   * Long text is split between characters. A value that no update can hold (too large or too deeply
   * nested) is deleted from the document and reported.
   */
  take(bytesMax: number): Taken<Peer> {
    if (this.doc._transaction !== null) throw new Error("cannot take edits within a transaction");
    if (this.#damage !== undefined)
      throw new Error(`cannot take edits from a damaged document: ${this.#damage}`);
    if (!this.hasEdits) return { updates: [], omitted: [] };
    const peer = this.#peer;
    if (!peer) throw new Error("the document was edited without a peer");
    if (this.doc.clientID !== peer.client)
      throw new Error("the document's client id is not the peer's");

    let updates = this.#encoded(peer, bytesMax);
    let omitted: string[] = [];
    // Check each struct only after a failure, because that costs twice as much as encoding.
    if (updates instanceof Malformed) {
      omitted = this.#omit(peer, bytesMax);
      updates = this.#encoded(peer, bytesMax);
    }
    if (updates instanceof Malformed)
      throw new Error(`a local update is invalid: ${updates.message}`);
    this.#takenTo = this.#ownState();
    this.#deletions = [];
    return { updates: updates.map((update) => ({ peer, update })), omitted };
  }

  /** Encodes the pending edits as interned updates, or returns why some cannot be sent. */
  #encoded(peer: Peer, bytesMax: number): Uint8Array<ArrayBuffer>[] | Malformed {
    const parts = new UpdatePacker(peer.client, this.#takenTo, bytesMax);
    for (const [struct, offset] of this.#untaken(peer)) {
      for (const piece of splitStruct(struct, offset, bytesMax)) {
        if (piece.bytes.length > bytesMax && mayBeUnsendable(struct)) return tooLarge(piece);
        parts.struct(piece);
      }
    }
    parts.deletions(Y.mergeDeleteSets(this.#deletions));
    const updates: Uint8Array<ArrayBuffer>[] = [];
    for (const part of parts.finish()) {
      const update = internUpdate(part, peer.client);
      if (update instanceof Malformed) return update;
      updates.push(update);
    }
    return updates;
  }

  /** Yields the local structs that were not taken, each with the offset of its untaken part. */
  *#untaken(peer: Peer): Generator<readonly [Struct, number]> {
    const structs = this.doc.store.clients.get(peer.client) ?? [];
    if (this.#ownState() <= this.#takenTo) return;
    for (let at = Y.findIndexSS(structs, this.#takenTo); at < structs.length; at++) {
      const struct = structs[at];
      if (struct) yield [struct, Math.max(0, this.#takenTo - struct.id.clock)];
    }
  }

  /** Deletes pending content that cannot be sent, and returns the reasons. */
  #omit(peer: Peer, bytesMax: number): string[] {
    const reasons: string[] = [];
    const unsendable: Y.Item[] = [];
    for (const [struct, offset] of this.#untaken(peer)) {
      if (!mayBeUnsendable(struct)) continue;
      for (const piece of splitStruct(struct, offset, bytesMax)) {
        const reason = rejectionReason(struct, piece, bytesMax);
        if (reason === undefined) continue;
        reasons.push(reason);
        unsendable.push(struct);
        break;
      }
    }
    if (unsendable.length > 0) {
      Y.transact(
        this.doc,
        (transaction) => {
          for (const item of unsendable) item.delete(transaction);
        },
        omissionOrigin,
      );
    }
    return reasons;
  }

  // Snapshots

  /**
   * Serializes the document for storage and transfer, inside the envelope of `checksummed.ts`:
   * `list(waiting client u64 ‖ update bytes) ‖ Yjs update of version 2`. Throws if there are
   * untaken edits, because a snapshot may hold only what is in a log.
   */
  snapshot(): Uint8Array<ArrayBuffer> {
    if (this.hasEdits) throw new Error("cannot snapshot edits that are in no log");
    if (this.#damage !== undefined) throw new Error(`cannot snapshot a damaged document`);
    const waiting = [...this.#waiting.values()].flat();
    return writeChecksummed((writer) =>
      writer
        .list(waiting, (to, { authored }) => to.u64(authored.client).bytes(authored.update))
        .raw(Y.encodeStateAsUpdateV2(this.doc)),
    );
  }

  /**
   * Merges a snapshot of this document from another time or tab, and keeps local edits. Returns
   * false if the bytes are invalid. The document is then unchanged, unless `damage` is set.
   */
  load(snapshot: Uint8Array): boolean {
    const read = readChecksummed(snapshot, (reader) => {
      const waiting = reader.list(reader.remaining, (from) => ({
        client: from.u64(),
        update: Uint8Array.from(from.bytes(from.remaining)),
      }));
      return { waiting, state: reader.rest() };
    });
    if (read instanceof Malformed || read.state.length === 0) return false;
    const joined = (): void => {
      Y.applyUpdateV2(this.doc, read.state);
      for (const authored of read.waiting) this.#admit(authored);
      // The snapshot may contain waiting updates or their dependencies.
      this.#applyWaiting();
      this.#integrate();
    };
    this.#guarded(joined, remoteOrigin);
    return this.#damage === undefined;
  }

  /**
   * Creates a copy that follows this document, for a read-only editor. An editor deletes nodes that
   * its schema does not know, and the copy keeps those deletions away from this document.
   */
  readingView(): Y.Doc {
    const view = newDocument();
    Y.applyUpdate(view, Y.encodeStateAsUpdate(this.doc), remoteOrigin);
    const follow = (update: Uint8Array): void => Y.applyUpdate(view, update, remoteOrigin);
    this.doc.on("update", follow);
    view.on("destroy", () => this.doc.off("update", follow));
    return view;
  }

  /** Detaches all observers; the document must not be used afterwards. */
  close(): void {
    this.doc.destroy();
  }
}

function raise(error: unknown): never {
  throw error;
}

/** Firefox says "recursion", others "call stack". Editors throw unrelated `RangeError`s. */
const isStackExhausted = (error: unknown): boolean =>
  error instanceof Error && /call stack|recursion/iu.test(error.message);

const reasonOf = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

// Encoding local edits

/** A struct, or part of one, in Yjs update format version 1. */
interface Piece {
  readonly clock: number;
  readonly length: number;
  readonly bytes: Uint8Array;
}

function encode(struct: Struct, offset: number): Piece {
  const encoder = new Y.UpdateEncoderV1();
  struct.write(encoder, offset);
  return {
    clock: struct.id.clock + offset,
    length: struct.length - offset,
    bytes: encoder.toUint8Array(),
  };
}

/** Encodes `struct` from `offset` on. If it can be split, it is halved until each piece fits. */
function* splitStruct(struct: Struct, offset: number, bytesMax: number): Generator<Piece> {
  if (struct instanceof Y.Item && struct.content instanceof Y.ContentString) {
    makeWellFormed(struct.content, offset);
  }
  if (struct instanceof Y.Item && struct.deleted) {
    // Deleted content is kept only for local undo, so send just its length.
    yield encode(withContent(struct, 0, new Y.ContentDeleted(struct.length)), offset);
    return;
  }
  const whole = encode(struct, offset);
  if (whole.bytes.length <= bytesMax || !(struct instanceof Y.Item)) yield whole;
  else yield* halves(struct, offset, struct.length, bytesMax);
}

function* halves(item: Y.Item, from: number, to: number, bytesMax: number): Generator<Piece> {
  const content = part(item.content, from, to);
  const piece = encode(content ? withContent(item, from, content) : item, 0);
  if (piece.bytes.length <= bytesMax || !content || to - from === 1) {
    yield piece;
    return;
  }
  let middle = (from + to) >>> 1;
  if (item.content instanceof Y.ContentString) {
    const unit = item.content.str.charCodeAt(middle);
    // Half a surrogate pair cannot be sent.
    if (unit >= 0xdc00 && unit <= 0xdfff) middle += middle + 1 < to ? 1 : -1;
  }
  yield* halves(item, from, middle, bytesMax);
  yield* halves(item, middle, to, bytesMax);
}

function part(
  content: Y.Item["content"],
  from: number,
  to: number,
): Y.ContentString | Y.ContentAny | undefined {
  if (content instanceof Y.ContentString) return new Y.ContentString(content.str.slice(from, to));
  if (content instanceof Y.ContentAny) return new Y.ContentAny(content.arr.slice(from, to));
  return undefined;
}

/** A copy of the item from `offset` on, with `content`. It is encoded, never integrated. */
function withContent(item: Y.Item, offset: number, content: Y.Item["content"]): Y.Item {
  const { client, clock } = item.id;
  const origin = offset > 0 ? Y.createID(client, clock + offset - 1) : item.origin;
  return new Y.Item(
    Y.createID(client, clock + offset),
    null,
    origin,
    null,
    item.rightOrigin,
    item.parent,
    item.parentSub,
    content,
  );
}

/**
 * UTF-8 cannot encode a lone surrogate, so other replicas read U+FFFD. Make the local text match.
 * Otherwise two halves sent separately would form one character on this device only.
 */
function makeWellFormed(content: Y.ContentString, offset: number): void {
  const sent = content.str.slice(0, offset);
  const rest = content.str.slice(offset);
  if (sent.isWellFormed() && rest.isWellFormed()) return;
  content.str = sent.toWellFormed() + rest.toWellFormed();
}

/** Text can always be split to fit, and deleted content is sent as a length only. */
const mayBeUnsendable = (struct: Struct): struct is Y.Item =>
  struct instanceof Y.Item && !struct.deleted && !(struct.content instanceof Y.ContentString);

const tooLarge = ({ bytes }: Piece) => new Malformed(`${bytes.length} bytes in one piece`);

/** The reason why replicas would reject this piece of `item`, or undefined if it is valid. */
function rejectionReason(item: Y.Item, piece: Piece, bytesMax: number): string | undefined {
  if (piece.bytes.length > bytesMax) return tooLarge(piece).message;
  const parts = new UpdatePacker(item.id.client, piece.clock, Number.MAX_SAFE_INTEGER);
  parts.struct(piece);
  const refused = parts.finish().map((update) => internUpdate(update, item.id.client))[0];
  return refused instanceof Malformed ? refused.message : undefined;
}

/** Packs pieces and deletions into version 1 updates of at most about `bytesMax` each. */
class UpdatePacker {
  readonly #client: number;
  readonly #bytesMax: number;
  readonly #finished: Uint8Array[] = [];
  #clock: number;
  #pieces: Piece[] = [];
  #deletions: Deletion[] = [];
  #bytes = 0;

  constructor(client: number, clock: number, bytesMax: number) {
    this.#client = client;
    this.#clock = clock;
    this.#bytesMax = bytesMax;
  }

  struct(piece: Piece): void {
    this.#reserve(piece.bytes.length);
    this.#pieces.push(piece);
  }

  /** Call this last, because deletions may refer to structs in earlier updates. */
  deletions(set: DeleteSet): void {
    const clients = [...set.clients].sort(([a], [b]) => b - a);
    for (const [client, items] of clients) {
      for (const { clock, len } of items) {
        this.#reserve(deletionBytes);
        this.#deletions.push({ client, clock, length: len });
      }
    }
  }

  finish(): Uint8Array[] {
    this.#finishUpdate();
    return this.#finished;
  }

  #reserve(bytes: number): void {
    if (this.#bytes > 0 && this.#bytes + bytes > this.#bytesMax) this.#finishUpdate();
    this.#bytes += bytes;
  }

  #finishUpdate(): void {
    if (this.#bytes === 0) return;
    const start = this.#clock;
    for (const { length } of this.#pieces) this.#clock += length;
    const update = joinUpdates(this.#client, [
      {
        span: this.#pieces.length > 0 ? { start, end: this.#clock } : undefined,
        structCount: this.#pieces.length,
        structs: concatBytes(...this.#pieces.map(({ bytes }) => bytes)),
        deletions: this.#deletions,
      },
    ]);
    this.#finished.push(update);
    this.#pieces = [];
    this.#deletions = [];
    this.#bytes = 0;
  }
}

/** The maximum size of an encoded range: a client id and two clocks. */
const deletionBytes = 24;
