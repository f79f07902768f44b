/** Recognises the Markdown file of a list, whose rows are the files in the directory of its name. */
import { isListYaml } from "../base-block.ts";

const baseBlocks = /^(`{3,}|~{3,})base[ \t]*\r?\n(.*?)(?:^\1|$(?!.))/gmsu;

export const isListText = (markdown: string): boolean =>
  [...markdown.matchAll(baseBlocks)].some(([, , yaml = ""]) => isListYaml(yaml));
