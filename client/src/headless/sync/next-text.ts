/**
 * Computes the text that `skein sync` writes to a note's file. It must parse to the note's content
 * and keep the "spelling": how people formatted the Markdown, here or in other synced folders.
 */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { type Content, Element, type Piece, plainText } from "../../model/content/content.ts";
import { hunksOf } from "../../model/content/hunks.ts";
import { isProperties } from "../../model/content/merge-properties.ts";
import { wordsOf } from "../../model/content/words.ts";
import { activeContentIn } from "../../model/export/active-content.ts";
import type { Found } from "../../model/export/surroundings.ts";
import { nameOf } from "../../model/import/vault-map.ts";
import { wikiLinks } from "../../model/note/source-syntax.ts";
import { asRead, withoutEmptyEnd } from "../../sdk/note-text.ts";
import { type FolderLinks, foundIn, idOf } from "./links.ts";
import { patchText } from "./patch-text.ts";
import type { Base, NoteRecord } from "./records.ts";
import { linkKey, relinked, withDefinitionsOf } from "./relink.ts";
import { differences, sharedLink, withChanges } from "./shared-spelling.ts";
import { spelled, type Spelling, spellingOf } from "./spelling.ts";

export class NextText {
  readonly #links: FolderLinks;
  readonly #record: NoteRecord;
  readonly #content: Content;
  readonly #shared: Spelling;
  /** Notes that the file has Markdown links to. */
  readonly #byPath = new Set<string>();
  /** The links in `#wanted`, the note in Skein's default formatting. */
  readonly #printed = new Map<string, Found>();
  /** The links in the text that `spelled` starts from. */
  readonly #named = new Map<string, Found>();
  readonly #targets: ReadonlyMap<string, Found>;
  readonly #wanted: string;
  readonly #readings = new Map<string, { content: Content; keys: Set<string> }>();
  readonly #roundTrips = new Map<Piece | undefined, Content>();

  constructor(links: FolderLinks, record: NoteRecord, content: Content, shared: Spelling) {
    this.#links = links;
    this.#record = record;
    this.#content = withoutEmptyEnd(content);
    this.#shared = shared;
    for (const [key, link] of record.base?.links ?? [])
      if (typeof link === "object" && key.startsWith("(")) this.#byPath.add(idOf(link));
    this.#wanted = links.print(content, record, this.#printed, this.#byPath);
    this.#targets = new Map(Array.from(this.#printed.values(), (found) => [idOf(found), found]));
  }

  get base(): Base {
    const { base, path } = this.#record;
    const text = this.#text();
    const links = new Map(
      Array.from(this.#read(text).keys, (key) => {
        const missing = base?.links.get(key) === "wanted" ? "wanted" : "foreign";
        return [key, this.#find(key) ?? missing] as const;
      }),
    );
    return this.#links.baseOf(text, links, path, { ...base, spelling: this.#shared });
  }

