/**
 * Importing notes from other programs: folders, archives and invalid input.
 * @module-tag slow
 */
import { tmpdir } from "node:os";
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { exportArchive } from "@skein/client/views/export/export-archive.ts";
import { exportSpace } from "@skein/client/runtime/export/export-space.ts";
import { readSpaceFile } from "@skein/client/model/export/space-file.ts";
import { importSpace } from "@skein/client/headless/import-space.ts";
import { NoArchive, readChosen } from "@skein/client/views/import/read-archive.ts";
import type { Vault } from "@skein/client/model/import/vault-file.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { eventually, type Person, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import type { ImportReport } from "@skein/client/runtime/api/transfer.ts";
import { decodeText } from "@skein/client/model/text/decode-text.ts";
import { cleanedPhoto, locatedPhoto, unsupportedVideo } from "../../support/located-media.ts";
import { zipFiles } from "../../support/zip.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

type Files = Readonly<Record<string, string | Uint8Array<ArrayBuffer>>>;

const vaultOf = (files: Files, name = "Vault"): Vault => ({
  name,
  files: Object.entries(files).map(([path, input]) => {
    const blob = new Blob([input]);
    return { path, size: blob.size, modifiedMs: 1_000, open: async () => blob };
  }),
  leftOut: [],
});

const options = {
  signal: new AbortController().signal,
  onProgress: () => {},
  fileBytesMax: 5_000_000,
};

async function imported(files: Files): Promise<Person & { readonly report: ImportReport }> {
  const [ana] = await together(world, "Ana");
  const { space } = ana;
  return { ...ana, report: await space.importNotes(vaultOf(files), options) };
}

/** The paths as a file listing would show them. */
function pathsIn(space: Space): readonly string[] {
  const tree = space.catalog.tree.get();
  const pathOf = (id: (typeof tree.notes)[number]["id"]): string => {
    const parent = tree.parentOf(id);
    return `${parent === undefined ? "" : `${pathOf(parent)}/`}${tree.get(id)?.title}`;
  };
  return tree.notes.map(({ id }) => pathOf(id)).toSorted();
}

async function xmlOf(space: Space, title: string): Promise<string> {
  const note = space.catalog.notes.get().find((each) => each.title === title);
  if (note === undefined) throw new Error(`no note ${title}`);
  const open = await space.notes.open(note.id);
  const xml = open.doc.getXmlFragment(open.fragment).toJSON();
  await open.close();
  return xml;
}

describe("an Obsidian vault", () => {
  it("is imported with folders, links, properties and images", async () => {
    const { space, report } = await imported({
      "Bees.md":
        "---\ntags: [Garden, Honey]\ncreated: 2020-02-03\naliases: [Hive]\nauthor: Ana\n---\n# Bees\n\nSee [[Wax]], [[Garden/Beds#Peas]] and [[Nowhere]].\n\nHere ![[comb.png|200]] it is. #hum",
      "Garden/Beds.md":
        "> [!faq]- Why?\n> Because [of wax](../Garden/Wax%20works.md)\n\n[a list](list.csv)",
      "Garden/Wax works.md": "[[Hive]]",
      "Garden/list.csv": "a,b",
      "Wax.md": "plain",
      "files/comb.png": "no picture",
      "files/letter.pdf": "words",
      ".obsidian/app.json": "{}",
    });
    expect(pathsIn(space)).toEqual([
      "Vault",
      "Vault/Bees",
      "Vault/Garden",
      "Vault/Garden/Beds",
      "Vault/Garden/Wax works",
      "Vault/Import report",
      "Vault/Wax",
      "Vault/files",
      "Vault/files/Files",
    ]);
    expect(report).toMatchObject({ notes: 4, files: 3 });
    expect(report.remarks.map(({ kind, of, words }) => [kind, of, words])).toEqual([
      ["left out", ".obsidian/app.json", "is in a hidden folder"],
      ["links", "Bees.md", "Nowhere"],
    ]);
    const idOf = (title: string) =>
      space.catalog.notes.get().find((each) => each.title === title)?.id;
    const bees = await xmlOf(space, "Bees");
    expect(bees).toContain("author: Ana");
    expect(bees).not.toContain("<heading");
    expect(bees).toContain(`<notelink note="${idOf("Wax")}" syntax="wiki" title="Wax">`);
    expect(bees).toContain(`<notelink anchor="Peas" note="${idOf("Beds")}"`);
    expect(bees).toContain("</notelink> and <source>[[Nowhere]]</source>.");
    expect(bees).toMatch(/<paragraph>Here<\/paragraph><file [^>]*name="comb.png"[^>]*><\/file>/u);
    expect(bees).toContain("<paragraph>it is. #hum</paragraph>");
    const beds = await xmlOf(space, "Beds");
    expect(beds).toMatch(
      /<callout kind="tip" marker="\[!faq\]- "><paragraph>Why\?<\/paragraph><paragraph>Because <notelink label="of wax"/u,
    );
    expect(beds).toMatch(/<file [^>]*caption="a list" [^>]*name="list.csv"/u);
    expect(await xmlOf(space, "Wax works")).toContain(`note="${idOf("Bees")}"`);
    const [note] = space.catalog.tree.get().notes.filter(({ title }) => title === "Bees");
    expect(note).toMatchObject({
      tags: ["garden", "honey", "hum"],
      createdMs: Date.UTC(2020, 1, 3),
    });
  });
});

