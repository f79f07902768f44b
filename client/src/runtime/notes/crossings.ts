/**
 * Decides when to look for edits of a note that crossed (docs/design/concurrent-editing.md): on their
 * authors' devices when one arrives, and on any device that reads the note.
 */
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import { updateKind } from "@skein/shared/device/placement.ts";
import { notesWithRetainedEdits } from "@skein/shared/device/retained-edit-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { isProgramEdit } from "@skein/shared/note/program-edits.ts";
import type { CoalescedTask, RetryingTask, Timer } from "../../platform/scheduler.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { addUpkeep } from "../../engine/core/upkeep.ts";
import type { Causality } from "./causality.ts";
import type { Examined } from "./examined-edits.ts";
import { loadNoteJobs } from "./load-note-jobs.ts";
import type { OpenNotes } from "./open-notes.ts";
import type { Occasion } from "./settle-crossings.ts";

const soonMs = 200;
/** One of two authors waits this long for the other, so that they seldom both post the comment. */
const turnMs = 2_000;

export class Crossings {
  readonly #core: SpaceCore;
  readonly #notes: OpenNotes;
  readonly #isNote: (document: DocumentId) => boolean;
  readonly #examined = new Map<DocumentId, Examined>();
  readonly #due = new Set<DocumentId>();
  readonly #failed = new Map<DocumentId, Occasion>();
  readonly #retry: RetryingTask;
  readonly #soon: CoalescedTask;
  readonly #later: CoalescedTask;
  readonly #forget: Timer;
  readonly #undo: readonly (() => void)[];
  /** Shared by the notes of one merge, whose edits lie in the same entries. */
  #causality: Causality | undefined;
  #running: Promise<unknown> = Promise.resolve();
  #stopLeading: (() => void) | undefined;
  #isClosed = false;

  constructor(core: SpaceCore, notes: OpenNotes, isNote: (document: DocumentId) => boolean) {
    const { scheduler } = core.device;
    const name = "settling crossed edits";
    this.#core = core;
    this.#notes = notes;
    this.#isNote = isNote;
    this.#soon = scheduler.coalesce(soonMs, () => this.#whenInSync("arrival"), name);
    this.#later = scheduler.coalesce(turnMs, () => this.#whenInSync("own turn"), name);
    this.#retry = scheduler.retrying(() => this.#repeatFailed(), name);
    this.#forget = scheduler.timer();
    this.#undo = [
      core.catchUp.isInSync.subscribe(() => this.#due.size > 0 && this.#soon.request()),
      core.onMissed.on(() => this.#onReloaded()),
      core.onFilled.on(() => this.#onReloaded()),
      addUpkeep(core, () => this.finish()),
    ];
  }

  lead(isLeading: boolean): void {
    this.#stopLeading?.();
    this.#stopLeading = isLeading
      ? this.#core.onApplied.on((entries) => this.#onApplied(entries))
      : undefined;
  }

  /** Settles the crossings that this device knows of. A failure is reported, and does not reject. */
  async settle(note: DocumentId): Promise<void> {
    await this.#enqueue(note, "reading");
  }

  /** Settles the crossings that have arrived, without delay. True if the device wrote meanwhile. */
  async finish(): Promise<boolean> {
    const head = this.#core.head.get();
    const wasDue = this.#due.size > 0;
    await this.#settleDue("own turn");
    return wasDue && this.#core.head.get() > head;
  }

  close(): void {
    this.#isClosed = true;
    this.lead(false);
    this.#forget.cancel();
    this.#retry.close();
    for (const undo of this.#undo) undo();
  }

  #onApplied(entries: readonly ReadyEntry[]): void {
    for (const { replica, document, operations } of entries) {
      if (document === undefined || replica === this.#core.log) continue;
      const isWatched = this.#examined.get(document)?.isWatched === true;
      // An update that deletes nothing ends with a zero.
      const mayCross = operations.some(
        ({ kind, payload }) =>
          kind === updateKind && (isWatched || payload.at(-1) !== 0 || isProgramEdit(payload)),
      );
      if (!mayCross || !this.#isNote(document)) continue;
      this.#due.add(document);
      this.#soon.request();
    }
  }

  /** Edits that come in a space snapshot arrive as no entries. */
  #onReloaded(): void {
    const { device, tag } = this.#core;
    if (this.#stopLeading === undefined) return;
    const finding = notesWithRetainedEdits(device.kv, tag).then(
      (notes) => {
        for (const note of notes) this.#due.add(note);
        if (notes.length > 0) this.#soon.request();
      },
      // The next compaction settles these notes too.
      () => {},
    );
    void device.scheduler.track("settling crossed edits", finding);
  }

  /** A device that is behind may be about to receive the settlement. */
  async #whenInSync(occasion: Occasion): Promise<void> {
    if (this.#core.catchUp.isInSync.get()) await this.#settleDue(occasion);
  }

  async #settleDue(occasion: Occasion): Promise<void> {
    const notes = [...this.#due];
    this.#due.clear();
    await Promise.all([this.#running, ...notes.map((note) => this.#enqueue(note, occasion))]);
  }

  async #repeatFailed(): Promise<boolean> {
    const failed = [...this.#failed];
    await Promise.all(failed.map(([note, occasion]) => this.#enqueue(note, occasion)));
    return this.#failed.size === 0;
  }

  #enqueue(note: DocumentId, occasion: Occasion): Promise<unknown> {
    const { device } = this.#core;
    const running = this.#running
      .then(() => this.#examine(note, occasion))
      .then(
        () => this.#report(note, occasion, undefined),
        (error: unknown) => this.#report(note, occasion, error),
      );
    this.#running = running;
    return device.scheduler.track("settling crossed edits", running);
  }

  #report(note: DocumentId, occasion: Occasion, error: unknown): void {
    const { device, tag, mayWrite } = this.#core;
    // The user can lose write access, or close the space, at any step.
    const hasFailed = error !== undefined && mayWrite && !this.#isClosed;
    device.troubles.storage(`crossings ${note} ${tag}`, hasFailed ? error : undefined);
    const isNew = hasFailed && !this.#failed.has(note);
    if (hasFailed) this.#failed.set(note, occasion);
    else this.#failed.delete(note);
    if (isNew) this.#retry.request();
  }

  async #examine(note: DocumentId, occasion: Occasion): Promise<void> {
    const [core, notes] = [this.#core, this.#notes];
    if (this.#isClosed || !core.mayWrite || !core.isIntroduced || !this.#isNote(note)) return;
    const { settleCrossings, Causality: NewCausality } = await loadNoteJobs();
    const causality = (this.#causality ??= new NewCausality(core));
    this.#forget.start(turnMs, () => (this.#causality = undefined));
    const target = { core, notes, note, causality };
    const result = await settleCrossings(target, occasion, this.#examined.get(note));
    if (result === "other's turn") {
      this.#due.add(note);
      this.#later.request();
    } else if (result !== undefined) this.#examined.set(note, result);
  }
}
