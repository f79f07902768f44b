/** Imported Markdown must give the same document after an export and another import. */
import { createRequire } from "node:module";
import { describe, expect, it } from "vitest";
import { noteMarkdown } from "./note-markdown.ts";
import { readMarkdown } from "./read-markdown.ts";
import { contentOf, nodesOf, type SavedNode } from "./space-file.ts";

interface Example {
  readonly markdown: string;
  readonly section: string;
}

const require = createRequire(import.meta.url);
// The package has no type declarations.
const { tests } = require("commonmark-spec") as { readonly tests: readonly Example[] };

function documentOf(markdown: string): SavedNode[] {
  const document = readMarkdown(markdown);
  document.check();
  return nodesOf(contentOf((document.toJSON() as SavedNode).content ?? []));
}

const again = (nodes: readonly SavedNode[]) => documentOf(noteMarkdown("", contentOf(nodes)));

/** Ignores formatting on spaces, which is invisible and which Markdown cannot always express. */
function withPlainSpaces(nodes: readonly SavedNode[]): SavedNode[] {
  return nodes.flatMap((node): SavedNode[] => {
    const { text, marks = [], content } = node;
    if (content !== undefined) return [{ ...node, content: withPlainSpaces(content) }];
    if (text === undefined || marks.some(({ type }) => type === "code")) return [node];
    return text
      .split(/(\s+)/u)
      .filter((part) => part !== "")
      .map((part) => (part.trim() === "" ? { type: "text", text: part } : { ...node, text: part }));
  });
}

describe("each CommonMark example", () => {
  const sections = Map.groupBy(tests, ({ section }) => section);
  it.each([...sections])("round-trips through export and import: %s", (_, examples) => {
    for (const { markdown } of examples) {
      const read = documentOf(markdown.replaceAll("→", "\t"));
      const [now, before] = [again(read), read].map(withPlainSpaces);
      expect({ markdown, document: now }).toEqual({ markdown, document: before });
    }
  });
});

const gfm = {
  "a table": "| Bed | m |\n| :-- | --: |\n| peas | 3 |\n| leeks |",
  "pipes in a table": "| a |\n| - |\n| b `\\|` az |\n| b **\\|** im |",
  "lines in a cell": "| a |\n| - |\n| one<br>two |",
  "a table without a header": "|  |  |\n| --- | --- |\n| one | two |",
  "a table with a merged cell, a list and an empty cell": [
    '- <table>\n  <tr>\n  <th colspan="2" align="right">\n\n  **Beds**\n\n  </th>\n  </tr>\n  <tr>\n  <td>',
    "  - peas\n  - leeks",
    "  </td>\n  <td>",
    "  </td>\n  </tr>\n  </table>",
  ].join("\n\n"),
  "empty lines": "one\n\n&nbsp;\n\n&nbsp;\n\n- two\n\n  &nbsp;\n  - three",
  "tasks, nested": "- [x] foo\n  - [ ] bar\n  - [x] baz\n- [ ] bim",
  "tasks among other items": "- [ ] foo\n- bar\n- [x] baz",
  "a task that is no more than a box": "- [ ]\n- [x]",
  "struck words": "~~Hi~~ Hello, ~there~ world! **~~Both~~**",
  "an address in words": "See https://example.org/a_b_c?d=(e). And www.example.org",
  "an alert": "> [!WARNING]\n> Critical content\n>\n> - demanding attention",
  "an alert without a line of text": "> [!tip]\n>\n> ## Water",
  "a quote that is none": "> [!other]\n> words",
  "what is folded away":
    "<details>\n<summary>A &lt;b> &amp; c</summary>\n\nIn it\n\n</details>\n\nBehind",
  "marks in the title of what is folded away": [
    '<details>\n<summary>A <strong>bold <em>and &lt;b></em></strong>, <s>old</s> <code>&amp;c</code> <a href="https://example.org/?a=b&amp;c">here, <u>now</u></a>',
    ' <mark style="background:pink">pink</mark> <b>open</summary>\n\nIn it\n\n</details>',
  ].join(""),
  "folded within folded": [
    "<details>\n<summary>One</summary>",
    "- <details>\n  <summary>Two</summary>\n\n  deep\n\n  </details>",
    "</details>",
  ].join("\n\n"),
  "folded, and never closed": "<details>\n<summary>One</summary>\n\nwords",
  "the name of a note": "See [Bees *and* honey](note:00000000000000aa), please",
  "a picture from elsewhere":
    "![Bees](https://example.org/bees.png) ![x](data:image/png;base64,AA)",
  "a link that leads nowhere": "[here](javascript:alert(1)) [there](../there.md)",
  "lines, markers and colours": [
    "a<u>under **bold** line</u>b, <mark>marked</mark> and",
    '<mark style="background:lightgreen">*green*, <span style="color:red">red</span></mark>',
    '<u>one</u><span style="color:blue">two</span> <span class="x">as it is</span> <u>open',
  ].join("\n"),
  "words that begin with spaces": "&#32;&#32;&#32;&#32;no code",
} as const;

