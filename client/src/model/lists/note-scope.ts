/** Shows a space's notes to expressions, as the files of a vault. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { CellCache } from "./cell-cache.ts";
import { itemsOf, linkedName, readCell, typeOfText } from "./cells.ts";
import { dateAt, noteOf, type Scope, TooCostly, type Value } from "./expressions/values.ts";
import { localWallMs, parseCheckbox, parseDate, parseNumber, wallMsOf } from "./formats.ts";
import type { Column, ColumnId, Row } from "./list.ts";
import { columnOfKey } from "./row-properties.ts";

/** The notes of one space, all of which its members can read. */
export interface Notes {
  readonly tree: NoteTree;
  readonly cells: CellCache;
  readonly nowMs: number;
  /** Undefined until the note has been read. */
  rowOf(note: DocumentId): Row | undefined;
  /** The notes that a note's text links to. */
  linksOf(note: DocumentId): readonly string[];
  changedMs(note: DocumentId): number | undefined;
}

export interface Place {
  readonly host: DocumentId;
  /** The folder that paths start from. */
  readonly root: DocumentId | undefined;
}

export class NoteScope implements Scope {
  readonly host: DocumentId;
  /** Whether a result may change although its own row does not. */
  isVolatile = false;
  /** Whether a result may change with time. */
  usesClock = false;
  readonly #notes: Notes;
  readonly #root: DocumentId | undefined;
  readonly #columns: ReadonlyMap<ColumnId, Column>;
  #own: DocumentId | undefined;
  #steps: number;
  #byName: Map<string, DocumentId> | undefined;
  #backlinks: Map<DocumentId | undefined, Set<DocumentId>> | undefined;

  constructor(notes: Notes, { host, root }: Place, columns: readonly Column[], steps: number) {
    this.host = host;
    this.#notes = notes;
    this.#root = root;
    this.#columns = new Map(columns.map((column) => [column.id, column]));
    this.#steps = steps;
  }

  /** Starts an evaluation for a row. */
  begin(note: DocumentId): void {
    this.#own = note;
    this.isVolatile = false;
  }

  spend(steps: number): void {
    if ((this.#steps -= steps) < 0) throw new TooCostly();
  }

  nowWallMs(): number {
    this.isVolatile = this.usesClock = true;
    return localWallMs(this.#notes.nowMs);
  }

  hasProperty(note: DocumentId, key: string): boolean {
    return this.#row(note)?.cells.has(columnOfKey(key)) === true;
  }

  property(note: DocumentId, key: string): Value {
    const [row, id] = [this.#row(note), columnOfKey(key)];
    const stored = row?.cells.get(id);
    if (stored === undefined && key === "tags") return this.fileField(note, key);
    const column = this.#columns.get(id);
    const items = itemsOf(stored ?? "");
    if (column?.type === "member")
      // A filter may name a member by an identity that an owner has since replaced.
      return readCell(items, column, this.#notes.cells.roster).items.flatMap(
        ({ value, text, member }) =>
          member === undefined ? text : [...new Set([member, value.split(":")[1] ?? member])],
      );
    const values = items.map((item) => this.#typed(item, column, row));
    if (column?.type === "choices" || Array.isArray(stored)) return values;
    return values[0] ?? (column?.type === "checkbox" ? false : null);
  }

  #typed(text: string, column: Column | undefined, row: Row | undefined): Value {
    const type = column === undefined || column.isUntyped ? typeOfText(text) : column.type;
    if (type === "number") return parseNumber(text, column?.format) ?? text;
    if (type === "checkbox") return parseCheckbox(text) ?? text;
    const date = type === "date" ? parseDate(text, column?.format) : undefined;
    if (date !== undefined) return dateAt(wallMsOf(date));
    const name = type === "link" ? linkedName(text) : undefined;
    if (name === undefined) return text;
    return { type: "link", name, note: this.#listed(row?.targets?.get(name)) };
  }

  fileField(note: DocumentId, field: string): Value {
    const entry = this.#notes.tree.get(note);
    if (note !== this.#own) this.isVolatile = true;
    if (entry === undefined) return null;
    switch (field) {
      case "name":
      case "basename":
        return entry.title;
      case "ext":
        return "md";
      case "tags":
        return entry.tags;
      case "folder":
        return this.#pathOf(note).slice(0, -1).join("/");
      case "path":
        return `${this.#pathOf(note).join("/")}.md`;
      case "ctime":
        return dateAt(localWallMs(entry.createdMs));
      case "mtime":
        this.isVolatile = true;
        return dateAt(localWallMs(this.#notes.changedMs(note) ?? entry.createdMs));
      case "links":
        return this.#linksOf(note);
      case "backlinks":
        return this.#backlinksOf(note);
      case "file":
        return { type: "file", note };
      case "properties":
        return { type: "object", note };
      default:
        return null;
    }
  }

  find(name: string): DocumentId | undefined {
    this.isVolatile = true;
    const { tree } = this.#notes;
    const root = this.#root;
    this.#byName ??= new Map(
      tree.notes
        .filter(({ id, kind }) => kind !== "folder" && this.#listed(id))
        .filter(({ id }) => root === undefined || tree.isWithin(id, root))
        .flatMap(({ id, title }) =>
          [title, this.#pathOf(id).join("/")].map((text) => [text.toLowerCase(), id] as const),
        ),
    );
    return this.#byName.get((linkedName(name) ?? name).toLowerCase().replace(/\.md$/u, ""));
  }

  #row(note: DocumentId): Row | undefined {
    if (note !== this.#own) this.isVolatile = true;
    return this.#notes.rowOf(note);
  }

  #listed(id: string | undefined): DocumentId | undefined {
    const { tree } = this.#notes;
    const note = tree.get(id as DocumentId)?.id;
    return note === undefined || tree.is("trashed", note) ? undefined : note;
  }

  #pathOf(note: DocumentId): string[] {
    const { tree } = this.#notes;
    const titles: string[] = [];
    this.isVolatile = true;
    for (let at: DocumentId | undefined = note; at && at !== this.#root; at = tree.parentOf(at)) {
      this.spend(1);
      titles.push(tree.get(at)?.title ?? "");
    }
    return titles.toReversed();
  }

  #linksOf(note: DocumentId): Value[] {
    this.isVolatile = true;
    const row = this.#row(note);
    const inText = this.#notes.linksOf(note).flatMap((id) => this.#listed(id) ?? []);
    const inCells = [...(row?.cells.values() ?? [])].flat();
    this.spend(1 + inText.length + inCells.length);
    return [
      ...inText.map((id) => ({ type: "file", note: id }) as const),
      ...inCells.flatMap((text) => (linkedName(text) ? this.#typed(text, undefined, row) : [])),
    ];
  }

  #backlinksOf(note: DocumentId): Value[] {
    this.isVolatile = true;
    if (this.#backlinks === undefined) {
      const backlinks = new Map<DocumentId | undefined, Set<DocumentId>>();
      for (const { id } of this.#notes.tree.notes)
        for (const link of this.#listed(id) ? this.#linksOf(id) : [])
          getOrInsert(backlinks, noteOf(link, this), () => new Set()).add(id);
      this.#backlinks = backlinks;
    }
    return Array.from(this.#backlinks.get(note) ?? [], (id) => ({ type: "file", note: id }));
  }
}
