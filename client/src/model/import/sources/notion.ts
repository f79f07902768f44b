/** Notion's "Markdown & CSV" export: ids in file names, and each database as CSV beside a folder of its rows. */
import { tagOf } from "@skein/shared/catalog/note-view.ts";
import type { SavedNode } from "../../export/space-file.ts";
import type { Found } from "../../export/surroundings.ts";
import { yamlOf } from "../../note/properties.ts";
import { headOf, readForeign, withBreaks } from "../foreign-text.ts";
import { frontOf } from "../front-matter.ts";
import type { NoteFormat, SourceAdapter } from "../note-source.ts";
import { folderOf, nameOf, withoutNotionId } from "../vault-map.ts";
import { csvFormat } from "./csv.ts";

export const notion: SourceAdapter = (files, context) => {
  const hasId = (path: string) => withoutNotionId(nameOf(path)) !== nameOf(path);
  const tables = new Set(
    files.map(({ path }) => path).filter((path) => path.endsWith(".csv") && hasId(path)),
  );
  const rowFolders = new Set([...tables].flatMap(rowFoldersOf));
  return files.flatMap((file) => {
    const { path } = file;
    if (tables.has(path)) {
      // `X_all.csv` has the whole database, and `X.csv` only one view of it.
      if (tables.has(path.replace(/\.csv$/u, "_all.csv"))) {
        context.ledger?.use(file);
        return [];
      }
      return [{ ...file, path: path.replace(/_all\.csv$/u, ".csv"), format: database }];
    }
    if (!path.endsWith(".md") || !hasId(path)) return [file];
    return [{ ...file, format: rowFolders.has(folderOf(path)) ? row : page }];
  });
};

/** The possible folders of a database's rows: with the id, and without it as in newer exports. */
function rowFoldersOf(table: string): string[] {
  const folder = table.replace(/(?:_all)?\.csv$/u, "");
  return [folder, withoutNotionId(folder)];
}

/** `Kale (Kale%20<id>.md)`, in a list with commas. */
const relation =
  /(?<=^|, )([^\s,].{0,300}?) \((\S+\.md|https:\/\/www\.notion\.so\/\S+)\)(?=, |$)/gu;

const linkTo = (found: Found | undefined, label: string): SavedNode[] | undefined =>
  found?.kind === "note"
    ? [
        {
          type: "noteLink",
          attrs: { note: found.note, title: found.title, ...(label !== found.title && { label }) },
        },
      ]
    : undefined;

const database = csvFormat((value, isKey, path, { find, lookUp }) => {
  const pages = isKey ? rowFoldersOf(nameOf(path)) : [];
  const page = pages.map((folder) => lookUp(`${folder}/${value}`, true)).find(Boolean);
  return (
    linkTo(page, value) ??
    value.split(relation).flatMap((part, at, parts) => {
      if (at % 3 !== 1) return at % 3 === 0 ? withBreaks(part) : [];
      const address = parts[at + 1] ?? "";
      return linkTo(find(address, false), part) ?? withBreaks(`${part} (${address})`);
    })
  );
});

const page: NoteFormat = { head: headOf, read: readForeign };

/** A row's properties are the `Name: value` lines of the paragraph below its title. */
function splitRow(text: string): {
  readonly properties: [string, string][];
  readonly body: string;
} {
  const [whole = "", title = "", block = ""] = /^(# .*\n\n)((?:.+(?:\n|$))+)/u.exec(text) ?? [];
  const properties: [string, string][] = [];
  for (const line of block.trimEnd().split("\n")) {
    const [, name, value = ""] = /^(?![-*>`|<![]|#+ |\d+\. )([^:]{1,80}): (.*)/su.exec(line) ?? [];
    const last = properties.at(-1);
    if (name !== undefined) properties.push([name, value.trim()]);
    else if (last === undefined) return { properties, body: text };
    else last[1] += `\n${line}`;
  }
  return { properties, body: title + text.slice(whole.length) };
}

const row: NoteFormat = {
  head(path, text) {
    const { properties } = splitRow(text);
    const tags = properties
      .flatMap(([name, value]) => (/^tags?$/iu.test(name) ? value.split(",") : []))
      .flatMap((tag) => tagOf(tag) ?? []);
    const { createdMs } = frontOf(yamlOf(properties.filter(([name]) => /^created/iu.test(name))));
    const head = headOf(path, text);
    return { ...head, front: { ...head.front, tags, createdMs } };
  },
  read(path, text, head, context) {
    const { properties, body } = splitRow(text);
    if (properties.length === 0) return readForeign(path, text, head, context);
    const related = new Map<string, Found>();
    const linked = (whole: string, title: string, address: string): string => {
      const found = context.find(address, false);
      if (found === undefined || /[[\]#|"]/u.test(title)) return whole;
      related.set(title, found);
      return `[[${title}]]`;
    };
    const yaml = yamlOf(
      properties.map(([name, value]) => [name, value.replaceAll(relation, linked)]),
    );
    return readForeign(
      path,
      body,
      { ...head, front: { ...head.front, yaml } },
      {
        ...context,
        find: (address, isName) => related.get(address) ?? context.find(address, isName),
      },
    );
  },
};
