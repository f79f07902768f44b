/** Folders and files that are moved, copied, ignored or changed by other programs. */
import * as fs from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import {
  cleanedPhoto,
  locatedPhoto,
  trimmedVideo,
  unsupportedVideo,
} from "../../support/located-media.ts";
import { withFiles } from "../../support/synced-folder.ts";

it("restores the trashed notes and folders of a directory that is removed and then put back", async () => {
  const all = {
    "README.md": "Read me",
    "Trips/README.md": "Read me",
    "Trips/Packing.md": "boots",
    "Trips/Empty.md": "",
    "Trips/Alps/Route.md": "up",
  };
  const { sync, at, home, files, note, id, live, move } = await withFiles(all);
  const ids = ["Trips", "Alps"].map(id);
  fs.renameSync(at("Trips"), join(home, "Trips"));
  await sync();
  fs.cpSync(join(home, "Trips"), at("Trips"), { recursive: true });
  expect((await sync()).map((line) => line.split(":")[0])).toEqual(Array(4).fill("restore note"));
  expect([files(), note("Packing")?.parent, note("Route")?.parent]).toEqual([all, ...ids]);
  expect(ids.map((each) => live.catalog.tree.get().is("trashed", each))).toEqual([false, false]);

  // One file from a folder that a member trashed brings no other note back.
  await live.catalog.trashNote(id("Trips"), true);
  await sync();
  fs.mkdirSync(at("Trips"));
  move(".trash/Trips/Packing.md", "Trips/Packing.md");
  expect(await sync()).toEqual(["restore note: Trips/Packing.md"]);
  expect(files()).toEqual({ "README.md": "Read me", "Trips/Packing.md": "boots" });
});

it.for(["moved", "copied", "moved after 0.3.0", "copied before the original was synced"] as const)(
  "updates the files, without reverting any note, in a synced folder that was %s",
  async (how) => {
    const { space, live, sync, root, at, home, id, titles, write } = await withFiles({
      "Beds.md": "We dig the north bed in April.\n\nOld paragraph.\n",
      "Gone.md": "gone",
      "Old.md": "renamed",
      "Own.md": "first words\n",
    });
    const beds = "We dig the north bed in May.\n";
    await space.updateNote("Beds", beds, { overwrite: true });
    await space.trashNote("Gone");
    await live.notes.rename(id("Old"), "New");
    await space.createNote("Later", "later");
    const garden = join(home, "garden");
    if (how === "moved after 0.3.0") fs.rmSync(at(".skein/folder.json"));
    if (how.startsWith("moved")) fs.renameSync(root, garden);
    else fs.cpSync(root, garden, { recursive: true });
    const own = how.endsWith("synced") ? "other text\n" : "first words\n";
    if (how.endsWith("synced")) {
      write("Own.md", own);
      await sync();
    }
    expect(await sync({ root: garden })).toEqual([
      "create file: Later.md",
      "move file: Old.md -> New.md",
      "trash file: Gone.md",
      "update file: Beds.md",
      ...(how.endsWith("synced") ? ["update file: Own.md"] : []),
    ]);
    expect(await titles()).toEqual(["Beds", "Later", "New", "Own"]);
    expect([await space.readNote("Beds"), await space.readNote("Own")]).toEqual([beds, own]);
    expect(fs.readFileSync(join(garden, "Beds.md"), "utf8")).toBe(beds);
    if (how.startsWith("moved")) fs.renameSync(garden, root);
    expect((await sync()).filter((line) => line.includes(" note: "))).toEqual([]);
  },
);

it("keeps long and unusual file names when their notes move, also in a second synced folder", async () => {
  const long = "2031-05-04 Meeting with the allotment committee about the water supply part";
  const names = [`${long} 1`, `${long} 2`, "What now?"];
  const index = names.map((name) => `[[${name}]]\n`).join("\n");
  const { live, sync, paths, read, id, home } = await withFiles({
    ...Object.fromEntries(names.map((name) => [`${name}.md`, name])),
    "Index.md": index,
  });
  const old = await live.catalog.createFolder("Old");
  for (const name of names) await live.catalog.moveNote(id(name), old, "last");
  await sync();
  expect(paths()).toEqual(["Index.md", ...names.map((name) => `Old/${name}.md`)]);
  expect(read("Index.md")).toBe(index);
  await sync({ root: join(home, "second") });
  expect(fs.readdirSync(join(home, "second/Old")).sort()).toEqual([
    `${long} 1.md`,
    `${long} 2.md`,
    "What now?.md",
  ]);
});

