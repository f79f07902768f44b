import * as fs from "node:fs";
import { join } from "node:path";
import { Disk } from "@skein/client/headless/sync/disk.ts";
import { draftEdit } from "@skein/client/headless/sync/note-store.ts";
import { titlesTo } from "@skein/client/headless/sync/observe.ts";
import { finishUpkeep } from "@skein/client/engine/core/upkeep.ts";
import { readThreads } from "@skein/client/runtime/export/comments.ts";
import { openSkein } from "@skein/client/sdk/index.ts";
import { runtimeOf, spaceFacade } from "@skein/client/sdk/space.ts";
import { expect, it, onTestFinished, vi } from "vitest";
import { recoverableOnDevice } from "../../support/recoverable.ts";
import { deliver, folderOn, syncedFolder, withFiles } from "../../support/synced-folder.ts";

it("merges both ways, keeps the file's own syntax, and previews without changing anything", async () => {
  const plan =
    "\uFEFF---\r\ntags: [wood]\r\n---\r\n* _oak_ {{x}} [[Later]]\r\n* glue [see](../Tools.md) [[kit]]\r\n";
  const { space, sync, read, write, files, note, id } = await withFiles({
    "Work/Plan.md": plan,
    "Tools.md": "---\naliases: [kit]\n---\nsaw",
  });
  expect(read("Work/Plan.md")).toBe(plan);
  expect(note("Plan")).toMatchObject({ parent: id("Work"), tags: ["wood"] });
  expect((await space.readNote("Plan")).split(`note:${id("Tools")}`)).toHaveLength(3);

  await space.updateNote("Plan", (text) =>
    text.replace("oak", "ash").replace("]\n---", "]\nby: Ana\n---"),
  );
  await space.createNote("Index", `[Plan](note:${id("Plan")})`);
  const mine = plan.replace("wood", "shed").replace("glue", "wax");
  write("Work/Plan.md", mine);
  write("Later.md", "soon");
  const before = [files(), await space.notes(), await space.readNote("Plan")];
  const preview = await sync({ isDryRun: true });
  expect([files(), await space.notes(), await space.readNote("Plan")]).toEqual(before);
  expect(preview).toEqual([
    "create file: Index.md",
    "create note: Later.md",
    "update file: Work/Plan.md",
    "update note: Work/Plan.md",
  ]);
  expect(await sync()).toEqual(preview);
  expect(read("Work/Plan.md")).toBe(
    mine.replace("oak", "ash").replace("]\r\n---", "]\r\nby: Ana\r\n---"),
  );
  expect(read("Index.md")).toBe("[[Plan]]\n");
  expect(await space.readNote("Plan")).toContain(`note:${id("Later")}`);
  expect(note("Plan")?.tags).toEqual(["shed"]);
  expect(await sync()).toEqual([]);
});

it("files that differ only in encoding, line endings or whitespace give the same note, and are not rewritten", async () => {
  const text = "---\nby: Zoë\n---\n\n# Café\n\n- [ ] one\n  - two\n";
  const variants = {
    "lf.md": text,
    "crlf.md": text.replaceAll("\n", "\r\n"),
    "cr.md": text.replaceAll("\n", "\r"),
    "bom.MD": `\uFEFF${text}`,
    "utf16.md": Buffer.from(`\uFEFF${text}`, "utf16le"),
    "unended.md": text.trim(),
    "padded.md": `\n${text}\n\n`,
    "tabs.md": text.replace("  -", "\t-"),
    "nbsp.md": text.replaceAll(" ", "\u00A0"),
  };
  const { space, sync, at } = await withFiles({
    ...variants,
    "latin.md": Buffer.from(text, "latin1"),
  });
  for (const path of Object.keys(variants)) {
    expect(await space.readNote(path.slice(0, -3))).toBe(text);
    expect(fs.statSync(at(path)).mtimeMs).toBe(1e12);
  }
  expect(await sync()).toEqual(["latin.md: It is not UTF-8 or UTF-16 text. Save it as UTF-8."]);
});

