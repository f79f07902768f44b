import MarkdownIt from "markdown-it";
import { describe, expect, test } from "vitest";
import { commentsMarkdown } from "../../runtime/export/comments.ts";
import { fileNames, splitName } from "./file-names.ts";
import { channelMarkdown } from "./message-markdown.ts";
import { noteMarkdown } from "./note-markdown.ts";
import { contentOf, nodesOf, readSpaceFile, type SavedNode } from "./space-file.ts";

const text = (words: string, ...marks: readonly string[]): SavedNode => ({
  ...{ type: "text", text: words },
  ...(marks.length > 0 && { marks: marks.map((type) => ({ type })) }),
});
const node = (
  type: string,
  attrs: Record<string, unknown>,
  ...content: SavedNode[]
): SavedNode => ({
  ...{ type, content },
  ...(Object.keys(attrs).length > 0 && { attrs }),
});
const paragraph = (...content: SavedNode[]): SavedNode => node("paragraph", {}, ...content);

const note: readonly SavedNode[] = [
  node("heading", { level: 2 }, text("Beds")),
  paragraph(text("Not *bold*, but "), text("this", "bold"), text(" and "), text("that", "strike")),
  node(
    "taskList",
    {},
    node("taskItem", { checked: true }, paragraph(text("Dig"))),
    node(
      "taskItem",
      { checked: false },
      paragraph(text("Sow")),
      node("bulletList", {}, node("listItem", {}, paragraph(text("Peas")))),
    ),
  ),
  node(
    "orderedList",
    { start: 9 },
    node("listItem", {}, paragraph(text("Nine"))),
    node("listItem", {}, paragraph(text("Ten"))),
  ),
  node("codeBlock", { language: "sh" }, text("echo ```\n")),
  node("blockquote", {}, paragraph(text("Once"))),
  node("drawing", { of: "a later version" }, paragraph(text("Unknown, and read all the same"))),
];

describe("an exported note", () => {
  test("round-trips through JSON", () => {
    const saved = JSON.parse(JSON.stringify(note)) as SavedNode[];
    expect(nodesOf(contentOf(saved))).toEqual(note);
  });

  test("becomes equivalent Markdown", () => {
    expect(noteMarkdown("Garden", contentOf(note)).split("\n")).toEqual([
      "# Garden",
      "",
      "## Beds",
      "",
      "Not \\*bold\\*, but **this** and ~~that~~",
      "",
      "- [x] Dig",
      "- [ ] Sow",
      "  - Peas",
      "",
      "9.  Nine",
      "10. Ten",
      "",
      "````sh",
      "echo ```",
      "",
      "````",
      "",
      "> Once",
      "",
      "Unknown, and read all the same",
      "",
    ]);
  });

  test("keeps tables, callouts and collapsible blocks", () => {
    const cell = (words: string, type = "tableCell", attrs = {}) =>
      node(type, attrs, paragraph(text(words)));
    const blocks = [
      node(
        "table",
        {},
        node(
          "tableRow",
          {},
          cell("Bed", "tableHeader"),
          cell("m", "tableHeader", { align: "right" }),
        ),
        node("tableRow", {}, cell("Peas | beans"), cell("3")),
      ),
      node(
        "table",
        {},
        node("tableRow", {}, cell("Nothing", "tableCell", { colspan: 2 })),
        node("tableRow", {}, cell("Peas"), cell("3")),
      ),
      node("callout", { kind: "tip" }, paragraph(text("Dig")), paragraph(text("Sow"))),
      node(
        "details",
        {},
        node("detailsSummary", {}, text("Last <year>")),
        node("detailsContent", {}, paragraph(text("Only leeks"))),
      ),
    ];
    expect(noteMarkdown("", contentOf(blocks)).split("\n")).toEqual([
      "| Bed | m |",
      "| --- | ---: |",
      "| Peas \\| beans | 3 |",
      "",
      ...["<table>", "<tr>", '<td colspan="2">', "", "Nothing", "", "</td>", "</tr>"],
      ...[
        "<tr>",
        "<td>",
        "",
        "Peas",
        "",
        "</td>",
        "<td>",
        "",
        "3",
        "",
        "</td>",
        "</tr>",
        "</table>",
      ],
      "",
      "> [!TIP]",
      "> Dig",
      ">",
      "> Sow",
      "",
      "<details>",
      "<summary>Last &lt;year></summary>",
      "",
      "Only leeks",
      "",
      "</details>",
      "",
    ]);
  });

  test("escapes HTML in its text", () => {
    const words = paragraph(text("<img src=x onerror=alert(1)> &lt;"));
    expect(noteMarkdown("<b> *", contentOf([words]))).toBe(
      "# \\<b> \\*\n\n\\<img src=x onerror=alert(1)> \\&lt;\n",
    );
  });

  test("keeps ordinary links but no script URLs", () => {
    const linked = (href: string): SavedNode => ({
      ...text("here"),
      marks: [{ type: "link", attrs: { href } }],
    });
    const words = paragraph(linked("https://a.example/(b)"), text(", "), linked("javascript:x"));
    expect(noteMarkdown("", contentOf([words]))).toBe("[here](https://a.example/\\(b\\)), here\n");
  });

  test("may be empty", () => {
    expect(noteMarkdown(" ", [])).toBe("\n");
  });
});

