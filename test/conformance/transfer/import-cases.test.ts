/**
 * Files as real apps write them: imported into a space, then exported from it.
 * Zip archives are decompressed on the thread pool.
 *
 * @module-tag real-time
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { text as readText } from "node:stream/consumers";
import { assert, afterEach, beforeEach, describe, expect, it } from "vitest";
import { readChosen } from "@skein/client/views/import/read-archive.ts";
import type { SavedNode, SpaceFile } from "@skein/client/model/export/space-file.ts";
import { detectSource } from "@skein/client/model/import/detect-source.ts";
import { exportSpace } from "@skein/client/runtime/export/export-space.ts";
import { together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { zipFiles } from "../../support/zip.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const modified = "2001-02-03T00:00:00.000Z";
const zip = (name: string) =>
  new File(
    [readFileSync(join(import.meta.dirname, "../import-cases", `${name}.zip`))],
    `${name}.zip`,
  );
const zipOf = async (name: string, ...files: (readonly [string, string])[]) =>
  new File([await zipFiles(files.map(([path, input]) => ({ name: path, input })))], name);
const flat = (nodes: readonly SavedNode[]): SavedNode[] =>
  nodes.flatMap((node) => [node, ...flat(node.content ?? [])]);

async function imported(...chosen: File[]) {
  const [{ space }] = await together(world, "Ana");
  const options = { signal: new AbortController().signal, onProgress: () => {}, fileBytesMax: 1e6 };
  const report = await space.importNotes(await readChosen(chosen), options);
  const files = new Map<string, string>();
  await exportSpace(space, {
    write: async (path, bytes) =>
      void files.set(path, typeof bytes === "string" ? bytes : await readText(bytes)),
  });
  const saved = JSON.parse(files.get("space.json") ?? "") as SpaceFile;
  const all = saved.notes.map((note) => {
    const text = files.get(note.path ?? "") ?? "";
    const nodes = flat(note.content);
    const attrs = (type: string) =>
      nodes.filter((node) => node.type === type).map((node) => node.attrs);
    const body = text.replace(/^---\n.*?\n---\n\n# [^\n]*\n\n?/su, "");
    return { ...note, text, body, nodes, attrs, words: nodes.map((node) => node.text).join("") };
  });
  const note = (title: string) => all.find((each) => each.title === title) ?? assert.fail(title);
  const notes = all.filter(({ id }) => id !== report.remarksNote);
  const remarks = report.remarks.map(({ of, words }) => `${of} ${words}`);
  return { space, notes, note, files, remarks, titles: notes.map(({ title }) => title).toSorted() };
}

async function one(text: string) {
  const result = await imported(
    new File([text], "Note.md", { lastModified: Date.parse(modified) }),
  );
  return { ...result, ...result.note("Note") };
}

describe("Markdown", () => {
  it.each([
    [
      "line breaks",
      "Shed key: under the pot\nWater: twice a week\nBins: Thursday\n",
      "hardBreak",
      2,
    ],
    [
      "footnotes",
      "Beans like sun.[^1] Peas do not mind shade.[^2] Leeks are slow.[^3]\n\n[^1]: Almanac\n[^2]: 土壌の手引き、第三章を参照。\n[^3]: Seen in the second year.\n",
      "footnote",
      3,
    ],
    [
      "a link to its own heading",
      "Jump to [[#Winter jobs]].\n\n## Winter jobs\n\nOil the tools.\n",
      "noteLink",
      1,
    ],
    [
      "an aside in code",
      "```html\n<aside>\n  <p>Opening hours</p>\n</aside>\n```\n",
      "codeBlock",
      1,
    ],
    [
      "numbered tasks and statuses",
      "1. [x] dig\n2. [ ] rake\n\nLater:\n\n- [/] sow\n- [-] net\n- [ ] water\n",
      "taskItem",
      5,
    ],
    [
      "formulas",
      "Volume $a*b*c$, set $\\{1,2\\}$, share $5\\,\\%$.\n\n$$\n\\begin{pmatrix} 1 & 2 \\\\ 3 & 4 \\end{pmatrix}\n$$\n\n$$\nx^2\n=\ny + 1\n$$\n",
      "codeBlock",
      2,
    ],
  ])("with %s is parsed and exported unchanged", async (_, text, type, count) => {
    const { body, attrs, tags, remarks } = await one(text);
    expect(body).toBe(text);
    expect(attrs(type)).toHaveLength(count);
    expect([tags, remarks]).toEqual([undefined, []]);
  });

  it("keeps links to other apps", async () => {
    const text =
      "Read [the paper](zotero://select/library/items/AB12CD34), open [the plan](obsidian://open?vault=Plot&file=Plan), ring [the shop](tel:+15555550100).\n";
    expect((await one(text)).body).toBe(text);
  });

  it("leaves hidden comments out, and the report links to the note", async () => {
    const text = "We offer 40. %%could go up to 55%%\n\n<!-- ask about delivery -->\n";
    const { body, id, note } = await one(text);
    expect(body).toBe("We offer 40.\n");
    expect(note("Import report").words).toContain("has hidden comments");
    expect(note("Import report").attrs("noteLink")).toMatchObject([{ note: id }]);
  });

  it("reads simple HTML", async () => {
    const { body } = await one(
      'H<sub>2</sub>O, <b>cold</b>, <a href="https://example.org/can">can</a>.\n\n<table><tr><td>rain</td><td>4 mm</td></tr></table>\n',
    );
    expect(body).toBe(
      "H<sub>2</sub>O, **cold**, [can](https://example.org/can).\n\n|  |  |\n| --- | --- |\n| rain | 4 mm |\n",
    );
  });
});

describe("properties", () => {
  it.each([
    [
      "---\r\nstatus: open\r\ntags: [beds, soil]\r\n---\r\nSaved on Windows.\r\n",
      { tags: ["beds", "soil"], remarks: [] },
    ],
    [
      "---\r\ntags:\r\n  - beds\r\narchived: true\r\n---\r\nSaved on Windows.\r\n",
      { tags: ["beds"], archived: true },
    ],
    [
      "---\npostcode: 01234\nversion: 1.10\nphone: +15555550100\nparcel: 12345678901234567890\nbatch: 12e3\n---\nSeed order.\n",
      {},
    ],
    ["---\nbought: {{date}}\n---\nA template for seed packets.\n", {}],
    [
      "---\ncreated: 2020-01-15\ndate: 2024-06-30\n---\nWritten in winter, about a summer fair.\n",
      { createdAt: "2020-01-15T00:00:00.000Z" },
    ],
    ["---\ndate: 03.04.2024\n---\nThe third of April.\n", { createdAt: modified }],
    ["---\ndate: Week 12\n---\nSowing.\n", { createdAt: modified }],
    ["---\naliases: [Courgette, Baby marrow]\n---\nGrows fast.\n", {}],
    [
      "---\nstatus: open\nrating: 4\nbeds:\n  - north, upper\n  - south\n---\nSee [[Not written yet]].\n",
      {},
    ],
  ])("stay as typed, in the note and in the export: %j", async (text, expected) => {
    const [, yaml = "", body] = text.replaceAll("\r", "").split("---\n");
    const note = await one(text);
    expect(note.content[0]?.content).toEqual([{ type: "text", text: yaml.trim() }]);
    expect(note.text.split("# Added by Skein")[0]).toBe(`---\n${yaml}`);
    expect(note).toMatchObject({ ...expected, body });
  });

  it("in an empty front matter block add nothing to the note", async () => {
    const { content } = await one("---\n---\nFirst words.\n\n---\n\nLast words.\n");
    expect(content.map(({ type }) => type)).toEqual(["paragraph", "horizontalRule", "paragraph"]);
  });
});

describe("links", () => {
  it("prefer a file name to an alias", async () => {
    const { note } = await imported(zip("wrong-target"));
    expect(note("Start").attrs("noteLink")).toMatchObject([{ note: note("Apple").id }]);
  });

  it("keep their headings and labels", async () => {
    const { note, remarks } = await imported(zip("links"));
    const [{ attrs, body }, soil] = [note("Start"), note("Soil").id];
    expect(attrs("codeBlock")).toMatchObject([{ targets: `${soil} Soil` }]);
    expect(attrs("noteLink")).toMatchObject([
      { note: soil, anchor: "Drainage", label: "wet ground" },
      { note: soil, anchor: "^clay" },
      { note: note("Plan: spring").id },
      { note: soil, label: "earth" },
    ]);
    expect(attrs("file")).toMatchObject([
      { name: "leaflet.pdf", anchor: "page=3" },
      { name: "bed.png" },
    ]);
    expect(body).toContain("[[Soil#Drainage|wet ground]]\n\n![[Soil#^clay]]");
    expect(remarks).toEqual(["Start.md has embedded notes, which became links"]);
  });
});

describe("archives", () => {
  it("chosen together keep their own notes and files", async () => {
    const { notes, files } = await imported(zip("two-zips-home"), zip("two-zips-club"));
    const pairs = notes.map((note) => [
      note.words,
      files.get(note.files?.[0]?.path ?? "")?.slice(-6),
    ]);
    expect(Object.fromEntries(pairs)).toEqual({
      "Mend the fence.": "%home\n",
      "Book the hall.": "%club\n",
    });
  });

  it("lose no file when names collide", async () => {
    // The writer refuses a repeated name.
    const unique = await zipOf("Notes.zip", ["a.md", "1"], ["b.md", "2"]);
    const repeated = Buffer.from(await unique.arrayBuffer())
      .toString("latin1")
      .replaceAll("b.md", "a.md");
    const { notes } = await imported(
      new File([Buffer.from(repeated, "latin1")], "Notes.zip"),
      await zipOf("Notes.zip", ["a.md", "3"]),
      new File(["4"], "a.md"),
    );
    expect(notes.map(({ words }) => words).toSorted()).toEqual(["1", "2", "3", "4"]);
  });

  it("that are parts of one Notion export link to each other", async () => {
    const { note } = await imported(
      await zipOf("Export-Part-1.zip", ["a.md", "[b](b.md)"]),
      await zipOf("Export-Part-2.zip", ["b.md", ""]),
    );
    expect(note("a").attrs("noteLink")).toMatchObject([{ note: note("b").id }]);
  });

  it("may have notes whose names start with a dot", async () => {
    expect((await imported(zip("dot-name"))).titles).toEqual([".NET basics", "Other"]);
  });

  it.each([
    ["866", "IBM866", ["Огород", "Сарай"]],
    ["850", "cp850", ["Feijão", "Gemüse", "Rødbede"]],
  ])("may have names in code page %s", async (page, encoding, expected) => {
    const { titles, remarks } = await imported(zip(`names-cp${page}`));
    expect(titles).toEqual(expected);
    expect(remarks).toContain(`${expected[0]}.md has a name that was read as ${encoding}`);
  });

  it("report the depth limit when folders are nested too deeply", async () => {
    expect((await imported(zip("deep-folders"))).remarks.join()).toContain("deep.md lies too deep");
  });

  it.each([
    [zip("password"), /protected by a password/u],
    [new File(["x"], "Notes.jex"), /Joplin.*as Markdown/u],
    [new File(["x"], "Notes.7z"), /unpack it/u],
  ])("that cannot be read name the cause: $1", async (file, cause) => {
    expect(JSON.stringify(detectSource(await readChosen([file])))).toMatch(cause);
  });
});

describe("sources", () => {
  it("Google Keep: tasks, tags, dates and the archive are kept, and deleted notes are reported", async () => {
    const { note, titles, remarks } = await imported(zip("google-keep"));
    expect(titles).toEqual(["Last year", "To buy"]);
    expect(note("To buy")).toMatchObject({
      body: "- [ ] Twine\n- [x] Gloves\n",
      tags: ["garden"],
      createdAt: "2024-05-17T14:05:00.000Z",
    });
    expect(note("Last year")).toMatchObject({ archived: true, body: "Too many courgettes\n" });
    expect(remarks).toEqual([
      "Keep/Complaint.html was deleted in Google Keep",
      "Keep/Complaint.json was deleted in Google Keep",
      "Keep/Labels.txt lists Google Keep's labels, which became tags",
    ]);
  });

  it("Google Keep: the Takeout's index is left out in any language", async () => {
    const { notes, files, remarks } = await imported(zip("keep-takeout"));
    expect(notes).toMatchObject([{ title: "Shed", files: [{ name: "roof.png" }] }]);
    expect(remarks).toContain("Archiv_Übersicht.html is the index of the Takeout");
    expect([...files.values()].join()).not.toContain("gardener@example.org");
  });

  it("Google Keep: attachments follow their note, also when it is deleted", async () => {
    const json = (isTrashed: boolean, filePath: string) =>
      JSON.stringify({
        isTrashed,
        title: "",
        textContent: "Seeds\n# 4",
        attachments: [{ filePath }],
      });
    const { notes, remarks } = await imported(
      await zipOf(
        "t.zip",
        ["1.json", json(false, "a.jpeg")],
        ["a.jpg", "x"],
        ["2.json", json(true, "b.png")],
        ["b.png", "x"],
        ["3.json", '{"isTrashed":'],
        ["3.html", "x"],
      ),
    );
    expect(notes).toMatchObject([
      { title: "Seeds", words: "Seeds# 4", files: [{ name: "a.jpg" }] },
    ]);
    expect(remarks.map((remark) => remark.split(" ")[0])).toEqual([
      "2.json",
      "b.png",
      "3.json",
      "3.html",
    ]);
  });

  it("a chat among notes is neither imported as a note nor named in the report", async () => {
    const { titles, files } = await imported(zip("notes-with-chat"));
    expect(titles).toEqual(["Compost", "North"]);
    expect([...files.values()].join()).not.toMatch(/Plot|gate/u);
  });

  it("a note whose name resembles a chat export is still imported as a note", async () => {
    const file = zip("notes-with-chat-like-name");
    expect(detectSource(await readChosen([file]))).toEqual({ kind: "notes" });
    expect((await imported(file)).titles).toEqual(["Mulch", "Rules for our WhatsApp group"]);
  });

  it("a file that an importer skips is reported", async () => {
    const { remarks } = await imported(new File(["<en-export></en-export>"], "Empty.enex"));
    expect(remarks).toEqual(["Empty.enex has nothing that Skein can import"]);
  });

  it("Notion: a database is a list of its rows’ pages", async () => {
    const { note, titles, remarks } = await imported(zip("notion-database"));
    expect([titles, remarks]).toEqual([["Kale", "Plot", "Radish", "Seeds"], []]);
    expect(note("Plot").attrs("noteLink")).toMatchObject([{ note: note("Seeds").id }]);
    expect(note("Seeds").body).toContain("```base");
    expect([note("Radish").parent, note("Kale").parent]).toEqual([
      note("Seeds").id,
      note("Seeds").id,
    ]);
    expect(note("Radish")).toMatchObject({
      words: 'Stock: 12\nCreated: March 2, 2019 9:00 AM\nTags: roots, quick\nNext to: "[[Kale]]"',
      tags: ["quick", "roots"],
    });
    expect(note("Radish").attrs("codeBlock")).toMatchObject([
      { targets: `${note("Kale").id} Kale` },
    ]);
  });

  // html.browser.test.ts and import.spec.ts convert it.
  it("Notion: outside a browser, the report says that HTML pages need a browser to be imported", async () => {
    const { titles, remarks } = await imported(zip("notion-html"));
    expect(titles).toEqual(["Plot", "Shed"]);
    expect(remarks[0]).toContain("only a browser can import");
  });

  it("TextBundle: notes are named after their bundles", async () => {
    const { note, titles, remarks } = await imported(zip("textbundle"));
    expect([titles, remarks]).toEqual([["Compost", "Mulch"], []]);
    expect(note("Mulch").attrs("noteLink")).toMatchObject([{ note: note("Compost").id }]);
  });

  it("TextBundle: a TextPack has its assets", async () => {
    const bundle = [
      ["text.md", "![](assets/a.pdf)"],
      ["info.json", "{}"],
      ["assets/a.pdf", "x"],
    ] as const;
    const { notes } = await imported(await zipOf("Leaf.textpack", ...bundle));
    expect(notes).toMatchObject([{ title: "Leaf", files: [{ name: "a.pdf" }] }]);
  });

  it("Logseq: tags, tasks, namespaced titles and block references are imported", async () => {
    const { note, titles } = await imported(zip("logseq"));
    const [north, anchor] = [note("plot/north"), "^11111111-2222-4333-8444-555555555555"];
    expect(titles).toEqual(["2024-03-05", "plot/north"]);
    expect(north).toMatchObject({
      tags: ["beds"],
      body: `- [ ] weed\n- Sandy here\n  ${anchor}\n`,
    });
    expect(note("2024-03-05").attrs("noteLink")).toMatchObject([
      { note: north.id },
      { note: north.id, anchor, label: "Sandy here" },
    ]);
  });
});
