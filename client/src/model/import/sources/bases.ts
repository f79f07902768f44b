/** Imports each of Obsidian's `.base` files as a note that shows its views. */
import { isMap, parseDocument } from "yaml";
import { splitName } from "../../export/file-names.ts";
import type { SavedNode } from "../../export/space-file.ts";
import { isListYaml } from "../../lists/base-block.ts";
import { baseLanguage } from "../../lists/list.ts";
import { textYamlOf } from "../../note/properties.ts";
import { headOf, importedCharsMax, line, textNode } from "../foreign-text.ts";
import type { NoteFormat, SourceAdapter, SourceFile } from "../note-source.ts";
import { nameOf } from "../vault-map.ts";

const format: NoteFormat = {
  head: (path) => headOf(path, ""),
  read(_, text) {
    const content = text.trim() === "" ? [] : [textNode(text.trimEnd())];
    return [{ type: "codeBlock", attrs: { language: baseLanguage }, content }, line("")];
  },
};

export const bases: SourceAdapter = async (files, { signal }) => {
  const isBase = ({ path }: SourceFile): boolean => /\.base$/iu.test(path);
  const names = new Set<string>();
  for (const file of files.filter(isBase)) {
    // A file that cannot be read is reported when it is imported.
    const text = await file.open(signal).then(
      (blob) => blob.slice(0, importedCharsMax).text(),
      () => "",
    );
    for (const [, name = ""] of text.matchAll(comparedNames)) names.add(name);
  }
  return files.map((file) => {
    if (isBase(file)) return { ...file, format };
    return names.has(splitName(nameOf(file.path))[0]) ? titledByName(file) : file;
  });
};

const comparedNames = /file\.(?:base)?name *[!=]= *["']([^"'\n]+)/gu;

/** `file.name` is a note's title, so a note that a view finds by name must not take its `title` property. */
function titledByName(file: SourceFile): SourceFile {
  const { format: own } = file;
  if (own === undefined) return file;
  const head: NoteFormat["head"] = (path, text) => ({
    ...own.head(path, text),
    title: splitName(nameOf(path))[0],
  });
  return { ...file, format: { ...own, head } };
}

/** An import puts the vault into a folder, so the paths in its views have to start from there. */
export function withRoot(node: SavedNode, folder: string): SavedNode {
  if (node.type !== "codeBlock" || node.attrs?.["language"] !== baseLanguage) return node;
  const yaml = node.content?.[0]?.text ?? "";
  const { contents } = parseDocument(yaml, { logLevel: "error" });
  if (!isMap(contents) || contents.flow || contents.has("root") || isListYaml(yaml)) return node;
  return { ...node, content: [textNode(`${yaml}\n${textYamlOf(["root", folder])}`)] };
}
