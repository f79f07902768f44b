/** Notion's "Markdown & CSV" export: ids in file names, and each database as CSV beside a folder of its rows. */
import { headOf, readForeign } from "../foreign-text.ts";
import type { NoteFormat, SourceAdapter, SourceFile } from "../note-source.ts";
import { folderOf, nameOf, withoutNotionId } from "../vault-map.ts";
import { databaseFiles } from "./notion-rows.ts";

const page: NoteFormat = { head: headOf, read: readForeign };

export const notion: SourceAdapter = async (files, context) => {
  const withEnding = (ending: string): SourceFile[] =>
    files.filter(
      ({ path }) => path.endsWith(ending) && withoutNotionId(nameOf(path)) !== nameOf(path),
    );
  const [tables, pages] = [withEnding(".csv"), [".md", ".html"].flatMap(withEnding)];
  const paths = new Set(tables.map(({ path }) => path));
  const byFolder = Map.groupBy(pages, ({ path }) => folderOf(path));
  const databases: SourceFile[][] = [];
  for (const table of tables) {
    context.ledger?.use(table);
    // `X_all.csv` has the whole database, and `X.csv` only one view of it.
    if (paths.has(table.path.replace(/\.csv$/u, "_all.csv"))) continue;
    const name = table.path.replace(/(?:_all)?\.csv$/u, "");
    // Newer exports leave the id out of the folder's name.
    const folder = byFolder.has(name) ? name : withoutNotionId(name);
    const rows = byFolder.get(folder) ?? [];
    byFolder.delete(folder);
    databases.push(await databaseFiles({ ...table, path: `${name}.csv` }, rows, context));
  }
  const claimed = new Set([...tables, ...pages]);
  return [
    ...files.filter((file) => !claimed.has(file)),
    ...[...byFolder.values()]
      .flat()
      .map((file) => (file.path.endsWith(".md") ? { ...file, format: page } : file)),
    ...databases.flat(),
  ];
};
