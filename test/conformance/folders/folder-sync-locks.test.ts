/**
 * Programs and synced folders respect a lock.
 *
 * @module-tag slow
 */
import * as fs from "node:fs";
import { expect, it } from "vitest";
import { withFiles } from "../../support/synced-folder.ts";

it("a synced file keeps its change while its note is locked, and says so", async () => {
  const world = await withFiles({
    "Rules/Pay.md": "100\n",
    "Rules/Leave.md": "20\n",
    "Rules/Travel.md": "By train\n",
    "Loose.md": "a\n",
  });
  const locks = await world.live.notes.locks();
  await locks.lock(world.id("Rules"));
  world.writeLater("Rules/Pay.md", "900\n");
  world.move("Rules/Leave.md", "Rules/Holidays.md");
  fs.rmSync(world.at("Rules/Travel.md"));
  world.write("Rules/New.md", "New rule\n");
  world.writeLater("Loose.md", "b\n");
  const files = world.files();
  for (let run = 0; run < 2; run++) {
    const refused = (await world.sync()).filter((line) => line.includes('"Rules" is locked'));
    expect([...new Set(refused.map((line) => line.split(":")[0]))]).toEqual(
      ["Holidays", "New", "Pay", "Travel"].map((name) => `Rules/${name}.md`),
    );
    expect(world.files()).toEqual(files);
  }
  expect(await world.titles()).toEqual(["Leave", "Loose", "Pay", "Travel"]);
  expect([await world.space.readNote("Pay"), await world.space.readNote("Loose")]).toEqual([
    "100\n",
    "b\n",
  ]);

  for (const change of [
    () => world.joined.updateNote("Pay", "1", { overwrite: true }),
    () => world.joined.renameNote("Pay", "Wages"),
    () => world.joined.moveNote("Pay", ["Old"]),
    () => world.joined.moveNote("Loose", ["Rules"]),
    () => world.joined.trashNote("Pay"),
  ])
    await expect(change()).rejects.toMatchObject({
      code: "read-only",
      message: "“Rules” is locked. Unlock it first.",
    });
  expect(world.note("Old")).toBeUndefined();

  await locks.unlock(world.id("Rules"));
  await world.sync();
  expect(await world.titles()).toEqual(["Holidays", "Loose", "New", "Pay"]);
  expect(await world.space.readNote("Pay")).toBe("900\n");
});
