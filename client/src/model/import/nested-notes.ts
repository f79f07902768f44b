/** Finds the imported notes that lie in another note: the rows of lists, and the pages below those. */
import { isListText } from "../lists/files/list-text.ts";
import { rowsMax } from "../lists/list.ts";
import type { SourceFile } from "./note-source.ts";
import { tooManyRows } from "./sheet-files.ts";
import type { CommentedNote } from "./vault-file.ts";
import { folderOf, withoutNotionId } from "./vault-map.ts";

export interface Nesting {
  /** The path of the note that it lies in. */
  readonly parent: string;
  /** The number of notes above it. */
  readonly depth: number;
  /** Among the parent's children. Equal ones are sorted by name. */
  readonly position: number;
}

export class NestedNotes {
  readonly #files = new Map<string, SourceFile>();
  readonly #lists = new Set<string>();
  /** By directory, the note of the same name. */
  readonly #namesakes = new Map<string, string>();
  readonly #byOpen = new Map<SourceFile["open"], string>();
  readonly #exported: ReadonlyMap<string, Omit<Nesting, "depth"> | undefined>;
  readonly #found = new Map<string, Nesting | undefined>();

  /** @param exported the notes of a Skein export, which records their parents and order. */
  constructor(exported: readonly CommentedNote[] = []) {
    const paths = new Map(exported.map(({ id, path }) => [id, path]));
    this.#exported = new Map(
      exported.map(({ path, parent: id }, position) => {
        const parent = id && paths.get(id);
        return [path, parent ? { parent, position } : undefined];
      }),
    );
  }

  /** Add every note before asking for any. */
  add(file: SourceFile, text: string): void {
    const { path } = file;
    const directory = path.replace(/\.[^./]+$/u, "");
    this.#files.set(path, file);
    this.#byOpen.set(file.open, path);
    // Newer Notion exports leave the id out of folder names.
    for (const name of [directory, withoutNotionId(directory)])
      if (!this.#lists.has(this.#namesakes.get(name) ?? "")) this.#namesakes.set(name, path);
    if (file.isList || isListText(text)) this.#lists.add(path);
  }

  of(path: string): Nesting | undefined {
    if (this.#found.has(path) || !this.#files.has(path)) return this.#found.get(path);
    // Set first, because a corrupted export can have a cycle.
    this.#found.set(path, undefined);
    const place = this.#placeOf(path);
    if (place !== undefined && this.#files.has(place.parent))
      this.#found.set(path, { ...place, depth: (this.of(place.parent)?.depth ?? 0) + 1 });
    return this.#found.get(path);
  }

  /** Whether the note takes the place of the directory of its name. */
  isHolder(path: string): boolean {
    return this.#lists.has(path) || this.of(path) !== undefined;
  }

  /** The nearest directory that becomes a folder. */
  folderFor(directory: string): string {
    const holder = this.#holderAround(directory);
    return holder === undefined ? directory : this.folderFor(folderOf(holder));
  }

  /** Throws `Unreadable` if a list has too many rows. */
  checkSizes(): void {
    for (const [list, rows] of Map.groupBy(this.#files.keys(), (path) => this.of(path)?.parent))
      if (list !== undefined && rows.length > rowsMax) throw tooManyRows(list);
  }

  #placeOf(path: string): Omit<Nesting, "depth"> | undefined {
    if (this.#exported.has(path)) return this.#exported.get(path);
    const row = this.#files.get(path)?.row;
    const parent = row ? this.#byOpen.get(row.list) : this.#holderAround(folderOf(path));
    return parent === undefined ? undefined : { parent, position: row?.position ?? rowsMax };
  }

  #holderAround(directory: string): string | undefined {
    for (let at = directory; at !== ""; at = folderOf(at)) {
      const note = this.#namesakes.get(at);
      if (note !== undefined && this.isHolder(note)) return note;
    }
    return undefined;
  }
}
