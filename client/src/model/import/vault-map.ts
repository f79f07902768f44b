/** Where the links of a text lead, among all that came with it: by path, by name, or by the id that Notion gives. */
import { splitName } from "../export/file-names.ts";
import { parseUrl } from "../../platform/parse-url.ts";

export interface Item {
  readonly path: string;
  readonly isNote: boolean;
  readonly aliases: readonly string[];
}

const folded = (text: string): string => text.normalize("NFC").toLowerCase();

/** "Garden 0123…": what Notion adds to each name, so that none is there twice. */
const notionId = /[ -]([0-9a-f]{32}|[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})(?=$|\.[a-z]+$)/iu;

export const withoutNotionId = (name: string): string => name.replace(notionId, "");
const notionIdOf = (name: string): string | undefined =>
  notionId.exec(name)?.[1]?.replaceAll("-", "").toLowerCase();

export const folderOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf("/")));
export const nameOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1);

export class VaultMap<Known extends Item> {
  readonly #byPath = new Map<string, Known>();
  readonly #byName = new Map<string, Known[]>();
  readonly #byNotionId = new Map<string, Known>();

  constructor(items: readonly Known[]) {
    for (const item of items) {
      const { path, isNote, aliases } = item;
      this.#byPath.set(folded(path), item);
      const name = nameOf(path);
      const id = notionIdOf(name);
      if (id !== undefined) this.#byNotionId.set(id, item);
      const title = isNote ? splitName(name)[0] : name;
      for (const each of new Set([name, title, withoutNotionId(title), ...aliases])) {
        const key = folded(each.trim());
        const same = this.#byName.get(key);
        if (same === undefined) this.#byName.set(key, [item]);
        else same.push(item);
      }
    }
  }

  /** @param isName as `[[name]]` has it; else an address as links have them. */
  find(address: string, from: string, isName: boolean): Known | undefined {
    if (/^[a-z][a-z\d+.-]*:/iu.test(address)) return this.#atNotion(address);
    const plain = isName ? address : decoded(address.replace(/[?#].*$/su, ""));
    if (plain === "" || plain.length > addressLettersMax) return undefined;
    const path = resolved(plain, folderOf(from));
    const exact = this.#atPath(path) ?? this.#atPath(resolved(plain, ""));
    return exact ?? this.#named(plain, folderOf(from));
  }

  #atPath(path: string | undefined): Known | undefined {
    if (path === undefined) return undefined;
    const key = folded(path);
    return this.#byPath.get(key) ?? this.#byPath.get(`${key}.md`);
  }

  /** Of several the one nearest to whoever names it: in the same folder, or the least deep. */
  #named(name: string, folder: string): Known | undefined {
    const parts = folded(name).split("/");
    const ending = parts.length > 1 ? parts.slice(0, -1).join("/") : "";
    const same = this.#byName.get(parts.at(-1)?.trim() ?? "") ?? [];
    const meant = same.filter(({ path }) => folded(folderOf(path)).endsWith(ending));
    const depth = ({ path }: Known) => (folderOf(path) === folder ? 0 : path.split("/").length);
    return meant.toSorted((a, b) => depth(a) - depth(b))[0];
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

const addressLettersMax = 2_000;

function decoded(address: string): string {
  try {
    return decodeURIComponent(address);
  } catch {
    return address;
  }
}

/** Undefined for what leads out of the whole. */
function resolved(address: string, folder: string): string | undefined {
  const parts = address.startsWith("/") || folder === "" ? [] : folder.split("/");
  for (const part of address.split("/")) {
    if (part === "" || part === ".") continue;
    if (part !== "..") parts.push(part);
    else if (parts.pop() === undefined) return undefined;
  }
  return parts.join("/");
}