  #text(): string {
    const { base } = this.#record;
    const spellingChanges = differences(base?.spelling ?? new Map(), this.#shared);
    const own = base && this.#relinked(base.text);
    if (own !== undefined && spellingChanges.size === 0 && this.#isRight(own)) return own;
    const plain = this.#links.printByName(this.#content, this.#record, this.#named);
    const typed = base ? this.#spellingOf(base) : new Map<string, string>();
    // A passage that is still in the note keeps its spelling until another is shared for it.
    const present = base ? spellingOf(plain, plain) : typed;
    const taken = new Map(
      [...spellingChanges].filter(([key, value]) => value || !present.has(key)),
    );
    const spelling = withChanges(typed, taken);
    const respelled = this.#relinked(
      this.#withDefinitionsOf(spelled(plain, spelling), () => own ?? ""),
    );
    const isRight = this.#isRight(respelled);
    if (isRight && (own === undefined || spellingChanges.size > 0)) return respelled;
    const patched = this.#patched(spellingChanges.size > 0 ? respelled : (own ?? respelled));
    if (isRight && own !== undefined)
      return patched !== undefined && distance(own, patched) <= distance(own, respelled)
        ? patched
        : respelled;
    return (
      patched ??
      this.#patched(this.#relinked(spelled(plain, spelling, false))) ??
      (own && this.#patched(own)) ??
      this.#wanted
    );
  }

  #spellingOf({ text, links }: Base): Spelling {
    const { content } = this.#links.read(text, (key) => foundIn(links, key), this.#content);
    return spellingOf(this.#links.printByName(content, this.#record), text);
  }

  #patched(text: string): string | undefined {
    if (this.#isRight(text)) return text;
    const { content } = this.#read(text);
    return patchText(text, this.#print(content), this.#expected(content), (each) =>
      this.#isRight(each),
    );
  }

  /** Whether a text parses to the note's content, directly or after the note is printed. */
  #isRight(text: string): boolean {
    if (text === this.#wanted) return true;
    const { content } = this.#read(text);
    const printed = this.#print(content);
    const isSame =
      printed === this.#wanted ||
      printed === this.#expected(content) ||
      printed === this.#print(this.#read(this.#wanted).content);
    return isSame && !this.#hidesCode(text);
  }

  /** The parser drops some attributes. A script must be visible in the note, or have been typed here. */
  #hidesCode(text: string): boolean {
    const own = this.#record.base?.text ?? "";
    if (text === own || this.#shared.size === 0) return false;
    const bare = (code: string): string => code.replaceAll(/[\s>]/gu, "");
    const known = bare(`${plainText(this.#content)}${own}`);
    return activeContentIn(text).some((code) => !known.includes(bare(code)));
  }

  /** The note, printed as it would be after reading it from a text with this content. */
  #expected(read: Content): string {
    const roundTrip = (block: Content): Content =>
      getOrInsert(this.#roundTrips, block[0], () => this.#read(this.#print(block)).content);
    const print = (content: Content): string => this.#print(content);
    const printed = print(asRead(this.#content, read, { print, roundTrip }));
    return this.#withDefinitionsOf(printed, () => print(read));
  }

  /** Keeps the link definitions that have followed a move in `file`. */
  #withDefinitionsOf(text: string, file: () => string): string {
    const targetOf = (key: string): Found | undefined => {
      // An empty address leads to the note itself, wherever it is.
      const found = key.length > 1 ? this.#find(key) : undefined;
      return found && this.#targets.get(idOf(found));
    };
    return withDefinitionsOf(
      text,
      file,
      (from, to) =>
        from !== to &&
        targetOf(to) !== undefined &&
        [undefined, targetOf(to)].includes(targetOf(from)),
    );
  }

  #print(content: Content): string {
    return this.#links.print(content, this.#record, undefined, this.#byPath);
  }

  #read(text: string): { readonly content: Content; readonly keys: ReadonlySet<string> } {
    return getOrInsert(this.#readings, text, () => {
      const keys = new Set<string>();
      const find = (key: string): Found | undefined => {
        keys.add(key);
        return this.#find(key);
      };
      return { content: this.#links.read(text, find, this.#content).content, keys };
    });
  }

  /** Where a link leads in the folder as it is now. */
  #find(key: string): Found | undefined {
    const old = foundIn(this.#record.base?.links, key);
    // A link to a trashed note stays as typed.
    const isGone = old?.kind === "note" && !this.#links.fileOf(old.note);
    const found = isGone ? old : this.#findHere(key);
    const current = found ?? (old?.kind === "file" ? old : undefined);
    return this.#printed.get(key) ?? (current && (this.#targets.get(idOf(current)) ?? current));
  }

  #findHere(key: string): Found | undefined {
    const { path } = this.#record;
    const found = this.#links.find(key, path);
    const isOther = found && !this.#targets.has(idOf(found));
    return isOther ? this.#links.find(key, path, this.#targets.values()) : found;
  }

  /** Points each link at the target that it had in the folder where it was typed. */
  #relinked(text: string): string {
    const { base, path } = this.#record;
    const moved = (key: string): string | undefined => {
      const [old, shared] = [foundIn(base?.links, key), sharedLink(this.#shared, key)];
      const [here, named] = [this.#findHere(key), this.#named.get(key)];
      const meant = [
        old && { id: idOf(old), isExact: base?.exact?.has(key) === true },
        shared,
        named?.kind === "file" && !key.startsWith("[") && { id: idOf(named), isExact: true },
        here && { id: idOf(here), isExact: false },
        named && { id: idOf(named), isExact: false },
      ].find((each) => each && this.#targets.has(each.id));
      const target = meant && this.#targets.get(meant.id);
      return target ? this.#links.correction(key, target, path, meant.isExact) : undefined;
    };
    return relinked(text, moved, (probed) => this.#read(probed).keys);
  }
}

/** How many characters differ. */
function distance(before: string, after: string): number {
  const [old, now] = [wordsOf(before), wordsOf(after)];
  return hunksOf(old, now)
    .flatMap(({ from, to, at, until }) => [...old.slice(from, to), ...now.slice(at, until)])
    .reduce((sum, { key }) => sum + key.length, 0);
}

/** The attachments that only the front matter names, such as a cover. */
export function filesInProperties([first]: Content, shared: Spelling): Element[] {
  const links = isProperties(first) ? plainText([first]).matchAll(wikiLinks) : [];
  return [...links].flatMap(([, name = ""]) => {
    const link = sharedLink(shared, linkKey(name.trim(), true));
    if (link?.directory === undefined) return [];
    return [new Element("file", { file: link.id, name: nameOf(name.trim()) }, [])];
  });
}
