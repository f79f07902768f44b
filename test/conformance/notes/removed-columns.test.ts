/** Who gets the values of a column that was removed from a list. */
import { text as readText } from "node:stream/consumers";
import { afterEach, assert, beforeEach, expect, it } from "vitest";
import type { Space } from "@skein/client/engine/space.ts";
import { copiedMarkdown } from "@skein/client/views/export/save-note.ts";
import { plainText } from "@skein/client/model/content/content.ts";
import { contentWithCells, listContent } from "@skein/client/model/lists/list-content.ts";
import { guestNoteId } from "@skein/client/model/note/derived-ids.ts";
import { exportSpace } from "@skein/client/runtime/export/export-space.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { eventually, joined, type Person, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { edit, linesOf, sharingOf, untilReads } from "../../support/note-places.ts";
import { recoverableAtRelay } from "../../support/recoverable.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

const onlyMe = async ({ tab, space }: Person) =>
  spaceOf(tab, await tab.app.conversations.onlyMe(space.tag));
const firstRow = ({ tag, catalog }: Space, list: DocumentId) => ({
  space: tag,
  note: catalog.tree.get().childrenOf(list)[0].id,
});

/** A list with one row, whose column Pay was removed. */
async function staff(space: Space) {
  const lists = await space.lists();
  const created = await lists.create({
    title: "Staff",
    columns: ["Pay", "Job"].map((label) => ({ label, type: "text" })),
    rows: [{ title: "Kim", cells: { "note.Pay": "Plums", "note.Job": "Dig" } }],
  });
  assert(created.kind === "saved");
  const { list: note } = created;
  const pay = (kind: "remove column" | "restore column") =>
    lists.change({ note }, { kind, column: "note.Pay" });
  await pay("remove column");
  return { list: { space: space.tag, note }, row: firstRow(space, note), pay };
}

it.each(["reader", "editor"] as const)(
  "a guest (%s) has a column's value only while the list has the column",
  async (role) => {
    const [[ana], [gus]] = [await together(world, "Ana"), await together(world, "Gus")];
    const { row, pay } = await staff(ana.space);
    const guests = await joined(gus.tab, await (await sharingOf(ana, row)).createLink(role));
    const copy = { space: guests.tag, note: guestNoteId(guests.tag) };
    await untilReads(gus, copy, "Job: Dig");
    expect(await recoverableAtRelay(guests.core, relay.store)).not.toContain("Plums");
    await pay("restore column");
    await untilReads(gus, copy, "Pay: Plums", "Job: Dig");
    await pay("remove column");
    await untilReads(gus, copy, "Job: Dig");
    expect(await linesOf(ana, row)).toEqual(["Pay: Plums", "Job: Dig"]);
  },
);

it("a guest's edits, also one that missed the removal, lose no value", async () => {
  const [[ana], [gus]] = [await together(world, "Ana"), await together(world, "Gus")];
  const { row, pay } = await staff(ana.space);
  await pay("restore column");
  const guests = await joined(gus.tab, await (await sharingOf(ana, row)).createLink("editor"));
  const copy = { space: guests.tag, note: guestNoteId(guests.tag) };
  await untilReads(gus, copy, "Pay: Plums", "Job: Dig");
  await ana.tab.app.setOffline(true);
  await pay("remove column");
  await edit(gus, copy, (now) => contentWithCells(now, { "note.Pay": "Figs" })!);
  await untilIdle(gus.browser);
  await ana.tab.app.setOffline(false);
  await untilReads(gus, copy, "Job: Dig");
  await edit(gus, copy, (now) => contentWithCells(now, { "note.Job": "Sow" })!);
  await expect
    .poll(() => linesOf(ana, row), eventually)
    .toEqual(["Pay: Plums", "Pay: Figs", "Job: Sow"]);
});

it("exported Markdown omits the values, and the backup keeps them", async () => {
  const [{ space }] = await together(world, "Ana");
  const { row } = await staff(space);
  const files: Record<string, string> = { copied: await copiedMarkdown(space, row.note) };
  await exportSpace(space, {
    write: async (path, bytes) =>
      void (files[path] = typeof bytes === "string" ? bytes : await readText(bytes)),
  });
  const having = (text: string) => Object.keys(files).filter((path) => files[path].includes(text));
  expect(having("Dig")).toEqual(["copied", "notes/Staff/Kim.md", "space.json"]);
  expect(having("Plums")).toEqual(["space.json"]);
  expect(having("note.Pay")).toEqual(["space.json"]);
});