it("syncs renames and moves in both directions without creating new notes", async () => {
  const { live, sync, write, files, at, move, note, id } = await withFiles({
    "A.md": "a",
    "B.md": "b",
    "Old/C.md": "see [[D]]",
    "D.md": "one two three",
  });
  const ids = ["A", "B", "C", "D"].map(id);
  move("A.md", "swap");
  move("B.md", "A.md");
  move("swap", "B.md");
  move("Old", "New");
  write("New/E.md", "one two three four");
  fs.rmSync(at("D.md"));
  await live.notes.rename(id("C"), "F");
  await sync();
  expect(["B", "A", "F", "E"].map(id)).toEqual(ids);
  expect([note("F")?.parent, note("Old")?.trashed]).toEqual([id("New"), true]);
  await Promise.all([
    live.notes.rename(id("A"), "B"),
    live.notes.rename(id("B"), "A"),
    live.notes.rename(id("New"), "Newer"),
  ]);
  await sync();
  expect(files()).toEqual({
    "A.md": "a",
    "B.md": "b",
    "Newer/F.md": "see [[E]]",
    "Newer/E.md": "one two three four",
  });
  expect(await sync()).toEqual([]);
});

it("gives every note a safe, unique file name, and ignores hidden folders and symbolic links", async () => {
  const { space, live, sync, home, at, root, titles } = await withFiles({
    "Why?.md": "a",
    "Linked.md": "![](../outside/Other.md) ![[Out/Other.md]]",
    ".obsidian/x.md": "x",
    "Skein private/y.md": "y",
  });
  const outside = join(home, "outside");
  fs.mkdirSync(outside);
  fs.writeFileSync(join(outside, "Other.md"), "other");
  fs.symlinkSync(outside, at("Out"));
  fs.rmSync(at("Linked.md"));
  fs.symlinkSync(join(outside, "Other.md"), at("Linked.md"));
  await space.updateNote("Linked", "changed", { overwrite: true });
  const names = ["Plan", "Plan", "plan", "CON", "../up", "a:b.", ".git"];
  for (const name of names) await space.createNote(name, name);
  await live.catalog.createNote("In", { parent: await live.catalog.createFolder("Out") });
  await sync();
  expect([...new Disk(root).list().files.keys()].sort()).toEqual([
    "CON.md",
    "Out 2/In.md",
    "Plan 2.md",
    "Plan.md",
    "Why?.md",
    "a:b..md",
    "git.md",
    "plan 3.md",
    "up.md",
  ]);
  expect(await sync()).toEqual([]);
  expect(await titles()).toEqual([...names, "Why?", "Linked", "In"].sort());
  expect(
    fs.readdirSync(outside).map((name) => fs.readFileSync(join(outside, name), "utf8")),
  ).toEqual(["other"]);
});

it("syncs deletions both ways, and keeps a note that was edited concurrently", async () => {
  const { space, live, sync, write, read, files, at, id, titles, move } = await withFiles(
    Object.fromEntries(["A", "B", "C", "D", "E"].map((name) => [`${name}.md`, name])),
  );
  await live.catalog.createNote("Child", { parent: id("A") });
  await sync();
  for (const name of ["A", "C", "E"]) fs.rmSync(at(`${name}.md`));
  for (const name of ["B", "D"]) await live.catalog.trashNote(id(name), true);
  await space.updateNote("C", "C edited", { overwrite: true });
  write("D.md", "D edited");
  await sync();
  expect(await titles()).toEqual(["C", "Child", "D"]);
  expect(files()).toEqual({ "A/Child.md": "\n", "C.md": "C edited\n", "D.md": "D edited" });
  expect(read(".trash/B.md")).toBe("B");

  // An edit that was made offline reaches the trashed note.
  await (
    await draftEdit(live, id("E"), (content) => ({ content: [...content, ...content] }))
  )?.append();
  move(".trash/B.md", "B.md");
  await live.catalog.trashNote(id("C"), true);
  await live.deletion.request([id("C")]);
  expect(await sync()).toEqual([
    "create file: E.md",
    "delete file: .trash/C.md",
    "restore note: B.md",
    "restore note: E.md",
    "trash file: C.md",
  ]);
  expect(await sync()).toEqual([]);
});

it("restores a note that was trashed before the file's edit could be sent", async () => {
  const { live, joined, sync, write, id } = await withFiles({ "A.md": "a" });
  const { sent } = runtimeOf(joined).space.core;
  const unconfirmed = vi.spyOn(sent, "get").mockReturnValue(sent.get());
  write("A.md", "edited");
  await sync({ isConfirmed: false }).finally(() => unconfirmed.mockRestore());
  await live.catalog.trashNote(id("A"), true);
  expect(await sync()).toEqual(["restore note: A.md"]);
});

