/** Deleted text leaves the bytes of a program's SQLite files, and not only their rows. */
import { join } from "node:path";
import { readFolder } from "@skein/client/node/peer-folder.ts";
import { expect, it, onTestFinished } from "vitest";
import { filesContaining } from "../../support/files-containing.ts";
import { patience, sdkPair } from "../../support/sdk-world.ts";
import { withFiles } from "../../support/synced-folder.ts";

const secret = "The treasurer is dismissed";
/** Long enough to occupy pages of its own, which a deletion frees. */
const text = `${secret}. `.repeat(300);

it("a deleted message leaves the files of its running author and of a reader that closes during a backup", async () => {
  const { folder, ana, bot, botDevice } = await sdkPair();
  const [anas, bots] = [join(folder, "Ana"), join(folder, "Bot")];
  const texts = async () => (await bot.messages("general")).map((each) => each.text).join();
  const sent = await ana.send("general", text);
  await expect.poll(texts, patience).toContain(secret);
  for (const each of [anas, bots]) expect(filesContaining(each, secret)).not.toEqual([]);

  await ana.deleteMessage(sent);
  await expect.poll(() => filesContaining(anas, secret), patience).toEqual([]);
  const backup = readFolder(bots);
  onTestFinished(() => backup.close());
  await bot.sync();
  await botDevice.close();
  expect(filesContaining(bots, secret)).toEqual([]);
});

it("a permanently deleted note leaves the data folder of a running folder sync", async () => {
  const { home, live, id, sync } = await withFiles({ "Plan.md": text, "Other.md": "Stays" });
  const [data, plan] = [join(home, "peer"), id("Plan")];
  expect(filesContaining(data, secret)).toContain("sync.db-wal");
  await live.catalog.trashNote(plan, true);
  await live.deletion.request([plan]);
  await sync();
  await expect.poll(() => filesContaining(data, secret), patience).toEqual([]);
});
