/** A Logseq graph: outlines in `pages/` and `journals/`, with `key:: value` properties and block references. */
import type { Token } from "markdown-it";
import { t } from "../../../language/t.ts";
import type { SavedNode } from "../../export/space-file.ts";
import { decodeAddress } from "../../export/wiki-links.ts";
import { type Property, yamlOf } from "../../note/properties.ts";
import { headOf, readForeign } from "../foreign-text.ts";
import { frontOf } from "../front-matter.ts";
import type { NoteFormat, ReadContext, SourceAdapter } from "../note-source.ts";
import { nameOf } from "../vault-map.ts";

const telltale =
  /^(.*\/)??(?:logseq\/config\.edn|journals\/\d{4}_\d\d_\d\d\.md|pages\/[^/]+___[^/]+\.md)$/u;

export const logseq: SourceAdapter = (files, { ledger }) => {
  const matches = files.map(({ path }) => telltale.exec(path)).filter((match) => match !== null);
  const roots = [...new Set(matches.map(([, root = ""]) => root))];
  const isIn = (path: string, folder: string) =>
    roots.some((root) => path.startsWith(root + folder));
  const kept = files.filter(({ path }) => !isIn(path, "logseq/"));
  for (const file of files) {
    if (isIn(file.path, "logseq/"))
      ledger?.skip(
        file,
        t("is one of Logseq's settings and backups", { context: "remark after a file name" }),
      );
  }
  const format = graphFormat();
  return kept.map((file) =>
    isIn(file.path, "") && file.path.endsWith(".md") ? { ...file, format } : file,
  );
};

/** The blocks that have an id. */
type Blocks = Map<string, { readonly path: string; readonly label: string }>;

function graphFormat(): NoteFormat {
  const blocks: Blocks = new Map();
  return {
    hasInlineTags: true,
    head(path, text) {
      let label = "";
      for (const line of text.split("\n")) {
        label = /^\s*- (?:#+ )?(.*)/u.exec(line)?.[1] ?? label;
        const id = /^\s*id:: ([\da-f-]{36})\s*$/u.exec(line)?.[1];
        if (id !== undefined)
          blocks.set(id, { path, label: label.replaceAll(/\[\[|\]\]/gu, "").trim() });
      }
      const head = headOf(path, text);
      const { properties } = splitPage(text);
      const front = properties.length > 0 ? frontOf(yamlOf(properties)) : head.front;
      const name = decodeAddress(nameOf(path).slice(0, -".md".length).replaceAll("___", "/"));
      const [title = name, ...others] = journalNames(name);
      const aliases = [
        ...front.aliases.map((alias) => alias.replaceAll(/\[\[|\]\]/gu, "")),
        ...others,
      ];
      return { ...head, title: front.title ?? title, front: { ...front, aliases } };
    },
    read(path, text, head, context) {
      const prepare = (tokens: readonly Token[]) => convertBlocks(tokens, context);
      const nodes = readForeign(path, splitPage(text).body, head, { ...context, prepare });
      return nodes && withReferences(nodes, blocks, context);
    },
  };
}

function splitPage(text: string): { readonly properties: Property[]; readonly body: string } {
  const [block = ""] = /^\n*(?:[^\s:]+::(?: .*)?(?:\n|$))+/u.exec(text) ?? [];
  const properties = Array.from(
    block.matchAll(/^([^\s:]+)::(.*)/gmu),
    ([, name = "", value = ""]): Property => [
      name,
      name === "tags" ? value.split(",").map((tag) => tag.trim()) : value.trim(),
    ],
  );
  return { properties, body: text.slice(block.length) };
}

/** The ISO date, then the names that links use, such as "Mar 5th, 2024". */
function journalNames(name: string): string[] {
  const iso = name.replaceAll("_", "-");
  const date = new Date(iso);
  if (!/^\d{4}_\d\d_\d\d$/u.test(name) || Number.isNaN(date.getTime())) return [];
  const day = date.getUTCDate();
  const suffix = (day > 10 && day < 14 ? undefined : ["th", "st", "nd", "rd"][day % 10]) ?? "th";
  const month = monthName.format(date);
  return [
    iso,
    ...[month.slice(0, 3), month].map(
      (each) => `${each} ${day}${suffix}, ${date.getUTCFullYear()}`,
    ),
  ];
}

const monthName = new Intl.DateTimeFormat("en", { month: "long", timeZone: "UTC" });

/**
 * Maps task keywords to checkboxes. TODO and DONE are dropped, and the other keywords stay in the
 * text.
 */
const boxes = [
  [/^TODO /u, "[ ] "],
  [/^DONE /u, "[x] "],
  [/^(?:LATER|WAIT|WAITING) /u, "[ ] $&"],
  [/^(?:NOW|DOING|IN-PROGRESS) /u, "[/] $&"],
  [/^CANCELL?ED /u, "[-] $&"],
] as const;

const unsupported = [
  [/^\s?[^\s:]+:: /mu, t("has Logseq block properties", { context: "remark after a file name" })],
  [/\{\{\w/u, t("has Logseq queries, embeds or macros", { context: "remark after a file name" })],
  [
    /^\s?(?:SCHEDULED:|DEADLINE:|:LOGBOOK:|#\+BEGIN_)/mu,
    t("has Logseq schedules or Org blocks", { context: "remark after a file name" }),
  ],
] as const;

function convertBlocks(tokens: readonly Token[], { remark }: ReadContext): void {
  for (const [at, token] of tokens.entries()) {
    if (token.type !== "inline") continue;
    if (tokens[at - 2]?.type === "list_item_open" && tokens[at - 1]?.type === "paragraph_open") {
      for (const [keyword, box] of boxes) token.content = token.content.replace(keyword, box);
    }
    // `^id` is the block anchor that links lead to, here and in Obsidian.
    token.content = token.content.replace(/^[ \t]*id:: ([\da-f-]{36})$/mu, "^$1");
    for (const [form, what] of unsupported) {
      if (form.test(token.content)) remark("kept", what);
    }
  }
}

const withReferences = (
  nodes: readonly SavedNode[],
  blocks: Blocks,
  context: ReadContext,
): SavedNode[] =>
  nodes.flatMap((node): SavedNode[] => {
    const { type, text, marks = [], content } = node;
    const isCode = marks.some((mark) => /^(?:code|source)$/u.test(mark.type));
    if (isCode || type === "codeBlock" || type === "detailsSummary") return [node];
    if (content !== undefined)
      return [{ ...node, content: withReferences(content, blocks, context) }];
    if (text === undefined) return [node];
    return text.split(/(\(\([\da-f-]{36}\)\))/u).map((part, at) => {
      if (at % 2 === 0) return { ...node, text: part };
      const id = part.slice(2, -2);
      const block = blocks.get(id);
      const found = context.find(block === undefined ? part : `/${block.path}`, true);
      if (block === undefined || found?.kind !== "note") return { ...node, text: part };
      context.remark(
        "changed",
        t("has block references, which became links", { context: "remark after a file name" }),
      );
      const { note, title } = found;
      return {
        type: "noteLink",
        attrs: { note, title, anchor: `^${id}`, label: block.label, syntax: "wiki" },
      };
    });
  });
