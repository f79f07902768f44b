/**
 * Manages a space's open notes in this tab. Each has one editing session, however many times it is
 * opened. Also exchanges their cursors with other tabs and devices.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { BridgedNote } from "../bridge/bridge.ts";
import type { OpenNote } from "./api.ts";
import { commitNoteBackups } from "./note-backup.ts";
import { namesBeside } from "../../engine/core/beside-database.ts";
import { StorageReport } from "../../engine/core/storage-report.ts";
import type { LiveNote } from "./note.ts";
import { cursorLink } from "./tell-cursor.ts";
import { Cell, derived, type Observable } from "../../platform/observable.ts";
import type { Space } from "../../engine/space.ts";

interface SharedSession {
  readonly opening: Promise<LiveNote>;
  readonly rewinds: number;
  live?: LiveNote;
  users: number;
}

export class OpenNotes {
  /** See `SpaceNotes.rewinds`. */
  readonly rewinds = new Cell(0);
  readonly #renamedAt = new Cell<Readonly<Record<DocumentId, number>>>({});
  readonly #space: Space;
  readonly #open = new Map<DocumentId, SharedSession>();
  /**
   * Sessions that are closing. A new session waits for the previous one, which releases its client
   * id once its edits are in the log.
   */
  readonly #closing = new Map<DocumentId, Promise<void>>();

  readonly #seenBefore = new Map<DocumentId, VersionVector | undefined>();
  readonly #undo: readonly (() => void)[];
  readonly #backupReport: StorageReport;
  #committingBackups = Promise.resolve();

  constructor(space: Space) {
    this.#space = space;
    const { core, link } = space;
    this.#backupReport = new StorageReport(core.device, `note backups ${core.tag}`, () =>
      this.#commitBackups(),
    );
    this.#undo = [
      () => this.#backupReport.close(),
      link.onAwareness.on(({ space, document, from, nonce, update }) => {
        if (space !== core.tag) return;
        const shared = this.#open.get(document);
        // A failure is reported to the caller that opened the note.
        shared?.opening.then(
          (live) => live.hearCursor(update, from, nonce),
          () => {},
        );
      }),
      core.device.platform.page.active.subscribe(() => this.#commitBackups()),
      core.device.tabs.on("wish", ({ wish }) => wish.kind === "gone" && this.#commitBackups()),
      link.onSuccession.on(() => this.#commitBackups()),
      core.onAnew.on(() => {
        if (core.mayOnlyRead) this.rewinds.set(this.rewinds.get() + 1);
      }),
    ];
    this.#commitBackups();
  }

  /** Opens a note for the user to view. */
  async open(note: DocumentId): Promise<OpenNote> {
    const { live, leave } = await this.#join(note);
    const seen = this.#space.reads.mark(note);
    // In a note that the user has never read, nothing is highlighted as new.
    this.#seenBefore.set(note, seen.size === 0 ? undefined : seen);
    return { ...handleOf(live, leave), readOnly: this.#readOnly(live) };
  }

  /**
   * How far the user had read in the note when they last opened it. Undefined if they never had.
   */
  seenBefore(note: DocumentId): VersionVector | undefined {
    return this.#seenBefore.get(note);
  }

  /**
   * Opens a note for background work, such as syncing a published note. It is not marked as read.
   * @param despiteLock for reading, repairs, and edits that were made before a lock arrived.
   */
  async carry(
    note: DocumentId,
    { despiteLock = false } = {},
  ): Promise<
    BridgedNote & { readonly close: () => Promise<void>; readonly commit?: () => Promise<void> }
  > {
    const { live, leave } = await this.#join(note);
    const { doc, fragment } = live;
    const readOnly = despiteLock ? live.readOnly : this.#readOnly(live);
    const [isHeld, untilSafe] = [() => live.isHeld, () => live.untilSent()];
    return {
      doc,
      fragment,
      readOnly,
      isHeld,
      untilSafe,
      commit: () => live.commit(),
      close: leave,
    };
  }

  /** Every handle's `readOnly`, so that whatever edits a note respects its lock. */
  #readOnly({ id, readOnly }: LiveNote): Observable<boolean> {
    return derived([readOnly, this.#space.catalog.tree], (is, tree) => is || tree.is("locked", id));
  }

  isOpen(note: DocumentId): boolean {
    return this.#open.has(note);
  }

  async #join(
    note: DocumentId,
  ): Promise<{ readonly live: LiveNote; readonly leave: () => Promise<void> }> {
    let shared = this.#open.get(note);
    const rewinds = this.rewinds.get();
    if (shared?.rewinds !== rewinds || shared.live?.isEnded === true) {
      shared = { opening: this.#begin(note), rewinds, users: 0 };
      this.#open.set(note, shared);
    }
    shared.users++;
    const mine = shared;
    try {
      const live = await mine.opening;
      mine.live = live;
      return { live, leave: () => this.#leave(note, mine, live) };
    } catch (error) {
      if (this.#open.get(note) === mine) this.#open.delete(note);
      throw error;
    }
  }

  /** Call once a new title is committed. The note does not count as sent before its title. */
  renamed(note: DocumentId): void {
    this.#renamedAt.set({ ...this.#renamedAt.get(), [note]: this.#space.core.head.get() });
  }

  close(): void {
    for (const undo of this.#undo) undo();
    for (const { opening } of this.#open.values()) {
      // A failed load was reported to its caller, and a failed write by the note itself.
      opening.then((live) => live.close()).catch(() => {});
    }
    this.#open.clear();
  }

  async #begin(document: DocumentId): Promise<LiveNote> {
    // A failed write is reported to the caller that closed the note.
    await this.#closing.get(document)?.catch(() => {});
    // Yjs is loaded with the first note.
    const { LiveNote: Note } = await import("./note.ts");
    const space = this.#space;
    const cursors = cursorLink(space, document);
    return Note.open({ space, core: space.core, document, renamedAt: this.#renamedAt, ...cursors });
  }

  /** Saves the edits that a closed page has left (note-backup.ts). */
  #commitBackups(): void {
    const { core } = this.#space;
    const { report } = this.#backupReport;
    if (namesBeside(core, "note/").length === 0) return report();
    this.#committingBackups = this.#committingBackups
      .then(() => commitNoteBackups(core))
      .then(() => report(), report);
  }

  async #leave(note: DocumentId, shared: SharedSession, live: LiveNote): Promise<void> {
    shared.users--;
    if (shared.users > 0) return live.flush();
    if (this.#open.get(note) === shared) this.#open.delete(note);
    const closing = live.close();
    this.#closing.set(note, closing);
    await closing;
    if (this.#closing.get(note) === closing) this.#closing.delete(note);
  }
}

/** Creates a handle that its caller closes independently of other handles. */
function handleOf(live: LiveNote, leave: () => Promise<void>): OpenNote {
  let left: Promise<void> | undefined;
  let [covers, isViewed] = [0, false];
  const count = (by: number) => {
    covers += by;
    if (isViewed === (covers === 0)) return;
    isViewed = !isViewed;
    live.countViewers(isViewed ? 1 : -1);
  };
  count(0);
  return {
    ...live.shared,
    cover() {
      count(1);
      return () => count(-1);
    },
    close() {
      if (left === undefined) count(1);
      left ??= leave();
      return left;
    },
  };
}
