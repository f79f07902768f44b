/** A row that is added offline while its list moves to another audience. */
import { afterEach, assert, beforeEach, expect, it } from "vitest";
import type { Space } from "@skein/client/engine/space.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type Person, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { linesOf, sharingOf } from "../../support/note-places.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const idle = (...people: Person[]) => untilIdle(...people.map(({ browser }) => browser));
const onlyMe = async ({ tab, space }: Person) =>
  spaceOf(tab, await tab.app.conversations.onlyMe(space.tag));
const titlesIn = ({ catalog }: Space, parent?: DocumentId) => {
  const tree = catalog.tree.get();
  return tree.childrenOf(parent).flatMap(({ id, title }) => (tree.isListed(id) ? title : []));
};

async function talk({ tab, space }: Person, other: Person): Promise<Space> {
  const conversation = { kind: "direct", others: [other.space.core.me] } as const;
  return spaceOf(tab, await tab.app.conversations.start(space.tag, conversation));
}

/** `mover` moves the list of `creator`, who adds the row Sow offline. */
async function race(mover: Person, creator: Person, from: Space, to: Space) {
  await idle(mover, creator);
  const lists = await spaceOf(creator.tab, from.tag).lists();
  const columns = [{ label: "Tool", type: "text" }] as const;
  const created = await lists.create({ title: "Jobs", columns, rows: [{ title: "Dig" }] });
  assert(created.kind === "saved");
  await idle(mover, creator);
  await creator.tab.app.setOffline(true);
  await lists.addRows(created.list, [{ title: "Sow", cells: { "note.Tool": "Hoe" } }]);
  const note = await (await sharingOf(mover, { space: from.tag, note: created.list })).move(to.tag);
  await idle(mover);
  await creator.tab.app.setOffline(false);
  await idle(mover, creator);
  return { space: to.tag, note };
}

it.each(["erased", "in the trash"])(
  "joins its list if its author can write there, and the list's original is %s",
  async (fate) => {
    const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
    // Only an owner's move erases what others wrote.
    const mover = fate === "erased" ? ana : cleo;
    const to = await talk(mover, ben);
    const { note } = await race(mover, ben, mover.space, to);
    expect(titlesIn(to, note)).toEqual(["Dig", "Sow"]);
    const row = { space: to.tag, note: to.catalog.tree.get().childrenOf(note)[1].id };
    expect(await linesOf(mover, row)).toEqual(["Tool: Hoe"]);
    expect(ana.space.catalog.notes.get().map(({ trashed }) => trashed)).toEqual(
      fate === "erased" ? [] : [true, true, true],
    );
  },
);

it("becomes a private note of an author who cannot read the moved list", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const to = await onlyMe(ana);
  const { note } = await race(ana, ben, ana.space, to);
  expect([titlesIn(to, note), titlesIn(await onlyMe(ben))]).toEqual([["Dig"], ["Sow"]]);
  expect(ana.space.catalog.notes.get()).toEqual([]);
});

it.each(["merge", "ignore"] as const)(
  "is offered to a list that has new readers (%s)",
  async (answer) => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const from = await talk(ana, ben);
    const list = await race(ana, ben, from, ana.space);
    expect(titlesIn(ana.space, list.note)).toEqual(["Dig"]);
    const sharing = await sharingOf(ana, list);
    expect(sharing.editedOriginal.get()).toBeDefined();
    await sharing.settle(answer);
    expect(titlesIn(ana.space, list.note)).toEqual(answer === "merge" ? ["Dig", "Sow"] : ["Dig"]);
    expect([sharing.editedOriginal.get(), titlesIn(from)]).toEqual([undefined, []]);
  },
);

it("is offered to its author if the list has new readers and its original is erased", async () => {
  const [ana, ben, cleo] = await together(world, "Ana", "Ben", "Cleo");
  const others = [ben, cleo].map(({ space }) => space.core.me);
  const trio = await ana.tab.app.conversations.start(ana.space.tag, { kind: "direct", others });
  const list = await race(ana, ben, await talk(ana, ben), spaceOf(ana.tab, trio));
  const [mine, to] = [await onlyMe(ben), spaceOf(ben.tab, trio)];
  expect([titlesIn(to, list.note), titlesIn(mine)]).toEqual([["Dig"], ["Sow"]]);
  await (await sharingOf(ben, list)).settle("merge");
  expect([titlesIn(to, list.note), titlesIn(mine)]).toEqual([["Dig", "Sow"], []]);
});
