/**
 * Tasks across notes, in whole runtimes.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import {
  assigneeWarning,
  hasOutsideReaders,
  taskLine,
  taskTargets,
} from "@skein/client/views/tasks/message-task.ts";
import {
  taskRemindersKey,
  taskRemindersOff,
} from "@skein/client/model/reminders/reminder-settings.ts";
import { byDate, headingOf, isMine, taskRows } from "@skein/client/views/tasks/task-rows.ts";
import { LiveContent } from "@skein/client/model/content/live-content.ts";
import { readMarkdown } from "@skein/client/model/export/read-markdown.ts";
import { contentOf, type SavedNode } from "@skein/client/model/export/space-file.ts";
import { chosenVault } from "@skein/client/model/import/vault-file.ts";
import { taskText } from "@skein/client/model/tasks/task.ts";
import { writeWelcome } from "@skein/client/views/spaces/welcome-note.ts";
import { rosterOf } from "@skein/client/runtime/api/roster.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { exportSpace } from "@skein/client/runtime/export/export-space.ts";
import { loadTasks, saveTasks } from "@skein/client/runtime/tasks/stored-tasks.ts";
import { runtimeOf } from "@skein/client/sdk/space.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { another, eventually, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { syncedFolder } from "../../support/synced-folder.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

/** As an older app writes: mentions are unbound, and nothing is indexed. */
async function write(space: Space, markdown: string, existing?: DocumentId) {
  const id = existing ?? (await space.catalog.createNote("Plan"));
  const note = await space.notes.open(id);
  const { content = [] } = readMarkdown(markdown).toJSON() as SavedNode;
  new LiveContent(note.doc.getXmlFragment(note.fragment)).put(contentOf(content), undefined);
  await note.close();
  return id;
}

const importTexts = (space: Space, texts: readonly string[]) =>
  space.importNotes(chosenVault(texts.map((text, at) => new File([text], `Note ${at}.md`))), {
    signal: new AbortController().signal,
    onProgress: () => {},
    fileBytesMax: 1e6,
  });

async function exported(space: Space): Promise<string> {
  let markdown = "";
  await exportSpace(space, {
    write: async (path, text) => {
      if (path.startsWith("notes/") && typeof text === "string") markdown += text;
    },
  });
  return markdown;
}

async function view(space: Space) {
  const list = await taskRows(space.audiences.get());
  onTestFinished(list.subscribe(() => {}));
  const rows = () => list.get().rows.toSorted(byDate);
  const shows = (texts: readonly string[], whose?: "mine") =>
    vi.waitFor(() => {
      const shown = rows().filter((row) => !whose || isMine(row, rosterOf(space)));
      expect(shown.map(({ task }) => taskText(task))).toEqual(texts);
      expect(list.get().state).toBe("current");
    }, eventually);
  return { rows, shows, finished: () => list.get().finished };
}

it("lists all or only the user's tasks by due date, and ticks the right one despite a concurrent edit", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const { rows, shows } = await view(ben.space);
  const text =
    "- [ ] Water @Ben\n- [ ] Water @Ben\n- [ ] Sow @Ana `@Ben` 📅 2027-03-09\n- [ ] Dig @Ana @ben 📅 2027-03-01";
  const note = await write(ana.space, text);
  await shows(["Dig @Ana @ben", "Sow @Ana @Ben", "Water @Ben", "Water @Ben"]);
  await shows(["Dig @Ana @ben", "Water @Ben", "Water @Ben"], "mine");
  const nowMs = new Date(2027, 2, 2).getTime();
  expect(rows().map(({ task }) => headingOf(task.due, nowMs))).toEqual([
    "Overdue",
    "Next 7 days",
    "No date",
    "No date",
  ]);
  const [dig, , , water] = rows();
  const tasks = await ben.space.tasks();
  await ben.tab.app.setOffline(true);
  await write(ana.space, text.replace("Dig", "Do not dig"), note);
  expect(await tasks.change(note, water!.task, { isDone: true })).toBe("saved");
  await ben.tab.app.setOffline(false);
  await shows(["Do not dig @Ana @ben", "Water @Ben"], "mine");
  await expect
    .poll(() => exported(ana.space), eventually)
    .toContain("- [ ] Water @Ben\n- [x] Water @Ben\n");
  expect(await tasks.change(note, dig!.task, { isDone: true })).toBe("gone");
  await ana.space.setRole(ben.space.core.me, "reader");
  await expect.poll(() => ben.space.core.mayWrite, eventually).toBe(false);
  expect(await tasks.change(note, water!.task, { isDone: false })).toBe("refused");
});

