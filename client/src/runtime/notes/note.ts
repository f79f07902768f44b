/**
 * A note that is open in this tab. It connects the editor's Y.Doc to the device's database through
 * an editing session (shared/note/note-session.ts). Local edits are appended to the log. Edits from
 * other devices and tabs come from a `NoteFeed`. Loaded on demand, because it needs Yjs.
 */
import type * as Y from "yjs";
import type { Awareness } from "y-protocols/awareness";
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import type { DocumentState, Snapshot, TailUpdate } from "@skein/shared/device/tail-rows.ts";
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { ContextRecorder } from "@skein/shared/note/edit-context.ts";
import { noteSchemaVersion, schemaOf } from "@skein/shared/note/note-schema.ts";
import {
  flushIntervalMs,
  type NoteEffect,
  type NoteOperation,
  NoteSession,
} from "@skein/shared/note/note-session.ts";
import { t } from "../../language/t.ts";
import type { Trouble } from "../../engine/api/trouble.ts";
import type { NoteLevel, OpenNote } from "./api.ts";
import { Cursors } from "./cursors.ts";
import { backUpOnLeaving, interruptedWarning } from "./note-backup.ts";
import { NoteFeed } from "./note-feed.ts";
import { Cell, derived, type Observable, sameValue } from "../../platform/observable.ts";
import { noteEntries } from "../../engine/core/note-entries.ts";
import { NoteFiles } from "../files/note-files.ts";
import type { NotePeer } from "../../engine/core/note-peers.ts";
import { EditPace } from "../../engine/core/edit-pace.ts";
import { isCutOff } from "../../engine/core/cut-off.ts";
import { plainTextOf } from "../../model/content/plain-text.ts";
import { trackMoves } from "../../model/history/moved-text.ts";
import { recordLostWrite, warnIfInterrupted } from "../../engine/core/interrupted-write.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Timer } from "../../platform/scheduler.ts";
import type { Space } from "../../engine/space.ts";
import { untilFilled } from "../../engine/core/space-waits.ts";

/** This device's own entries are applied almost immediately as long as there is a leader tab. */
const appliedMsMax = 1_500;
/** A note counts as read after it has been visible in an active tab for this long. */
const seenAfterMs = 1_000;
/** With more writers, showing each of their edits at once would delay the user's own keys. */
const liveWritersMax = 3;

export interface LiveNoteOptions {
  readonly space: Space;
  readonly core: SpaceCore;
  readonly document: DocumentId;

  /** For each note, the own log position at which this tab last renamed it. */
  readonly renamedAt: Observable<Readonly<Record<DocumentId, number>>>;

  /** Called with a y-protocols awareness update when the local cursor moves. */
  readonly onCursor: (update: Uint8Array) => void;
  /** Reports each device that appears and lacks the cursor. Returns a function that stops it. */
  readonly watchReaders?: (onNewReader: () => void) => () => void;
  /** Whether edits can reach other devices now. Their cursors linger after the connection ends. */
  readonly isConnected?: () => boolean;
}

export class LiveNote {
  readonly id: DocumentId;
  readonly fragment = "content";
  readonly doc: Y.Doc;
  readonly awareness: Awareness;
  readonly level: Observable<NoteLevel>;
  readonly readOnly = new Cell(false);
  readonly trouble = new Cell<Trouble | undefined>(undefined);
  readonly files: NoteFiles;

  readonly #options: LiveNoteOptions;
  readonly #couldWrite: boolean;
  readonly #authors: NoteAuthors;
  readonly #session: NoteSession<NotePeer>;
  readonly #cursors: Cursors;
  readonly #context: ContextRecorder;
  readonly #pace: EditPace;
  readonly #feed: NoteFeed;
  readonly #unsubscribers: (() => void)[] = [];
  /** For each replica, the last entry that the document includes. */
  readonly #vector: Map<ReplicaId, number>;
  readonly #ownSeq: Cell<number>;
  readonly #saving = new Cell(false);
  /** The number of views that show the note to the user. */
  #viewers = 0;
  readonly #wake: Timer;
  readonly #markRead: Timer;
  #persisting: Promise<void> = Promise.resolve();
  #closing: Promise<void> | undefined;
  /** Set while there are unsaved edits. Each function removes one safeguard for them. */
  #safeguards: readonly (() => void)[] | undefined;
  #ended = false;
  #hasRefusedEdit = false;

