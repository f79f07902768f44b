/**
 * One open note in one tab. It batches edits at the host's pace and queues them until
 * they are on disk. It does no I/O: it emits effects, and the host replies through `woke`
 * and `persisted`. The host retries a failed commit itself.
 *
 *             edited and due                 persisted, queue empty
 *   resting ──────────────────▶ persisting ──────────────────────────▶ resting
 *
 *   any state ── close, or a document beyond repair ──▶ ended
 *
 * 1. Operations reach the disk in queue order.
 * 2. At most one `persist` is in flight.
 * 3. `snapshot` and `resumable` return a value only when everything is persisted, so that the
 *    document in memory matches the log.
 */
import type * as Y from "yjs";
import { Malformed } from "../bytes/malformed.ts";
import type { Applied } from "../crdt/engine/applied.ts";
import { type AuthoredUpdate, type WritingPeer, YjsDocument } from "../crdt/engine/yjs-document.ts";
import { resolveUpdate } from "../crdt/engine/yjs-update.ts";
import type { Clock } from "../env.ts";
import { limits } from "../protocol/limits.ts";
import { defineNote, trackSchemaVersion } from "./note-schema.ts";

/** An edit that is not in the log yet. `peer` is the Yjs client id that it was written under. */
export interface NoteOperation<Peer extends WritingPeer> {
  readonly peer: Peer;
  /** A Yjs update with compressed client ids, at most `noteUpdateBytesMax`. */
  readonly update: Uint8Array<ArrayBuffer>;
}

export type NoteEffect<Peer extends WritingPeer> =
  /** Append these in order in one strict commit, then call `persisted`. */
  | { readonly kind: "persist"; readonly operations: readonly NoteOperation<Peer>[] }
  /** Call `woke` at this time. Replaces any earlier `wake`. */
  | { readonly kind: "wake"; readonly at: number }
  /** Content that no operation can encode was removed from the note. Tell the user. */
  | { readonly kind: "omitted"; readonly reasons: readonly string[] }
  /** An editor's observer threw. The note is intact. */
  | { readonly kind: "observer failed"; readonly error: unknown }
  /** The document is corrupted. Discard this session and reopen the note from its log. */
  | { readonly kind: "ended"; readonly reason: string };

export interface NoteSessionOptions<Peer extends WritingPeer> {
  readonly clock: Clock;
  readonly emit: (effect: NoteEffect<Peer>) => void;
  /**
   * Returns the peer to write as, and is called again whenever that peer turns out to be in use.
   * The first may be a resumed peer; later ones are fresh (`clock` 0). Omit it for a read-only
   * note.
   */
  readonly nextPeer?: () => Peer;
  /** An earlier `YjsDocument.snapshot`. `tail` holds the later updates, in order. */
  readonly snapshot?: Uint8Array | undefined;
  readonly tail?: readonly AuthoredUpdate[];
  /** The current least time between two flushes. The default is `flushIntervalMs`. */
  readonly intervalMs?: () => number;
}

/** Typing alone writes one log entry per interval, so that several keys share a signature. */
export const flushIntervalMs = 400;

/**
 * Leaves room in a body for dependencies, peer and padding. The raw Yjs update is limited to 48
 * KiB, because interning adds up to a fifth when each struct has a different author.
 */
export const noteUpdateBytesMax = limits.bodyBytesMax - 4_096;
const rawUpdateBytesMax = 49_152;
/** Limits one commit, so that a paste of many megabytes is not a single transaction. */
const commitOperationsMax = 64;

export class NoteSession<Peer extends WritingPeer> {
  readonly #clock: Clock;
  readonly #emit: (effect: NoteEffect<Peer>) => void;
  readonly #intervalMs: () => number;
  readonly #document: YjsDocument<Peer>;
  #state: "resting" | "persisting" | "ended" = "resting";
  #queue: NoteOperation<Peer>[] = [];
  /** The number of operations at the front of the queue that are being persisted. */
  #inFlightCount = 0;
  #flushedAt = Number.NEGATIVE_INFINITY;
  #isWakeScheduled = false;
  /** Whether the document is corrupted or failed to load. */
  #broken = false;

