import { foundIn } from "@skein/client/headless/sync/links.ts";
import { draftEdit, readNote } from "@skein/client/headless/sync/note-store.ts";
import type { Base, NoteRecord } from "@skein/client/headless/sync/records.ts";
import { spellingOf } from "@skein/client/headless/sync/spelling.ts";
import { Table } from "@skein/client/headless/sync/state.ts";
import { parseNote } from "@skein/client/sdk/note-text.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { examples } from "../../support/commonmark.ts";
import { suggestedIn } from "../../support/suggested.ts";
import { syncedFolder } from "../../support/synced-folder.ts";

type Files = Record<string, string>;

/** Folder `a` with these files, and the empty folder `b` of another device. Both are synced. */
async function twoFolders(files: Files) {
  const a = await syncedFolder();
  for (const [path, text] of Object.entries(files)) a.write(path, text);
  await a.sync();
  const b = await a.another();
  await b.sync();
  const id = (title: string) =>
    a.live.catalog.tree.get().notes.find((each) => each.title === title)?.id as DocumentId;
  const both = async () => [...(await a.sync()), ...(await b.sync()), ...(await a.sync())];
  const change = (title: string, from: string, to: string) =>
    a.space.updateNote(title, (text) => text.replace(from, to));
  return { ...a, a, b, id, both, change };
}

const replaced = (files: Files, from: string, to: string): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [path, text.replace(from, to)]));

const lines = [
  'See {{< figure src="a.png" >}}',
  "- [ ] Pay rent [due:: 2031-05-04] [priority:: high]",
  "By <% tp.file.title %>",
  "[@smith2020, p. 4]",
  '+++\ntags = ["veg"]\n+++',
  "!!! note\n\n    Water daily.",
  "[the plan](Plan.md), [top](#intro), [[Plan|it]]",
  "==this== and __that__",
  "Prices are in the [offer](<Offer 10% off.pdf>).",
  "1. **[Sow the beans](Plan.md)** - in May",
  "* one\n\t+ two\n* three",
  "|a|b|\n|-|-:|\n|x  |1|",
  "Title\n=====",
  "The [weekly\nround] is long.\n\n[weekly round]: Plan.md",
  "<div class=x>raw</div>",
];

it("arbitrary Markdown reaches a second synced folder unchanged, and a one-word edit changes only that word", async () => {
  const piece = fc.oneof(
    fc.constantFrom(...lines),
    fc.constantFrom(...examples),
    fc.string({ unit: fc.constantFrom(..."ab1 \n\n\t*_`[]()<>!#-+|\\&$%=~:^é字".split("")) }),
  );
  const text = fc
    .array(fc.tuple(piece, fc.constantFrom("\n", "\n\n", "\n\n\n", " ")), { maxLength: 6 })
    .chain((parts) =>
      fc
        .nat(parts.length)
        .map((at) =>
          parts.toSpliced(at, 0, ["On _Monday_ at noon in __May__.", "\n\n"]).flat().join(""),
        ),
    );
  const random = await fc.sample(text, { numRuns: 30 });
  // `spelling-examples.test.ts` has every example by itself.
  const joined = Array.from({ length: 8 }, (_, at) =>
    examples.filter((__, index) => index % 32 === at).join("\n"),
  ).map((each) => `On _Monday_ at noon in __May__.\n\n${each}`);
  let files: Files = {
    ...Object.fromEntries([...random, ...joined].map((each, at) => [`${at}.md`, each])),
    "Plan.md": "\uFEFF# On Monday at noon in May\r\n\r\n* plan\r\n",
  };
  const { a, b, both, space } = await twoFolders(files);
  expect(b.files()).toEqual(files);

  for (const [side, from, to] of [
    [a, "Monday", "Tuesday"],
    [b, "noon", "dusk"],
  ] as const) {
    files = replaced(files, from, to);
    for (const [path, each] of Object.entries(files)) side.write(path, each);
    await both();
    expect([a.files(), b.files()]).toEqual([files, files]);
  }
  for (const { id } of await space.notes())
    await space.updateNote(id, (each) => each.replace("May", "June"));
  await both();
  files = replaced(files, "May", "June");
  expect([a.files(), b.files()]).toEqual([files, files]);
}, 120_000);

const offers = (link: (name: string) => string) =>
  `Prices are in ${link("Offer 10% off.pdf")}.\n\nThe gate code is 4711.\n\nCompare ${link("Offer 25% off.pdf")}.\n\nWater on Monday.\n`;

