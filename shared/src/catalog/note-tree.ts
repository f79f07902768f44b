/**
 * Builds the displayed tree from a space's notes. Each note stores only its own parent, position
 * and flags. The tree is derived deterministically, so concurrent moves never lose or duplicate a
 * note (docs/design/notes.md).
 */
import type { DocumentId } from "../id/id.ts";
import type { CatalogNote } from "./catalog-view.ts";
import { getOrInsert } from "../bytes/maps.ts";

export type NoteFlag = "archived" | "trashed" | "locked";

export class NoteTree {
  readonly notes: readonly CatalogNote[];
  readonly #notes: ReadonlyMap<DocumentId, CatalogNote>;
  /** One note from each parent cycle, which is shown at the top level to break the cycle. */
  readonly #cycleRoots: ReadonlySet<DocumentId>;
  readonly #children = new Map<DocumentId | undefined, CatalogNote[]>();
  readonly #flagged = {
    archived: new Set<DocumentId>(),
    trashed: new Set<DocumentId>(),
    locked: new Set<DocumentId>(),
  };

  /** @param notes sorted as in `CatalogView`. */
  constructor(notes: readonly CatalogNote[]) {
    this.notes = notes;
    this.#notes = new Map(notes.map((note) => [note.id, note]));
    this.#cycleRoots = new Set(this.#cycles().map((cycle) => this.topOf(cycle)));
    for (const note of notes) {
      const parent = this.parentOf(note.id);
      getOrInsert(this.#children, parent, () => []).push(note);
    }
    for (const flag of ["archived", "trashed", "locked"] as const) {
      const flagged = this.#flagged[flag];
      // Avoid recursion, because members control the depth of the tree.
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

  /** The displayed parent. Undefined at the top level, or if the stored parent is missing. */
  parentOf(id: DocumentId): DocumentId | undefined {
    const parent = this.#notes.get(id)?.parent;
    return parent === undefined || this.#cycleRoots.has(id) || !this.#notes.has(parent)
      ? undefined
      : parent;
  }

  /** The list that has this note as a row. Every child of a page is one. */
  listOf(id: DocumentId): DocumentId | undefined {
    const parent = this.parentOf(id);
    return parent && this.get(parent)?.kind === "page" ? parent : undefined;
  }

  /** Returns the children in order. Pass undefined for the top level. */
  childrenOf(parent: DocumentId | undefined): readonly CatalogNote[] {
    return this.#children.get(parent) ?? [];
  }

  /** Whether the note or one of its ancestors has the flag. */
  is(flag: NoteFlag, id: DocumentId): boolean {
    return this.#flagged[flag].has(id);
  }

  /** Neither archived nor in the trash. */
  isListed(id: DocumentId): boolean {
    return !this.is("archived", id) && !this.is("trashed", id);
  }

  /** Whether the note is `above` or one of its descendants. */
  isWithin(id: DocumentId, above: DocumentId): boolean {
    for (let at: DocumentId | undefined = id; at !== undefined; at = this.parentOf(at)) {
      if (at === above) return true;
    }
    return false;
  }

  depthOf(id: DocumentId): number {
    let depth = 0;
    for (let at = this.parentOf(id); at !== undefined; at = this.parentOf(at)) depth++;
    return depth;
  }

  /** The highest ancestor that has the flag set on itself. */
  highest(flag: NoteFlag, id: DocumentId): DocumentId | undefined {
    let found: DocumentId | undefined;
    for (let at = this.parentOf(id); at !== undefined; at = this.parentOf(at)) {
      if (this.#notes.get(at)?.[flag]) found = at;
    }
    return found;
  }

  /**
   * If this note is in a cycle, returns the other note that is shown at the top level to break it.
   * That note would drop under its stored parent once this one is moved.
   */
  heldUpBy(id: DocumentId): DocumentId | undefined {
    let top = id;
    for (let at = this.parentOf(id); at !== undefined; at = this.parentOf(at)) top = at;
    const storedParent = this.#notes.get(top)?.parent;
    if (top === id || !this.#cycleRoots.has(top) || storedParent === undefined) return undefined;
    return this.isWithin(storedParent, id) ? top : undefined;
  }

  /** Chooses the note of a cycle to show at the top level: the one with the smallest id. */
  topOf(cycle: readonly DocumentId[]): DocumentId {
    return cycle.reduce((least, id) => (id < least ? id : least));
  }

  /** Finds parent cycles, which arise when notes are moved under each other concurrently. */
  #cycles(): DocumentId[][] {
    const cycles: DocumentId[][] = [];
    /** For each visited note, the start of the walk that reached it. */
    const passed = new Map<DocumentId, DocumentId>();
    for (const start of this.#notes.keys()) {
      let at = this.#notes.get(start);
      while (at !== undefined && !passed.has(at.id)) {
        passed.set(at.id, start);
        at = at.parent === undefined ? undefined : this.#notes.get(at.parent);
      }
      if (at === undefined || passed.get(at.id) !== start) continue;
      const cycle = [at.id];
      for (let next = at.parent; next !== undefined && next !== at.id;) {
        cycle.push(next);
        next = this.#notes.get(next)?.parent;
      }
      cycles.push(cycle);
    }
    return cycles;
  }
}
