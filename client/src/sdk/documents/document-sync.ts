/** Decides when a connected document is read and saved, and tracks whether its edits are stored. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Cell } from "../../platform/observable.ts";
import type { Timer } from "../../platform/scheduler.ts";
import { schedulerOf } from "../../runtime/core/engine-device.ts";
import { StoredDocument } from "../../runtime/documents/stored-document.ts";
import { ProviderError } from "../errors.ts";
import type { Bind, DocumentHost } from "./binding.ts";
import { readOnlyError, type SaveState } from "./delivery.ts";
import { DocumentSession } from "./document-session.ts";
import { confirmLeavingUnless, EditBackup } from "./edit-backup.ts";
import { canSave } from "./space-state.ts";

/** The first edit is saved at once. Later ones share an entry, and its signature and commit. */
const saveEveryMs = 250;
/** The least delays after an edit. The first is short, because many visits are. */
const compactAfterMs = { first: 3_000, later: 30_000 } as const;

/** A write to `localStorage` takes a moment to reach other processes. */
const recoverAfterMs = 500;

interface DocumentSyncOptions extends DocumentHost {
  readonly id: DocumentId;
  readonly bind: Bind;
  readonly origin: unknown;
  readonly state: Cell<SaveState>;
  readonly ownSeq: Cell<number>;
  isPaused(): boolean;
  report(error: ProviderError): void;
}

export class DocumentSync {
  readonly #options: DocumentSyncOptions;
  readonly #backup: EditBackup;
  readonly #throttle: Timer;
  readonly #compaction: Timer;
  readonly #cleanups: readonly (() => void)[];
  readonly #recovering: Promise<void>;
  #session: DocumentSession;
  #reading: Promise<unknown> = Promise.resolve();
  #writing: Promise<void>;
  /** The edits that are being committed. */
  readonly #uncommitted: Uint8Array[] = [];
  #hasEdits = true;
  #isApplying = false;
  #isClosed = false;
  #compactAfterMs: number = compactAfterMs.first;