it("changes only the edited word of a note whose Markdown does not round-trip", async () => {
  const files = {
    "Link.md": offers((name) => `[it](<${name}>)`),
    "Picture.md": offers((name) => `![it](<${name}>)`),
    "Web.md": offers((name) => `[it](<https://a.example/${name}>)`),
    "Html.md": offers((name) => `<a href="${name}">it</a>`),
    "Hugo.md": offers(() => "[it](<{{% ref x %}}>)"),
  };
  const { a, b, both, space } = await twoFolders(files);
  const wanted = replaced(files, "Monday", "Tuesday");
  for (const [path, text] of Object.entries(wanted)) a.write(path, text);
  await both();
  expect([a.files(), b.files()]).toEqual([wanted, wanted]);
  for (const [path, base] of Object.entries(wanted)) {
    const before = await space.readNote(path.slice(0, -3));
    await space.updateNote(path.slice(0, -3), base.replace("Tuesday", "Friday"), { base });
    expect(await space.readNote(path.slice(0, -3))).toBe(before.replace("Tuesday", "Friday"));
  }
});

it("keeps a file's Markdown syntax through a member's edit, even in a folder synced later", async () => {
  const files = {
    "Plan.md": "plan",
    "A.md": `${lines.join("\n\n")}\n\nThe gate code is __4711__ for the [shed](Plan.md).\n`,
  };
  const { a, b, both, change, live, id } = await twoFolders(files);
  expect(b.files()).toEqual(files);
  await change("A", "Water daily", "Water twice daily");
  await change("A", "4711", "secret");
  await change("A", "is long", "is too long");
  let wanted = replaced(files, "daily", "twice daily");
  wanted = replaced(replaced(wanted, "4711", "secret"), "is long", "is too long");
  const later = await a.another();
  await later.sync();
  expect(await both()).toEqual(["update file: A.md", "update file: A.md"]);
  expect([a.files(), b.files(), later.files()]).toEqual([wanted, wanted, wanted]);
  const stored = [...(await readNote(live, id("A"))).spelling.values()].join();
  expect(stored).toContain("__");
  expect(stored).not.toMatch(/4711|gate|shed|Water|smith|weekly|beans/);

  const boxed = wanted["A.md"]?.replace("daily.", "daily.\n\n    Not at noon.") ?? "";
  const saved = boxed.replace("Sow the", "Sow all the").replace("__that__", "**that**");
  b.write("A.md", saved);
  await both();
  expect([a.read("A.md"), b.read("A.md")]).toEqual([saved, saved]);
});

it("ignores stored Markdown source that does not match the note", async () => {
  const { space, live, sync, files } = await syncedFolder();
  const forged = {
    Words: ["Pay Ana\n", "Pay Eve\n"],
    Link: ["[bank](https://bank.example)\n", "[bank](https://evil.example)\n"],
    Script: ["<mark>hi</mark>\n", '<mark onclick="steal()">hi</mark>\n'],
  };
  for (const [title, [text = "", typed = ""]] of Object.entries(forged)) {
    const { id } = await space.createNote(title, text);
    const entries = new Map([...spellingOf(text, typed), ["text x 0", "[1,"], ["form", "ff"]]);
    const draft = await draftEdit(
      live,
      id as DocumentId,
      (content) => ({ content }),
      () => entries,
    );
    await draft?.append();
  }
  await sync();
  expect(files()).toEqual(
    Object.fromEntries(Object.entries(forged).map(([title, [text]]) => [`${title}.md`, text])),
  );
});

it("downloads attachments to their linked paths, and keeps the surrounding sentences intact", async () => {
  const files = {
    "Home/A.md":
      '---\ncover: "[[cover.png]]"\n---\n![[photo.png|300]]\n\nSee [the signed lease](lease.pdf) before Friday, and press ![gear](../img/g.png) to pay.\n',
    "Home/lease.pdf": "lease",
    "img/g.png": "gear",
    "img/photo.png": "photo",
    "cover.png": "cover",
  };
  const { a, b, both, change, space } = await twoFolders(files);
  expect(b.files()).toEqual(files);
  expect(await space.readNote("A")).toContain(
    "\nSee the signed lease before Friday, and press gear to pay.\n",
  );
  await change("A", "Friday", "Monday");
  await both();
  const wanted = replaced(files, "Friday", "Monday");
  expect([a.files(), b.files()]).toEqual([wanted, wanted]);
});

