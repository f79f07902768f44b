/** The SDK's other features and the commands, in a space that a developer's app also uses. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import * as Y from "yjs";
import { programPath } from "../../../scripts/test/programs.ts";
import { UserCommand } from "../../support/command.ts";
import { collect, patience, sdkPair } from "../../support/sdk-world.ts";

it("the SDK's `changes` stream does not report a connected Y.Doc as a note", async () => {
  const { ana, bot } = await sdkPair();
  const changes = collect(bot.changes());
  const doc = new Y.Doc();
  doc.getText().insert(0, "Kitchen");
  await ana.connect("plan", doc).waitFor("delivered");
  await ana.createNote("Later");
  await expect.poll(() => changes.length, patience).toBeGreaterThan(0);
  expect(changes[0]).toMatchObject({ kind: "note-created", note: { title: "Later" } });
});

it("the CLI joins through a link to another app's page, syncs no file for that app's document, and exports it with its files", async () => {
  const { ana, folder } = await sdkPair();
  const main = programPath("skein");
  const skein = (...words: string[]) =>
    new UserCommand(folder, [process.execPath, main, ...words, "--data=device"]).output();
  const doc = new Y.Doc();
  doc.getText().insert(0, "Kitchen");
  await ana.connect("plan", doc).waitFor("sent");
  await ana.addFile(new File(["3 by 4"], "sizes.txt"));
  await ana.sync();
  const link = await ana.invite({ page: "https://my.app.test/editor?plan=7" });
  expect(link).toMatch("https://my.app.test/editor?plan=7#/join/");
  await skein("sync", "notes", "--once", `--link=${link}`);
  expect(readdirSync(join(folder, "notes")).filter((name) => !name.startsWith("."))).toEqual([]);
  await skein("peer", "--export=export");
  const paths = readdirSync(join(folder, "export"), { recursive: true }).map(String);
  expect(paths.filter((path) => path.endsWith("plan.yjs"))).toHaveLength(1);
  const listing = paths.find((path) => path.endsWith("space.json")) ?? "";
  const saved: unknown = JSON.parse(readFileSync(join(folder, "export", listing), "utf8"));
  expect(saved).toMatchObject({ files: [{ name: "sizes.txt", size: 6 }] });
});