describe("a Notion export", () => {
  it("is imported with nested pages and without ids in names", async () => {
    const [garden, beds] = ["0123456789abcdef0123456789abcdef", "fedcba9876543210fedcba9876543210"];
    const inner = await zipFiles([
      {
        name: `Garden ${garden}.md`,
        input: `# Garden: 2024\n\n<aside>\n💡 Dig\n\n</aside>\n\n[Beds](Garden%20${garden}/Beds%20${beds}.md)`,
      },
      {
        name: `Garden ${garden}/Beds ${beds}.md`,
        input: `# Beds\n\nBack to [it](https://www.notion.so/ana/Garden-${garden}?pvs=4)`,
      },
    ]);
    const outer = await zipFiles([{ name: "Export-1.zip", input: inner }]);
    const [{ space }] = await together(world, "Ana");
    const vault = await readChosen([new File([outer], "Export.zip")]);
    const report = await space.importNotes(vault, options);
    expect(report.remarks).toEqual([]);
    expect(pathsIn(space)).toEqual([
      "Export",
      "Export/Garden",
      "Export/Garden/Beds",
      "Export/Garden/Garden: 2024",
    ]);
    expect(await xmlOf(space, "Garden: 2024")).toMatch(
      /<callout kind="note"><paragraph>💡 Dig<\/paragraph><\/callout><paragraph><notelink [^>]*title="Beds"/u,
    );
    expect(await xmlOf(space, "Beds")).toContain('Back to <notelink label="it"');
  });
});

it("importing a space's export restores the same notes and folders", async () => {
  const before = {
    "Garden/Beds.md":
      "---\ntags: [bees]\ntemplate: true\ncreated: 2020-02-03\n---\n[[Wax]], ![[comb.txt]]",
    "Garden/Old/Wax.md": [
      "# Wax\n\n> [!tip]\n> [Beds](../Beds.md) > [[Wax]]",
      '&nbsp;\n\n<u>Melt</u> <mark style="background:pink">slowly</mark> ==at== 60°',
      '<table>\n<tr>\n<td colspan="2">\n\n- [ ] wick\n\n</td>\n</tr>\n</table>',
    ].join("\n\n"),
    "Garden/comb.txt.pdf": "nobody names it",
    "files/comb.txt": "words",
  };
  const { space, tab } = await imported({ ...before, "a: b/Beds.md": "another" });
  const { archive } = await exportArchive("Garden", (target) => space.exportTo(target, {}));
  const again = spaceOf(tab, await tab.app.createSpace("Again"));
  const report = await again.importNotes(await readChosen([new File([archive], "x.zip")]), options);
  expect(report.remarks.map(({ words }) => words)).toEqual([
    "was said in a channel",
    "has embedded notes, which became links",
  ]);
  const told = "Garden/notes/";
  const paths = pathsIn(again).filter((path) => path.startsWith(told));
  const expected = pathsIn(space).map((path) => told + path);
  // Characters that file systems forbid in names appear only in the title inside the file.
  expect(paths).toEqual(expected.map((path) => path.replace("a: b", "a b")).toSorted());
  const beds = again.catalog.tree
    .get()
    .notes.find(({ title, template }) => title === "Beds" && template);
  expect(beds).toMatchObject({ tags: ["bees"], createdMs: Date.UTC(2020, 1, 3) });
  const plain = (xml: string) => xml.replaceAll(/ (?:note|file)="[^"]*"/gu, "");
  const wax = plain(await xmlOf(again, "Wax"));
  expect(wax).toBe(plain(await xmlOf(space, "Wax")));
  expect(wax).toMatch(
    /<paragraph><\/paragraph>.*<highlight color="pink">.*<tablecell [^>]*colspan="2"/u,
  );
});

