/**
 * Decides when to look for edits of a note that crossed (docs/design/concurrent-editing.md): when an
 * edit arrives, and when the note is read.
 */
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import { updateKind } from "@skein/shared/device/placement.ts";
import { notesWithRetainedEdits } from "@skein/shared/device/retained-edit-rows.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { mayHaveContext } from "@skein/shared/note/context-tag.ts";
import type { CoalescedTask, RetryingTask } from "../../platform/scheduler.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { addUpkeep } from "../../engine/core/upkeep.ts";
import type { Findings } from "../../model/crossings/find-crossings.ts";
import type { Examined } from "./examined-edits.ts";
import { loadNoteJobs } from "./load-note-jobs.ts";
import type { OpenNotes } from "./open-notes.ts";

const soonMs = 200;
/** A device waits this long for another that is online, so that they seldom both settle. */
const turnMs = 2_000;

type Occasion = "arrival" | "own turn" | "finishing" | "reading";

interface CrossingsOptions {
  readonly core: SpaceCore;
  readonly notes: OpenNotes;
  readonly isNote: (document: DocumentId) => boolean;
  readonly isOnline: (replica: ReplicaId) => boolean;
}

export class Crossings {
  readonly #core: SpaceCore;
  readonly #notes: OpenNotes;
  readonly #isNote: (document: DocumentId) => boolean;
  readonly #isOnline: (replica: ReplicaId) => boolean;
  readonly #examined = new Map<DocumentId, Examined>();
  /** As in `Examined`, while it holds. Typing together then costs no reads. */
  readonly #inStep = new Map<DocumentId, ReadonlySet<ReplicaId>>();
  /** As in the last `Findings`. While it changes, someone is typing in the crossed lines. */
  readonly #lastLater = new Map<DocumentId, number | undefined>();
  readonly #due = new Set<DocumentId>();
  readonly #failed = new Map<DocumentId, Occasion>();
  readonly #retry: RetryingTask;
  readonly #soon: CoalescedTask;
  readonly #later: CoalescedTask;
  readonly #undo: readonly (() => void)[];
  #running: Promise<unknown> = Promise.resolve();
  #stopLeading: (() => void) | undefined;
  #isClosed = false;

  constructor({ core, notes, isNote, isOnline }: CrossingsOptions) {
    const { scheduler } = core.device;
    const name = "settling crossed edits";
    this.#core = core;
    this.#notes = notes;
    this.#isNote = isNote;
    this.#isOnline = isOnline;
    this.#soon = scheduler.coalesce(soonMs, () => this.#whenInSync("arrival"), name);
    this.#later = scheduler.coalesce(turnMs, () => this.#whenInSync("own turn"), name);
    this.#retry = scheduler.retrying(() => this.#repeatFailed(), name);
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

  /**
   * Settles the crossings that this device knows of. Resolves with whether none is left. A failure
   * is reported, and does not reject.
   */
  settle(note: DocumentId): Promise<boolean> {
    return this.#enqueue(note, "reading");
  }

  /** Settles the crossings that have arrived, without delay. True if the device wrote meanwhile. */
  async finish(): Promise<boolean> {
    const head = this.#core.head.get();
    const wasDue = this.#due.size > 0;
    await this.#settleDue("finishing");
    return wasDue && this.#core.head.get() > head;
  }

  close(): void {
    this.#isClosed = true;
    this.lead(false);
    this.#retry.close();
    for (const undo of this.#undo) undo();
  }

  #onApplied(entries: readonly ReadyEntry[]): void {
    for (const { replica, document, operations } of entries) {
      const updates = operations.filter(({ kind }) => kind === updateKind);
      if (document === undefined || updates.length === 0) continue;
      const isOwn = replica === this.#core.log;
      const isInStep =
        this.#inStep.get(document)?.has(isOwn ? this.#core.replica : replica) === true &&
        !updates.some(({ payload }) => mayHaveContext(payload));
      if (!isInStep) this.#inStep.delete(document);
      // A deletion can cross a line split even then. An update that deletes nothing ends with a zero.
      const mayCross = !isInStep || updates.some(({ payload }) => payload.at(-1) !== 0);
      if (isOwn || !mayCross || !this.#isNote(document)) continue;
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
        for (const note of notes) this.#examined.delete(note);
        for (const note of notes) this.#due.add(note);
        if (notes.length > 0) this.#soon.request();
      },
      // The next compaction settles these notes too.
      () => {},
    );
    void device.scheduler.track("settling crossed edits", finding);
  }

  /** A device that is catching up may be about to receive the settlement. */
  async #whenInSync(occasion: Occasion): Promise<void> {
    const { isInSync, isOnline } = this.#core.catchUp;
    if (isInSync.get() || !isOnline) await this.#settleDue(occasion);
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

  #enqueue(note: DocumentId, occasion: Occasion): Promise<boolean> {
    const { device } = this.#core;
    const running = this.#running
      .then(() => this.#examine(note, occasion))
      .then(
        (isSettled) => {
          this.#report(note, occasion, undefined);
          return isSettled;
        },
        (error: unknown) => {
          this.#report(note, occasion, error);
          return false;
        },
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

  async #examine(note: DocumentId, occasion: Occasion): Promise<boolean> {
    const [core, notes] = [this.#core, this.#notes];
    if (this.#isClosed || !core.mayWrite || !core.isIntroduced || !this.#isNote(note)) return false;
    const unknown = new Set<ReplicaId>();
    this.#inStep.set(note, unknown);
    const keepInStep = (replicas: ReadonlySet<ReplicaId> = unknown): void => {
      // Otherwise an edit has arrived that the examination may have missed.
      if (this.#inStep.get(note) === unknown) this.#inStep.set(note, replicas);
    };
    // A note that nobody reads here is left to its writers.
    const writers =
      occasion === "reading" || notes.isOpen(note) ? undefined : await writersOf(core, note);
    if (writers?.has(core.replica) === false) {
      keepInStep(writers);
      return false;
    }
    const { settleCrossings } = await loadNoteJobs();
    const goesFirst = (writer: ReplicaId): boolean =>
      writer < core.replica && this.#isOnline(writer);
    const waits = ({ writers: crossed, lastLater }: Findings): boolean => {
      const isTyping = lastLater !== undefined && lastLater !== this.#lastLater.get(note);
      this.#lastLater.set(note, lastLater);
      if (occasion !== "arrival") return occasion === "own turn" && isTyping;
      return isTyping || !crossed.includes(core.replica) || crossed.some(goesFirst);
    };
    const result = await settleCrossings({ core, notes, note, waits }, this.#examined.get(note));
    if (result === "later") {
      this.#due.add(note);
      this.#later.request();
    } else if (result !== undefined) {
      this.#examined.set(note, { ...result, inStep: unknown });
      keepInStep(result.inStep);
    }
    return typeof result === "object";
  }
}

async function writersOf(
  { device, tag }: SpaceCore,
  note: DocumentId,
): Promise<ReadonlySet<ReplicaId>> {
  const { snapshot, updates } = await device.models.document(tag, note);
  return new Set([...(snapshot?.vector.keys() ?? []), ...updates.map(({ id }) => id.replica)]);
}