it.each(["row", "list"] as const)(
  "a %s that moves to new readers leaves the values behind, also in its history",
  async (which) => {
    const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
    const talk = async ({ space }: Person) => {
      const conversation = { kind: "direct", others: [space.core.me] } as const;
      const started = spaceOf(
        ana.tab,
        await ana.tab.app.conversations.start(space.tag, conversation),
      );
      await untilIdle(ana.browser, ben.browser, cleo.browser);
      return started;
    };
    for (const [from, to] of [
      [await onlyMe(ana), ana.space],
      [await talk(ben), await talk(cleo)],
    ]) {
      await (await sharingOf(ana, (await staff(from))[which])).move(to.tag);
      await untilIdle(ana.browser);
      const stored = await recoverableAtRelay(to.core, relay.store);
      expect([stored.includes("Job: Dig"), stored.includes("Plums")]).toEqual([true, false]);
    }
  },
);

it("a list that moves to fewer readers takes the values along", async () => {
  const [ana] = await together(world, "Ana", "Ben");
  const [{ list }, mine] = [await staff(ana.space), await onlyMe(ana)];
  const moved = await (await sharingOf(ana, list)).move(mine.tag);
  expect(await linesOf(ana, firstRow(mine, moved))).toEqual(["Pay: Plums", "Job: Dig"]);
});

it("only those who get a removed column's values get its choices, and a guest's edit keeps them", async () => {
  const [[ana], [gus]] = [await together(world, "Ana", "Ben"), await together(world, "Gus")];
  const mine = await onlyMe(ana);
  const { list, pay } = await staff(mine);
  await pay("restore column");
  const choices = ["Quinces", "Pears"];
  await (
    await mine.lists()
  ).change(
    { note: list.note },
    { kind: "retype column", column: "note.Pay", type: "choice", choices },
  );
  await pay("remove column");
  const before = (await linesOf(ana, list)).join("\n");
  expect(before).toContain("Quinces");

  const sharing = await sharingOf(ana, list);
  const guests = await joined(gus.tab, await sharing.createLink("editor"));
  const copy = { space: guests.tag, note: guestNoteId(guests.tag) };
  const textFor = async (person: Person, place: typeof list) =>
    (await linesOf(person, place)).join("\n");
  await expect.poll(() => textFor(gus, copy), eventually).toContain("displayName: Job");
  await edit(gus, copy, ([block, ...rest]) => [
    ...listContent(plainText([block]).replace("displayName: Job", "displayName: Work")).slice(0, 1),
    ...rest,
  ]);
  await expect
    .poll(() => textFor(ana, list), eventually)
    .toBe(before.replace("displayName: Job", "displayName: Work"));
  await untilIdle(ana.browser, gus.browser);
  expect(await recoverableAtRelay(guests.core, relay.store)).not.toMatch(/Quinces|note\.Pay/u);
});

it("a list takes a removed column's choices to fewer readers, but not to new ones", async () => {
  const [ana] = await together(world, "Ana", "Ben");
  const [lists, mine] = [await ana.space.lists(), await onlyMe(ana)];
  const columns = [{ label: "Pay", type: "choice", choices: ["Quinces"] }] as const;
  const created = await lists.create({ title: "Staff", columns, rows: [] });
  assert(created.kind === "saved");
  await lists.change({ note: created.list }, { kind: "remove column", column: "note.Pay" });
  const move = async (from: Space, note: DocumentId, to: Space) => {
    const moved = await (await sharingOf(ana, { space: from.tag, note })).move(to.tag);
    return { moved, text: (await linesOf(ana, { space: to.tag, note: moved })).join("\n") };
  };
  const narrowed = await move(ana.space, created.list, mine);
  expect(narrowed.text).toContain("Quinces");
  const widened = await move(mine, narrowed.moved, ana.space);
  expect(widened.text).toContain("file.name");
  expect(widened.text).not.toMatch(/Quinces|Pay|removed/u);
});
