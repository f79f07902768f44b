/** Opens and copies a space's notes, and stores the user's favourites and sort order. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { type NoteSort, noteSorts } from "../../model/note/note-sort.ts";
import { lazily } from "../../platform/lazy.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { OpenNote } from "./api.ts";
import { Crossings } from "./crossings.ts";
import { favouriteKey, favouritesIn, favouriteValue } from "./favourites.ts";
import { loadNoteJobs } from "./load-note-jobs.ts";
import type { NoteLocks } from "./note-locks.ts";
import { noteTimes } from "./note-times.ts";
import { OpenNotes } from "./open-notes.ts";
import type { TrashedEdits } from "./trashed-edits.ts";

const sortKey = (space: SpaceTag): string => `sort/${space}`;

/** Unknown values count as not set. "hand" is the manual order. */
const sortIn = (value: string | undefined): NoteSort =>
  noteSorts.find((sort) => value === `1 ${sort}`) ?? "hand";

export class SpaceNotes {
  /** The notes that are in memory in this tab. */
  readonly loaded: OpenNotes;
  readonly crossings: Crossings;
  /** Other members cannot see them. */
  readonly favourites: Observable<readonly DocumentId[]>;
  readonly sort: Observable<NoteSort>;
  /** Each note's last edit time, in epoch milliseconds. Loaded only while it has a subscriber. */
  readonly times: Observable<ReadonlyMap<DocumentId, number>>;
  /**
   * Grows when a reader's device undoes changes that others ignore. A note that is open keeps them
   * until it is opened again.
   */
  readonly rewinds: Observable<number>;
  /** Returns the same object on every call. */
  readonly trashedEdits: () => Promise<TrashedEdits> = lazily(
    async () => new (await import("./trashed-edits.ts")).TrashedEdits(this.#space),
  );
  readonly #space: Space;

  constructor(space: Space) {
    const { core, tag, catalog, engine } = space;
    this.#space = space;
    this.loaded = new OpenNotes(space);
    this.crossings = new Crossings({
      core,
      notes: this.loaded,
      isNote: (id) => catalog.tree.get().get(id) !== undefined,
      isOnline(device) {
        const { presence = [] } = space.link.status.get().spaces.get(tag) ?? {};
        return presence.some((each) => each.replica === device && each.presence !== "offline");
      },
    });
    this.favourites = derived([engine.settings], (set) => favouritesIn(set, tag), sameValue);
    this.sort = derived([engine.settings], (set) => sortIn(set?.get(sortKey(tag))));
    this.times = noteTimes(core);
    this.rewinds = this.loaded.rewinds;
  }

  async open(note: DocumentId): Promise<OpenNote> {
    const open = await this.loaded.open(note);
    void this.crossings.settle(note);
    return open;
  }

  /** Also renames folders. */
  async rename(note: DocumentId, title: string): Promise<void> {
    await this.#space.catalog.renameNote(note, title);
    this.loaded.renamed(note);
  }

  /**
   * Adds a copy after the note, with its rows if it is a list. Undefined if it would lose parts that
   * a newer app wrote.
   */
  async duplicate(note: DocumentId, title: string): Promise<DocumentId | undefined> {
    return (await loadNoteJobs()).duplicateAfter(this.#space, note, title);
  }

  /** Resolves with undefined in the same case as `duplicate`. */
  async newFromTemplate(template: DocumentId): Promise<DocumentId | undefined> {
    return (await loadNoteJobs()).duplicateWithRows(this.#space, template);
  }

  async locks(): Promise<NoteLocks> {
    return new (await import("./note-locks.ts")).NoteLocks(this.#space);
  }

  setFavourite(note: DocumentId, isOne: boolean): Promise<void> {
    const { engine, tag } = this.#space;
    return engine.setSetting(favouriteKey(tag, note), isOne ? favouriteValue : "");
  }

  setSort(sort: NoteSort): Promise<void> {
    const { engine, tag } = this.#space;
    return engine.setSetting(sortKey(tag), sort === "hand" ? "" : `1 ${sort}`);
  }

  /** The leader settles crossed edits. */
  lead(isLeading: boolean): void {
    this.crossings.lead(isLeading);
  }

  close(): void {
    this.crossings.close();
    this.loaded.close();
  }
}
