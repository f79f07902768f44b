/** Links in properties, across renames, audiences and exports. */
import { expect, it, onTestFinished } from "vitest";
import { noteNamed } from "@skein/client/views/notes/source/named-links.ts";
import { withCurrentLinks } from "@skein/client/model/export/property-links.ts";
import { chosenVault } from "@skein/client/model/import/vault-file.ts";
import { exportSpace } from "@skein/client/runtime/export/export-space.ts";
import { eventually, spaceOf, together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

function people() {
  const world = new AppWorld();
  world.relay();
  onTestFinished(() => world.end());
  return together(world, "Ana", "Ben");
}

it.each([
  ['"[[Mill]]"', "mill", '"[[Mill]]"'],
  ['"[[Mill#Prices|list]]"', "Valley", '"[[Valley#Prices|list]]"'],
  ["[[Mill]]", "../Shed/Mill", "[[../Shed/Mill|Mill]]"],
  ["'[[Mill]]'", "Ana's", "'[[Ana''s|Mill]]'"],
  ['"[[Mill]]"', '6" pots', '"[[6\\" pots|Mill]]"'],
])(
  "the front matter link %s, whose target is now named %s, is exported as %s",
  (typed, name, exported) => {
    const addresses = { note: String, file: String, wikiName: () => name };
    expect(withCurrentLinks(`from: ${typed}`, "aa Mill", addresses)).toBe(`from: ${exported}`);
  },
);

it("a link in a note's properties follows its target through a rename, and through a move only for those who can still read it", async () => {
  const [ana, ben] = await people();
  const { space } = ana;
  const { app } = ana.tab;
  await space.importNotes(
    chosenVault([
      new File(["Trees"], "Mill.md"),
      new File(['---\nfrom: "[[Mill]]"\n---\nPlums'], "Orders.md"),
    ]),
    { signal: new AbortController().signal, onProgress: () => {}, fileBytesMax: 1e6 },
  );
  await untilIdle(ana.browser, ben.browser);
  const mill = space.catalog.notes.get().find(({ title }) => title === "Mill")!.id;
  await space.notes.rename(mill, "Valley");
  const mine = spaceOf(ana.tab, await app.conversations.onlyMe(space.tag));
  await untilIdle(ana.browser, ben.browser);
  let orders: unknown;
  await exportSpace(space, {
    write: async (path, text) => {
      if (path.endsWith("Orders.md")) orders = text;
    },
  });
  expect(orders).toContain('from: "[[Valley|Mill]]"');
  for (const name of ["Mill", "Valley"])
    expect(await noteNamed(mine, name, undefined, space)).toBe(mill);

  const sharing = await app.sharing.open(space.tag, mill);
  const moved = await sharing.move(mine.tag);
  sharing.close();
  await expect.poll(() => noteNamed(space, "Mill", mill), eventually).toBe(moved);
  expect(await noteNamed(space, "Mill")).toBe(moved);
  await expect.poll(() => ben.space.catalog.tree.get().get(mill)?.trashed, eventually).toBe(true);
  expect(await noteNamed(ben.space, "Mill", mill)).toBe(mill);
});
