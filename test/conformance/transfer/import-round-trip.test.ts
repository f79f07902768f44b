/** Import followed by export keeps what was written, however the file was saved. */
import * as fc from "fast-check";
import { assert, describe, expect, it } from "vitest";
import { frontMatterOf } from "@skein/client/model/export/note-head.ts";
import { markdownOf } from "@skein/client/model/export/note-markdown.ts";
import { parseFrontMatter } from "@skein/client/model/import/front-matter.ts";
import { reportPages } from "@skein/client/model/import/remarks.ts";
import { readNotes } from "@skein/client/model/import/read-notes.contract.ts";

async function read(text: string) {
  const { first, remarks } = await readNotes({ "Note.md": text, "Soil.md": "", "plan.pdf": "x" });
  return { ...(first ?? assert.fail("no note")), remarks };
}

// In generated text, each § becomes a unique word, and whatever is in «» must be exported character for character.
const pick = fc.constantFrom<string[]>;
const joined = (part: fc.Arbitrary<string>, between: string, maxLength: number) =>
  fc.array(part, { minLength: 1, maxLength }).map((parts) => parts.join(between));
const tex = joined(
  pick(
    "§",
    "a*b*c",
    "x_1",
    "y_{2}",
    "\\{1\\}",
    "\\\\",
    "\\,\\%",
    "a<b",
    "&",
    "[i](j)",
    "~~",
    "\\$",
  ),
  " ",
  4,
);
const atom = fc.oneof(
  pick(
    "§",
    "§ §.",
    "§é日本",
    "§_§",
    "\\*§",
    "§ & §",
    "§ < §",
    "§ $5",
    "#§",
    "\\#§",
    "§ 100%",
    "C:\\§",
    "§!",
  ),
  pick(
    "«[[Soil]]»",
    "«[[Soil#§ §]]»",
    "«[[#§]]»",
    "«![[Soil#^§]]»",
    "«[[§]]»",
    "«[^§]»",
    "«^[§ §]»",
    "«%%§ *§*%%»",
  ),
  pick(
    "https://example.org/§?a=1&b=é",
    "Soil.md#§",
    "§.md",
    "zotero://select/§",
    "x-app:§",
    "#§",
  ).chain((to) => pick(`[§](«${to}»)`, `[\`§\` **§**](«${to}»)`, `[§](«${to}» "§")`)),
  pick(
    "«`§ <aside> $x$ \\`»",
    "§ <kbd>§</kbd>",
    "§<sup>§</sup>",
    "«![§](https://example.org/§.png)»",
  ),
  tex.chain((source) => pick(`«$${source}$»`, `«$$${source}$$»`)),
);
const line = joined(
  fc.oneof(
    atom,
    fc.tuple(pick("**", "*", "~~"), atom).map(([mark, inner]) => `${mark}§ ${inner} §${mark}`),
  ),
  " ",
  3,
);
const lines = joined(line, "\n", 3);
const hostile = pick(
  "=",
  "---",
  "- §",
  "# §",
  "<aside>",
  "</aside>",
  "[^§]: §",
  "1. §",
  "§\n\n§",
  "§\n   §",
);
const indented = (first: string, rest: string, text: string) =>
  first + text.replaceAll("\n", `\n${rest}`);
const leaf = fc.oneof(
  lines,
  line.map((text) => `## ${text}`),
  joined(fc.oneof(tex, hostile), "\n", 4).chain((text) =>
    pick(`«$$\n${text}\n$$»`, `«\`\`\`mermaid §="§"\n${text}\n$$\n\`\`\`»`, `«%%\n${text}\n%%»`),
  ),
  fc.tuple(line, line).map(([a, b]) => `| § | ${a} |\n|-|-|\n| ${b} | [[Soil\\|§]] |`),
  pick(
    "«<!-- § -->»",
    "«[§]: https://example.org/§»",
    "![§](«plan.pdf#§»)",
    "§ «$$§\n=\n§$$» §",
    "| § |\n|-|\n| § | § |",
  ),
);
const containers = fc.constantFrom(
  ...["- ", "- [x] ", "- «[/]» "].map((first) => [first, "  "]),
  ...["3. ", "1. [ ] "].map((first) => [first, "   "]),
  ...["> ", "> «[!faq]-» ", "> [!tip]\n> "].map((first) => [first, "> "]),
  ["«[^§]:» ", "    "],
);
const nested = (inner: fc.Arbitrary<string>) =>
  fc
    .tuple(containers, lines, inner)
    .map(([[first = "", rest = ""], text, block]) =>
      indented(first, rest, `§ ${text}\n\n${block}`),
    );
const value = pick(
  "01234",
  "1.10",
  "+1555",
  "12e3",
  "{{date}}",
  "no",
  '"[[Soil]]"',
  "[§, §] # §",
  "\n  - §, §\n  - §",
  "|\n  §",
  "03.04.2024",
  "§: §",
);
const property = fc
  .tuple(pick("§", "§ §", "tags", "created", "date", "aliases"), value)
  .map((pair) => pair.join(": "));
