/** What stands between `---` and `---` at the beginning of a text: YAML, as most programs for notes write it. */
import { parse } from "yaml";
import { tagOf } from "@skein/shared/space/catalog-view.ts";

export interface FrontMatter {
  readonly title: string | undefined;
  readonly tags: readonly string[];
  /** Other names by which notes lead to it. */
  readonly aliases: readonly string[];
  readonly createdMs: number | undefined;
  readonly template: boolean;
  readonly archived: boolean;
  readonly icon: string | undefined;
  /** Everything else, as lines of words. */
  readonly others: readonly string[];
}

export interface ParsedText {
  readonly front: FrontMatter;
  /** Without it. */
  readonly body: string;
  /** There is some, and it is no YAML: it stays in the body. */
  readonly isBroken: boolean;
}

const nothing: FrontMatter = {
  ...{ title: undefined, tags: [], aliases: [], createdMs: undefined },
  ...{ template: false, archived: false, icon: undefined, others: [] },
};

const form = /^\uFEFF?---[^\S\n]*\r?\n([\s\S]*?)(?:^|\n)(?:---|\.\.\.)[^\S\n]*(?:\r?\n|$)/u;
const letters = 100_000;

export function parseFrontMatter(text: string): ParsedText {
  const [whole = "", yaml = ""] = form.exec(text.slice(0, letters)) ?? [];
  if (whole === "") return { front: nothing, body: text, isBroken: false };
  const broken = { front: nothing, body: text, isBroken: true };
  let values: unknown;
  try {
    values = parse(yaml, { maxAliasCount: 0, logLevel: "error" });
  } catch {
    return broken;
  }
  const body = text.slice(whole.length);
  if (values === null) return { front: nothing, body, isBroken: false };
  // Between two lines there may be words, too.
  if (typeof values !== "object" || Array.isArray(values)) return { ...broken, isBroken: false };
  return { front: frontOf(new Map(Object.entries(values))), body, isBroken: false };
}

function frontOf(values: ReadonlyMap<string, unknown>): FrontMatter {
  let front = nothing;
  const others: string[] = [];
  for (const [key, value] of values) {
    const kept = known(key.toLowerCase(), value);
    if (kept === undefined) others.push(`${key}: ${wordsOf(value)}`);
    else front = { ...front, ...kept };
  }
  return { ...front, others };
}

/** Undefined for what a note has no place for. */
function known(key: string, value: unknown): Partial<FrontMatter> | undefined {
  switch (key) {
    case "title":
      return typeof value === "string" ? { title: value } : undefined;
    case "tag":
    case "tags": {
      const written = listOf(value, /[\s,]+/u);
      const tags = written.flatMap((each) => tagOf(each) ?? []);
      return { tags: [...new Set(tags)] };
    }
    case "alias":
    case "aliases":
      return { aliases: listOf(value, /,/u) };
    case "created":
    case "created at":
    case "createdat":
    case "date created":
    case "date": {
      const at = typeof value === "string" ? Date.parse(value) : Number.NaN;
      return Number.isFinite(at) && at > 0 ? { createdMs: at } : undefined;
    }
    case "template":
      return value === true ? { template: true } : undefined;
    case "archived":
      return value === true ? { archived: true } : undefined;
    case "icon":
      return typeof value === "string" ? { icon: value } : undefined;
    default:
      return undefined;
  }
}

const listOf = (value: unknown, between: RegExp): string[] =>
  (Array.isArray(value) ? value.map(plain) : plain(value).split(between))
    .map((each) => each.trim())
    .filter((each) => each !== "");

/** Of a value that has no parts. */
const plain = (value: unknown): string =>
  typeof value === "string" || typeof value === "number" || typeof value === "boolean"
    ? String(value)
    : "";

const wordsOf = (value: unknown): string => {
  if (typeof value !== "object" || value === null) return plain(value);
  const isList = Array.isArray(value) && value.every((each) => typeof each !== "object");
  return isList ? value.map(plain).join(", ") : JSON.stringify(value);
};
