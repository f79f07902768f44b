/** Merges a note's front matter by key, so that it stays valid YAML. Entries keep their text as typed. */
import { type Document, isMap, isScalar, isSeq, type Pair, parseDocument } from "yaml";
import { propertiesLanguage, stringOf } from "../note/source-syntax.ts";
import { type Content, Element, type Piece, plainText, Text } from "./content.ts";

/** One property, with the comments below it. */
interface Entry {
  readonly key: string;
  readonly text: string;
}

const parse = (yaml: string, uniqueKeys = false): Document.Parsed =>
  parseDocument(yaml, { schema: "failsafe", logLevel: "error", uniqueKeys });

export const isProperties = (piece: Piece | undefined): piece is Element =>
  piece instanceof Element && piece.attributes["language"] === propertiesLanguage;

/** If both sides changed the front matter, gives all three versions the merged block. */
export function withMergedProperties(
  ...versions: readonly [base: Content, mine: Content, theirs: Content]
): readonly [base: Content, mine: Content, theirs: Content] {
  const [base, mine, theirs] = versions.map(([first]) => (isProperties(first) ? first : undefined));
  if (!mine || !theirs || new Set([base?.key, mine.key, theirs.key]).size < 3) return versions;
  const yaml = mergeYaml(base ? plainText([base]) : "", plainText([mine]), plainText([theirs]));
  if (yaml === undefined) return versions;
  const merged = blockOf(yaml, [mine, theirs]);
  const replaced = (content: Content): Content => [
    ...(yaml === "" ? [] : [merged]),
    ...content.slice(isProperties(content[0]) ? 1 : 0),
  ];
  return [replaced(versions[0]), replaced(versions[1]), replaced(versions[2])];
}

function blockOf(yaml: string, sources: readonly Element[]): Element {
  const links = sources.flatMap((each) => stringOf(each.attributes["targets"]).split("\n"));
  const targets = [...new Set(links.filter(Boolean))].join("\n");
  return new Element("codeBlock", { ...sources.at(-1)?.attributes, ...(targets && { targets }) }, [
    new Text([{ text: yaml, marks: {} }]),
  ]);
}

/** Two devices can each add a note's front matter at the same time. */
export function withOneFrontMatter(content: Content): Content {
  const blocks = isProperties(content[0]) ? content.filter(isProperties) : [];
  if (blocks.length < 2) return content;
  const yaml = blocks.map((block) => frontMatterText(plainText([block]))).join("\n");
  if (entriesOf(yaml) === undefined) return content;
  return [blockOf(yaml, blocks), ...content.filter((piece) => !isProperties(piece))];
}

/** Stored front matter with each key once. Two offline devices can each write the same key (`writeProperties`). */
export function frontMatterText(stored: string): string {
  const yaml = stored.replace(/^\n+/u, "");
  const last = yaml.lastIndexOf("\n{");
  if (yaml.startsWith("{") && last > 0 && parse(yaml).errors.length > 0)
    return `${yaml.slice(last + 1)}\n${yaml.slice(0, last).replaceAll(/^/gmu, "# ")}`;
  const names = yaml.replaceAll(/["' ]/gu, "").match(/^[^\s#-][^:\n]*:/gmu) ?? [];
  const isUnique = new Set(names).size === names.length || parse(yaml, true).errors.length === 0;
  return isUnique ? yaml : (mergeYaml("", yaml, "") ?? yaml);
}

/** Undefined unless the three versions and the result are mappings. */
function mergeYaml(base: string, mine: string, theirs: string): string | undefined {
  const [before, own, others] = [base, mine, theirs].map(entriesOf);
  if (!before || !own || !others) return undefined;
  const keys = [...others.keys()];
  let next = 0;
  for (const key of own.keys()) {
    if (!keys.includes(key)) keys.splice(next, 0, key);
    next = keys.indexOf(key) + 1;
  }
  const merged = keys
    .flatMap((key) => mergeEntry(before.get(key), own.get(key), others.get(key)) ?? [])
    .join("\n");
  return parse(merged, true).errors.length === 0 ? merged : undefined;
}

/** Each property's text by its key. Comments above the first have the empty key. */
function entriesOf(yaml: string): Map<string, string> | undefined {
  const { errors, contents } = parse(yaml);
  if (errors.length > 0 || (contents !== null && (!isMap(contents) || contents.flow)))
    return undefined;
  const starts = (contents?.items ?? []).map(({ key }) => ({
    key: `:${String(key)}`,
    at: yaml.lastIndexOf("\n", key?.range[0] ?? 0) + 1,
  }));
  const all: Entry[] = [{ key: "", at: 0 }, ...starts].map(({ key, at }, index) => ({
    key,
    text: yaml.slice(at, starts[index]?.at).replace(/\n$/u, ""),
  }));
  const entries = new Map<string, string>();
  for (const { key, text } of all)
    if (text !== "") entries.set(key, mergeEntry(undefined, text, entries.get(key)) ?? text);
  return entries;
}

/** Where two values cannot be combined, mine wins and theirs stays as a comment. */
function mergeEntry(
  base: string | undefined,
  mine: string | undefined,
  theirs: string | undefined,
): string | undefined {
  if (mine === base || mine === theirs) return theirs;
  if (theirs === base) return mine;
  if (mine === undefined || theirs === undefined) return mine ?? theirs;
  if (theirs.startsWith(`${mine}\n#`)) return theirs;
  const combined = mergeLists(base ?? "", mine, theirs) ?? mergeMaps(base ?? "", mine, theirs);
  if (combined !== undefined) return combined;
  const lost = theirs.split("\n").filter((line) => line !== "" && !mine.split("\n").includes(line));
  return [mine, ...lost.map((line) => (/^\s*#/u.test(line) ? line : `# ${line}`))].join("\n");
}

const pairIn = ({ contents }: Document.Parsed): Pair | undefined =>
  isMap(contents) ? contents.items[0] : undefined;

function mergeLists(base: string, mine: string, theirs: string): string | undefined {
  const documents = [theirs, mine, base].map((text) => parse(text));
  const values = documents.map((document) => pairIn(document)?.value);
  const [others = [], own = [], before = []] = values.map((value) => {
    if (isSeq(value)) return value.items;
    return value && !(isScalar(value) && !value.value) ? [value] : [];
  });
  const model = isSeq(values[0]) ? 0 : 1;
  const list = values[model];
  if (!isSeq(list)) return undefined;
  const has = (items: readonly unknown[], item: unknown): boolean =>
    items.some((each) => JSON.stringify(each) === JSON.stringify(item));
  list.items = [
    ...others.filter((item) => has(own, item) || !has(before, item)),
    ...own.filter((item) => !has(others, item) && !has(before, item)),
  ];
  const text = model === 0 ? theirs : mine;
  const indent = /^ */u.exec(text)?.[0] ?? "";
  return documents[model]
    ?.toString({
      lineWidth: 0,
      flowCollectionPadding: false,
      indentSeq: !text.includes(`\n${indent}-`),
      verifyAliasOrder: false,
    })
    .trimEnd()
    .replaceAll(/^/gmu, indent);
}

function mergeMaps(base: string, mine: string, theirs: string): string | undefined {
  const isNested = (text: string): boolean => {
    const value = pairIn(parse(text))?.value;
    return isMap(value) && !value.flow;
  };
  if (!isNested(mine) || !isNested(theirs)) return undefined;
  const inner = (text: string): string => text.replace(/^.*\n?/u, "");
  const merged = mergeYaml(inner(base), inner(mine), inner(theirs));
  return merged && `${mine.split("\n", 1)[0]}\n${merged}`;
}