describe("GitHub and Skein Markdown syntax", () => {
  it.each(Object.entries(gfm))("round-trips through export and import: %s", (_, markdown) => {
    const read = documentOf(markdown);
    expect(read).not.toEqual([]);
    expect(again(read)).toEqual(read);
  });

  it("parses into the expected nodes", () => {
    const kindsIn = (nodes: readonly SavedNode[]): string[] =>
      nodes.flatMap(({ type, content = [] }) =>
        ["text", "paragraph"].includes(type) ? kindsIn(content) : [type, ...kindsIn(content)],
      );
    const kinds = (name: keyof typeof gfm) => kindsIn(documentOf(gfm[name]));
    const task = ["taskList", "taskItem"];
    const row = ["tableRow", "tableCell", "tableCell"];
    expect(kinds("a table without a header")).toEqual(["table", ...row]);
    expect(kinds("a table with a merged cell, a list and an empty cell")).toEqual([
      ...["bulletList", "listItem", "table", "tableRow", "tableHeader", "tableRow"],
      ...["tableCell", "bulletList", "listItem", "listItem", "tableCell"],
    ]);
    expect(documentOf(gfm["empty lines"]).slice(1, 3)).toEqual(
      Array.from({ length: 2 }, () => ({ type: "paragraph" })),
    );
    expect(kinds("tasks among other items")).toEqual([...task, "bulletList", "listItem", ...task]);
    expect(kinds("an alert")).toEqual(["callout", "bulletList", "listItem"]);
    expect(kinds("a quote that is none")).toEqual(["blockquote"]);
    expect(kinds("what is folded away")).toEqual(["details", "detailsSummary", "detailsContent"]);
    const [title] = documentOf(gfm["marks in the title of what is folded away"])[0]?.content ?? [];
    const marked = (title?.content ?? []).flatMap(({ text, marks = [] }) =>
      marks.length > 0 ? [`${text}: ${marks.map(({ type }) => type).join(" ")}`] : [],
    );
    expect(marked).toEqual([
      ...["bold : bold", "and <b>: bold italic", "old: strike", "&c: code", "here, : link"],
      ...["now: link underline", "pink: highlight"],
    ]);
    expect(kinds("folded, and never closed")).toEqual([]);
    expect(documentOf("##### Deep")[0]?.attrs).toEqual({ level: 5 });
    expect(kinds("the name of a note")).toEqual(["noteLink"]);
    expect(JSON.stringify(documentOf(gfm["a link that leads nowhere"]))).not.toContain("href");
  });
});

it("imports a table with too many cells to render as lines of text", () => {
  const row = (cells: number) => `|${" *a* |".repeat(cells)}`;
  const table = (rows: number) => [
    row(100),
    "|-".repeat(100),
    ...Array.from({ length: rows }, () => row(100)),
  ];
  const read = documentOf(["- list", "", ...table(20), "", "behind"].join("\n"));
  const lines = Array.from({ length: 22 }, () => "paragraph");
  expect(read.map(({ type }) => type)).toEqual(["bulletList", ...lines]);
  expect(JSON.stringify(read[21])).toContain('"type":"italic"');
  expect(documentOf(table(19).join("\n")).map(({ type }) => type)).toEqual(["table"]);
});

describe("an HTML table", () => {
  const read = (...lines: readonly string[]) => documentOf(lines.join("\n\n"));

  it("becomes lines of text if its few cells span thousands", () => {
    const table = (rows: number) => [
      ...['<table><tr><td colspan="100">', "a"],
      ...Array.from({ length: rows }, () => ["</td></tr><tr><td>", "b"]).flat(),
      "</td></tr></table>",
    ];
    const kinds = (...lines: readonly string[]) => new Set(read(...lines).map(({ type }) => type));
    expect(kinds(...table(15))).toEqual(new Set(["table"]));
    expect(kinds(...table(30))).toEqual(new Set(["paragraph"]));
    expect(kinds(...table(15), ...table(15))).toEqual(new Set(["table", "paragraph"]));
  });

  it("keeps its text if its markup is incomplete", () => {
    for (const lines of [
      ["<table><tr><td>", "one", "<td>", "two", "</td></tr></table>"],
      ["<table><tr><td>", "one", "</td></tr><tr><td>", "two", "</table>"],
      ["<table><td>", "one", "</td><tr><td>", "two", "</td></tr></table>"],
    ]) {
      expect(JSON.stringify(read(...lines))).toMatch(/one.*two/u);
    }
  });

  it("parses in linear time when nested with content outside its cells", () => {
    const depth = 24;
    const begin = Array.from({ length: depth }, () => "<table><tr><td>");
    const end = Array.from({ length: depth }, () => ["</td></tr>", "stray", "</table>"]).flat();
    const text = JSON.stringify(read(...begin, "inside", ...end));
    expect(text.split("inside")).toHaveLength(2);
    expect(text.split("stray")).toHaveLength(depth + 1);
  });
});
