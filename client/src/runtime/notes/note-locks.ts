/** Locks and unlocks notes and folders. The rules are in shared/catalog/note-lock.ts. */
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { lockHolder, mayUnlock, seenAtLock, seenField } from "@skein/shared/catalog/note-lock.ts";
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { watchDocument } from "../../engine/core/watch-document.ts";
import type { Space } from "../../engine/space.ts";
import { t } from "../../language/t.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { Cell, type Observable, sameValue } from "../../platform/observable.ts";
import { Refusal } from "../../platform/refusal.ts";
import { lateWriters } from "./late-writers.ts";

const readAfterMs = 500;

export class NoteLocks {
  readonly #space: Space;

  constructor(space: Space) {
    this.#space = space;
  }

  /** Does nothing if the note is locked already, so that nobody takes over another's lock. */
  async lock(note: DocumentId): Promise<void> {
    const { core, catalog } = this.#space;
    // Untranslated: an error for programs.
    if (!core.mayWrite) throw new Error("A read-only member cannot lock a note.");
    const lockSeen = await this.#seen(note);
    await catalog.editNotes((engine, timeMs) =>
      catalog.tree.get().is("locked", note)
        ? undefined
        : engine.setLock(note, { locked: core.me, lockSeen }, timeMs),
    );
  }

  /** Removes the note's own lock. Rejects with a `Refusal` unless the user may. */
  unlock(note: DocumentId): Promise<void> {
    const { catalog } = this.#space;
    return catalog.editNotes((engine, timeMs) => {
      const holder = catalog.tree.get().get(note);
      if (holder?.locked === undefined) return undefined;
      this.#checkMayUnlock(holder);
      return engine.setLock(note, { locked: undefined, lockSeen: undefined }, timeMs);
    });
  }

  /** Stops pointing out the note's late edits, for all members. */
  async accept(note: DocumentId): Promise<void> {
    const { catalog } = this.#space;
    const holder = lockHolder(catalog.tree.get(), note);
    if (holder === undefined) return;
    this.#checkMayUnlock(holder);
    const lockSeen = await this.#seen(note);
    await catalog.editNotes((engine, timeMs) => engine.setLock(note, { lockSeen }, timeMs));
  }

  /**
   * The members who changed a locked note's text before the lock reached their device. It is read
   * only while it has a subscriber.
   */
  lateEditors(note: DocumentId): Observable<readonly MemberId[]> {
    const { core, catalog } = this.#space;
    const editors = new Cell<readonly MemberId[]>([]);
    const read = async (): Promise<void> => {
      const seen = seenAtLock(catalog.tree.get(), note);
      const logs = seen === undefined ? [] : await lateWriters(core, note, seen);
      const members = [...new Set(logs.flatMap((log) => core.memberOf(core.signerOf(log)) ?? []))];
      if (!sameValue(members, editors.get())) editors.set(members);
    };
    const task = core.device.scheduler.coalesce(
      readAfterMs,
      async () => void (await core.device.troubles.attempt("late edits", read())),
      "reading late edits",
    );
    return {
      get: () => editors.get(),
      subscribe(listener) {
        const stops = [
          editors.subscribe(listener),
          catalog.changed.subscribe(() => task.request()),
          watchDocument(core, note, () => task.request()),
        ];
        task.request();
        return () => stops.forEach((stop) => stop());
      },
    };
  }

  #checkMayUnlock(holder: CatalogNote): void {
    const { core, myRole } = this.#space;
    if (mayUnlock(holder, core.me, myRole.get())) return;
    throw new Refusal(
      t("Only an owner, or the member who locked “{name}”, can unlock it.", {
        name: shownTitle(holder.title),
      }),
    );
  }

  /** How far this device has the logs that wrote in the note or its descendants. */
  async #seen(note: DocumentId): Promise<string | undefined> {
    const { core, catalog, notes } = this.#space;
    const { models, store } = core.device;
    const tree = catalog.tree.get();
    const covered = tree.notes.flatMap(({ id }) => (tree.isWithin(id, note) ? id : []));
    for (const id of covered.filter((each) => notes.loaded.isOpen(each))) {
      const open = await notes.loaded.carry(id);
      try {
        await open.commit?.();
      } finally {
        await open.close();
      }
    }
    const seen = new Map(core.vector.get()).set(core.log, core.head.get());
    // Finding the writers is not worth it for many notes, and impossible before their text is here.
    if (seen.size <= covered.length || (await store.isPartial(core.tag))) return seenField(seen);
    const writers = new Set<ReplicaId>([core.log]);
    for (const id of covered) {
      const { snapshot, updates } = await models.document(core.tag, id);
      for (const log of snapshot?.vector.keys() ?? []) writers.add(log);
      for (const update of updates) writers.add(update.id.replica);
    }
    return seenField(new Map([...seen].filter(([log]) => writers.has(log))));
  }
}
