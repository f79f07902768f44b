/** Imports each of Obsidian's `.base` files as a note that shows its views. */
import { isMap, parseDocument } from "yaml";
import type { SavedNode } from "../../export/space-file.ts";
import { isListYaml } from "../../lists/base-block.ts";
import { baseLanguage } from "../../lists/list.ts";
import { textYamlOf } from "../../note/properties.ts";
import { headOf, line, textNode } from "../foreign-text.ts";
import type { NoteFormat, SourceAdapter } from "../note-source.ts";

const format: NoteFormat = {
  head: (path) => headOf(path, ""),
  read(_, text) {
    const content = text.trim() === "" ? [] : [textNode(text.trimEnd())];
    return [{ type: "codeBlock", attrs: { language: baseLanguage }, content }, line("")];
  },
};

export const bases: SourceAdapter = (files) =>
  files.map((file) => (/\.base$/iu.test(file.path) ? { ...file, format } : file));

/** An import puts the vault into a folder, so the paths in its views have to start from there. */
export function withRoot(node: SavedNode, folder: string): SavedNode {
  if (node.type !== "codeBlock" || node.attrs?.["language"] !== baseLanguage) return node;
  const yaml = node.content?.[0]?.text ?? "";
  const { contents } = parseDocument(yaml, { logLevel: "error" });
  if (!isMap(contents) || contents.flow || contents.has("root") || isListYaml(yaml)) return node;
  return { ...node, content: [textNode(`${yaml}\n${textYamlOf(["root", folder])}`)] };
}
