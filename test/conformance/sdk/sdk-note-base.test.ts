/** A program writes a note as a whole text, while someone else edits it. */
import type { FullSpace } from "@skein/client/sdk/index.ts";
import { runtimeOf } from "@skein/client/sdk/space.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { expect, it, vi } from "vitest";
import { untilIdle } from "../../support/idle.ts";
import { patience, sdkPair } from "../../support/sdk-world.ts";
import { deliver } from "../../support/synced-folder.ts";

vi.setConfig({ testTimeout: 120_000 });

const plan = "Buy oak and glue.\n\n- saw\n- drill\n\nWe need 20 chairs.\n";
const conflict = { name: "SkeinError", code: "conflict" };

/** Reads without changing the base of the next write. */
async function textIn(space: FullSpace, note = "Plan"): Promise<string> {
  let current = "";
  await space.updateNote(note, (text) => (current = text));
  return current;
}

async function withPlan() {
  const world = await sdkPair();
  const { ana, bot } = world;
  const { id } = await ana.createNote("Plan", plan);
  await deliver(ana, bot);
  const anaEdits = async (from: string, to: string, reader = bot): Promise<void> => {
    await deliver(reader, ana);
    await ana.updateNote("Plan", (text) => text.replace(from, to));
    await deliver(ana, reader);
  };
  return { ...world, id: id as DocumentId, anaEdits };
}

it("keeps what others wrote after the program's read, through several writes and a restart", async () => {
  const { bot, botDevice, open, anaEdits } = await withPlan();
  let text = await bot.readNote("Plan");
  await anaEdits("chairs.", "chairs.\n\nBring cake.");
  await bot.updateNote("Plan", (text = text.replace("oak", "ash").replaceAll("- ", "* ")));
  await anaEdits("- drill\n", "");
  await bot.updateNote("Plan", (each) => `${each}\nLogged.\n`);
  await botDevice.close();
  const again = (await open("Bot")).space();
  await again.updateNote("Plan", (text = text.replace("ash", "elm").replace("saw", "plane")));
  await again.updateNote("Plan", text);
  const merged = "Buy elm and glue.\n\n- plane\n\nWe need 20 chairs.\n\nBring cake.\n\nLogged.\n";
  expect(await again.readNote("Plan")).toBe(merged);
  await again.updateNote("Plan", "Done.\n");
  expect(await again.readNote("Plan")).toBe("Done.\n");
});

it("refuses a write to a line that someone else has changed since the read, unless both agree", async () => {
  const { bot, anaEdits } = await withPlan();
  await bot.readNote("Plan");
  await anaEdits("20", "30");
  for (const text of [plan.replace("20", "35"), plan.replace("We need 20 chairs.\n", "")])
    await expect(bot.updateNote("Plan", text)).rejects.toMatchObject(conflict);
  expect(await textIn(bot)).toBe(plan.replace("20", "30"));
  await anaEdits("saw", "axe");
  const agreed = plan.replace("20", "30").replace("oak", "ash");
  await bot.updateNote("Plan", agreed);
  expect(await textIn(bot)).toBe(agreed.replace("saw", "axe"));
  await anaEdits("30", "40");
  await bot.updateNote("Plan", "Mine.\n", { overwrite: true });
  expect(await textIn(bot)).toBe("Mine.\n");
  await expect(bot.updateNote("Plan", "", { overwrite: true, base: "" })).rejects.toMatchObject({
    code: "invalid-input",
  });
});

it("refuses to replace others' text that the program has never read, and fills their empty note", async () => {
  const { ana, bot } = await withPlan();
  await expect(bot.updateNote("Plan", "Mine.\n")).rejects.toMatchObject(conflict);
  await bot.updateNote("Plan", plan.replace("oak", "ash"), { base: plan });
  expect(await textIn(bot)).toBe(plan.replace("oak", "ash"));
  await ana.createNote("Empty", "Gone");
  await ana.updateNote("Empty", "\n");
  await deliver(ana, bot);
  await bot.updateNote("Empty", "Mine.\n");
  expect(await textIn(bot, "Empty")).toBe("Mine.\n");
});

it("lets jobs with one credential replace their own note, until someone else edits it", async () => {
  const { ana, bot, botDevice, open } = await sdkPair();
  await bot.createNote("Status", "Build 1 passed.\n");
  await bot.sync();
  await untilIdle({ apps: [runtimeOf(bot).app] });
  const credential = await botDevice.credential();
  await botDevice.close();
  const job = async (name: string, task: (space: FullSpace) => Promise<void>): Promise<void> => {
    const device = await open(name, { name: undefined, credential, catchUpMs: 60_000 });
    await device.space().sync();
    await task(device.space());
    await device.space().sync();
    await device.close();
  };
  await job("second", (space) => space.updateNote("Status", "Build 2 failed.\n"));
  await expect.poll(() => ana.readNote("Status"), patience).toBe("Build 2 failed.\n");
  await ana.updateNote("Status", "Build 2 failed.\n\nI am on it.\n");
  await ana.sync();
  await job("third", async (space) => {
    await expect(space.updateNote("Status", "Build 3 passed.\n")).rejects.toMatchObject(conflict);
    const text = await space.readNote("Status");
    await space.updateNote("Status", text.replace("2 failed", "3 passed"));
  });
  await expect
    .poll(() => ana.readNote("Status"), patience)
    .toBe("Build 3 passed.\n\nI am on it.\n");
});

it("stores the base without its text, and deletes it with the note", async () => {
  const { ana, bot, id } = await withPlan();
  await bot.readNote("Plan");
  const { kv } = runtimeOf(bot).space.core.device;
  const rows = async (): Promise<unknown[]> => {
    const range = beginningWith(bot.id, id);
    const found = await kv.read([stores.versions], (tx) => tx.range(stores.versions, range));
    return found.map(({ value }) => value);
  };
  // This pins the stored format.
  expect(await rows()).toEqual([
    {
      form: 1,
      value: {
        hasRead: true,
        lines: ["Is0lLiZjImcO", "", "Kpx4tlu768HZ", "906BecuCjVCG", "", "A3IEpsTRwXOV", ""],
      },
    },
  ]);
  await ana.trashNote("Plan");
  const { app, space } = runtimeOf(ana);
  await (await app.sharing.planDeletion(space.tag, [id])).run();
  await expect.poll(rows, patience).toEqual([]);
});