it("importing an export restores comments in place, authored by the importing user", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const wax = await ana.space.catalog.createNote("Wax");
  const note = await ana.space.notes.open(await ana.space.catalog.createNote("Plans"));
  const text = new Y.XmlText("Carrots and beans");
  const line = new Y.XmlElement("paragraph");
  line.insert(0, [text]);
  note.doc.getXmlFragment(note.fragment).push([line]);
  const position = (at: number, side: number) =>
    Y.encodeRelativePosition(Y.createRelativePositionFromTypeIndex(text, at, side));
  const place = { from: position(12, 0), to: position(17, -1), quote: "beans" };
  const hers = await ana.space.comments.open(note.id);
  await hers.add(`Why? See [Wax](note:${wax})`, place);
  await hers.add("Good", undefined);
  const his = await ben.space.comments.open(note.id);
  // Her comments are then on disk too, where the export reads them.
  const quotes = () => his.threads.get().map(({ mark }) => mark.place?.quote);
  await vi.waitFor(() => expect(quotes()).toEqual(["beans", undefined]), eventually);
  const [thread] = his.threads.get();
  if (thread === undefined) throw new Error("no thread");
  await his.answer(thread, "They keep");
  his.resolve(thread, true);
  await vi.waitFor(() => {
    const [first] = hers.threads.get();
    expect([first?.messages.length, first?.mark.isResolved]).toEqual([2, true]);
  }, eventually);

  const { archive } = await exportArchive("Garden", (target) => ana.space.exportTo(target, {}));
  const again = spaceOf(ana.tab, await ana.tab.app.createSpace("Again"));
  await again.importNotes(await readChosen([new File([archive], "x.zip")]), options);
  const idOf = (title: string) =>
    again.catalog.notes.get().find((each) => each.title === title)?.id;
  const plans = idOf("Plans");
  if (plans === undefined) throw new Error("no note");
  const comments = await again.comments.open(plans);
  await vi.waitFor(() => {
    const said = comments.threads.get().map(({ mark, messages }) => ({
      ...{ about: mark.place?.quote, isResolved: mark.isResolved },
      texts: messages.map((message) => message.text),
    }));
    expect(said).toEqual([
      {
        ...{ about: "beans", isResolved: true },
        texts: [`Why? See [Wax](note:${idOf("Wax")})`, "Ben: They keep"],
      },
      { about: undefined, isResolved: false, texts: ["Good"] },
    ]);
  }, eventually);
  const opened = await again.notes.open(plans);
  const [begun] = comments.threads.get();
  const mark = begun?.mark.place;
  const at = (encoded: Uint8Array | undefined) =>
    encoded &&
    Y.createAbsolutePositionFromRelativePosition(Y.decodeRelativePosition(encoded), opened.doc)
      ?.index;
  expect([at(mark?.from), at(mark?.to)]).toEqual([12, 17]);

  // A headless peer imports the same export as a whole space.
  const written = new Map<string, unknown>();
  await exportSpace(ana.space, {
    write: async (path, content) => void written.set(path, content),
  });
  const file = readSpaceFile(String(written.get("space.json")));
  if (typeof file === "string") throw new Error(file);
  const found = { file, folder: tmpdir() };
  const whole = await importSpace(ana.tab.app, found, { namesAuthors: false });
  const theirs = whole.catalog.notes.get().find(({ title }) => title === "Plans");
  const third = await whole.comments.open(theirs?.id ?? plans);
  await vi.waitFor(() => {
    const [first, second] = third.threads.get();
    expect(first?.mark).toMatchObject({ isResolved: true, place: { quote: "beans" } });
    expect(first?.messages.map((message) => message.text)).toContain("They keep");
    expect(second?.messages.map((message) => message.text)).toEqual(["Good"]);
  }, eventually);
  for (const each of [comments, third, his, hers]) each.close();
});

