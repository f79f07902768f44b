/**
 * The notes of a space as the tree that people see. Stored is what was said of each note by itself: its
 * parent, its place, whether it is in the trash. The tree follows from that, the same for everybody, so that
 * whatever is done at once no note is lost and none is there twice
 * (docs/design/notes.md).
 */
import type { DocumentId } from "../id/id.ts";
import type { CatalogNote } from "./catalog-view.ts";
import { getOrInsert } from "../bytes/maps.ts";

export type NoteFlag = "archived" | "trashed";

export class NoteTree {
  /** As they were given. */
  readonly notes: readonly CatalogNote[];
  readonly #notes: ReadonlyMap<DocumentId, CatalogNote>;
  /** Of circles, each of which is opened there. */
  readonly #tops: ReadonlySet<DocumentId>;
  readonly #children = new Map<DocumentId | undefined, CatalogNote[]>();
  readonly #flagged = { archived: new Set<DocumentId>(), trashed: new Set<DocumentId>() };

  /** @param notes as `CatalogView` has them, in order. */
  constructor(notes: readonly CatalogNote[]) {
    this.notes = notes;
    this.#notes = new Map(notes.map((note) => [note.id, note]));
    this.#tops = new Set(this.#circles().map((circle) => this.topOf(circle)));
    for (const note of notes) {
      const parent = this.parentOf(note.id);
      getOrInsert(this.#children, parent, () => []).push(note);
    }
    for (const flag of ["archived", "trashed"] as const) {
      const flagged = this.#flagged[flag];
      // Without recursion: how deep a tree is, its authors decide.
      const open = notes.filter((note) => note[flag]);
      for (const { id } of open) {
        if (flagged.has(id)) continue;
        flagged.add(id);
        for (const child of this.childrenOf(id)) open.push(child);
      }
    }
  }

  get(id: DocumentId): CatalogNote | undefined {
    return this.#notes.get(id);
  }

  /** Under which note it is shown; undefined at the top, where also those stand whose parent is missing. */
  parentOf(id: DocumentId): DocumentId | undefined {
    const parent = this.#notes.get(id)?.parent;
    return parent === undefined || this.#tops.has(id) || !this.#notes.has(parent)
      ? undefined
      : parent;
  }

  /** In order; undefined for those at the top. */
  childrenOf(parent: DocumentId | undefined): readonly CatalogNote[] {
    return this.#children.get(parent) ?? [];
  }

  /** By itself, or with a note above it. */
  is(flag: NoteFlag, id: DocumentId): boolean {
    return this.#flagged[flag].has(id);
  }

  /** Neither archived nor in the trash. */
  isListed(id: DocumentId): boolean {
    return !this.is("archived", id) && !this.is("trashed", id);
  }

  /** Whether it is `above` or somewhere under it. */
  isWithin(id: DocumentId, above: DocumentId): boolean {
    for (let at: DocumentId | undefined = id; at !== undefined; at = this.parentOf(at)) {
      if (at === above) return true;
    }
    return false;
  }

  /** How many notes are above it. */
  depthOf(id: DocumentId): number {
    let depth = 0;
    for (let at = this.parentOf(id); at !== undefined; at = this.parentOf(at)) depth++;
    return depth;
  }

  /** The highest note above this one that was put there itself. */
  highest(flag: NoteFlag, id: DocumentId): DocumentId | undefined {
    let found: DocumentId | undefined;
    for (let at = this.parentOf(id); at !== undefined; at = this.parentOf(at)) {
      if (this.#notes.get(at)?.[flag] === true) found = at;
    }
    return found;
  }

  /**
   * The other note that stands at the top only because of a circle which this one is part of. It would fall
   * under its own parent as soon as this one leaves.
   */
  heldUpBy(id: DocumentId): DocumentId | undefined {
    let top = id;
    for (let at = this.parentOf(id); at !== undefined; at = this.parentOf(at)) top = at;
    const said = this.#notes.get(top)?.parent;
    if (top === id || !this.#tops.has(top) || said === undefined) return undefined;
    return this.isWithin(said, id) ? top : undefined;
  }

  /** Which note of a circle stands at the top: the smallest id, wherever one looks from. */
  topOf(circle: readonly DocumentId[]): DocumentId {
    return circle.reduce((least, id) => (id < least ? id : least));
  }

  /** Two people may put two notes under each other at once. */
  #circles(): DocumentId[][] {
    const circles: DocumentId[][] = [];
    /** By which walk upwards each was passed. */
    const passed = new Map<DocumentId, DocumentId>();
    for (const start of this.#notes.keys()) {
      let at = this.#notes.get(start);
      while (at !== undefined && !passed.has(at.id)) {
        passed.set(at.id, start);
        at = at.parent === undefined ? undefined : this.#notes.get(at.parent);
      }
      if (at === undefined || passed.get(at.id) !== start) continue;
      const circle = [at.id];
      for (let next = at.parent; next !== undefined && next !== at.id;) {
        circle.push(next);
        next = this.#notes.get(next)?.parent;
      }
      circles.push(circle);
    }
    return circles;
  }
}
