/** Converts between a note and its file's text, with links that lead to the folder's files. */
import { posix } from "node:path";
import type { Content } from "../../model/content/content.ts";
import { addressIn } from "../../model/export/message-markdown.ts";
import type { Found } from "../../model/export/surroundings.ts";
import { wikiNames } from "../../model/export/wiki-links.ts";
import { withPlainSyntax } from "../../model/import/markdown-spaces.ts";
import { folderOf, type Item, VaultMap } from "../../model/import/vault-map.ts";
import { stringOf, targetsOf } from "../../model/note/source-syntax.ts";
import { mapElements, parseNote, printNote } from "../../sdk/note-text.ts";
import type { Context } from "./context.ts";
import { fold, isNotePath } from "./paths.ts";
import type { Links, NoteRecord } from "./records.ts";

const linkKey = (address: string, isName: boolean): string =>
  isName ? `[${address}` : `(${address.replace(/#.*/su, "")}`;

export const foundIn = (links: Links | undefined, key: string): Found | undefined => {
  const link = links?.get(key);
  return typeof link === "object" ? link : undefined;
};

/** Describes the folder as it was when this was created. */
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

  pathOf(key: string, from: string): string | undefined {
    return key.length === 1 ? from : this.#map.find(key.slice(1), from, key.startsWith("["))?.path;
  }

  /** Undefined also for a file that is not attached anywhere yet. */
  find(key: string, from: string): Found | undefined {
    const path = this.pathOf(key, from) ?? "";
    const note = this.#context.records.at(path)?.id;
    return note ? this.#note(note) : this.#context.attachments.at(path)?.found;
  }

  fileOf(note: string): string | undefined {
    const record = this.#context.records.get(note);
    return record?.gone ? undefined : record?.path;
  }

  parse(text: string, find: (key: string) => Found | undefined): Content {
    const content = parseNote(withPlainSyntax(text), {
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

  /** @param printed receives the target of each link that is written. */
  print(content: Content, { id, path }: NoteRecord, printed = new Map<string, Found>()): string {
    const files = new Map<unknown, Found>();
    const relative = (to: string): string =>
      addressIn(posix.relative(`/${folderOf(path)}`, `/${to}`));
    const remember = (address: string, isName: boolean, found: Found | undefined): string => {
      if (found) printed.set(linkKey(address, isName), found);
      return address;
    };
    const prepared = mapElements(this.#withWikiLinks(content), ({ name, attributes }) => {
      for (const [link, note] of targetsOf(attributes["targets"]))
        remember(link, true, this.#note(note));
      if (name === "file") files.set(attributes["file"], foundFile(attributes));
      return attributes;
    });
    remember("", true, this.#note(id));
    return printNote(prepared, {
      self: id,
      wikiName: (note) => {
        const to = this.fileOf(note);
        return to && remember(this.#wikiName(to, path), true, this.#note(note));
      },
      note: (note) => {
        const to = this.fileOf(note);
        return to ? remember(relative(to), false, this.#note(note)) : `note:${note}`;
      },
      file: (file) => {
        const to = this.#context.attachments.get(file)?.path ?? `attachments/${file}`;
        return remember(relative(to), false, files.get(file));
      },
    });
  }

  roundTrip(content: Content, record: NoteRecord): Content {
    const printed = new Map<string, Found>();
    const text = this.print(content, record, printed);
    const folded = new Map(Array.from(printed, ([key, found]) => [fold(key), found]));
    return this.parse(text, (key) => printed.get(key) ?? folded.get(fold(key)));
  }

  #note(note: string): Found {
    return { kind: "note", note, title: this.#titleOf(note) ?? "" };
  }

  #titleOf(note: string): string | undefined {
    return this.#context.records.get(note)?.place.title;
  }

  /** With current titles, so that a rename is nobody's edit. */
  #withWikiLinks(content: Content): Content {
    return mapElements(content, ({ name, attributes }) => {
      if (name !== "noteLink") return attributes;
      const { label, ...others } = attributes;
      const title = this.#titleOf(stringOf(others["note"])) ?? others["title"];
      return { syntax: "wiki", ...others, title, ...(label && label !== title ? { label } : {}) };
    });
  }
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