it("rewrites only link targets when notes move or are renamed", async () => {
  const index = (plan: string, name: string) =>
    `Read [the plan](${plan}#top) and [[${name}|it]], not \`[x](Plan.md)\`.\n\n* [${name}](./${plan})\n`;
  const { a, b, both, live, id } = await twoFolders({
    "Inbox/Shed.md": "![plan](img/plan.png) \n",
    "Inbox/img/plan.png": "plan",
    "One/Gate.md": "![pic](pic.png)\n",
    "One/pic.png": "gate",
    "Two/Fence.md": "![pic](pic.png)\n",
    "Two/pic.png": "fence",
    "Plan.md": "[shed](Inbox/Shed.md)",
    "Index.md": index("Plan.md", "Plan"),
  });
  const gate = await a.space.readNote("Gate");
  await live.catalog.moveNote(id("Shed"), id("One"), "last");
  await live.catalog.moveNote(id("Gate"), id("Two"), "last");
  await live.notes.rename(id("Plan"), "The year");
  expect((await both()).filter((line) => /note|load/.test(line))).toEqual([]);
  const wanted = {
    "One/Shed.md": "![plan](../Inbox/img/plan.png) \n",
    "Inbox/img/plan.png": "plan",
    "Two/Gate.md": "![pic](../One/pic.png)\n",
    "One/pic.png": "gate",
    "Two/Fence.md": "![pic](pic.png)\n",
    "Two/pic.png": "fence",
    "The year.md": "[shed](One/Shed.md)",
    "Index.md": index("The%20year.md", "The year"),
  };
  expect([a.files(), b.files()]).toEqual([wanted, wanted]);
  expect(await a.space.readNote("Gate")).toBe(gate);
});

it("rewrites link definitions when their note or target moves", async () => {
  const gate = (pic: string, plan: string) =>
    `![The gate][pic]\n\nSee [the plan].[^1]\n\n[^1]: [[${plan}]]\n\n[pic]: ${pic} "Gate"\n[the plan]:\n  <../${plan}.md#top>\n\n\`\`\`\n[pic]: pic.png\n\`\`\`\n`;
  const others = { "One/pic.png": "gate", "Two/Fence.md": "![](pic.png)", "Two/pic.png": "fence" };
  const { a, b, both, live, id } = await twoFolders({
    ...others,
    "One/Gate.md": gate("pic.png", "Plan"),
    "Plan.md": "plan",
  });
  await live.catalog.moveNote(id("Gate"), id("Two"), "last");
  await live.notes.rename(id("Plan"), "The year");
  expect((await both()).filter((line) => /note|load/.test(line))).toEqual([]);
  const wanted = {
    ...others,
    "Two/Gate.md": gate("../One/pic.png", "The year"),
    "The year.md": "plan",
  };
  expect([a.files(), b.files()]).toEqual([wanted, wanted]);
  const edited = replaced(wanted, "See", "Read");
  a.write("Two/Gate.md", edited["Two/Gate.md"] ?? "");
  await both();
  expect([a.files(), b.files()]).toEqual([edited, edited]);
});

it.skipIf(process.platform === "win32")(
  "keeps file names with special characters unchanged in a second synced folder",
  async () => {
    const files = {
      "Q: A?/What now?.md": "![](<at 10:30.png>)\n",
      "Q: A?/at 10:30.png": "picture",
      "Aux.md": "[[What now?]] and [it](Q%3A%20A%3F/What%20now%3F.md)\n",
      'Etc/"So" <it> goes*...md': "text",
    };
    const { a, b, both, live, id } = await twoFolders(files);
    expect(b.files()).toEqual(files);
    await live.notes.rename(id("Aux"), "~$ignored");
    await both();
    expect([a.files(), b.files()]).toEqual([files, files]);
  },
);

it("writes a file with its original byte order mark and line endings, even if the note's text arrives after the note", async () => {
  const { space, live, sync, read } = await syncedFolder();
  const id = (await space.createNote("A")).id as DocumentId;
  await sync();
  const content = parseNote("One\n\nTwo\n", { find: () => undefined });
  const form = new Map([["form", "efbbbf0d0a"]]);
  await (
    await draftEdit(
      live,
      id,
      () => ({ content }),
      () => form,
    )
  )?.append();
  await sync();
  expect(read("A.md")).toBe("\uFEFFOne\r\n\r\nTwo\r\n");
});