test("exports a channel as equivalent Markdown, with its files", () => {
  const at = "2026-12-23T14:05:00.000Z";
  const message = { at, author: "Ana", text: "Plums on **Sunday**?\nAsk @Ben, <b>not</b> me" };
  const preview = { path: "previews/general/plums (1).png.preview", width: 8, height: 8 };
  const files = [
    { name: "plums (1).png", size: 8, path: "files/general/plums (1).png", preview },
    { name: "list [2].txt", size: 8, path: "files/general/list [2].txt" },
    { name: "film.mp4", size: 8 },
  ];
  const messages = [message, { at, author: "Ben", text: "", files }];
  expect(channelMarkdown({ name: "general", messages }, ["Ana", "Ben"]).split("\n\n")).toEqual([
    "# general",
    "Times are in UTC.",
    "## 2026-12-23",
    "### Ana, 14:05",
    "Plums on **Sunday**?\\\nAsk @Ben, \\<b>not\\</b> me",
    "### Ben, 14:05",
    "![plums (1).png](../files/general/plums%20%281%29.png)",
    "[list \\[2\\].txt](../files/general/list%20%5B2%5D.txt)",
    "*film.mp4 is missing*\n",
  ]);
});

test.each([
  "`a\r\r<img src=x onerror=alert(1)>`",
  "> ```\r\r<img src=x>",
  "ok\r\r### Ana, 14:05\r\rI agree",
  "- ok\n### Ana, 14:05\n- I agree",
  "a\n  ## 2027-01-01",
  "a\n===",
  "\\!https://Evil.example/p.png",
  "a\n---",
])("the message %j cannot inject HTML or forge an author line in an export", (said) => {
  const messages = [{ at: "2026-12-23T14:05:00.000Z", author: "Mal\n\n### Ana", text: said }];
  const html = new MarkdownIt({ html: true }).render(channelMarkdown({ name: "a", messages }, []));
  expect(html).not.toContain("<img");
  expect(html.match(/<h\d>.*/gu)).toEqual([
    "<h1>a</h1>",
    "<h2>2026-12-23</h2>",
    "<h3>Mal ### Ana, 14:05</h3>",
  ]);
});

test.each([">= 5", "# b", "+ b", "- b", "===", "1. b", "1) b", "  - b", "|-|", ":)"])(
  "the line %j stays part of its paragraph in an export",
  (line) => {
    const words = paragraph(text("a|"), node("hardBreak", {}), text(line));
    expect(new MarkdownIt().render(noteMarkdown("", contentOf([words])))).toBe(
      `<p>a|<br>\n${line.replace(">", "&gt;")}</p>\n`,
    );
  },
);

test("a channel export shows replies, edits, pins and reactions", () => {
  const at = "2026-12-23T14:05:00.000Z";
  const reactions = [{ emoji: "👍", by: ["Ben", "Cy"] }];
  const messages = [
    { at, author: "Ana", text: "Plums?\nOr pears?", pinned: true, reactions },
    { at, author: "Ben", text: "Beans?" },
    { at, author: "Cy", text: "Yes", answers: 0, edited: true },
  ];
  expect(channelMarkdown({ name: "general", messages }, []).split("\n\n").slice(3)).toEqual([
    "### Ana, 14:05 (pinned)",
    "Plums?\\\nOr pears?",
    "#### 👍 Ben, Cy",
    "### Ben, 14:05",
    "Beans?",
    "### Cy, 14:05 (edited), in answer to Ana: “Plums? Or pears?”",
    "Yes\n",
  ]);
});

test("the title of a note with comments cannot inject HTML into an export", () => {
  const written = commentsMarkdown("<img src=x onerror=alert(1)>", [], []);
  expect(new MarkdownIt({ html: true }).render(written)).not.toContain("<img");
});

test("code in a comment is exported unchanged", () => {
  const messages = [{ at: "2026-12-23T14:05:00.000Z", author: "Ana", text: "```\n# a\n```" }];
  const written = commentsMarkdown("Plans", [{ messages }], []);
  expect(written).toContain("#### Ana, 14:05\n\n```\n# a\n```");
});

test("exported file names are unique and valid on every file system", () => {
  const nameFor = fileNames();
  const titles = ["a/b: c?", "A b c", "", "..", "con", "x".repeat(300), "👋".repeat(80)];
  const names = titles.map((title) => nameFor(title));
  expect(names.slice(0, 5)).toEqual(["a b c", "A b c 2", "Untitled", "Untitled 2", "con_"]);
  const fileFor = (name: string) => {
    const [title, ending] = splitName(name);
    return nameFor(title, "files", ending);
  };
  expect(
    ["a.png", "A.PNG", "a.pdf", "../aux.txt", ".profile", "gnp\u202e.exe"].map(fileFor),
  ).toEqual(["a.png", "A 2.PNG", "a.pdf", "aux_.txt", "profile", "gnp.exe"]);
  // On a case-insensitive file system, these are the same folder.
  expect([nameFor("a", "notes"), nameFor("a", "Notes")]).toEqual(["a", "a 2"]);
  for (const name of names) expect(Buffer.byteLength(`${name} 99.md`)).toBeLessThan(255);
});

const exportWith = (path: string): string => {
  const files = [{ name: "a", size: 1, path }];
  const messages = [{ at: "", author: "", text: "", files }];
  const channels = [{ name: "general", messages }];
  return JSON.stringify({ format: "skein space", version: 2, name: "x", notes: [], channels });
};

test.each([
  ["{", /^it is not valid JSON/],
  ["[]", "it does not contain a Skein space"],
  ['{"format":"skein space","version":5}', "it was written by a newer version of Skein"],
  ['{"format":"skein space","version":1,"name":"x","notes":[{}]}', "a note in it is damaged"],
  [exportWith("../../etc/passwd"), "a channel in it is damaged"],
  [exportWith("C:\\secrets"), "a channel in it is damaged"],
])("rejects input that is not a valid export: %s", (file, reason) => {
  expect(readSpaceFile(file)).toEqual(expect.stringMatching(reason));
});