const note = fc
  .tuple(
    fc.option(joined(property, "\n", 4)),
    joined(fc.oneof(leaf, nested(leaf), nested(nested(leaf))), "\n\n", 4),
  )
  .map(([yaml, body]) => {
    let count = 0;
    return `${yaml === null ? "" : `«---\n${yaml}\n»---\n`}${body}`.replaceAll(
      "§",
      () => `w${count++}w`,
    );
  });

it("import and export keep every word, link target, property, formula and code block, and repeating them changes nothing", async () => {
  await fc.assert(
    fc.property(note, async (marked) => {
      const { text } = await read(marked.replaceAll(/[«»]/gu, ""));
      for (const [word] of marked.matchAll(/w\d+w/gu)) expect(text).toContain(word);
      for (const [, exact = ""] of marked.matchAll(/«(.*?)»/gsu)) expect(text).toContain(exact);
      expect((await read(text)).text).toBe(text);
    }),
    { numRuns: 200 },
  );
});

it.each([
  "From $5 to $10",
  "\\$x\\$ is no formula",
  "\\(\\alpha_1 * \\beta_2\\)\n\n\\[\n\\frac12\n=\nx\n\\]",
  "Really![^a]\n\n[^a]: One\n\n    Two",
  "[a link\nover two lines](https://example.org)",
  '<div align="center">\n*as typed*\n</div>',
  "## Two<br>lines",
  "<strong>Note:</strong>text",
  "[[soil]] and [[Soil|Soil]]",
])("exports imported %j unchanged", async (text) => {
  expect((await read(text)).body).toBe(text);
});

it("keeps list numbers that do not count up", async () => {
  const { nodes } = await read("1. a\n1. b\n1984. c");
  expect(nodes.map(({ attrs }) => attrs)).toEqual([{ start: 1 }, { start: 1984 }]);
});

it("a Notion import trims trailing spaces from a property's value", async () => {
  const id = "a".repeat(32);
  const { notes } = await readNotes({
    [`Seeds/Kale ${id}.md`]: "# Kale\n\nStock: 03 \nBed: 1",
    [`Seeds ${id}.csv`]: "",
  });
  expect(notes.at(-1)?.text).toContain('---\nStock: "03"\nBed: 1\n');
});

it("does not mistake a # in links, formulas, HTML or escapes for a tag", async () => {
  const { tags } = await read(
    "#real [[No#one]] (#two) \\#three $a #four$ <font color=#fff>x</font>\n#also",
  );
  expect(tags).toEqual(["real", "also"]);
});

it("a note's current title and tags survive export and import, even if its front matter still has the old ones", () => {
  const yaml = "title: Old\ntags: [a]\narchived: true";
  const head = {
    title: "New",
    tags: [],
    createdMs: 5,
    icon: undefined,
    template: false,
    archived: false,
  };
  expect(parseFrontMatter(frontMatterOf(head, yaml)).front).toMatchObject({ ...head, yaml });
});

it("Markdown export wraps a formula or hidden comment in backticks if it contains a script", () => {
  const source = (text: string) => ({
    type: "paragraph",
    content: [{ type: "text", text, marks: [{ type: "source" }] }],
  });
  for (const text of [
    "$<img src=x onerror=alert(1)>$",
    "%%<script>x</script>%%",
    "$[a](javascript:x)$",
  ]) {
    expect(markdownOf([source(text), source("$x$")])).toBe(`\`${text}\`\n\n$x$`);
  }
});

it("splits an import report about 1,200 files into pages without dropping any", () => {
  const remarks = Array.from({ length: 1_200 }, (_, at) => ({
    kind: "links" as const,
    of: `${at}.md`,
    words: "x",
  }));
  expect(reportPages(remarks).map(({ length }) => length)).toEqual([500, 500, 200]);
});

describe("a file as people save it", () => {
  const utf16 = (text: string) => Buffer.from(text, "utf16le");
  const table = 'Name,Price\nÉclair,"1,50"\n"Two\nlines",007\n';
  const samples = [
    ["Note.md", "---\ntags: [é]\n---\none\ntwo 日本\n\n$$\nx\n=\n$$\n\n```\na\n```\n"],
    ["Note.txt", "one\ntwo é\n\n  three\n"],
    ["journals/2024_03_05.md", "tags:: é\n\n- TODO weed\n"],
    ["Table.csv", table],
  ] as const;

  it.each<[string, (text: string) => string | Buffer<ArrayBuffer>]>([
    ["CRLF", (text) => text.replaceAll("\n", "\r\n")],
    ["CR", (text) => text.replaceAll("\n", "\r")],
    [
      "mixed line endings",
      (text) => text.replace("\n", "\r\n").replaceAll(/(?<!\r)\n(?=\w)/gu, "\r"),
    ],
    ["a byte order mark", (text) => `\uFEFF${text}`],
    ["UTF-16LE", (text) => utf16(`\uFEFF${text}`)],
    ["UTF-16BE", (text) => utf16(`\uFEFF${text}`).swap16()],
    ["unmarked UTF-16", utf16],
  ])("with %s is imported the same as plain UTF-8", async (_, save) => {
    for (const [path, text] of samples) {
      const clean = await readNotes({ [path]: text });
      expect(clean.notes).toHaveLength(path.endsWith(".csv") ? 3 : 1);
      expect(await readNotes({ [path]: save(text) })).toEqual(clean);
    }
  });
});