describe("malicious or corrupted input", () => {
  const latin = Uint8Array.of(0x63, 0x61, 0x66, 0xe9);
  // The encoding detector loads on the real event loop.
  beforeAll(() => decodeText(latin));

  it("is imported as far as possible, and the rest is reported", async () => {
    const { space, report } = await imported({
      "old.md": latin,
      "deep.md": `${"> ".repeat(60)}down`,
      "binary.md": Uint8Array.of(0, 1, 2, 0xff),
      "long.md": "word ".repeat(500_000),
      "front.md": "---\na: [\n---\nwords",
      "script.md": "<script>alert(1)</script>\n\n[x](javascript:alert(1)) ![[../../etc/passwd]]",
      "constructor.md": "[[__proto__]] > [!constructor]",
      "A.md": "one",
      "a.md": "two",
      "empty.md": "",
      "table.csv": "a,b",
    });
    const remarks = report.remarks.map(({ kind, of, words }) => `${kind}: ${of}: ${words}`);
    expect(remarks.toSorted()).toEqual([
      "kept: script.md: has HTML that Skein does not display",
      "letters: old.md: has bytes that are invalid in UTF-8, and was read as Windows-1252: look at letters with accents",
      "links: constructor.md: __proto__",
      "links: script.md: ../../etc/passwd",
      "long: binary.md: is no text, and came as a file",
      "long: deep.md: is nested too deeply for a note, and came as a file",
      "long: long.md: is too long for a note, and came as a file",
      "long: table.csv: came with notes, so it is an attachment: import it alone to get a list",
      "properties: front.md: has invalid YAML, kept as typed",
    ]);
    expect(await xmlOf(space, "old")).toContain("café");
    expect(await xmlOf(space, "deep")).toContain('name="deep.md"');
    expect(await xmlOf(space, "Files")).toMatch(/binary.md.*long.md/su);
    expect(await xmlOf(space, "front")).toContain("words");
    expect(await xmlOf(space, "script")).not.toContain("href");
    expect([await xmlOf(space, "A"), await xmlOf(space, "a")].join()).toMatch(/one.*two/u);
    expect(await xmlOf(space, "empty")).toBe("<paragraph></paragraph>");
  });

  it("cannot escape its archive or unpack beyond its declared size", async () => {
    const archive = await zipFiles([
      { name: "Notes/a.md", input: "words" },
      { name: "Notes/../../../etc/cron.md", input: "words" },
      { name: "Notes/C:\\b.md", input: "words" },
    ]);
    const vault = await readChosen([new File([archive], "x.zip")]);
    expect(vault.files.map(({ path }) => path)).toEqual(["a.md", "C:/b.md"]);
    expect(vault.leftOut).toEqual([
      { path: "Notes/../../../etc/cron.md", reason: "its name leads out of the archive" },
    ]);
    await expect(readChosen([new File(["no archive"], "x.zip")])).rejects.toThrow(NoArchive);
    const bytes = new Uint8Array(await archive.arrayBuffer());
    bytes[new TextDecoder("latin1").decode(bytes).indexOf("words")] = 0x78;
    const [damaged] = (await readChosen([new File([bytes], "x.zip")])).files;
    await expect(damaged?.open(options.signal)).rejects.toThrow("is damaged");
  });
});

it("stopping an import moves only its own notes to the trash", async () => {
  const [{ space }] = await together(world, "Ana");
  await space.catalog.createNote("Mine");
  const files = Object.fromEntries(Array.from({ length: 200 }, (_, at) => [`${at}.md`, "words"]));
  const quit = new AbortController();
  const onProgress = ({ done }: { readonly done: number }) => {
    if (done > 262) quit.abort(new Error("enough"));
  };
  const importing = space.importNotes(vaultOf(files), {
    ...options,
    onProgress,
    signal: quit.signal,
  });
  await expect(importing).rejects.toThrow("enough");
  await vi.waitFor(() => {
    const listed = space.catalog.notes.get().filter(({ trashed }) => !trashed);
    expect(listed.map(({ title }) => title)).toEqual(["Mine"]);
  }, eventually);
  expect(space.catalog.notes.get().length).toBeGreaterThan(60);
});