it("updates the links to a file that gets another name because its own is taken", async () => {
  const { live, sync, files, id } = await withFiles({
    "Plan.md": "top",
    "Old/plan.md": "old",
    "Wiki.md": "[[Plan]]\n",
    "Index.md": "[the plan](Plan.md)\n",
  });
  await live.catalog.moveNote(id("Plan"), id("Old"), "last");
  await sync();
  expect(files()).toEqual({
    "Old/Plan 2.md": "top",
    "Old/plan.md": "old",
    "Wiki.md": "[[Plan 2|Plan]]\n",
    "Index.md": "[the plan](Old/Plan%202.md)\n",
  });
});

it("restores a file that was truncated to zero bytes, and backs up the text of one that is saved almost empty", async () => {
  const text = "First line\n\nSecond line\n\nThird line\n";
  const { space, sync, write, read } = await withFiles({ "N.md": text });
  write("N.md", "");
  expect(await sync()).toEqual(["keep changes that the save lacked: N.md", "update file: N.md"]);
  expect([read("N.md"), await space.readNote("N")]).toEqual([text, text]);
  write("N.md", "\n");
  expect(await sync()).toContain("keep overwritten text: .trash/overwritten/N.md");
  expect([read(".trash/overwritten/N.md"), await space.readNote("N")]).toEqual([text, "\n"]);
});

it("leaves backups, conflict copies and the paths in .skeinignore alone", async () => {
  const { space, live, sync, write, read, at, titles, id, paths } = await withFiles({
    "A.md": "a\n",
    "Drafts/B.md": "b\n",
    "A.sync-conflict-20310504-101500-ABCDEFG.md": "a",
    "A (conflicted copy 2031-05-04 101500).md": "a",
    "logseq/bak/pages/A/2031-05-04T18_00_00.000Z.Desktop.md": "a",
  });
  expect(await titles()).toEqual(["A", "B"]);
  write(".skeinignore", "/A.md\nDrafts/\n*.pdf\n!*(conflicted copy*\n");
  write("Drafts/B.md", "b mine\n");
  write("own.pdf", "own");
  write("C.md", "[own](own.pdf)");
  fs.rmSync(at("A.md"));
  await space.updateNote("B", "theirs b\n", { overwrite: true });
  await live.catalog.createNote("D", { parent: id("Drafts") });
  expect(await sync()).toEqual([
    "create note: A (conflicted copy 2031-05-04 101500).md",
    "create note: C.md",
    "ignore backup or conflict copy: A.sync-conflict-20310504-101500-ABCDEFG.md",
    "ignore backup or conflict copy: logseq/bak/",
  ]);
  expect(await titles()).toEqual(["A", "A (conflicted copy 2031-05-04 101500)", "B", "C", "D"]);
  write(".skeinignore", "/A.md\n");
  await sync();
  expect(read("Drafts/B.md")).toBe("theirs b mine\n");
  expect(paths()).toContain("Drafts/D.md");
});

it("ignores a name of git mergetool only for a new file beside its original", async () => {
  const { space, sync, write, titles, paths } = await withFiles({
    "KNOWLEDGE_BASE_2026.md": "a\n",
    "Plan.md": "b\n",
    "Plan_BASE_4711.md": "c\n",
  });
  expect(await titles()).toEqual(["KNOWLEDGE_BASE_2026", "Plan"]);
  await space.createNote("Plan_REMOTE_101", "d");
  await sync();
  expect(paths()).toContain("Plan_REMOTE_101.md");
  write("Plan_REMOTE_101.md", "d mine\n");
  expect(await sync()).toEqual([
    "ignore backup or conflict copy: Plan_BASE_4711.md",
    "update note: Plan_REMOTE_101.md",
  ]);
  write(".skeinignore", "!Plan_BASE_4711.md\n");
  expect(await sync()).toEqual(["create note: Plan_BASE_4711.md"]);
});