it("an edited file survives its note being trashed only if the trashing device had not seen the edit", async () => {
  const { space, sync, write, files, id, home, live, joined } = await withFiles({
    "A.md": "a",
    "Old/B.md": "b",
    "Old/C.md": "c",
  });
  const laptop = await openSkein({ data: join(home, "laptop"), relayOnly: true });
  onTestFinished(() => laptop.close());
  await deliver(joined, await laptop.join(await space.invite()));
  const { app, space: offline } = runtimeOf(laptop.space());
  await app.setOffline(true);
  await expect
    .poll(() => offline.sync.get().network.kind, { timeout: 30_000 })
    .not.toBe("connected");
  write("A.md", "a edited");
  write("Old/B.md", "b edited");
  await sync();

  // Later than the edits, both by the clock and in Lamport time.
  const other = id("C");
  for (let count = 0; count < 20; count++) await offline.notes.rename(other, `C${count}`);
  for (const title of ["A", "Old"]) await offline.catalog.trashNote(id(title), true);
  await app.setOffline(false);
  await deliver(laptop.space(), space);
  await deliver(laptop.space(), joined);
  await sync();
  expect(files()).toEqual({ "A.md": "a edited", "B.md": "b edited" });

  // The laptop's trashing depends on this edit only through the owner's entry.
  write("A.md", "a again");
  await sync();
  await live.catalog.trashNote(id("B"), true);
  await deliver(space, laptop.space());
  await laptop.space().trashNote("A");
  await deliver(laptop.space(), joined);
  expect(await sync()).toEqual(["trash file: A.md", "trash file: B.md"]);
});

it("keeps a copy of others' text that a save removes", async () => {
  const { space, sync, write, read } = await withFiles({ "Work/A.md": "one two\n" });
  const long = "the second line is too long for two people to type by chance";
  for (const line of ["first", long]) {
    await space.updateNote("A", (text) => `${text}\n${line}\n`);
    await sync();
  }
  write("Work/A.md", `one two mine\n\n${long}\n`);
  const report = ["keep overwritten text: .trash/overwritten/Work/A.md", "update note: Work/A.md"];
  expect(await sync({ isDryRun: true })).toEqual(report);
  expect(await sync()).toEqual(report);
  expect(read(".trash/overwritten/Work/A.md")).toBe(`one two\n\nfirst\n\n${long}\n`);
  expect(await space.readNote("A")).toBe(`one two mine\n\n${long}\n`);

  const third = "a third line also shows that this editor has loaded the file";
  await space.updateNote("A", (text) => `${text}\n${third}\n`);
  await sync();
  write("Work/A.md", `one\n\n${third}\n`);
  expect(await sync()).toEqual(["update note: Work/A.md"]);
  expect(await space.readNote("A")).toBe(`one\n\n${third}\n`);
});

it("keeps a link's label when its line changes, also after the target is trashed", async () => {
  const { space, live, sync, read, write, id } = await withFiles({
    "A.md": "x\r\n\r\nsee [this](B.md#top)\n",
    "B.md": "b",
  });
  await space.updateNote("A", (text) => text.replace("see", "read"));
  await live.catalog.trashNote(id("B"), true);
  await sync();
  expect(read("A.md")).toBe("x\r\n\r\nread [this](B.md#top)\n");
  write("A.md", "read [this](B.md#top) first");
  expect(await sync()).toEqual(["update note: A.md"]);
  expect(await space.readNote("A")).toBe(`read [this](note:${id("B")}#top) first\n`);
});

it("moves an edited file to the trash, keeping the edit, if its note was made private meanwhile", async () => {
  const { space, live, sync, write, read, id } = await withFiles({ "A.md": "a" });
  const { app } = runtimeOf(space);
  await (await app.sharing.open(live.tag, id("A"))).move(await app.conversations.onlyMe(live.tag));
  write("A.md", "a edited");
  expect(await sync()).toEqual(["trash file: A.md", "update note: A.md"]);
  expect(read(".trash/A.md")).toBe("a edited");
});

