/** Reads the definitions and rows of a space's lists from its catalog and its index. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import { kindOf } from "../../engine/core/space-kind.ts";
import type { Space } from "../../engine/space.ts";
import { ownBlockIn } from "../../model/lists/base-block.ts";
import { impliedYaml, readDefinition } from "../../model/lists/definition.ts";
import {
  type CellValue,
  type ColumnId,
  type Definition,
  type Row,
  titleColumn,
} from "../../model/lists/list.ts";
import type { NoteFacts } from "../../model/lists/note-facts.ts";
import type { NoteIndex } from "../tasks/note-index.ts";
import type { ListSource } from "./api.ts";

const definitionsKeptMax = 200;
const noConflicts: Row["conflicts"] = new Map();

export interface FoundRows {
  readonly rows: readonly Row[];
  readonly isComplete: boolean;
}

export interface FoundBlock {
  readonly source: ListSource;
  readonly definition: Definition;
  /** The view that an embedding block asks for. */
  readonly view?: string | undefined;
}

const isRow = ({ kind, trashed, archived, template }: CatalogNote): boolean =>
  kind === "page" && !trashed && !archived && !template;

export class ListReader {
  readonly #space: Space;
  readonly #index: NoteIndex;
  readonly #rows = new WeakMap<CatalogNote, readonly [NoteFacts | undefined, Row]>();
  readonly #definitions = new Map<string, Definition | "invalid">();

  constructor(space: Space, index: NoteIndex) {
    this.#space = space;
    this.#index = index;
  }

  get #tree(): NoteTree {
    return this.#space.catalog.tree.get();
  }

  factsOf(note: DocumentId): NoteFacts | undefined {
    return this.#index.indexed.get(note)?.[4];
  }

  /** Undefined until the note has been read. */
  rowOf(note: CatalogNote): Row | undefined {
    const facts = this.factsOf(note.id);
    const known = this.#rows.get(note);
    if (known !== undefined && known[0] === facts) return known[1];
    if (!this.#index.knows(note.id)) return undefined;
    const cells = new Map<ColumnId, CellValue>();
    let conflicts = noConflicts;
    for (const cell of facts?.cells ?? []) {
      cells.set(cell[0], cell[1]);
      if (cell.length > 2) conflicts = new Map(conflicts).set(cell[0], cell.slice(1));
    }
    const { id, title, icon, createdMs, otherTitles } = note;
    if (otherTitles) conflicts = new Map(conflicts).set(titleColumn, [title, ...otherTitles]);
    const targets = facts?.targets && { targets: new Map(facts.targets) };
    const row = { id, title, icon, createdMs: shownMs(createdMs), cells, conflicts, ...targets };
    this.#rows.set(note, [facts, row]);
    return row;
  }

  #read(notes: readonly CatalogNote[]): FoundRows {
    const rows = notes.map((note) => this.rowOf(note)).filter((row) => row !== undefined);
    return { rows, isComplete: rows.length === notes.length };
  }

  rowsOf(list: DocumentId): FoundRows {
    return this.#read(this.#tree.childrenOf(list).filter(isRow));
  }

  /** The notes in a folder and its subfolders, or in the space. Templates count, as in a vault. */
  notesWithin(root: DocumentId | undefined): FoundRows {
    const tree = this.#tree;
    const listed = tree.notes.filter(({ id, kind }) => kind === "page" && tree.isListed(id));
    return this.#read(
      root === undefined ? listed : listed.filter(({ id }) => tree.isWithin(id, root)),
    );
  }

  /** The enclosing folder with this title. If it was renamed, the outermost one stands for it. */
  rootOf(note: DocumentId, title: string | undefined): DocumentId | undefined {
    if (title === undefined) return undefined;
    const tree = this.#tree;
    const above: DocumentId[] = [];
    for (let at = tree.parentOf(note); at !== undefined; at = tree.parentOf(at)) above.push(at);
    return above.findLast((id) => tree.get(id)?.title === title) ?? above.at(-1);
  }

  isList(note: DocumentId): boolean {
    const tree = this.#tree;
    if (tree.get(note)?.kind !== "page" || kindOf(this.#space.core) === "guest copy") return false;
    return tree.childrenOf(note).length > 0 || ownBlockIn(this.factsOf(note)?.bases ?? []) >= 0;
  }

  /** Follows a block that embeds a list. */
  find(source: ListSource): FoundBlock | "reading" | "missing" | "invalid" {
    const definition = this.definitionOf(source);
    if (typeof definition === "string") return definition;
    if (definition.embeds === undefined || definition.isList) return { source, definition };
    const note = definition.embeds.list as DocumentId;
    if (this.#tree.get(note) === undefined || this.#tree.is("trashed", note)) return "missing";
    const embedded = this.definitionOf({ note });
    if (typeof embedded === "string") return embedded;
    if (embedded.embeds !== undefined && !embedded.isList) return "missing";
    return { source: { note }, definition: embedded, view: definition.embeds.view };
  }

  definitionOf({ note, block }: ListSource): Definition | "reading" | "missing" | "invalid" {
    // A guest's copy has the block, but none of the notes that it selects.
    if (kindOf(this.#space.core) === "guest copy") return "missing";
    if (this.#tree.get(note) === undefined)
      return this.#space.catalog.isLoading.get() ? "reading" : "missing";
    if (!this.#index.knows(note)) return "reading";
    const blocks = this.factsOf(note)?.bases ?? [];
    const own = ownBlockIn(blocks);
    const isImplied = block === undefined && own < 0 && this.isList(note);
    const yaml = isImplied
      ? impliedYaml(this.rowsOf(note).rows)
      : blocks[block ?? Math.max(own, 0)];
    if (yaml === undefined) return this.#index.isStale(note) ? "reading" : "missing";
    if (this.#definitions.size > definitionsKeptMax) this.#definitions.clear();
    return getOrInsert(this.#definitions, yaml, () => readDefinition(yaml) ?? "invalid");
  }
}
