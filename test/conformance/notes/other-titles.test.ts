/** Titles that members set while apart. */
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { noteOf } from "@skein/client/sdk/note-tree.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  together,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { apart, compact, idle } from "../../support/edits-apart.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

/** As the SDK shows them, sorted. */
function titlesOf({ catalog }: Space, note: DocumentId): string[] {
  const { title, otherTitles = [] } = noteOf(catalog.tree.get(), note);
  return [title, ...otherTitles].sort();
}

it("a row that two members rename shows both titles to both, until one chooses", async () => {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const rows = [{ title: "Dig", cells: {} }];
  const made = await (await ana.space.lists()).create({ title: "Shifts", columns: [], rows });
  if (made.kind !== "saved") throw new Error(made.kind);
  const row = ana.space.catalog.tree.get().childrenOf(made.list)[0].id;
  const rename = async (space: Space, title: string) =>
    (await space.lists()).setCells([{ row, cells: { "file.name": title } }]);
  await apart([ana, ben], () =>
    Promise.all([rename(ana.space, "Dig beds"), rename(ben.space, "Dig paths")]),
  );
  const conflicts = await Promise.all(
    [ana, ben].map(async ({ space }) => {
      const view = (await space.lists()).watch({ note: made.list });
      onTestFinished(view.subscribe(() => {}));
      return () => {
        const state = view.get();
        return state.kind === "shown" && state.rows[0].conflicts.get("file.name")?.toSorted();
      };
    }),
  );
  for (const each of conflicts)
    await expect.poll(each, eventually).toEqual(["Dig beds", "Dig paths"]);

  const shown = ana.space.catalog.tree.get().get(row)!.title;
  await ben.space.catalog.chooseTitle(row, shown);
  for (const each of conflicts) await expect.poll(each, eventually).toBeUndefined();
  expect(titlesOf(ana.space, row)).toEqual([shown]);
});

it("a title that lost outlasts renames, compaction and snapshots", async () => {
  const soon = { worthEntries: 5, idleAfterMs: 50, publishEntries: 5, spreadMs: 0 };
  world.snapshots = { ...snapshotPolicy, ...soon, againAfterMs: 200 };
  const [ana, ben] = await together(world, "Ana", "Ben");
  const folder = await ana.space.catalog.createFolder("Plans");
  const note = await ana.space.catalog.createNote("Plan");
  await apart([ben, ana], async () => {
    for (const id of [folder, note]) {
      await ana.space.notes.rename(id, "Spring");
      await ben.space.notes.rename(id, "Summer");
    }
  });
  const [lost] = ana.space.catalog.tree.get().get(note)!.otherTitles!;
  // As folder sync does for a renamed file.
  await ana.space.catalog.renameNote(note, "Autumn");
  await idle(ana, ben);
  await compact(ben);
  await vi.waitFor(() => {
    const notices = [...ana.space.core.board.notices.values()];
    expect(notices.some(({ published }) => published !== undefined)).toBe(true);
  }, eventually);
  const cleo = await joined((await arrive(world, "Cleo")).tab, await inviteFrom(ana.space));
  for (const space of [ana.space, (await another(ben)).space, cleo]) {
    await expect.poll(() => titlesOf(space, note), eventually).toEqual(["Autumn", lost]);
    expect(titlesOf(space, folder)).toEqual(["Spring", "Summer"]);
  }
  await cleo.catalog.chooseTitle(note, lost);
  await expect.poll(() => titlesOf(ana.space, note), eventually).toEqual([lost]);
});
