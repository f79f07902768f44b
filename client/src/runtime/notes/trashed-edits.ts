/**
 * Finds the notes in the trash that have edits which the device that trashed them did not have. It
 * compares each note's edits with its `trashSeen`. Events only say where to look again.
 */
import { seenInField } from "@skein/shared/catalog/note-lock.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { seqOf, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Space } from "../../engine/space.ts";
import { Cell, sameValue } from "../../platform/observable.ts";
import { LabelEdits, type LastEdit } from "../catalog/label-edits.ts";
import type { TrashedEdit } from "./api.ts";

type LogEdits = readonly (readonly [ReplicaId, LastEdit])[];

const readAfterMs = 500;

export class TrashedEdits {
  /** Current from the first `read` on. */
  readonly all = new Cell<readonly TrashedEdit[]>([]);
  readonly #space: Space;
  readonly #labels: LabelEdits;
  readonly #inText = new Map<DocumentId, { readonly field: string; edits?: LogEdits }>();
  #reading: Promise<unknown> = Promise.resolve();

  constructor(space: Space) {
    const { core, catalog } = space;
    this.#space = space;
    this.#labels = new LabelEdits(core);
    const task = core.device.scheduler.coalesce(
      readAfterMs,
      async () => void (await core.device.troubles.attempt("edits in the trash", this.read())),
      "reading edits in the trash",
    );
    const changed = (note: DocumentId): void => {
      if (this.#inText.delete(note)) task.request();
    };
    const allChanged = (): void => [...this.#inText.keys()].forEach(changed);
    const stops = [
      core.onApplied.on((entries) =>
        entries.forEach(({ document }) => document && changed(document)),
      ),
      core.onFilled.on(changed),
      core.onMissed.on(allChanged),
      core.onAnew.on(allChanged),
      catalog.changed.subscribe(() => task.request()),
    ];
    space.register({ close: () => stops.forEach((stop) => stop()) });
    task.request();
  }

  /** Resolves with everything that this device has applied. */
  read(): Promise<readonly TrashedEdit[]> {
    const read = (): Promise<readonly TrashedEdit[]> => this.#read();
    const reading = this.#reading.then(read, read);
    this.#reading = reading;
    return reading;
  }

  async #read(): Promise<readonly TrashedEdit[]> {
    const { core, catalog } = this.#space;
    const tree = catalog.tree.get();
    const trashed = tree.notes.filter(({ id }) => tree.is("trashed", id));
    const labelled = trashed.length === 0 || core.isClosed ? undefined : await this.#labels.read();
    const memberOf = (log: ReplicaId | undefined): MemberId | undefined =>
      log && core.memberOf(core.signerOf(log));
    const all: TrashedEdit[] = [];
    for (const { id: note } of trashed) {
      const field = trashSeenOf(tree, note);
      const seen = seenInField(field);
      if (field === undefined || seen === undefined || core.isClosed) continue;
      const [trashingLog] = seen.keys();
      const late = [...(await this.#textEdits(note, field, seen)), ...(labelled?.get(note) ?? [])]
        .filter(([log, { seq }]) => log !== trashingLog && seq > seqOf(seen, log))
        .sort(([, a], [, b]) => a.seq - b.seq);
      if (late.length === 0) continue;
      all.push({
        note,
        by: [...new Set(late.flatMap(([log]) => memberOf(log) ?? []))],
        trashedBy: memberOf(trashingLog),
        positions: late.map(([log, { seq }]) => [log, seq]),
        atMs: Math.max(...late.map(([, { atMs }]) => atMs)),
      });
    }
    if (!sameValue(all, this.all.get())) this.all.set(all);
    return all;
  }

  async #textEdits(note: DocumentId, field: string, seen: VersionVector): Promise<LogEdits> {
    const known = this.#inText.get(note);
    if (known?.field === field && known.edits) return known.edits;
    // It is listed before the read, so that an edit that arrives meanwhile removes it again.
    const entry: { readonly field: string; edits?: LogEdits } = { field };
    this.#inText.set(note, entry);
    entry.edits = await lateTextEdits(this.#space.core, note, seen);
    return entry.edits;
  }
}

/** The field of the note, or of the nearest ancestor that took it to the trash. */
function trashSeenOf(tree: NoteTree, note: DocumentId): string | undefined {
  let at: DocumentId | undefined = note;
  while (at !== undefined && !tree.get(at)?.trashed) at = tree.parentOf(at);
  return at && tree.get(at)?.trashSeen;
}

/** Every late edit in a snapshot counts, because this device may never have had the edit itself. */
async function lateTextEdits(
  core: SpaceCore,
  note: DocumentId,
  seen: VersionVector,
): Promise<LogEdits> {
  const { snapshot, updates } = await core.device.models.document(core.tag, note);
  const nowMs = core.device.env.clock.now();
  const late = updates.filter(({ id }) => id.seq > seqOf(seen, id.replica));
  const writers =
    late.length === 0
      ? []
      : await (await import("./late-writers.ts")).lateWriters(core, note, seen);
  const edits = new Map<ReplicaId, LastEdit>();
  for (const [log, seq] of snapshot?.vector ?? []) edits.set(log, { seq, atMs: nowMs });
  for (const { id, timeMs, appliedAtMs } of late)
    if (writers.includes(id.replica))
      edits.set(id.replica, { seq: id.seq, atMs: timeMs ?? appliedAtMs });
  return [...edits];
}