  static async open(options: LiveNoteOptions): Promise<LiveNote> {
    const { space, core, document } = options;
    await core.ready;
    await core.know([{ kind: "read", document }]);
    // Wait for this tab's recent edits: the document must include them before their client id is
    // reused.
    await core.untilApplied(space.peers.writtenTo(document), appliedMsMax);
    return new LiveNote(options, await LiveNote.#readComplete(options));
  }

  /**
   * Reads the note from the database, waiting for any snapshot parts that a new device is still
   * downloading.
   */
  static async #readComplete({ space, core, document }: LiveNoteOptions): Promise<DocumentState> {
    for (;;) {
      // Subscribe before reading, so that a part that arrives in between is not missed.
      const filled = untilFilled(core, document);
      const state = await core.device.models.document(core.tag, document);
      if (!state.pending) {
        filled.stop();
        return state;
      }
      space.want(document);
      await filled.once;
    }
  }

  private constructor(options: LiveNoteOptions, state: DocumentState) {
    const { space, core, document } = options;
    const { suite, env, platform } = core.device;
    const { scheduler } = core.device;
    this.#wake = scheduler.timer();
    this.#markRead = scheduler.timer("marking a note as read");
    this.#options = options;
    this.#couldWrite = core.mayWrite;
    this.id = document;
    this.files = new NoteFiles(core, document);
    this.#authors = new NoteAuthors(suite, document);
    this.#vector = new Map(state.snapshot?.vector);
    this.#advanceVector(state.updates);
    this.#ownSeq = new Cell(this.#vector.get(core.replica) ?? 0);
    this.#pace = new EditPace(core);
    this.#session = new NoteSession<NotePeer>({
      clock: env.clock,
      emit: (effect) => this.#handleEffect(effect),
      nextPeer: () => space.peers.next(document),
      snapshot: state.snapshot?.bytes,
      tail: this.#authors.authored(state.updates),
      intervalMs: () => this.#pace.intervalMs(this.#cursors.isWatched, flushIntervalMs),
    });
    const { doc, peer } = this.#session;
    const isNewer = schemaOf(doc) > noteSchemaVersion;
    this.readOnly.set(isNewer);
    // A read-only note gets a separate document, so that changes an editor makes while rendering
    // are not saved.
    this.doc = isNewer || !core.mayWrite ? this.#session.readingView() : doc;
    // A read-only document still needs one of this tab's client ids for its cursor.
    if (this.doc !== doc && peer !== undefined) this.doc.clientID = peer.client;
    this.#cursors = new Cursors(this.doc, options.onCursor, () => this.#session.saved, scheduler);
    this.awareness = this.#cursors.awareness;
    this.#context = new ContextRecorder(doc, core.replica, () =>
      options.isConnected?.() ? this.#cursors.watchers : [],
    );
    this.#context.saw(this.#vector);
    trackMoves(doc);
    this.level = this.#levels();
    this.#unsubscribers.push(
      core.onTrouble.on((error) => {
        const troubled = error !== undefined && !this.#session.saved;
        this.trouble.set(troubled ? core.device.troubles.troubleOf(error) : undefined);
      }),
      platform.page.onHide(() => this.#session.flush()),
      platform.page.active.subscribe(() => this.#scheduleMarkRead()),
    );
    if (options.watchReaders)
      this.#unsubscribers.push(options.watchReaders(() => this.tellCursor()));
    const onUpdate = (_: Y.Doc, transactions: readonly Y.Transaction[]) => {
      if (transactions.some(({ local, changed }) => local && changed.size > 0)) {
        core.device.typing.typed(this.#cursors.isWatched && this.#pace.writers <= liveWritersMax);
      }
      this.#setSaving(!this.#session.saved);
      const { peer: now } = this.#session;
      if (now !== undefined) this.#cursors.follow(now.client);
    };
    doc.on("afterAllTransactions", onUpdate);
    this.#unsubscribers.push(() => doc.off("afterAllTransactions", onUpdate));
    this.#feed = new NoteFeed({
      core,
      document,
      upTo: state.upTo,
      onUpdates: (updates) => this.#receive(updates),
      onStored: (updates) => this.#recordApplied(updates),
      onSnapshot: (snapshot) => this.#merge(snapshot),
      onWanted: () => space.want(document),
      onError: (error) => this.trouble.set(core.device.troubles.troubleOf(error)),
    });
    this.#scheduleMarkRead();
  }

  get isHeld(): boolean {
    return this.#feed.isHeld;
  }

  /** The part of `OpenNote` that all handles to this note share. */
  get shared(): Omit<OpenNote, "cover" | "close"> {
    const { id, fragment, doc, awareness, level, readOnly, trouble, files } = this;
    const hold = (isHeld: boolean): void => this.#feed.hold(isHeld);
    const hasOwnEdits = [...this.#options.core.ownReplicas()].some((own) => this.#vector.has(own));
    return { id, fragment, doc, awareness, level, readOnly, trouble, files, hold, hasOwnEdits };
  }

  /**
   * Applies a cursor update from another tab or device. `nonce` identifies the sender's writer
   * session.
   */
  hearCursor(update: Uint8Array, replica: ReplicaId, nonce: Uint8Array): void {
    this.#cursors.hear(update, replica, (client) => {
      for (let counter = 0; counter < countersMax; counter++) {
        if (this.#authors.client(replica, nonce, counter) === client) return true;
      }
      return false;
    });
  }

  /**
   * Whether the session has failed, or was opened with other write access. The next caller that
   * opens the note gets a new one, loaded from the log.
   */
  get isEnded(): boolean {
    return this.#ended || this.#hasRefusedEdit || this.#couldWrite !== this.#options.core.mayWrite;
  }

  /** Sends the local cursor again. */
  tellCursor(): void {
    if (this.#closing === undefined) this.#cursors.tell();
  }

  /** Adds (1) or removes (-1) a view that shows the note. */
  countViewers(by: 1 | -1): void {
    this.#viewers += by;
    this.#scheduleMarkRead();
  }

  /** Resolves once a relay has also stored all current edits. */
  async untilSent(): Promise<void> {
    await this.commit();
    await this.#options.core.untilSent(this.#ownSeq.get());
  }

  /** Unlike `flush`, also waits while the database refuses writes. */
  async commit(): Promise<void> {
    // Two rounds: one for the write in progress, and one for the edits made since it started.
    for (const _ of ["being written", "typed since"]) {
      this.#session.flush();
      await this.#persisting;
    }
  }

  /**
   * Resolves once everything typed so far is committed, or immediately while the database refuses
   * writes.
   */
  flush(): Promise<void> {
    this.#session.flush();
    return this.trouble.get() === undefined ? this.#persisting : Promise.resolve();
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    const { peers } = this.#options.space;
    this.#markRead.cancel();
    this.#feed.close();
    for (const undo of this.#unsubscribers) undo();
    this.#cursors.close();
    if (this.doc !== this.#session.doc) this.doc.destroy();
    this.#session.close();
    this.#wake.cancel();
    // If the database refuses writes, the edits stay queued in this tab and the user has been told.
    for (const _ of ["being written", "typed since"]) {
      if (this.trouble.get() !== undefined) return;
      await this.#persisting;
    }
    const resumable = this.#session.resumable();
    if (resumable === undefined) return;
    peers.giveBack(this.id, resumable.peer, resumable.clock, this.#ownSeq.get());
  }

  #handleEffect(effect: NoteEffect<NotePeer>): void {
    const { onBug, env } = this.#options.core.device;
    switch (effect.kind) {
      case "persist":
        this.#persisting = this.#persist(effect.operations);
        this.#persisting.catch((error: unknown) => {
          if (this.#options.core.mayWrite) onBug(error);
          else this.#endWithRefusedEdit();
        });
        return;
      case "wake":
        this.#wake.start(effect.at - env.clock.now(), () => this.#session.woke());
        return;
      case "omitted":
        this.trouble.set({
          kind: "left out",
          atMs: env.clock.now(),
          detail: effect.reasons.join("; "),
        });
        return;
      case "observer failed":
        return onBug(effect.error);
      case "ended":
        this.#ended = true;
        this.readOnly.set(true);
        this.trouble.set({ kind: "note damaged", atMs: env.clock.now(), detail: effect.reason });
        return;
    }
  }

  /** The user became read-only while typing. Later edits would depend on the lost one. */
  #endWithRefusedEdit(): void {
    const { core } = this.#options;
    this.#hasRefusedEdit = true;
    this.readOnly.set(true);
    const warning = t(
      "Your last changes to a note were not saved, because you can no longer edit it.",
    );
    recordLostWrite(core, warning, this.#unsavedText());
    core.device.troubles.onLostWrite.emit();
    this.#finishSaving();
  }

  /** Only the changed blocks, because a stored warning can outlast the note's deletion. */
  #unsavedText(): string {
    const session = this.#session;
    return plainTextOf(session.doc.getXmlFragment(this.fragment), session.unsavedTypes());
  }

  #setSaving(isSaving: boolean): void {
    const { core, document } = this.#options;
    const text = (): string => this.#unsavedText();
    if (isSaving && core.mayWrite && !this.#hasRefusedEdit) {
      const content = this.#session.doc.getXmlFragment(this.fragment);
      core.device.troubles.startSaving(this, () => plainTextOf(content));
      this.#safeguards ??= [
        backUpOnLeaving(core, { document, edits: () => this.#session.unsaved(), text }),
        warnIfInterrupted(core, interruptedWarning, text),
      ];
    } else this.#finishSaving();
    this.#saving.set(isSaving);
  }

  #finishSaving(): void {
    this.#options.core.device.troubles.finishSaving(this);
    for (const remove of this.#safeguards ?? []) remove();
    this.#safeguards = undefined;
  }

  /**
   * Writes the updates in as few entries as possible. Each is committed before the next is
   * encrypted.
   */
  async #persist(operations: readonly NoteOperation<NotePeer>[]): Promise<void> {
    const { core, document } = this.#options;
    this.#setSaving(true);
    for (const build of noteEntries(operations)) {
      const written = await this.#pace.measure(core.append(document, build));
      const { to } = written.head;
      this.#vector.set(core.replica, Math.max(to, this.#vector.get(core.replica) ?? 0));
      this.#ownSeq.set(Math.max(to, this.#ownSeq.get()));
    }
    this.#session.persisted();
    this.#cursors.saved();
    this.#setSaving(!this.#session.saved);
  }

  /** If the merge fails, nothing is applied, and the session has ended with the reason. */
  #merge({ bytes, vector }: Snapshot): boolean {
    this.#context.saw(vector);
    if (!this.#session.merge(bytes)) return false;
    for (const [replica, seq] of vector) {
      this.#vector.set(replica, Math.max(seq, this.#vector.get(replica) ?? 0));
    }
    return true;
  }

  #recordApplied(updates: readonly TailUpdate[]): void {
    this.#advanceVector(updates);
    for (const { id } of updates) this.#pace.heard(id.replica);
    this.#ownSeq.set(this.#vector.get(this.#options.core.replica) ?? 0);
    this.#scheduleMarkRead();
  }

  #receive(updates: readonly TailUpdate[]): void {
    const authored = this.#authors.authored(updates);
    const clients = new Set(authored.map(({ client }) => client));
    this.#context.saw(
      updates.map(({ id }) => [id.replica, id.seq]),
      [...clients],
    );
    this.#session.receive(authored);
    if (schemaOf(this.#session.doc) > noteSchemaVersion) this.readOnly.set(true);
  }

  #advanceVector(updates: readonly TailUpdate[]): void {
    for (const { id } of updates) {
      this.#vector.set(id.replica, Math.max(id.seq, this.#vector.get(id.replica) ?? 0));
    }
  }

  /** Restarts the timer that marks the note as read while the user is viewing it. */
  #scheduleMarkRead(): void {
    this.#markRead.cancel();
    const { space, core } = this.#options;
    const isSeen = this.#viewers > 0 && core.device.platform.page.active.get();
    if (this.#closing !== undefined || !isSeen) return;
    this.#markRead.start(seenAfterMs, () =>
      space.readReporter.read(this.id, new Map(this.#vector)),
    );
  }

  /** Whether the text shows a file that is not uploaded yet, wherever it was first attached. */
  #isUploading(): boolean {
    if (this.#options.core.outgoing.get().size === 0) return false;
    const nodes = this.doc.getXmlFragment(this.fragment).createTreeWalker(() => true);
    return [...nodes].some(
      (node) =>
        "nodeName" in node &&
        node.nodeName === "file" &&
        this.files.isOutgoing(String(node.getAttribute("file"))),
    );
  }

  #levels(): Observable<NoteLevel> {
    const { core, renamedAt } = this.#options;
    const { id } = this;
    const privacy = core.device.privacy.sharing(core.tag);
    const sources = [this.#saving, this.#ownSeq, core.sent, core.membership, privacy] as const;
    return derived(
      [...sources, renamedAt, core.registersVersion, core.record, core.outgoing],
      (saving, seq, { sentTo }, { members }, sharing, renamed): NoteLevel => {
        const isUploading = this.#isUploading();
        const own = core.log;
        let otherDevices = 0;
        const seenBy: MemberId[] = [];
        if (seq > 0) {
          for (const member of members.values()) {
            let seen = false;
            for (const { replica } of member.replicas) {
              if (replica === core.replica) continue;
              const read = core.ledger.readTo(id, replica, own) >= seq;
              if (read || core.ledger.deliveredTo(replica, own) >= seq) otherDevices++;
              seen ||= read;
            }
            const isTold = seen && sharing?.shares === true;
            if (isTold && member.id !== core.me) seenBy.push(member.id);
          }
        }
        return { level: levelOf(), otherDevices, seenBy };

        function levelOf(): NoteLevel["level"] {
          if (saving) return "saving";
          if (core.mayWrite && (renamed[id] ?? 0) > sentTo) return "waiting";
          if (seq === 0) return "none";
          if (isCutOff(core, { replica: own, seq })) return "does not count";
          if (isUploading) return "waiting";
          if (seenBy.length > 0) return "read";
          if (otherDevices > 0) return "delivered";
          return seq <= sentTo ? "sent" : "waiting";
        }
      },
      sameValue,
    );
  }
}

/**
 * The number of client ids to try per tab and note. A tab uses one, and another only if that one is
 * already taken.
 */
const countersMax = 8;
