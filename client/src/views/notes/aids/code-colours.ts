/**
 * Syntax highlighting for code blocks. It uses CSS highlights and does not change the document.
 */
import type { Editor } from "@tiptap/core";
import bash from "highlight.js/lib/languages/bash";
import c from "highlight.js/lib/languages/c";
import cpp from "highlight.js/lib/languages/cpp";
import css from "highlight.js/lib/languages/css";
import diff from "highlight.js/lib/languages/diff";
import go from "highlight.js/lib/languages/go";
import java from "highlight.js/lib/languages/java";
import javascript from "highlight.js/lib/languages/javascript";
import json from "highlight.js/lib/languages/json";
import markdown from "highlight.js/lib/languages/markdown";
import python from "highlight.js/lib/languages/python";
import rust from "highlight.js/lib/languages/rust";
import sql from "highlight.js/lib/languages/sql";
import typescript from "highlight.js/lib/languages/typescript";
import xml from "highlight.js/lib/languages/xml";
import yaml from "highlight.js/lib/languages/yaml";
import { createLowlight } from "lowlight";
import { languageOf } from "./code-languages.ts";
import { canPaint, keepPainted } from "./painting.ts";
import { rangeOf, textsIn } from "./shown-text.ts";

/** One grammar for each language in code-languages.ts. */
const grammars = {
  bash,
  c,
  cpp,
  css,
  diff,
  go,
  java,
  javascript,
  json,
  markdown,
  python,
  rust,
  sql,
  typescript,
  xml,
  yaml,
};

/** Maps highlight.js token classes to colour names. */
const colourOf: Readonly<Record<string, string>> = {
  keyword: "word",
  literal: "word",
  "selector-tag": "word",
  name: "word",
  section: "word",
  string: "string",
  regexp: "string",
  symbol: "string",
  addition: "string",
  code: "string",
  number: "number",
  bullet: "number",
  link: "number",
  deletion: "number",
  comment: "quiet",
  quote: "quiet",
  meta: "quiet",
  doctag: "quiet",
  // Untranslated: a colour id.
  title: "name",
  attr: "name",
  attribute: "name",
  type: "name",
  built_in: "name",
  property: "name",
  "selector-class": "name",
  "selector-id": "name",
};
const highlightNameOf = (colour: string): string => `code-${colour}`;
const highlightNames = [...new Set(Object.values(colourOf).map(highlightNameOf))];

/** Code blocks with more characters than this are not highlighted. */
const charsMax = 40_000;
const afterMs = 60;

interface Painted {
  readonly text: string;
  readonly language: string;
  readonly parts: readonly (readonly [colour: string, range: Range])[];
}

const lowlight = createLowlight(grammars);

/** Starts highlighting. Returns a function that stops it. */
export function colourCode(editor: Editor): () => void {
  if (!canPaint()) return () => {};
  const painted = new WeakMap<Element, Painted>();
  const painting = keepPainted(editor, highlightNames, afterMs, () => {
    const ranges = new Map<string, Range[]>(highlightNames.map((look) => [look, []]));
    for (const code of editor.view.dom.querySelectorAll("pre > code")) {
      const next = paintedCode(code, painted.get(code));
      if (next === undefined) continue;
      painted.set(code, next);
      for (const [colour, range] of next.parts) ranges.get(highlightNameOf(colour))?.push(range);
    }
    return ranges;
  });
  painting.now();
  return painting.end;
}

function paintedCode(code: Element, before: Painted | undefined): Painted | undefined {
  const language = languageOf(/(?:^|\s)language-(\S+)/u.exec(code.className)?.[1] ?? "");
  if (!Object.hasOwn(grammars, language)) return undefined;
  const texts = textsIn(code);
  const text = texts.map(({ data }) => data).join("");
  if (text.length > charsMax) return undefined;
  const isSame = before?.text === text && before.language === language;
  if (isSame && before.parts.every(([, range]) => range.startContainer.isConnected)) return before;
  const parts: [string, Range][] = [];
  let at = 0;
  const walk = (nodes: readonly HastNode[], colour: string | undefined) => {
    for (const node of nodes) {
      if (node.type === "text") {
        const range = colour === undefined ? undefined : rangeOf(texts, at, at + node.value.length);
        if (colour !== undefined && range !== undefined) parts.push([colour, range]);
        at += node.value.length;
      } else if (node.type === "element") {
        const names = node.properties["className"];
        const name = Array.isArray(names) ? String(names[0]).replace("hljs-", "") : "";
        walk(node.children as readonly HastNode[], colourOf[name] ?? colour);
      }
    }
  };
  walk(lowlight.highlight(language, text).children as readonly HastNode[], undefined);
  return { text, language, parts };
}

type HastNode = ReturnType<typeof lowlight.highlight>["children"][number];
