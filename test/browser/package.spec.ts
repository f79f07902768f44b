/** The packed tarball, installed outside the checkout and run with the machine's own Node. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "@playwright/test";
import { toolPath } from "../../scripts/workspace.ts";
import { UserCommand } from "../support/command.ts";
import { shareChatAndNote } from "./harness/journey.ts";
import { pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test.describe.configure({ mode: "default" });

const started: UserCommand[] = [];
let folder = "";

function run(...words: string[]) {
  const command = new UserCommand(folder, words);
  started.push(command);
  return command;
}

async function pack() {
  const words = ["npm", "pack", "--silent", "--pack-destination", folder];
  return `./${(await new UserCommand(join(import.meta.dirname, "../.."), words).output()).trim()}`;
}

test.beforeAll(async () => {
  test.setTimeout(900_000);
  folder = mkdtempSync(join(tmpdir(), "skein package "));
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  // Anything that npm can install, such as a git URL.
  const source = process.env["SKEIN_TEST_PACKAGE"] ?? (await pack());
  await run("npm", "install", "--no-audit", "--prefer-offline", source).output();
});
test.afterEach(() => Promise.all(started.splice(0).map((each) => each.stop())));
test.afterAll(() => rmSync(folder, { recursive: true }));

test("two browsers and a peer share a space through `npx skein serve`", async ({ browser }) => {
  const relay = run("npx", "--no", "--", "skein", "serve", "--port", "0");
  const origin = await relay.address();
  const { ana, link } = await shareChatAndNote(browser, origin);
  run("node_modules/.bin/skein", "peer", "--link", link, "--name", "Shed");
  await expect(ana.tab.members).toContainText("Shed");
  await relay.stop();
  await expect(fetch(origin)).rejects.toThrow();
  expect(existsSync(join(folder, "data/skein.db"))).toBe(true);
});

test("source files are importable, also at their earlier paths, with their dependencies", async () => {
  const program = `
    import { readConfig } from "skein/server/src/config.ts";
    import { toHex } from "skein/shared/src/bytes/bytes.ts";
    import "skein/client/src/export/note-markdown.ts";
    import "skein/server/src/store/postgres.ts";
    import "skein/server/src/bus/redis.ts";
    import "skein/server/src/fleet-rates.ts";
    console.log(readConfig({}).kind, toHex(Uint8Array.of(255)));`;
  writeFileSync(join(folder, "deep.js"), program);
  expect(await run(process.execPath, "deep.js").output()).toBe("valid ff\n");
});

test("a program uses the SDK and its types, in a folder that any supported Node can reopen", async ({
  relay,
}) => {
  const program = `
    import { openSkein } from "skein";
    const ana = await openSkein({ data: "ana", relay: "${relay.origin}" });
    const hers = ana.spaces()[0] ?? (await ana.createSpace("Garden"));
    const ben = await openSkein({ data: "ben" });
    const his = ben.spaces()[0] ?? (await ben.join(await hers.invite()));
    const note = await hers.createNote("Plan", "Dig");
    await hers.updateNote(note.id, "Dig **deep**");
    const sent = await hers.send("general", "Hello", { files: [new File(["Beans"], "a.txt")] });
    await hers.sync();
    await hers.waitFor(sent, "delivered");
    await his.sync();
    console.log(JSON.stringify([
      (await his.messages("general")).length,
      (await his.readNote(note.id)).trim(),
      await (await his.download(sent, 0)).text(),
      await openSkein({ data: "ana" }).catch((error) => error.code),
    ]));
    // @ts-expect-error
    void sent.unknown;
    await Promise.all([ana.close(), ben.close()]);`;
  writeFileSync(join(folder, "bot.js"), program);
  for (const [index, node] of ["node", process.execPath, "node"].entries()) {
    const bot = run(node, "bot.js");
    expect(JSON.parse(await bot.output())).toEqual([
      index + 1,
      "Dig **deep**",
      "Beans",
      "folder-in-use",
    ]);
    expect(bot.stderr).not.toContain("Error");
  }
  const options = ["--noEmit", "--strict", "--checkJs", "--module", "nodenext"];
  expect(await run(process.execPath, toolPath("tsc"), ...options, "bot.js").output()).toBe("");
});

test("the bot in docs/sdk.md replies to a browser, and its note update merges with an edit there", async ({
  browser,
  relay,
}) => {
  const page = readFileSync(join(import.meta.dirname, "../../docs/sdk.md"), "utf8");
  const [, program = ""] = /```js\n(.*?)```/s.exec(page) ?? [];
  expect(program.split("\n").length).toBeLessThan(30);
  writeFileSync(join(folder, "bot.mjs"), program);
  const { ana, ben, link } = await pairUp(browser, relay);
  await ana.tab.newNote("Todo");
  await ana.tab.type("This week");
  await ben.tab.openNote("Todo");
  await expect(ben.tab.editor).toContainText("This week");
  const bot = run("node", "bot.mjs", link);
  await bot.printed(/Listening in Garden/);

  await ben.tab.syncPill.click();
  const offline = ben.tab.page.getByText("Work offline", { exact: true });
  await offline.click();
  await expect(ben.tab.syncPill).toContainText(/offline/i);
  await ben.tab.type(" and next");
  await ana.tab.openChannel();
  await ana.tab.say("!todo buy glue");
  await expect(ana.tab.message("Added: buy glue")).toBeVisible();
  await expect(ben.tab.editor).not.toContainText("glue");
  await offline.click();
  await ana.tab.openNote("Todo");
  for (const { tab } of [ana, ben])
    await expect.poll(() => tab.lines()).toEqual(["This week and next", "buy glue"]);
  expect(await bot.stop("SIGINT")).toBe(0);
});