it("an import fails on a full disk instead of hanging", async () => {
  const [{ browser, space }] = await together(world, "Ana");
  browser.full = true;
  await expect(space.importNotes(vaultOf({ "a.md": "words" }), options)).rejects.toMatchObject({
    kind: "quota",
  });
  browser.full = false;
});

it("imported notes sync unchanged to other members", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  await ana.space.importNotes(vaultOf({ "a.md": "one [[b]]", "b/b.md": "*two*" }), options);
  await vi.waitFor(() => expect(pathsIn(ben.space)).toEqual(pathsIn(ana.space)), eventually);
  expect(await xmlOf(ben.space, "a")).toBe(await xmlOf(ana.space, "a"));
  // The importing device keeps editing under the same peer id.
  const [note] = ana.space.catalog.notes.get();
  const open = await ana.space.notes.open(note?.id ?? ("" as never));
  open.doc.getXmlFragment(open.fragment).insert(0, [new Y.XmlElement("horizontalRule")]);
  await open.close();
  expect(open.trouble.get()).toBeUndefined();
});

it("attachments of an export stay attachments, byte for byte", async () => {
  const texts = {
    "receipt.htm": "<center>Two</center>\r\n",
    "sizes.md": "* small\n",
    "terms.txt": "17/05/2024, 14:05 - Shop: Paid\n",
  };
  const [{ space, tab }] = await together(world, "Ana");
  const vault = vaultOf({ "Order.md": "![](receipt.htm) ![](sizes.md) ![](terms.txt)", ...texts });
  const files = vault.files.map((file) => ({ ...file, isAttachment: file.path in texts }));
  await space.importNotes({ ...vault, files }, options);
  const exported = async (from: typeof space) =>
    readChosen([
      new File(
        [(await exportArchive("Garden", (target) => from.exportTo(target, {}))).archive],
        "x.zip",
      ),
    ]);
  const again = spaceOf(tab, await tab.app.createSpace("Again"));
  expect(await again.importNotes(await exported(space), options)).toMatchObject({
    notes: 1,
    files: 3,
  });
  const back = (await exported(again)).files;
  for (const [name, text] of Object.entries(texts)) {
    const blob = await back
      .find(({ path }) => path === `files/notes/${name}`)
      ?.open(options.signal);
    expect(await blob?.text()).toBe(text);
  }
});

it("keeps hidden comments in private notes, and hands those of shared notes to the caller", async () => {
  const [{ space, tab }] = await together(world, "Ana");
  const code = "`%%a%%`\n\n```mermaid\n%% b\n%% c\n```";
  const text = `We offer 40. %%up to 55 [[Floor]] #weak%%\n\n${code}\n\n- one <!-- late\n- payer -->`;
  const { hidden } = await space.importNotes(vaultOf({ "Offer.md": text }), options);
  const comments = ["up to 55 [[Floor]] #weak", "late\n- payer"];
  expect(hidden).toEqual([{ path: "Offer.md", comments }]);
  const shared = (await xmlOf(space, "Offer")) + (await xmlOf(space, "Import report"));
  expect(shared).toMatch(/We offer 40.*%%a%%.*%% b\n%% c.*one.*has hidden comments/su);
  expect(shared + JSON.stringify(space.catalog.notes.get())).not.toMatch(/up to|Floor|weak|payer/u);

  const own = spaceOf(tab, await tab.app.conversations.onlyMe(space.tag));
  await own.importNotes(vaultOf({ "Offer.md": text }), options);
  expect(await xmlOf(own, "Offer")).toContain("up to 55");
});