it("creates no note or folder for a file that is nested too deeply, and gives the limit", async () => {
  const { sync, write, live } = await withFiles({});
  const nested = (levels: number) =>
    Array.from({ length: levels }, (_, level) => `${"  ".repeat(level)}- step\n`).join("");
  write("Steps/Deep.md", nested(20));
  const refusal =
    "Steps/Deep.md: It is nested too deeply for a note, which can have 19 levels of lists or 38 of quotes.";
  expect([await sync({ isDryRun: true }), await sync()]).toEqual([[refusal], [refusal]]);
  expect(live.catalog.tree.get().notes).toEqual([]);
  write("Steps/Deep.md", nested(19));
  write("Quotes.md", `${">".repeat(38)} deep\n`);
  expect(await sync()).toEqual(["create note: Quotes.md", "create note: Steps/Deep.md"]);
  write("Steps/Deep.md", nested(20));
  expect(await sync()).toEqual([refusal]);
});

it("counts a file that iCloud has offloaded as present", async () => {
  const { space, sync, write, read, at } = await withFiles({ "Note.md": "a\n", "B.md": "b" });
  fs.renameSync(at("Note.md"), at(".Note.md.icloud"));
  await space.updateNote("Note", "a theirs\n", { overwrite: true });
  expect(await sync()).toEqual([]);
  fs.rmSync(at(".Note.md.icloud"));
  write("Note.md", "a\n");
  await sync();
  expect(read("Note.md")).toBe("a theirs\n");
});

it("downloads into an existing Attachments directory", async () => {
  const { sync, home } = await withFiles({ "A.md": "![[plan.txt]]\n", "plan.txt": "plan" });
  const root = join(home, "second");
  fs.mkdirSync(join(root, "Attachments"), { recursive: true });
  expect(await sync({ root })).toContain("download: Attachments/plan.txt");
  expect(await sync({ root })).toEqual([]);
});

it("keeps a file's mode, owner, group and extended attributes", async () => {
  const { space, live, sync, at, root } = await withFiles({ "A.md": "a\n" });
  const ownerOf = (path: string) => [fs.statSync(at(path)).uid, fs.statSync(at(path)).gid];
  if (process.getuid?.() === 0) {
    fs.chownSync(at("A.md"), 1234, 1235);
    fs.chownSync(root, 1236, 1237);
  }
  fs.chmodSync(at("A.md"), 0o640);
  const before = ownerOf("A.md");
  const xattr = process.platform === "win32" ? undefined : await import("@napi-rs/xattr");
  await xattr?.setAttribute(at("A.md"), "user.xdg.tags", "garden");
  await space.updateNote("A", "a theirs\n", { overwrite: true });
  await live.catalog.createNote("B", { parent: await live.catalog.createFolder("New") });
  await sync();
  expect([ownerOf("A.md"), fs.statSync(at("A.md")).mode & 0o777]).toEqual([before, 0o640]);
  const tags = await xattr?.getAttribute(at("A.md"), "user.xdg.tags");
  expect(tags?.toString()).toBe(xattr && "garden");
  expect([ownerOf("New"), ownerOf("New/B.md")]).toEqual([ownerOf(""), ownerOf("")]);
});

it("uploads no local file that another member referenced, even when merging an outdated save", async () => {
  const { space, sync, write } = await withFiles({ "A.md": "a\n", "own.txt": "own" });
  await space.updateNote("A", "a\n\n![[own.txt]]\n\ntheirs\n\nmore\n", { overwrite: true });
  await sync();
  write("A.md", "a mine\n\n![[own.txt]]\n");
  expect(await sync()).toEqual([
    "keep changes that the save lacked: A.md",
    "update file: A.md",
    "update note: A.md",
  ]);
});

it("deletes a permanently deleted note's downloaded files, unless they are edited or still used", async () => {
  const names = ["gone.csv", "edited.csv", "used.csv"];
  const author = await withFiles({
    "A.md": names.map((name) => `![[${name}]]\n`).join("\n"),
    "B.md": "![[used.csv]]\n",
    ...Object.fromEntries(names.map((name) => [name, name])),
  });
  const other = await author.another();
  await other.sync();
  const present = (root: string) => names.filter((name) => fs.existsSync(`${root}/${name}`));
  expect(present(other.root)).toEqual(names);
  await author.live.catalog.trashNote(author.id("A"), true);
  await other.sync();
  other.write("edited.csv", "mine");
  await author.live.deletion.request([author.id("A")]);
  await author.sync();
  expect(await other.sync()).toContain("delete file: gone.csv");
  expect([present(author.root), present(other.root)]).toEqual([names, names.slice(1)]);
});