  constructor(options: DocumentSyncOptions) {
    const { core, id, state } = options;
    const { platform, troubles } = core.device;
    this.#options = options;
    this.#throttle = schedulerOf(core.device).timer("saving a document");
    this.#compaction = schedulerOf(core.device).timer();
    this.#session = this.#newSession();
    this.#backup = new EditBackup(core, id, this.#session.binding.format);
    this.#recovering = this.read().then(() => this.#attempt(() => this.#recover()));
    this.#writing = this.#recovering;
    this.#cleanups = [
      core.onApplied.on((entries) => {
        if (entries.some((entry) => this.#session.stored.isChangedBy(entry))) void this.read();
      }),
      // The program's document keeps undone changes, and edits after a promotion may build on them.
      core.onAnew.on(() => core.mayOnlyRead && void this.#restart()),
      core.onMissed.on(() => void this.read()),
      core.onFilled.on((filled) => filled === id && void this.read()),
      core.record.subscribe(() => {
        if (canSave(core) && state.get() instanceof ProviderError) this.#onEdited();
      }),
      troubles.unsaved.subscribe(() => {
        const message = "This device's storage refuses writes. Changes stay in memory meanwhile.";
        if (troubles.unsaved.get()) options.report(new ProviderError("storage", message));
      }),
      confirmLeavingUnless(() => this.#backUp()),
      platform.page.onHide(() => this.#backUp()),
      platform.page.onLeave(() => this.#backUp()),
    ];
  }

  /** Catches up at the start or after a pause. It does not wait for the disk to accept edits. */
  async resume(): Promise<void> {
    await this.#recovering;
    await this.read();
    void this.save();
  }

  /** Commits the edits that another tab has left behind. */
  recoverSoon(): void {
    schedulerOf(this.#options.core.device).after(recoverAfterMs, () => {
      this.#writing = this.#writing.then(() => this.#attempt(() => this.#recover()));
      void this.#writing.then(() => this.read());
    });
  }

  /** Applies what is stored now. Resolves with whether that is the whole document. */
  read(): Promise<boolean> {
    const reading = this.#reading
      .then(() => this.#read())
      .catch((error: unknown) => {
        if (!this.#isClosed) this.#options.report(asProviderError(error));
        return false;
      });
    this.#reading = reading;
    return reading;
  }

  /** Resolves once the edits so far are committed or refused. While paused, it saves nothing new. */
  save(): Promise<void> {
    if (!this.#hasEdits || this.#options.isPaused()) return this.#writing;
    this.#throttle.start(saveEveryMs, () => void this.save());
    return this.#enqueue(() => (this.#options.isPaused() ? undefined : this.#takeEdits()));
  }

  /** Call just before pausing. Takes the edits so far at once, so that none of the later ones join. */
  saveBeforePause(): void {
    if (this.#options.state.get() !== "unsaved") return;
    void this.#attempt(async () => this.#takeEdits());
    void this.#enqueue(() => {});
  }

  /** Marks the edits of a failed commit as unsaved again. */
  retryFailed(): void {
    const state = this.#options.state.get();
    if (state instanceof ProviderError && state.code === "storage") this.#onEdited();
  }

  async close(): Promise<void> {
    this.retryFailed();
    if (this.#options.state.get() === "loading") void this.#enqueue(() => this.#takeEdits());
    this.saveBeforePause();
    await this.#enqueue(() => this.#compact());
    this.#isClosed = true;
    for (const cleanup of this.#cleanups) cleanup();
    this.#throttle.cancel();
    this.#compaction.cancel();
    this.#session.binding.close();
  }

  #newSession(): DocumentSession {
    const { core, id, peers, bind, origin } = this.#options;
    return new DocumentSession(new StoredDocument(core, id, peers), bind, {
      origin,
      onEdited: () => this.#onEdited(),
      onListenerError: core.device.onBug,
    });
  }

  /** A new session finds what is not stored by comparing the document with its stored copy. */
  #restart(): Promise<boolean> {
    this.#session.binding.close();
    this.#session = this.#newSession();
    this.#uncommitted.length = 0;
    return this.read();
  }

  async #read(): Promise<boolean> {
    const { core, link, id, ownSeq } = this.#options;
    const session = this.#session;
    await session.stored.read();
    if (!session.stored.isComplete) link.wish({ kind: "want", space: core.tag, document: id });
    if (this.#options.isPaused() || session !== this.#session) return false;
    this.#isApplying = true;
    const error = session.applyNew();
    this.#isApplying = false;
    if (error !== undefined) this.#options.report(error);
    ownSeq.set(session.stored.ownSeq);
    return session.stored.isComplete;
  }

  #onEdited(): void {
    const { core, state } = this.#options;
    // Yjs and editors tidy up after remote changes. A reader has not tried to edit then.
    if (this.#isApplying && !canSave(core)) return;
    this.#hasEdits = true;
    if (state.get() !== "loading") state.set("unsaved");
    if (!this.#throttle.isSet) void this.save();
  }

  #takeEdits(): void {
    if (!this.#hasEdits) return;
    const { core, state } = this.#options;
    this.#hasEdits = false;
    const edits = this.#session.binding.unsaved();
    if (edits === undefined) return;
    if (!canSave(core)) throw readOnlyError(core);
    this.#session.add(edits);
    this.#uncommitted.push(edits);
    state.set("unsaved");
    if (this.#compaction.isSet) return;
    // A random delay keeps several writers from compacting at the same time.
    const delayMs = this.#compactAfterMs * (1 + 2 * core.device.env.random.fraction());
    this.#compaction.start(delayMs, () => void this.#enqueue(() => this.#compact()));
    this.#compactAfterMs = compactAfterMs.later;
  }

  #compact(): void {
    if (canSave(this.#options.core)) this.#session.compact();
  }

  /** Runs `change` after all earlier writes, and commits what it has added. */
  #enqueue(change: () => void): Promise<void> {
    const { state } = this.#options;
    const write = async (): Promise<void> => {
      change();
      await this.#commit();
      if (state.get() instanceof ProviderError) return;
      const isSaved = !this.#hasEdits && this.#uncommitted.length === 0;
      if (isSaved) this.#backup.clear();
      state.set(isSaved ? "saved" : "unsaved");
    };
    this.#writing = this.#writing.then(() => this.#attempt(write));
    return this.#writing;
  }

  async #commit(): Promise<void> {
    const { core, ownSeq, inTurn = (write) => write() } = this.#options;
    const { stored } = this.#session;
    if (!stored.hasUncommitted) return;
    try {
      await inTurn(async () => {
        const count = this.#uncommitted.length;
        await stored.commit();
        this.#uncommitted.splice(0, count);
      });
    } catch (error) {
      await this.#restart();
      throw canSave(core) ? error : readOnlyError(core);
    }
    ownSeq.set(stored.ownSeq);
  }

  async #attempt(write: () => Promise<void>): Promise<void> {
    try {
      if (!this.#isClosed) await write();
    } catch (cause) {
      const error = asProviderError(cause);
      this.#options.state.set(error);
      this.#options.report(error);
    }
  }

  /** Returns false if closing the page now would lose edits. */
  #backUp(): boolean {
    const { core, state } = this.#options;
    if (state.get() === "saved" || !canSave(core)) return true;
    void this.save();
    const edits = this.#session.binding.unsaved();
    const fits = edits === undefined || this.#session.surelyFits(edits);
    return this.#backup.write([...this.#uncommitted, ...(edits && fits ? [edits] : [])]) && fits;
  }

  async #recover(): Promise<void> {
    if (!canSave(this.#options.core)) return;
    await this.#backup.recover((updates) => {
      const { stored, binding } = this.#session;
      for (const update of updates) stored.add(binding.format, update);
      return this.#commit();
    });
  }
}

export function asProviderError(cause: unknown): ProviderError {
  if (cause instanceof ProviderError) return cause;
  const message = cause instanceof Error ? cause.message : String(cause);
  return new ProviderError("storage", message, { cause });
}