describe("importing notes again", () => {
  const first = {
    "Beds/North.md": "![[plan.pdf]]",
    "Wax.md": "old",
    "plan.pdf": "1",
    "loose.pdf": "2",
    ".DS_Store": "x",
  };

  it("adds nothing if nothing changed, even after a note was renamed", async () => {
    const { space } = await imported(first);
    for (const { id, title } of space.catalog.notes.get())
      if (title === "Wax") await space.notes.rename(id, "Candles");
    const before = pathsIn(space);
    expect(await space.importNotes(vaultOf(first), options)).toMatchObject({
      notes: 0,
      files: 0,
      skipped: 4,
    });
    expect(pathsIn(space)).toEqual(before);
  });

  it("updates a changed note in place, again and again", async () => {
    const { space } = await imported(first);
    const before = pathsIn(space);
    for (const [text, notes] of [
      ["new", 1],
      ["new", 0],
      ["newer ![[loose.pdf]] #hive", 1],
    ] as const) {
      const report = await space.importNotes(vaultOf({ ...first, "Wax.md": text }), options);
      expect(report.notes).toBe(notes);
    }
    expect(pathsIn(space)).toEqual(before);
    expect(await xmlOf(space, "Wax")).toMatch(/^<paragraph>newer.*name="loose.pdf"/u);
    expect(space.catalog.notes.get().find(({ title }) => title === "Wax")?.tags).toEqual(["hive"]);
  });

  it("updates a single file's note, unless the texts are unrelated", async () => {
    const { space } = await imported({ "Plan.md": "Dig on Monday" });
    await space.importNotes(vaultOf({ "Plan.md": "Dig on Friday" }), options);
    expect(await xmlOf(space, "Plan")).toBe("<paragraph>Dig on Friday</paragraph>");
    await space.importNotes(vaultOf({ "Plan.md": "Sell the car" }), options);
    expect(pathsIn(space)).toEqual(["Plan", "Plan"]);
  });

  it("adds new notes and files, and notes that changed on both sides, to the same folders", async () => {
    const { space } = await imported(first);
    const wax = await space.notes.open(
      space.catalog.notes.get().find(({ title }) => title === "Wax")!.id,
    );
    wax.doc.getXmlFragment(wax.fragment).push([new Y.XmlElement("horizontalRule")]);
    await wax.close();
    const before = pathsIn(space);
    const later = { ...first, "Beds/South.md": "[[North]]", "Wax.md": "new", "loose.pdf": "3" };
    const report = await space.importNotes(vaultOf(later), options);
    expect(report).toMatchObject({ notes: 2, files: 1, skipped: 2 });
    expect(report.remarks.at(-1)).toMatchObject({ of: "Wax.md", kind: "changed" });
    const added = ["Beds/South", "Wax", "Files", "Import report"].map((path) => `Vault/${path}`);
    expect(pathsIn(space)).toEqual([...before, ...added].toSorted());
    expect(await xmlOf(space, "South")).toContain(
      `note="${space.catalog.notes.get().find(({ title }) => title === "North")?.id}"`,
    );
  });

  it("brings back notes that are in the trash", async () => {
    const { space, report } = await imported(first);
    if (report.top) await space.catalog.trashNote(report.top, true);
    expect(await space.importNotes(vaultOf(first), options)).toMatchObject({ notes: 2, files: 2 });
  });

  it("trashes only its own notes when it is stopped", async () => {
    const { space } = await imported(first);
    const quit = new AbortController();
    const vault = vaultOf({ ...first, "New.md": "new" });
    const open = async () => {
      quit.abort(new Error("enough"));
      return new Blob(["x"]);
    };
    const files = [...vault.files, { path: "last.pdf", size: 1, modifiedMs: undefined, open }];
    await expect(
      space.importNotes({ ...vault, files }, { ...options, signal: quit.signal }),
    ).rejects.toThrow("enough");
    const tree = space.catalog.tree.get();
    expect(tree.notes.filter(({ id }) => tree.is("trashed", id))).toMatchObject([{ title: "New" }]);
  });
});

it("imports photos without their location, recognises them later, and leaves out a video that would keep it", async () => {
  const files = {
    "Walk.md": "![[walk.jpg]]",
    "walk.jpg": locatedPhoto(),
    "loose.jpg": locatedPhoto(),
  };
  const { space, report } = await imported({ ...files, "old.avi": unsupportedVideo });
  expect(report.remarks).toMatchObject([{ kind: "left out", of: "old.avi" }]);
  const contents = async () => {
    const store = await space.files();
    const all: Buffer[] = [];
    for (const { file } of await store.largest(9))
      all.push(Buffer.from(await (await store.open(file.object, ""))!.arrayBuffer()));
    return all;
  };
  await expect.poll(contents).toEqual([cleanedPhoto, cleanedPhoto]);
  const again = vaultOf({ ...files, "new.jpg": locatedPhoto() });
  expect(await space.importNotes(again, { ...options, keepsLocation: true })).toMatchObject({
    files: 1,
  });
  await expect.poll(contents).toEqual([locatedPhoto(), cleanedPhoto, cleanedPhoto]);
});