it("a recurring task repeats once when two members complete it concurrently", async () => {
  const people = await together(world, "Ana", "Ben");
  const [ana, ben] = people;
  const bins = "Bins 🔁 every week";
  const note = await write(ana.space, `- [ ] ${bins} 📅 2026-12-30`);
  const { rows, shows } = await view(ben.space);
  await shows([bins]);
  const { task } = rows()[0]!;
  await ben.tab.app.setOffline(true);
  for (const { space } of people) await (await space.tasks()).change(note, task, { isDone: true });
  await ben.tab.app.setOffline(false);
  await untilIdle(ana.browser, ben.browser);
  await shows([bins]);
  expect(rows()[0]?.task.due).toBe("2027-01-06");
  await expect
    .poll(async () => (await exported(ana.space)).match(/- \[ .*/gu), eventually)
    .toEqual([`- [ ] ${bins} 📅 2027-01-06`]);
  await (await ben.space.tasks()).change(note, rows()[0]!.task, { due: "2027-01-07" });
  await expect
    .poll(async () => (await exported(ana.space)).match(/- \[.*/gu), eventually)
    .toEqual([`- [x] ${bins} 📅 2026-12-30`, `- [ ] ${bins} 📅 2027-01-07`]);
});

it("the task list rereads only the notes that changed since its index was stored", async () => {
  const [ana] = await together(world, "Ana");
  // Reminders would bring the index up to date in the background.
  await ana.tab.app.setSetting(taskRemindersKey, taskRemindersOff);
  await importTexts(
    ana.space,
    Array.from({ length: 30 }, (_, at) => `- [${at === 7 ? " " : "x"}] Bed ${at} 📅 2027-03-01`),
  );
  const note = await write(ana.space, "- [ ] Dig");
  await untilIdle(ana.browser);
  await (await ana.space.tasks()).prepare();
  await write(ana.space, "- [ ] Rake", note);
  const { space } = await another(ana);
  await untilIdle(ana.browser);
  const reads = vi.spyOn(space.core.device.models, "document");
  await (await view(space)).shows(["Bed 7", "Rake"]);
  expect(
    reads.mock.calls.map(([, id]) => id).filter((id) => space.catalog.tree.get().get(id)),
  ).toEqual([note]);
});

it("the task list omits tasks in templates and in archived, trashed or deleted notes", async () => {
  const [{ space, browser }] = await together(world, "Ana");
  const note = await write(space, "- [ ] Call 555 0142");
  const { shows } = await view(space);
  for (const hide of ["makeTemplate", "archiveNote", "trashNote"] as const) {
    await space.catalog[hide](note, true);
    await shows([]);
    await space.catalog[hide](note, false);
    await shows(["Call 555 0142"]);
  }
  await untilIdle(browser);
  const stored = async () => JSON.stringify([...(await loadTasks(space.core))]);
  const outdated = await loadTasks(space.core);
  expect(await stored()).toContain("555 0142");
  await space.catalog.trashNote(note, true);
  await space.deletion.request([note]);
  await expect.poll(stored, eventually).not.toContain("555 0142");
  await saveTasks(space.core, outdated);
  expect(await stored()).not.toContain("555 0142");
  await shows([]);
});

it("tasks keep their due date and assignee through Markdown export and import, despite duplicate names and a rename", async () => {
  const [first, second] = await together(world, "Ben", "Ben 2");
  const called = async (name: string) => {
    await second.tab.app.rename(name);
    await expect.poll(() => first.space.core.nameOf(second.space.core.me), eventually).toBe(name);
  };
  const note = await write(first.space, "- [x] Dig");
  const line = taskLine(
    "Sow @Ben 2",
    "https://skein.example/",
    "2027-03-05",
    rosterOf(first.space),
  );
  await (await first.space.tasks()).add(note, line);
  await called("Ben");
  const markdown = await exported(first.space);
  expect(markdown).toContain(
    "- [x] Dig\n- [ ] Sow @Ben (2) ([message](https://skein.example/)) 📅 2027-03-05",
  );
  await first.space.catalog.trashNote(note, true);
  await importTexts(first.space, [markdown]);
  await called("Benno");
  const { rows, shows } = await view(second.space);
  await shows(["Sow @Ben (2) (message)"], "mine");
  expect(rows().map(({ task }) => task.due)).toEqual(["2027-03-05"]);
  await (await view(first.space)).shows([], "mine");
});

const nonBreaking = "- [ ] Dig\n  - [ ] Rake".replaceAll(" ", "\u00A0");

it.each(["", "---\nby: Ana\n# Added by Skein\n---\n"])(
  "a subtask written with non-breaking spaces is imported as a subtask (front matter: %j)",
  async (head) => {
    const [{ space }] = await together(world, "Ana");
    await importTexts(space, [head + nonBreaking]);
    await (await view(space)).shows(["Dig", "Rake"]);
    expect(await exported(space)).toContain("- [ ] Dig\n  - [ ] Rake");
  },
);

it(
  "tasks written through the SDK or a synced file stay assigned when the assignee changes their name",
  { tags: "real-time" },
  async () => {
    const { space, live, joined, write: save, sync, read } = await syncedFolder();
    const called = async (name: string) => {
      await runtimeOf(space).app.rename(name);
      for (const { core } of [live, runtimeOf(joined).space])
        await expect.poll(() => core.nameOf(live.core.me), eventually).toBe(name);
    };
    await called("Ana");
    await space.createNote("Plan", `${nonBreaking} @Ana`);
    await space.updateNote("Plan", (text) => `${text}- [ ] Sow @Ana\n`);
    await sync();
    save("Plan.md", `${read("Plan.md")}- [ ] Mow @Ana\n`);
    expect(await sync()).toEqual(["update note: Plan.md"]);
    await called("Hanna");
    await space.updateNote("Plan", (text) => text.replace("Sow", "Weed"));
    await (await view(live)).shows(["Rake @Ana", "Weed @Ana", "Mow @Ana"], "mine");
  },
);

it("lists private tasks only for their readers, and warns if a task made from a message would reach more people", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const { app } = ana.tab;
  const board = spaceOf(
    ana.tab,
    await app.conversations.start(ana.space.tag, { kind: "private", name: "board", others: [] }),
  );
  await write(ana.space, "- [ ] Dig 📅 2027-03-01");
  const audit = await write(board, "- [ ] Audit 📅 2027-03-02");
  await write(spaceOf(ana.tab, await app.conversations.onlyMe(ana.space.tag)), "- [ ] Resign @Ben");
  await expect.poll(() => ana.space.audiences.get().length, eventually).toBe(3);
  const { shows } = await view(ana.space);
  await shows(["Dig", "Audit", "Resign @Ben"]);
  await shows(["Audit", "Resign @Ben"], "mine");
  await (await view(ben.space)).shows(["Dig"]);
  expect((await taskTargets(app, board)).map(({ label, isWider }) => [label, isWider])).toEqual([
    ["New note “To do” · This conversation", false],
    ["New note “To do” · Only me", false],
    ["Plan", true],
    ["Plan · board", false],
    ["Plan · Only me", false],
  ]);
  expect((await taskTargets(app, ana.space)).some(({ isWider }) => isWider)).toBe(false);
  const warning = "Ben cannot read that note, and will not see the task.";
  expect(
    (await taskTargets(app, ana.space)).map((each) => [
      each.label,
      assigneeWarning("Ladder @Ana @Ben", each, rosterOf(ana.space)),
    ]),
  ).toEqual([
    ["New note “To do” · Whole space", ""],
    ["New note “To do” · Only me", warning],
    ["Plan", ""],
    ["Plan · board", warning],
    ["Plan · Only me", warning],
  ]);
  const target = (await taskTargets(app, board)).find(({ note }) => note === audit)!;
  expect(await hasOutsideReaders(target)).toBe(false);
  await untilIdle(ana.browser);
  const sharing = await app.sharing.open(board.tag, audit);
  await sharing.createLink("reader");
  sharing.close();
  await expect.poll(() => hasOutsideReaders(target), eventually).toBe(true);
});

it("lists a Welcome note's real tasks, open or finished, without its tutorial items", async () => {
  const [{ space }] = await together(world, "Ana");
  const note = await space.notes.open(await space.catalog.createNote("Welcome"));
  writeWelcome(note.doc, note.fragment);
  await note.close();
  await write(
    space,
    "- [ ] Say hello in the channel general\n- [x] Say hello in the general channel",
  );
  const tasks = await space.tasks();
  await tasks.add(note.id, taskLine("Pay dues", "", "2027-01-01", rosterOf(space)));
  const { rows, shows, finished } = await view(space);
  await shows(["Pay dues"]);
  await tasks.change(note.id, rows()[0]!.task, { isDone: true });
  await shows([]);
  expect(finished().map(({ task }) => [taskText(task), task.due])).toEqual([
    ["Pay dues", "2027-01-01"],
  ]);
  await space.catalog.trashNote(note.id, true);
  await expect.poll(finished, eventually).toEqual([]);
});