it("moves the notes of files that are put in a private directory, and has their originals erased", async () => {
  const pay = "* plums\n* see [[Kept]]\n\n![](chart.txt)\n";
  const { joined, live, state, at, move, write, command, id, sync } = await withFiles({
    "Kept.md": "stays\n",
    "Work/Pay.md": pay,
    "Work/chart.txt": "figures",
    "Plan.md": "figs\n",
    "Diary.md": "quinces in late October\n",
    "Old.md": "pears\n",
  });
  const { app, space, life } = runtimeOf(joined);
  const own = app.space(await app.conversations.onlyMe(space.tag)) as typeof space;
  const comments = await space.comments.open(id("Pay"));
  await comments.add("medlars", undefined);
  comments.close();

  // While the command watches, the private directory notices the move first.
  const directory = "Skein private/Only me";
  const onlyMe = spaceFacade(app, own, life);
  const mine = folderOn(onlyMe, at(directory), state, [onlyMe]);
  fs.mkdirSync(mine.at("Money"), { recursive: true });
  move("Work/Pay.md", `${directory}/Money/Wages.md`);
  await mine.sync();
  expect(await sync()).toEqual([]);
  const wages = own.catalog.notes.get().find(({ title }) => title === "Wages")!;
  expect(titlesTo(own.catalog.tree.get(), wages.id)).toEqual(["Money", "Wages"]);
  const threads = [...(await readThreads(own.core, wages.id)).values()].flat();
  expect(threads).toMatchObject([{ text: expect.stringContaining("medlars") as unknown }]);

  // A single run trashes the note first.
  move("Plan.md", `${directory}/Ideas.md`);
  for (const path of ["Diary.md", "Old.md"]) fs.rmSync(at(path));
  write(`${directory}/Diary.md`, "quinces in late November\n");
  await (await command(["notes", "--once", "--private"])).output();
  const readable = async () =>
    new Set((await recoverableOnDevice(live.core)).match(/plums|figs|quinces|medlars|pears/gu));
  await expect.poll(readable, { timeout: 20_000 }).toEqual(new Set(["pears"]));
  expect(mine.files()).toEqual({
    "Money/Wages.md": pay.replace("chart", "../attachments/chart"),
    "attachments/chart.txt": "figures",
    "Ideas.md": "figs\n",
    "Diary.md": "quinces in late November\n",
  });
}, 60_000);

it("refuses to sync an emptied or missing folder, and restores its files on request", async () => {
  const { sync, at, root, files, titles } = await withFiles({ "A.md": "a\n" });
  fs.rmSync(at("A.md"));
  await expect(sync()).rejects.toThrow("has no notes any more. Nothing was deleted.");
  fs.rmSync(root, { recursive: true });
  await expect(sync()).rejects.toThrow("is missing. Nothing was deleted.");
  await sync({ restores: true });
  expect([files(), await titles()]).toEqual([{ "A.md": "a\n" }, ["A"]]);
});

it("merges the text of a file and a note of the same name that were never synced", async () => {
  const { space, sync, write, files } = await syncedFolder();
  await space.createNote("Today", "# Log\n\n- shared\n- theirs\n");
  write("Today.md", "# Log\n* shared\n* mine\n");
  await sync();
  expect(files()).toEqual({ "Today.md": "# Log\n* shared\n* theirs\n* mine\n" });
  expect(await space.readNote("Today")).toBe("# Log\n\n- shared\n- theirs\n- mine\n");
});

it("does not overwrite a file that a read-only member edited, and reports that the edit cannot be sent", async () => {
  const { space, sync, write, read } = await syncedFolder("reader");
  await space.createNote("A", "a");
  await sync();
  write("A.md", "mine");
  await space.updateNote("A", "theirs", { overwrite: true });
  expect(await sync()).toEqual(['A.md: This device cannot write in "Workshop".']);
  expect(read("A.md")).toBe("mine");
});

it("on a read-only device, trashes the files of notes rejected after their author's demotion, unless edited locally", async () => {
  const { space, joined, live, home, sync, write, read, files } = await syncedFolder("reader");
  const [{ app }, { core }] = [runtimeOf(space), runtimeOf(joined).space];
  const poll = <Value>(get: () => Value) => expect.poll(get, { timeout: 30_000 });
  const laptop = await openSkein({ data: join(home, "laptop"), relayOnly: true });
  onTestFinished(() => laptop.close());
  const editor = await laptop.join(await space.invite());
  await editor.createNote("Early", "early");
  await deliver(editor, space);
  await deliver(space, joined);
  await app.setOffline(true);
  await poll(() => live.sync.get().network.kind).not.toBe("connected");
  for (const title of ["Late", "Edited"]) await editor.createNote(title, "late");
  await deliver(editor, joined);
  await sync();
  write("Edited.md", "mine\n");
  await live.setRole(runtimeOf(editor).space.core.me, "reader");
  await app.setOffline(false);
  await deliver(space, joined);

  // The command prints a repeated problem once.
  const printed = async () => [...new Set(await sync())];
  // These start while the device has applied nothing.
  const during = new Promise((done) => {
    core.onAnew.on(() => done(Promise.all([joined.readNote("Early"), printed()])));
  });
  await finishUpkeep(core);
  expect(await during).toEqual([
    "early\n",
    ['Edited.md: This device cannot write in "Workshop".', "trash file: Late.md"],
  ]);
  expect(files()).toEqual({ "Early.md": "early\n", "Edited.md": "mine\n" });
  expect(read(".trash/Late.md")).toBe("late\n");

  await space.setRole(core.me, "editor");
  await poll(() => core.mayWrite).toBe(true);
  await sync();
  expect(await space.readNote("Edited")).toBe("mine\n");
});

