/** Turns a Notion database into a list: the CSV file gives the rows, and their pages the text. */
import { tagOf } from "@skein/shared/catalog/note-view.ts";
import type { Found } from "../../export/surroundings.ts";
import { guessPlan, labelsOf, plannedList, rowsOf } from "../../lists/files/sheet.ts";
import { rowYaml } from "../../lists/row-properties.ts";
import { yamlOf } from "../../note/properties.ts";
import { decodeText } from "../../text/decode-text.ts";
import { fileNode, headOf, importedCharsMax, propertiesOf, readForeign } from "../foreign-text.ts";
import { frontOf } from "../front-matter.ts";
import { withPlainSyntax } from "../markdown-spaces.ts";
import {
  type AdapterContext,
  memoryFile,
  type NoteFormat,
  type SourceFile,
} from "../note-source.ts";
import { listFile, readCells, sheetOf } from "../sheet-files.ts";
import { pageFormat } from "./html.ts";

/** `Kale (Kale%20<id>.md)`, in a list with commas. */
const relation =
  /(?<=^|, )([^\s,].{0,300}?) \((\S+\.md|https:\/\/www\.notion\.so\/\S+)\)(?=, |$)/gu;

const isHtml = (path: string): boolean => path.endsWith(".html");

type Texts = readonly string[];

interface Page {
  readonly file: SourceFile;
  readonly title: string;
  readonly properties: ReadonlyMap<string, string>;
}

export async function databaseFiles(
  table: SourceFile,
  pageFiles: readonly SourceFile[],
  context: AdapterContext,
): Promise<SourceFile[]> {
  const { roster, signal } = context;
  const cells = await readCells(table, context);
  const sheet = context.confirm(() => {
    const linked = cells.map((row) => row.map((text) => text.replaceAll(relation, "[[$1]]")));
    return sheetOf(table.path, cells, { ...guessPlan(linked, 0, roster), title: 0 });
  });
  const list = plannedList(cells, sheet.plan, roster);
  const labels = labelsOf(cells, sheet.plan);
  // The path has Notion's id, so a later export continues the same list.
  const own = listFile(sheet, list, "");

  const formatOf = (texts: Texts, { path: pagePath }: SourceFile): NoteFormat => ({
    ...(isHtml(pagePath) && pageFormat),
    head(path, text) {
      const { properties } = splitRow(text);
      const tags = properties
        .flatMap(([name, value]) => (/^tags?$/iu.test(name) ? value.split(",") : []))
        .flatMap((tag) => tagOf(tag) ?? []);
      const { createdMs } = frontOf(yamlOf(properties.filter(([name]) => /^created/iu.test(name))));
      const head = headOf(path, text);
      return { ...head, title: list.rowOf(texts).title, front: { ...head.front, tags, createdMs } };
    },
    read(path, text, head, place) {
      const { properties, body } = splitRow(text);
      const related = new Map<string, Found>();
      const linked = (value: string): string =>
        value.replaceAll(relation, (whole, title: string, address: string) => {
          const found = place.find(address, false);
          if (found === undefined || /[[\]#|"]/u.test(title)) return whole;
          related.set(title, found);
          return `[[${title}]]`;
        });
      const others = properties.filter(([name]) => !labels.includes(name));
      const yaml = [
        rowYaml(list.rowOf(texts.map(linked)).cells),
        yamlOf(others.map(([name, value]) => [name, linked(value)])),
      ];
      const front = { ...head.front, yaml: yaml.filter(Boolean).join("\n") };
      const find: typeof place.find = (address, isName) =>
        related.get(address) ?? place.find(address, isName);
      if (!isHtml(path))
        return readForeign(path, body, { ...headOf(path, text), front }, { ...place, find });
      const nodes = pageFormat.read(path, text, pageFormat.head(path, text), place);
      return [...propertiesOf(front, { find }), ...(nodes ?? [fileNode(path)])];
    },
  });

  const pages: Page[] = [];
  for (const file of pageFiles) pages.push(await readPage(file, signal));
  const unused = Map.groupBy(pages, ({ title }) => title);
  const rows = rowsOf(cells, sheet.plan).map((texts, position): SourceFile => {
    const page = takePage(unused.get(titleKey(texts[0] ?? "")), labels, texts);
    const file = page?.file ?? memoryFile(`${table.path}/${position}.md`, new Blob());
    const revision = JSON.stringify(texts);
    return { ...file, format: formatOf(texts, file), revision, row: { list: own.open, position } };
  });
  // The CSV file of one view omits the rows that its filter hides.
  const hidden = [...unused.values()].flat().map(({ file, title, properties }, at): SourceFile => {
    const texts = [title, ...labels.slice(1).map((label) => properties.get(label) ?? "")];
    return {
      ...file,
      format: formatOf(texts, file),
      row: { list: own.open, position: rows.length + at },
    };
  });
  return [own, ...rows, ...hidden];
}

// Untranslated: Notion's name for a page without a title.
const titleKey = (title: string): string => title.replaceAll(/\s+/gu, " ").trim() || "Untitled";

/** A page that cannot be read is reported when it is imported. */
async function readPage(file: SourceFile, signal: AbortSignal): Promise<Page> {
  const bytes = await file
    .open(signal)
    .then((blob) => blob.slice(0, importedCharsMax).arrayBuffer())
    .catch(() => new ArrayBuffer(0));
  signal.throwIfAborted();
  const text = withPlainSyntax((await decodeText(new Uint8Array(bytes)))?.text ?? "");
  const { head } = isHtml(file.path) ? pageFormat : { head: headOf };
  const title = /^# (.*)/u.exec(text)?.[1] ?? head(file.path, text).title;
  return { file, title: titleKey(title), properties: new Map(splitRow(text).properties) };
}

/** Of pages with the same title, removes and returns the one that has the most of the row's values. */
function takePage(pages: Page[] = [], labels: Texts, texts: Texts): Page | undefined {
  const scores = pages.map(
    ({ properties }) =>
      labels.filter((label, at) => (properties.get(label) ?? "") === texts[at]?.trim()).length,
  );
  return pages.splice(scores.indexOf(Math.max(...scores)), 1)[0];
}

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
