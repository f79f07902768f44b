/**
 * Converts between a note and its Markdown file for `skein sync`. Notes link by id and files by
 * name or path. A link's "key" is `[name` for a wiki link, or `(address` for a Markdown link.
 */
import { posix } from "node:path";
import { type Content, isSame, plainText } from "../../model/content/content.ts";
import type { Found } from "../../model/export/surroundings.ts";
import { decodeAddress, wikiNames } from "../../model/export/wiki-links.ts";
import { parseFrontMatter } from "../../model/import/front-matter.ts";
import { withPlainSyntax } from "../../model/import/markdown-spaces.ts";
import { folderOf, type Item, nameOf, VaultMap } from "../../model/import/vault-map.ts";
import { stringOf, targetsOf } from "../../model/note/source-syntax.ts";
import { elementsIn, mapElements, parseNote, printNote } from "../../sdk/note-text.ts";
import type { Context } from "./context.ts";
import { fold, isNotePath } from "./paths.ts";
import type { Base, Links, NoteRecord } from "./records.ts";
import { addressOf, linkKey } from "./relink.ts";
import { linkEntry } from "./shared-spelling.ts";
import { type Spelling, spellingOf } from "./spelling.ts";

type Find = (key: string) => Found | undefined;

/** How links are written. Each returns undefined for a target without a file. */
interface Style {
  readonly name: (note: string) => string | undefined;
  readonly address: (note: string) => string | undefined;
  readonly file: (file: Found & { readonly kind: "file" }) => string;
}

export const idOf = (found: Found): string =>
  found.kind === "note" ? found.note : found.file.file;

export const foundIn = (links: Links | undefined, key: string): Found | undefined => {
  const link = links?.get(key);
  return typeof link === "object" ? link : undefined;
};

/** Resolves links against the synced folder as it was when this object was created. */
export class FolderLinks {
  readonly #context: Context;
  readonly #map: VaultMap<Item>;
  readonly #wikiName: (to: string, from: string) => string;