it("syncs attachments both ways, but no local file that only another member references", async () => {
  const { space, joined, sync, write, move, command, home, read } = await withFiles({
    "A.md": "![[cut list.pdf]]\n\n[late](late.txt)\n",
    "docs/cut list.pdf": "v1",
    "own.txt": "own",
  });
  write("late.txt", "late");
  write("docs/cut list.pdf", "v2");
  await space.updateNote("A", (text) => `${text}\n![[own.txt]]\n`);
  expect(await sync()).toEqual([
    "update file: A.md",
    "update note: A.md",
    "upload: docs/cut list.pdf",
    "upload: late.txt",
  ]);
  move("docs", "papers");
  write("A.md", `Top\n\n${read("A.md")}`);
  expect(await sync()).toEqual(["update note: A.md"]);
  await expect
    .poll(() => runtimeOf(joined).space.core.outgoing.get().size, { timeout: 30_000 })
    .toBe(0);
  await (
    await command(["copy", "--once", "--data", "other", "--link", await space.invite()])
  ).output();
  expect(
    ["A.md", "docs/cut list.pdf", "attachments/late.txt"].map((path) =>
      fs.readFileSync(join(home, "copy", path), "utf8"),
    ),
  ).toEqual([
    "Top\n\n![[cut list.pdf]]\n\n[late](attachments/late.txt)\n\n![[own.txt]]\n",
    "v2",
    "late",
  ]);
});

it("waits for an editor that truncates the file or moves it aside", async () => {
  const { sync, write, at, root, move, space } = await withFiles({
    "A.md": "one two",
    "B.md": "b",
  });
  fs.truncateSync(at("A.md"), 3);
  const reading = new Disk(root).read("A.md", "one two");
  write("A.md", "one two three");
  expect((await reading)?.text).toBe("one two three");

  move("A.md", "A.md~");
  const listing = new Disk(root).list();
  const spy = vi
    .spyOn(Disk.prototype, "list")
    .mockReturnValueOnce(listing)
    .mockImplementationOnce(() => {
      setImmediate(() => write("A.md", "saved"));
      return listing;
    });
  expect(await sync().finally(() => spy.mockRestore())).toEqual(["update note: A.md"]);
  expect(await space.readNote("A")).toBe("saved\n");
});

it("refuses to sync a folder that holds the device's keys, and syncs private notes only with --private", async () => {
  const { joined, sync, files, read, command, titles } = await withFiles({ "A.md": "a" });
  const { app, space, life } = runtimeOf(joined);
  const own = app.space(await app.conversations.onlyMe(space.tag)) as typeof space;
  await spaceFacade(app, own, life).createNote("Diary", "mine");
  const others = space.members.get().flatMap(({ id, isMe }) => (isMe ? [] : id));
  const direct = app.space(await app.conversations.start(space.tag, { kind: "direct", others }));
  await spaceFacade(app, direct as typeof space, life).createNote("Loan", "50");
  await (await space.moderation()).setBlocked(others[0]!, true);
  expect(await sync()).toEqual([]);
  await expect((await command(["."])).output()).rejects.toThrow("holds keys");
  const output = await (await command(["notes", "--once", "--private"])).output();
  expect(output).toMatch(/Skipped the notes of “.+”, which blocking hides/);
  expect(files()).toEqual({ "A.md": "a", "Skein private/Only me/Diary.md": "mine\n" });
  expect(read("Skein private/.gitignore")).toMatch(/^\*$/mu);
  expect(await titles()).toEqual(["A"]);
});