it("deletes the copies of permanently deleted notes from the trash, except an edit that only the folder has", async () => {
  const names = ["Stays", "Trashed", "Work/Earlier", "Now", "Edited", "Obsidian"];
  const { sync, live, id, write, at } = await withFiles(
    Object.fromEntries(names.map((name) => [`${name}.md`, `About ${name}\n`])),
  );
  const trash = () => fs.readdirSync(at(".trash"), { recursive: true, encoding: "utf8" }).sort();
  const deleted = ["Earlier", "Now", "Edited", "Obsidian"].map(id);
  for (const title of ["Trashed", "Earlier"]) await live.catalog.trashNote(id(title), true);
  await sync();
  write(".trash/overwritten/Now.md", "About Now\n");
  write(".trash/Own.md", "Never synced\n");
  write("Edited.md", "About Edited, and more\n");
  fs.cpSync(at("Obsidian.md"), at(".trash/Obsidian 2.md"));
  for (const note of deleted) await live.catalog.trashNote(note, true);
  await live.deletion.request(deleted);
  expect(await sync()).toContain("delete file: .trash/Work/Earlier.md");
  expect(trash()).toEqual(["Edited.md", "Own.md", "Trashed.md"]);
});

it("uploads photos and videos without their location, and neither rewrites nor uploads the originals again", async () => {
  const text = "![](walk.jpg)\n\n![](walk.mp4)\n";
  const originals = { "A.md": text, "walk.jpg": locatedPhoto(), "walk.mp4": trimmedVideo };
  const { sync, write, at, files, another } = await withFiles(originals);
  const other = await another();
  await other.sync();
  expect(fs.readFileSync(other.at("walk.jpg"))).toEqual(cleanedPhoto);
  expect(other.read("walk.mp4").match(/<[a-z]+>|Mill Lane/g)).toEqual(["<red>"]);
  expect([await sync(), await other.sync()]).toEqual([[], []]);
  expect([fs.readFileSync(at("walk.jpg")), fs.readFileSync(at("walk.mp4"))]).toEqual([
    locatedPhoto(),
    trimmedVideo,
  ]);

  // A copy of the originals, as from git, is recognised.
  const copy = await another();
  for (const [path, bytes] of Object.entries(originals)) copy.write(path, bytes);
  expect([await copy.sync(), copy.files()]).toEqual([[], files()]);

  write("walk.jpg", locatedPhoto("Elsewhere"));
  write("old.avi", unsupportedVideo);
  write("A.md", `${text}\n![](old.avi)\n`);
  expect(await sync()).toEqual([
    expect.stringMatching(/^old.avi: A location cannot be removed.*--keep-location/),
    "update note: A.md",
  ]);
  expect(await sync({ keepsLocation: true })).toContain("upload: old.avi");
  await other.sync();
  expect(other.paths().filter((path) => path.endsWith(".avi"))).toHaveLength(1);
});

it("tells those who are going when a file or a program moves, trashes or restores their event", async () => {
  const { space, joined, sync, at, read, writeLater } = await withFiles({ "Plan.md": "Dig" });
  const start = new Date("2127-03-04T19:00Z");
  const event = { title: "Choir", start, zone: "UTC", repeat: "FREQ=WEEKLY", channel: "general" };
  const { id, card } = await space.createEvent(event);
  await space.react(card!, "1️⃣");
  await sync();
  await joined.updateNote(id, (text) => `${text}\nBring music\n`);
  await joined.updateNote(id, (text) => text.replace("T19", "T20"));
  await joined.trashNote(id);
  await joined.restoreNote(id);
  await sync();
  const path = "Events/Choir.md";
  const text = read(path);
  fs.rmSync(at(path));
  await sync();
  writeLater(path, text);
  await sync();
  writeLater(path, read(path).replace("03-04T20", "03-05T20"));
  await sync();
  const [, ...notices] = await space.messages("general");
  const told = (news: string, day: string): unknown => {
    const local = new Date(`2127-03-${day}T20:00Z`);
    const hour = `(${local.getHours()}|${local.getHours() % 12 || 12})`;
    return expect.stringMatching(
      `^Event ${news} · [^·]+ · [^:]*\\b${local.getDate()}\\b[^:]* 0?${hour}:.*\n@`,
    );
  };
  expect(notices.map((notice) => notice.text)).toEqual([
    ...["moved", "cancelled", "restored", "cancelled", "restored"].map((news) => told(news, "04")),
    told("moved", "05"),
  ]);
});