  constructor(context: Context, aliases: ReadonlyMap<string, readonly string[]>) {
    const records = context.records.all().filter(({ gone }) => !gone);
    const others = [...context.listing.files.keys()].filter((path) => !isNotePath(path));
    this.#context = context;
    this.#wikiName = wikiNames(records.map(({ path }) => path));
    this.#map = new VaultMap([
      ...records.map(({ path, place, base }) => ({
        path,
        isNote: true,
        aliases: [place.title, ...(aliases.get(path) ?? base?.aliases ?? [])],
      })),
      ...others.map((path) => ({ path, isNote: false, aliases: [] })),
    ]);
  }

  /** @param preferred decides between files that the name fits equally well, so that all folders agree. */
  pathOf(key: string, from: string, preferred: Iterable<Found> = []): string | undefined {
    if (key.length === 1) return from;
    const paths = [...preferred].flatMap((target) => this.#pathTo(target) ?? []);
    return this.#map.find(key.slice(1), from, key.startsWith("["), paths)?.path;
  }

  /** Undefined also for a file that is not attached anywhere yet. */
  find(key: string, from: string, preferred?: Iterable<Found>): Found | undefined {
    const path = this.pathOf(key, from, preferred) ?? "";
    const note = this.#context.records.at(path)?.id;
    return note ? this.#note(note) : this.#context.attachments.at(path)?.found;
  }

  fileOf(note: string): string | undefined {
    const record = this.#context.records.get(note);
    return record?.gone ? undefined : record?.path;
  }

  /** Adds attachments that have just been given a path to the index. */
  include(files: readonly string[]): void {
    for (const path of files.flatMap((id) => this.#context.attachments.get(id)?.path ?? []))
      if (!this.#map.has(path)) this.#map.add({ path, isNote: false, aliases: [] });
  }

  /**
   * The name or relative path that a link needs to lead to `target`. Undefined if it does so already.
   * @param isExact whether it must be the relative path. Otherwise a search by name is enough.
   */
  correction(key: string, target: Found, from: string, isExact: boolean): string | undefined {
    const to = this.#pathTo(target);
    if (to === undefined || key.length === 1) return undefined;
    if (isExact ? leadsTo(key, from, to) : this.pathOf(key, from, [target]) === to)
      return undefined;
    const keepsEnding = target.kind === "file" || /\.md$/iu.test(key);
    if (key.startsWith("[")) {
      if (target.kind === "note") return this.#wikiName(to, from) + (keepsEnding ? ".md" : "");
      return this.pathOf(linkKey(nameOf(to), true), from) === to ? nameOf(to) : to;
    }
    const path = relative(from, keepsEnding ? to : to.slice(0, -".md".length));
    return key.startsWith("(./") && !path.startsWith("../") ? `./${path}` : path;
  }

  /** Builds the record of a synced text. `previous` is that of the file's version before it. */
  baseOf(text: string, links: Links, path: string, previous: Partial<Base> = {}): Base {
    const exact = [...links.keys()].filter((key) => {
      const found = foundIn(links, key);
      return found && (previous.exact?.has(key) || leadsTo(key, path, this.#pathTo(found)));
    });
    return {
      text,
      links,
      aliases: parseFrontMatter(text).front.aliases,
      exact: new Set(exact),
      spelling: previous.spelling,
      hasOwnSpelling: previous.hasOwnSpelling,
    };
  }

  /** The formatting that another synced folder needs to write the same text (spelling.ts). */
  spellingOf({ text, links, exact }: Base, content: Content, record: NoteRecord): Spelling {
    const targets = [...links].flatMap(([key, link]) => {
      if (typeof link === "string" || (link.kind === "note" && key.startsWith("["))) return [];
      const directory = link.kind === "file" ? folderOf(this.#pathTo(link) ?? "") : undefined;
      return [linkEntry(key, { id: idOf(link), isExact: exact?.has(key) === true, directory })];
    });
    return new Map([...spellingOf(this.printByName(content, record), text), ...targets]);
  }

  /** Up to version 0.3, a link to a file split its sentence. A text is read that way if its note has the parts. */
  read(text: string, find: Find, note: Content): { content: Content; isSplit: boolean } {
    const whole = this.parse(text, find);
    const split = elementsIn(whole, "file").length > 0 ? this.parse(text, find, true) : whole;
    if (isSame(whole, split)) return { content: whole, isSplit: false };
    const linesIn = (content: Content): Set<string> =>
      new Set(elementsIn(content, "paragraph").map((line) => plainText([line])));
    const lines = linesIn(note);
    const shared = (content: Content): number =>
      [...linesIn(content)].filter((line) => lines.has(line)).length;
    const isSplit = shared(split) > shared(whole);
    return { content: isSplit ? split : whole, isSplit };
  }

  parse(text: string, find: Find, isSplit = false): Content {
    const content = parseNote(withPlainSyntax(text), {
      keepsSentences: !isSplit,
      find: (address, isName) =>
        !isName && /^[a-z][a-z\d+.-]*:/iu.test(address)
          ? undefined
          : find(linkKey(address, isName)),
    });
    // In `[text](note:id)`, which is printed for a note without a file, the text is read as the title.
    const labelled = mapElements(content, ({ name, attributes }) =>
      name === "noteLink" && !attributes["syntax"] && !this.fileOf(stringOf(attributes["note"]))
        ? { label: attributes["title"], ...attributes }
        : attributes,
    );
    return this.#withWikiLinks(labelled);
  }

  /**
   * @param printed receives the target of each link that is written.
   * @param byPath the notes that get Markdown links instead of `[[links]]`.
   */
  print(
    content: Content,
    { id, path }: NoteRecord,
    printed?: Map<string, Found>,
    byPath?: ReadonlySet<string>,
  ): string {
    const style: Style = {
      name: (note) => {
        const to = byPath?.has(note) ? undefined : this.fileOf(note);
        return to && this.#wikiName(to, path);
      },
      address: (note) => {
        const to = this.fileOf(note);
        return to && addressOf(relative(path, to));
      },
      file: (file) => addressOf(relative(path, this.#pathTo(file) ?? `attachments/${idOf(file)}`)),
    };
    return this.#print(content, id, style, printed);
  }

  /** The same in every folder: links have titles and file names instead of paths. */
  printByName(content: Content, { id }: NoteRecord, printed?: Map<string, Found>): string {
    const name = (note: string): string | undefined => this.fileOf(note) && this.#titleOf(note);
    const style: Style = {
      name,
      address: (note) => name(note) && addressOf(`${name(note)}.md`),
      file: ({ file }) => addressOf(file.name || file.file),
    };
    return this.#print(content, id, style, printed);
  }

  #print(content: Content, self: string, style: Style, printed?: Map<string, Found>): string {
    const files = new Map<unknown, ReturnType<typeof foundFile>>();
    const remember = (address: string | undefined, isName: boolean, found: Found) => {
      if (address !== undefined) printed?.set(linkKey(address, isName), found);
      return address;
    };
    const prepared = mapElements(this.#withWikiLinks(content), ({ name, attributes }) => {
      for (const [link, note] of targetsOf(attributes["targets"]))
        remember(link, true, this.#note(note));
      if (name === "file") files.set(attributes["file"], foundFile(attributes));
      return attributes;
    });
    remember("", true, this.#note(self));
    return printNote(prepared, {
      self,
      wikiName: (note) => remember(style.name(note), true, this.#note(note)),
      note: (note) => remember(style.address(note), false, this.#note(note)) ?? `note:${note}`,
      file: (id) => {
        const file = files.get(id) ?? foundFile({ file: id });
        return remember(style.file(file), false, file);
      },
    });
  }

  /** Prints and reparses content. `links` are the file's, and resolve what is text in the note. */
  roundTrip(content: Content, record: NoteRecord, links?: Links): Content {
    const printed = new Map<string, Found>();
    const text = this.print(content, record, printed);
    const folded = new Map(Array.from(printed, ([key, found]) => [fold(key), found]));
    return this.parse(
      text,
      (key) => printed.get(key) ?? folded.get(fold(key)) ?? foundIn(links, key),
    );
  }

  #pathTo(target: Found): string | undefined {
    const id = idOf(target);
    return target.kind === "note" ? this.fileOf(id) : this.#context.attachments.get(id)?.path;
  }

  #note(note: string): Found {
    return { kind: "note", note, title: this.#titleOf(note) ?? "" };
  }

  #titleOf(note: string): string | undefined {
    return this.#context.records.get(note)?.place.title;
  }

  /** Gives note links their current titles, so that a rename does not count as an edit. */
  #withWikiLinks(content: Content): Content {
    return mapElements(content, ({ name, attributes }) => {
      if (name !== "noteLink") return attributes;
      const { label, ...others } = attributes;
      const title = this.#titleOf(stringOf(others["note"])) ?? others["title"];
      return { syntax: "wiki", ...others, title, ...(label && label !== title ? { label } : {}) };
    });
  }
}

const relative = (from: string, to: string): string =>
  posix.relative(`/${folderOf(from)}`, `/${to}`);

/** Whether a program that follows only relative paths finds the target. */
function leadsTo(key: string, from: string, to: string | undefined): boolean {
  const path = posix.join(folderOf(from), decodeAddress(key.slice(1).replace(/\?.*/su, "")));
  return (
    /^\([^/]/u.test(key) &&
    [path, `${path}.md`].some((each) => each.normalize() === to?.normalize())
  );
}

export const foundFile = (
  attributes: Readonly<Record<string, unknown>>,
): Found & { readonly kind: "file" } => ({
  kind: "file",
  file: {
    file: stringOf(attributes["file"]),
    name: stringOf(attributes["name"]),
    pictureWidth: Number(attributes["pictureWidth"]) || 0,
    pictureHeight: Number(attributes["pictureHeight"]) || 0,
  },
});
