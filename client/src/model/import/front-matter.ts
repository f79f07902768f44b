/** Splits the YAML between the leading `---` lines from a Markdown text. */
import { addedMarker } from "../export/note-head.ts";
import {
  invalidLineIn,
  type KnownProperties,
  knownProperties,
  valuesIn,
} from "../note/properties.ts";

export interface FrontMatter extends KnownProperties {
  /** As typed, without the lines that Skein's export added. */
  readonly yaml?: string;
  /** Skein wrote the file, so `tags` is complete. */
  readonly isExported?: boolean;
}

export interface ParsedText {
  readonly front: FrontMatter;
  /** Without the front matter. */
  readonly body: string;
  /** The front matter is not valid YAML. It is kept all the same. */
  readonly isBroken: boolean;
}

const form =
  /^\uFEFF?(?:[ \t]*\r?\n)*---[ \t]*\r?\n(?:(.*?)\r?\n)??(?:---|\.\.\.)[ \t]*(?:\r?\n|$)/su;
const charsMax = 100_000;

export function parseFrontMatter(text: string): ParsedText {
  const [whole = "", yaml = ""] = form.exec(text.slice(0, charsMax)) ?? [];
  const isBroken = yaml !== "" && invalidLineIn(yaml) !== undefined;
  // Otherwise it is text between two rules.
  const isFront = !isBroken || /^[\p{L}\p{N} _-]+:/u.test(yaml) || yaml.includes(addedMarker);
  return isFront
    ? { front: frontOf(yaml), body: text.slice(whole.length), isBroken }
    : { front: frontOf(""), body: text, isBroken: false };
}

const exportedHead = /^title: ".*"\ncreated: [\d-]+T[\d:]+\.\d{3}Z(?:\n|$)/u;
const addedLine =
  /^(?:skein-)?(?:(?:title|icon): ".*"|created: \S+Z|tags: \[(?:".*")?\]|(?:template|archived): (?:true|false))$/u;

export function frontOf(text: string): FrontMatter {
  const lines = text.split("\n");
  const marker = lines.lastIndexOf(addedMarker);
  const isExported =
    marker >= 0 || (exportedHead.test(text) && lines.every((line) => addedLine.test(line)));
  const isAdded = (line: string, at: number) => isExported && at > marker && addedLine.test(line);
  const yaml = lines.filter((line, at) => at !== marker && !isAdded(line, at)).join("\n");
  const added = lines.filter(isAdded).map((line) => line.replace(/^skein-/u, ""));
  const all = [yaml, ...added].join("\n");
  const known = knownProperties(all === "" ? new Map() : valuesIn(all));
  const isUntitled = added.includes('title: ""');
  return { ...known, ...(isUntitled && { title: "" }), yaml, isExported };
}