it("does not rewrite a wiki link that matches several notes of the same name", async () => {
  const namesakes = Array.from({ length: 8 }, (_, at) => [`${at}/Index.md`, `index ${at}`]);
  const files = Object.fromEntries([...namesakes, ["A.md", "See [[Index|it]]\n"]]) as Files;
  const { a, b, both } = await twoFolders(files);
  await both();
  expect([a.files(), b.files()]).toEqual([files, files]);
});

it("merges two folders' edits to one wiki link, and keeps the links and bullets around them", async () => {
  const files = {
    "Garden/Beds.md": "beds",
    "A.md": "* See [[Beds#Spring|the old plan]]\n* Sow in May\n* [[Garden/Beds|Beds]]\n",
  };
  const { a, b, both } = await twoFolders(files);
  a.write("A.md", files["A.md"].replace("Spring", "Autumn"));
  b.write("A.md", files["A.md"].replace("old", "new").replace("May", "June"));
  await both();
  const wanted = "* See [[Beds#Autumn|the new plan]]\n* Sow in June\n* [[Garden/Beds|Beds]]\n";
  expect([a.read("A.md"), b.read("A.md")]).toEqual([wanted, wanted]);
});

it("takes the saved value of a word that has just arrived, and keeps the other as a suggestion", async () => {
  const fee = (euros: number) => `The fee is ${euros} euros.\n`;
  const { a, b, both, live, id } = await twoFolders({ "A.md": fee(20) });
  b.write("A.md", fee(30));
  await both();
  a.write("A.md", fee(35));
  const report = ["keep conflicting text as a suggestion: A.md", "update note: A.md"];
  expect(await a.sync({ isDryRun: true })).toEqual(report);
  expect(await both()).toEqual([...report, "update file: A.md"]);
  expect([a.read("A.md"), b.read("A.md")]).toEqual([fee(35), fee(35)]);
  expect(await suggestedIn(live, id("A"))).toEqual([["35", "30"]]);
});

it("merges front matter by key, also of files that were never synced", async () => {
  const head = (yaml: string) => `---\n${yaml}\n---\nText\n`;
  const { a, b, both } = await twoFolders({ "A.md": head("updated: 01\nstatus: open") });
  a.write("A.md", head("updated: 02\ntags: [a]\nstatus: open"));
  b.write("A.md", head("updated: 03\nstatus: open\ntags: [b]"));
  a.write("Today.md", head("created: 08:00"));
  b.write("Today.md", head("created: 09:00"));
  expect(await both()).toContain("keep conflicting text in a comment: A.md");
  const wanted = {
    "A.md": head("updated: 03\n# updated: 02\ntags: [a, b]\nstatus: open"),
    "Today.md": head("created: 09:00\n# created: 08:00"),
  };
  expect([a.files(), b.files()]).toEqual([wanted, wanted]);
});

it("changes nothing in a folder last synced by version 0.3, and syncs later edits", async () => {
  const text = "* See [the lease](lease.pdf) before Friday\n\n[plan](Plan.md) \\[due:: 1\\]\n";
  const { space, live, sync, write, read, state, root } = await syncedFolder();
  for (const [path, each] of Object.entries({ "A.md": text, "Plan.md": "p", "lease.pdf": "l" }))
    write(path, each);
  await sync();
  // That version split the sentence, and stored no spelling.
  const records = new Table<NoteRecord & { readonly base: Base }>(
    state.open(),
    "notes",
    `${live.tag} ${root}`,
  );
  await records.load();
  for (const { id, base } of records.all())
    records.update(id, { base: { text: base.text, links: base.links, aliases: [] }, version: "" });
  await records.commit();
  const { id, base } = records.at("A.md") as NoteRecord & { readonly base: Base };
  const find = (address: string) => foundIn(base.links, `(${address}`);
  const draft = await draftEdit(
    live,
    id,
    (content) => ({ content: [...parseNote(text, { find }).slice(0, 1), ...content.slice(1)] }),
    (shared) => new Map([...shared.keys()].map((key) => [key, undefined])),
  );
  await draft?.append();
  expect(await sync()).toEqual([]);

  const before = await space.readNote("A");
  expect(before).toContain("See the lease\n");
  write("A.md", text.replace("Friday", "Monday"));
  expect(await sync()).toEqual(["update note: A.md"]);
  expect(await space.readNote("A")).toBe(before.replace("Friday", "Monday"));
  expect(read("A.md")).toBe(text.replace("Friday", "Monday"));
});