  constructor(options: NoteSessionOptions<Peer>) {
    this.#clock = options.clock;
    this.#emit = options.emit;
    this.#intervalMs = options.intervalMs ?? (() => flushIntervalMs);
    this.#document = new YjsDocument<Peer>({
      edited: () => this.#edited(),
      observerFailed: (error) => this.#emit({ kind: "observer failed", error }),
    });
    defineNote(this.#document.doc);
    if (options.snapshot && !this.#document.load(options.snapshot)) {
      this.#end("the note's snapshot is not readable");
      return;
    }
    this.receive(options.tail ?? []);
    if (!options.nextPeer || this.#state === "ended") return;
    // The peers in use are known only after the tail is applied.
    this.#document.write(options.nextPeer);
    trackSchemaVersion(this.#document.doc);
  }

  /** The editor's document. Without `nextPeer`, editing it is an error: use `readingView`. */
  get doc(): Y.Doc {
    return this.#document.doc;
  }

  /** Creates a document for a read-only editor. Destroy it when done. */
  readingView(): Y.Doc {
    const view = this.#document.readingView();
    defineNote(view);
    return view;
  }

  /** The peer that local edits are written as. Cursors use the same client id. */
  get peer(): Peer | undefined {
    return this.#document.peer;
  }

  /** Whether all local edits are on this device's disk. */
  get saved(): boolean {
    return this.#queue.length === 0 && !this.#document.hasEdits;
  }

  /** The number of updates with missing dependencies. It is 0 among honest members. */
  get waiting(): number {
    return this.#document.waiting;
  }

  /** Applies updates from the log, including local ones. They must be in causal order. */
  receive(updates: readonly AuthoredUpdate[]): readonly Applied[] {
    const outcomes = this.#document.apply(updates);
    if (this.#document.damage !== undefined) this.#end(this.#document.damage);
    return outcomes;
  }

  /**
   * Merges another tab's snapshot, which may be ahead of this session. If it returns false, do not
   * count the snapshot's entries as received.
   */
  merge(snapshot: Uint8Array): boolean {
    const merged = this.#document.load(snapshot);
    if (this.#document.damage !== undefined) this.#end(this.#document.damage);
    return merged;
  }

  /** Called when the time of the last `wake` effect is reached. */
  woke(): void {
    this.#isWakeScheduled = false;
    this.flush();
  }

  /** Called when the pending `persist` has been committed. */
  persisted(): void {
    if (this.#inFlightCount === 0) throw new Error(`persisted() was called while ${this.#state}`);
    this.#queue.splice(0, this.#inFlightCount);
    this.#inFlightCount = 0;
    if (this.#state !== "ended") this.#state = "resting";
    if (this.#queue.length > 0) this.#persist();
    else if (this.#document.hasEdits) this.#edited();
  }

  /** Persists pending edits immediately, for example before the page is hidden. */
  flush(): void {
    if (this.#state === "resting") this.#flush();
  }

  /**
   * The operations that are not known to be on disk. They are persisted exactly as returned, so a
   * copy of them may be appended too.
   */
  unsaved(): readonly NoteOperation<Peer>[] {
    if (this.#state === "persisting") this.#enqueueEdits();
    else this.flush();
    return this.#queue;
  }

  /** The types, such as a paragraph's text, into which the `unsaved` operations insert something. */
  unsavedTypes(): Set<unknown> {
    const types = new Set<unknown>();
    for (const { peer, update } of this.unsaved()) {
      const resolved = resolveUpdate(update, peer.client);
      if (resolved instanceof Malformed) throw resolved;
      const from = resolved.span?.start ?? Infinity;
      for (const struct of this.doc.store.clients.get(peer.client) ?? [])
        if (struct.id.clock + struct.length > from && "parent" in struct) types.add(struct.parent);
    }
    return types;
  }

  /**
   * Serializes the note for local storage. Store it with the version vector of the entries received
   * so far. Returns undefined while there are unsaved edits.
   */
  snapshot(): Uint8Array<ArrayBuffer> | undefined {
    return this.saved && !this.#broken ? this.#document.snapshot() : undefined;
  }

  /**
   * The peer and clock from which a later session of this replica may continue. Undefined if the
   * peer wrote something that no log holds.
   */
  resumable(): { readonly peer: Peer; readonly clock: number } | undefined {
    const { peer } = this.#document;
    if (!peer || !this.saved || this.#broken) return undefined;
    return { peer, clock: this.#document.clock };
  }

  /**
   * Flushes the last edits and releases the document. The host may still reply to the last
   * `persist`, and call `resumable` afterwards.
   */
  close(): void {
    if (this.#state === "ended") return;
    if (this.#state === "persisting") this.#enqueueEdits();
    else this.#flush();
    this.#state = "ended";
    this.#document.close();
  }

  #edited(): void {
    if (this.#state !== "resting") return;
    const now = this.#clock.now();
    const elapsed = now - this.#flushedAt;
    const intervalMs = this.#intervalMs();
    // Flush if the clock jumped back. Otherwise the next flush could be delayed for years.
    if (elapsed >= intervalMs || elapsed < 0) this.#flush();
    else if (!this.#isWakeScheduled) this.#wakeAt(this.#flushedAt + intervalMs);
  }

  #flush(): void {
    if (this.saved) return;
    this.#flushedAt = this.#clock.now();
    if (!this.#enqueueEdits()) return;
    if (this.#queue.length > 0) this.#persist();
  }

  /** Moves edits from the document to the queue. Returns false if the document is corrupted. */
  #enqueueEdits(): boolean {
    if (this.#document.damage !== undefined) {
      this.#end(this.#document.damage);
      return false;
    }
    const { updates, omitted } = this.#document.take(rawUpdateBytesMax);
    this.#queue.push(...updates);
    if (omitted.length > 0) this.#emit({ kind: "omitted", reasons: omitted });
    return true;
  }

  #persist(): void {
    this.#inFlightCount = Math.min(this.#queue.length, commitOperationsMax);
    if (this.#state !== "ended") this.#state = "persisting";
    this.#emit({ kind: "persist", operations: this.#queue.slice(0, this.#inFlightCount) });
  }

  #wakeAt(at: number): void {
    this.#isWakeScheduled = true;
    this.#emit({ kind: "wake", at });
  }

  #end(reason: string): void {
    this.#broken = true;
    if (this.#state === "ended") return;
    this.#state = "ended";
    this.#emit({ kind: "ended", reason });
  }
}
