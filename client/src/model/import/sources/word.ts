/** Word files (.docx). Each becomes a note, and its pictures become files of the import. */
import { t } from "../../../language/t.ts";
import { documentOf } from "../../export/note-markdown.ts";
import type { SavedNode } from "../../export/space-file.ts";
import { gapsOf, type Spans } from "../../note/attributes.ts";
import { pasteCellsMax } from "../../note/paste-slices.ts";
import { fileNode, finishedNodes, headOf, importedCharsMax } from "../foreign-text.ts";
import {
  type AdapterContext,
  memoryFile,
  type NoteFormat,
  type ReadContext,
  type SourceAdapter,
  type SourceFile,
} from "../note-source.ts";
import { Unreadable } from "../vault-file.ts";
import { losses } from "../word/losses.ts";

export const word: SourceAdapter = async (files, context) => {
  const adapted: SourceFile[] = [];
  for (const file of files) {
    context.signal.throwIfAborted();
    adapted.push(...(/\.docx$/iu.test(file.path) ? await wordFiles(file, context) : [file]));
  }
  return adapted;
};

/** The original keeps its path, so that other notes still link to it. Its note has this suffix. */
const notePathOf = (path: string): string => path.replace(/\.docx(?=$|#)/iu, ".word");

async function wordFiles(
  original: SourceFile,
  { signal, remark }: AdapterContext,
): Promise<SourceFile[]> {
  // The attempt to attach it reports why it cannot be read.
  const blob = await original.open(signal).catch(() => undefined);
  if (blob === undefined) return [original];
  const attach = (reason: string): SourceFile[] => {
    remark("long", original.path, reason);
    return [original];
  };
  const { readWord, unpack, wordNodes, wordText } = await import("../word/read-word.ts");
  const file = await readWord(blob).catch((error: Unreadable) => error);
  if (file instanceof Unreadable) return attach(file.message);
  const text = wordText(file.document.children);
  if (text.length > importedCharsMax)
    return attach(
      t("is too long for a note, and came as a file", { context: "remark after a file name" }),
    );

  // The checksum tells apart the pictures of two files with the same path.
  const pathOf = (name: string) => `${original.path}/${file.entries.get(name)?.crc32}/${name}`;
  const format: NoteFormat = {
    head: (path) => headOf(path, ""),
    read(_path, _text, head, context) {
      const toNotes: ReadContext["lookUp"] = (address, isName) =>
        context.lookUp(notePathOf(address), isName) ?? context.lookUp(address, isName);
      const blocks = wordNodes(file, { ...context, lookUp: toNotes }, pathOf);
      const nodes = hasLargeTable(blocks)
        ? undefined
        : finishedNodes(documentOf(blocks), head, context);
      if (nodes !== undefined) {
        for (const loss of file.losses) context.remark("changed", losses[loss]);
        return nodes;
      }
      context.remark(
        "changed",
        hasLargeTable(blocks)
          ? t("has a table with too many cells, so the original is attached", {
              context: "remark after a file name",
            })
          : t("is nested too deeply for a note, and came as a file", {
              context: "remark after a file name",
            }),
      );
      return [fileNode(original.path)];
    },
  };
  const parts = [...file.entries.values()].filter(
    ({ filename }) => !filename.startsWith("docProps/"),
  );
  const pictures = parts
    .filter(({ filename }) => !/\.(?:xml|rels)$/u.test(filename))
    .map((entry) => ({
      modifiedMs: original.modifiedMs,
      path: pathOf(entry.filename),
      size: entry.uncompressedSize,
      open: () => unpack(entry),
    }));
  const { size, open } = memoryFile("", new Blob([text]));
  const revision = parts.map(({ crc32 }) => crc32).join();
  return [
    { ...original, path: notePathOf(original.path), size, open, format, revision },
    // The original has the comments and deleted text that the note leaves out.
    ...[original, ...pictures].map((each) => ({ ...each, isOnlyIfLinked: true })),
  ];
}

/** The editor fills the gaps of a table with cells. */
function cellCount(rows: readonly SavedNode[]): number {
  const spans = rows.map(({ content = [] }) => content.map(({ attrs }) => attrs as Spans));
  return spans.flat().length + gapsOf(spans);
}

const hasLargeTable = (nodes: readonly SavedNode[]): boolean =>
  nodes.some(
    ({ type, content = [] }) =>
      (type === "table" && cellCount(content) > pasteCellsMax) || hasLargeTable(content),
  );
