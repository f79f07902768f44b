/** Resolves links between imported files by path, by name, or by Notion's id. */
import { splitName } from "../export/file-names.ts";
import { decodeAddress } from "../export/wiki-links.ts";
import { parseUrl } from "../../platform/parse-url.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";

export interface Item {
  readonly path: string;
  readonly isNote: boolean;
  readonly aliases: readonly string[];
}

const folded = (text: string): string => text.normalize("NFC").toLowerCase();

/** Matches the id that Notion appends to make each name unique: "Garden 0123…". */
const notionId =
  /[ -]([0-9a-f]{32}|[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})(?:_all)?(?=$|\.[a-z]+$)/iu;

export const withoutNotionId = (name: string): string => name.replace(notionId, "");
const notionIdOf = (name: string): string | undefined =>
  notionId.exec(name)?.[1]?.replaceAll("-", "").toLowerCase();

export const folderOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf("/")));
export const nameOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1);

export class VaultMap<Known extends Item> {
  readonly #byPath = new Map<string, Known>();
  readonly #byName = new Map<string, Known[]>();
  readonly #byAlias = new Map<string, Known[]>();
  readonly #byNotionId = new Map<string, Known>();

  constructor(items: readonly Known[]) {
    for (const item of items) this.add(item);
  }

  has(path: string): boolean {
    return this.#byPath.get(path)?.path === path;
  }

  add(item: Known): void {
    const { path, isNote, aliases } = item;
    // Two paths may differ only in case.
    if (!this.#byPath.has(folded(path))) this.#byPath.set(folded(path), item);
    this.#byPath.set(path, item);
    const name = nameOf(path);
    const id = notionIdOf(name);
    if (id !== undefined) this.#byNotionId.set(id, item);
    const title = isNote ? splitName(name)[0] : name;
    index(this.#byName, [name, title, withoutNotionId(title)], item);
    index(this.#byAlias, aliases, item);
  }

  /**
   * @param isName Whether `address` is a `[[name]]` instead of a link address.
   * @param preferred Paths that win among equally good matches.
   */
  find(
    address: string,
    from: string,
    isName: boolean,
    preferred: readonly string[] = [],
  ): Known | undefined {
    if (!isName && /^[a-z][a-z\d+.-]*:/iu.test(address)) return this.#atNotion(address);
    const plain = isName ? address : decodeAddress(address.replace(/[?#].*$/su, ""));
    if (plain === "" || plain.length > addressCharsMax) return undefined;
    const path = resolved(plain, folderOf(from));
    const exact = this.#atPath(path) ?? this.#atPath(resolved(plain, ""));
    return (
      exact ??
      this.#byNotionId.get(notionIdOf(plain) ?? "") ??
      this.#named(plain, folderOf(from), preferred)
    );
  }

  #atPath(path: string | undefined): Known | undefined {
    if (path === undefined) return undefined;
    const keys = [path, `${path}.md`, folded(path), `${folded(path)}.md`];
    return keys.map((key) => this.#byPath.get(key)).find(Boolean);
  }

  /** A file name wins over a title or alias. Of several, the one in the same folder wins, then the least deep. */
  #named(name: string, folder: string, preferred: readonly string[]): Known | undefined {
    const key = folded(name);
    const ending = folderOf(key).replace(/^\/?(?=.)/u, "/");
    const inFolder = (items: readonly Known[] = []) =>
      items.filter(({ path }) => folded(`/${folderOf(path)}`).endsWith(ending));
    const meant = [
      inFolder(this.#byName.get(nameOf(key).trim())),
      // A title may contain a slash.
      this.#byAlias.get(key) ?? [],
      inFolder(this.#byAlias.get(nameOf(key).trim())),
    ].find(({ length }) => length > 0);
    const depth = ({ path }: Known) => (folderOf(path) === folder ? 0 : path.split("/").length);
    const rank = (item: Known) => depth(item) - (preferred.includes(item.path) ? 0.5 : 0);
    return meant?.toSorted((a, b) => rank(a) - rank(b))[0];
  }

  #atNotion(address: string): Known | undefined {
    const url = parseUrl(address);
    const isNotion = url !== null && /(?:^|\.)notion\.(?:so|site)$/u.test(url.hostname);
    const id = isNotion
      ? /([0-9a-f]{32})$/iu.exec(url.pathname.replaceAll("-", ""))?.[1]
      : undefined;
    return id === undefined ? undefined : this.#byNotionId.get(id.toLowerCase());
  }
}

const addressCharsMax = 2_000;

function index<Known>(map: Map<string, Known[]>, names: readonly string[], item: Known): void {
  for (const key of new Set(names.map((name) => folded(name.trim())))) {
    getOrInsert(map, key, () => []).push(item);
  }
}

/** Resolves a relative path. Returns undefined if it leads outside the vault. */
function resolved(address: string, folder: string): string | undefined {
  const parts = address.startsWith("/") || folder === "" ? [] : folder.split("/");
  for (const part of address.split("/")) {
    if (part === "" || part === ".") continue;
    if (part !== "..") parts.push(part);
    else if (parts.pop() === undefined) return undefined;
  }
  return parts.join("/");
}
