/**
 * Importing and exporting Word files.
 * @module-tag real-time
 * @module-tag slow
 */
import { describe, expect, it, onTestFinished } from "vitest";
import { readMarkdown } from "@skein/client/model/export/read-markdown.ts";
import type { SavedNode } from "@skein/client/model/export/space-file.ts";
import { type WordPicture, writeWord } from "@skein/client/model/export/write-word.ts";
import { memoryFile } from "@skein/client/model/import/note-source.ts";
import { readNotes } from "@skein/client/model/import/read-notes.contract.ts";
import { together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { cleanedPhoto, locatedPhoto } from "../../support/located-media.ts";
import { zipFiles } from "../../support/zip.ts";

const bytesOf = async (blob: Blob) => new Uint8Array(await blob.arrayBuffer());

const namespaces = [
  'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"',
  'xmlns:m="http://schemas.openxmlformats.org/officeDocument/2006/math"',
  'xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main"',
  'xmlns:v="urn:schemas-microsoft-com:vml"',
].join(" ");

/** @param parts By file name, the root element and its content. */
async function wordFile(body: string, parts: Record<string, [string, string]> = {}) {
  const all = Object.entries({ document: ["document", `<w:body>${body}</w:body>`], ...parts });
  const files = all.map(([name, [root, content]]) => ({
    name: `word/${name}.xml`,
    input: `<w:${root} ${namespaces}>${content}</w:${root}>`,
  }));
  return bytesOf(await zipFiles(files));
}

const run = (text: string, properties = "") =>
  `<w:r><w:rPr>${properties}</w:rPr><w:t xml:space="preserve">${text}</w:t></w:r>`;
const paragraph = (content: string, properties = "") =>
  `<w:p><w:pPr>${properties}</w:pPr>${content}</w:p>`;
const numbered = (list: number, depth = 0) =>
  `<w:numPr><w:ilvl w:val="${depth}"/><w:numId w:val="${list}"/></w:numPr>`;
const level = (depth: number, format: string, text: string) =>
  `<w:lvl w:ilvl="${depth}"><w:start w:val="1"/><w:numFmt w:val="${format}"/><w:lvlText w:val="${text}"/></w:lvl>`;

const nodesOf = (markdown: string) =>
  (readMarkdown(markdown, { find: () => undefined }).toJSON() as SavedNode).content ?? [];

describe("an exported note", () => {
  it("is the same after it is imported again", async () => {
    const markdown = [
      "## Leave and pay",
      "**Ask** *first*, ~~not~~ `later` <u>on</u>, in the [form](https://example.com/a?b=1&c=2).[^1]",
      "3. Plan\n   - early\n4. Book",
      "- [x] Sent\n- [ ] Signed",
      "| Days | Who |\n| --- | --- |\n| 30 | All |",
      "> Rest well.",
      "```\nif (a < b)\n\tgo();\n```",
      "[^1]: See the **contract**.",
    ].join("\n\n");
    const file = await writeWord("Rules", nodesOf(markdown), new Map());
    const { first, remarks } = await readNotes({ "Rules.docx": await bytesOf(file) });
    expect(first).toMatchObject({ title: "Rules", body: markdown });
    expect(remarks).toEqual([]);
  });

  it("keeps formulas and unused footnotes, and omits hidden comments and control characters", async () => {
    const markdown = "A\u0001 $\\frac{a}{b}$ %%secret%%\n\n[^spare]: Unused";
    const file = await writeWord("", nodesOf(markdown), new Map());
    const { first } = await readNotes({ "a.docx": await bytesOf(file) });
    expect(first?.body).toMatch(/^A \$\\frac\{a\}\{b\}\$\s+.*spare.*\s+Unused$/u);
  });
});

describe("an imported Word file", () => {
  it("keeps the numbers that Word shows", async () => {
    const numbering = [
      `<w:abstractNum w:abstractNumId="1">${level(0, "decimal", "%1.")}${level(1, "decimal", "%1.%2")}</w:abstractNum>`,
      `<w:abstractNum w:abstractNumId="2">${level(0, "upperRoman", "Article %1")}</w:abstractNum>`,
      '<w:num w:numId="1"><w:abstractNumId w:val="1"/></w:num>',
      '<w:num w:numId="2"><w:abstractNumId w:val="2"/></w:num>',
      '<w:num w:numId="3"><w:abstractNumId w:val="1"/><w:lvlOverride w:ilvl="0"><w:startOverride w:val="7"/></w:lvlOverride></w:num>',
    ].join("");
    const styles = [
      '<w:style w:type="paragraph" w:styleId="Titre2"><w:name w:val="heading 2"/></w:style>',
      `<w:style w:type="paragraph" w:styleId="Own"><w:name w:val="Own"/><w:basedOn w:val="Titre2"/><w:pPr>${numbered(2)}</w:pPr></w:style>`,
    ].join("");
    const body = [
      paragraph(run("Name"), '<w:pStyle w:val="Own"/>'),
      paragraph(run("One"), numbered(1)),
      paragraph(run("Between")),
      paragraph(run("Two"), numbered(1)),
      paragraph(run("Clause"), numbered(1, 1)),
      paragraph(`<w:bookmarkStart w:name="aim"/>${run("Aim")}`, '<w:pStyle w:val="Own"/>'),
      paragraph(run("Seven"), numbered(3)),
      paragraph(`<w:hyperlink w:anchor="aim">${run("Eight")}</w:hyperlink>`, numbered(3)),
    ].join("");
    const { first } = await readNotes({
      "a.docx": await wordFile(body, {
        numbering: ["numbering", numbering],
        styles: ["styles", styles],
      }),
    });
    expect(first?.body.split(/\n+/u)).toEqual([
      "## Article I Name",
      "1. One",
      "Between",
      "2. Two",
      "2.1 Clause",
      "## Article II Aim",
      "7. Seven",
      expect.stringMatching(/^8\. \[Eight\]\(.*#Article%20II%20Aim\)$/u),
    ]);
  });

  it("names all that it leaves out or changes", async () => {
    const box = `<w:r><w:pict><v:oval><v:textbox><w:txbxContent>${paragraph(run("Boxed"))}</w:txbxContent></v:textbox></v:oval></w:pict></w:r>`;
    const body = [
      paragraph(
        `${run("Pay ")}<w:del>${run("10")}</w:del><w:ins>${run("20")}</w:ins>${run("secret", "<w:vanish/>")}${box}`,
      ),
      paragraph(`${run("Table ")}<w:fldSimple w:instr="SEQ Table">${run("4")}</w:fldSimple>`),
      paragraph(
        "<m:oMath><m:sSup><m:e><m:r><m:t>x</m:t></m:r></m:e><m:sup><m:r><m:t>2</m:t></m:r></m:sup></m:sSup></m:oMath>",
      ),
      paragraph("<w:r><w:drawing><a:graphicData/><a:blip/></w:drawing></w:r><w:novelty/>"),
    ].join("");
    const { first, remarks } = await readNotes({
      "a.docx": await wordFile(body, {
        header1: ["hdr", paragraph(run("Draft"))],
        comments: ["comments", `<w:comment w:id="1">${paragraph(run("Too low"))}</w:comment>`],
      }),
    });
    expect(first?.body).toBe("Pay 20\n\nBoxed\n\nTable 4\n\n${x}^{2}$");
    const named = [
      "tracked changes",
      "hidden text",
      "text boxes",
      "equations",
      "comments",
      "headers",
      "charts",
      "outside the file",
      "other content",
    ];
    expect(named.filter((words) => !remarks.join().includes(words))).toEqual([]);
  });

  it("keeps the columns of a row that starts late, and attaches a table with too many cells", async () => {
    const cell = (text: string) => `<w:tc>${paragraph(run(text))}</w:tc>`;
    const table = (columns: number) =>
      wordFile(
        `<w:tbl><w:tr>${cell("a").repeat(columns)}</w:tr><w:tr><w:trPr><w:gridBefore w:val="1"/></w:trPr>${cell("b")}</w:tr></w:tbl>`,
      );
    const { notes, remarks } = await readNotes({
      "small.docx": await table(2),
      "wide.docx": await table(1_001),
      "~$small.docx": "Word's lock file",
    });
    const cells = notes[0]?.nodes[0]?.content?.[1]?.content;
    expect(cells?.map(({ content }) => content?.[0]?.content?.[0]?.text)).toEqual([undefined, "b"]);
    expect(notes[1]?.nodes).toEqual([{ type: "file", attrs: { file: "wide.docx" } }]);
    expect(remarks).toEqual(["is a system file", expect.stringContaining("too many cells")]);
  });

  it.each([
    [
      "is encrypted or old",
      async () => Uint8Array.of(208, 207, 17, 224, 0),
      /password or has an old format/u,
    ],
    ["is cut off", async () => (await wordFile("")).slice(0, 200), /is damaged/u],
    [
      "is another archive",
      async () => bytesOf(await zipFiles([{ name: "a", input: "b" }])),
      /not a Word file/u,
    ],
    ["has too much XML", () => wordFile(" ".repeat(20_000_000)), /more than 20\sMB/u],
    ["has too much text", () => wordFile(paragraph(run("a".repeat(500_001)))), /too long/u],
  ])("stays an attachment with a reason if it %s", async (_, file, reason) => {
    const { notes, remarks } = await readNotes({ "a.docx": await file() });
    expect(notes).toEqual([]);
    expect(remarks).toEqual([expect.stringMatching(reason)]);
  });

  it("stores its photos without their location, and itself only if a note links to it", async () => {
    const world = new AppWorld();
    onTestFinished(() => world.end());
    world.relay();
    const [{ space }] = await together(world, "Ana");
    const photo: WordPicture = { type: "jpg", data: locatedPhoto(), width: 8, height: 8 };
    const nodes = [{ type: "file", attrs: { file: "p", name: "p.jpg", alt: "Bed" } }];
    const file = memoryFile("Plot.docx", await writeWord("Plot", nodes, new Map([["p", photo]])));
    const options = { signal: new AbortController().signal, onProgress() {}, fileBytesMax: 1e6 };
    const imported = (...files: (typeof file)[]) =>
      space.importNotes({ name: "", files, leftOut: [] }, options);
    const stored = async () => (await (await space.files()).largest(9)).map((each) => each.file);

    expect(await imported(file)).toMatchObject({ notes: 1, files: 1, remarks: [] });
    expect(space.catalog.notes.get().map(({ title }) => title)).toEqual(["Plot"]);
    await expect.poll(stored).toMatchObject([{ object: { size: cleanedPhoto.length } }]);

    const index = memoryFile("Index.md", new Blob(["![[Plot.docx]]"]));
    expect(await imported(file, index)).toMatchObject({ notes: 1, files: 1, skipped: 1 });
    await expect.poll(stored).toMatchObject([{ name: "Plot.docx" }, {}]);
  });
});
