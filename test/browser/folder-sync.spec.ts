import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "@playwright/test";
import { programPath } from "../../scripts/test/programs.ts";
import { UserCommand } from "../support/command.ts";
import { openTab } from "./harness/device.ts";
import { RelayProcess } from "./harness/relay-process.ts";
import { test } from "./harness/test.ts";

let relay: RelayProcess;
let home: string;
let sync: UserCommand | undefined;
test.beforeEach(async () => {
  relay = await RelayProcess.start();
  home = mkdtempSync(join(tmpdir(), "skein-sync-"));
});
test.afterEach(async () => {
  await sync?.stop("SIGKILL");
  await relay.remove();
  rmSync(home, { recursive: true });
});

test("an edit in a synced folder merges while someone types in the same note", async ({
  browser,
}) => {
  test.slow();
  const ana = await openTab(await browser.newContext(), relay.origin);
  await ana.introduce("Ana");
  await ana.createSpace("Workshop");
  const at = (name: string) => join(home, "notes", name);
  // The file is absent for an instant while it is replaced, and a poll does not survive an error.
  const read = () => readFile(at("Plan.md"), "utf8").catch(String);
  const text = (wood: string, typed: string) =>
    `\uFEFFBuy _${wood}_ {{soon}}\r\n\r\nAna:${typed}\r\n\r\n![[sketch.png]]\r\n`;
  mkdirSync(at(""));
  writeFileSync(at("Plan.md"), text("oak", ""));
  await ana.page.screenshot({
    path: at("sketch.png"),
    clip: { x: 0, y: 0, width: 200, height: 100 },
  });
  sync = new UserCommand(home, [
    process.execPath,
    programPath("skein"),
    "sync",
    "notes",
    "--link",
    await ana.invite(),
  ]);
  await sync.printed(/Watching/);
  await ana.openNote("Plan");
  await expect(ana.editor.locator("img[src]")).toHaveJSProperty("naturalWidth", 200);

  await ana.caretAtEndOf(1);
  let typed = " first";
  await ana.page.keyboard.type(typed);
  await expect.poll(read).toBe(text("oak", typed));
  writeFileSync(at("Plan.md.tmp"), text("walnut", typed));
  renameSync(at("Plan.md.tmp"), at("Plan.md"));
  for (let hasArrived = false; !hasArrived;) {
    hasArrived = (await ana.editor.innerText()).includes("walnut");
    const word = ` word${typed.length}`;
    await ana.page.keyboard.type(word, { delay: 30 });
    typed += word;
  }
  await expect.poll(read).toBe(text("walnut", typed));
  expect((await ana.lines()).slice(0, 2)).toEqual(["Buy walnut {{soon}}", `Ana:${typed}`]);

  const address = ana.page.url();
  renameSync(at("Plan.md"), at("Bench.md"));
  await ana.openNote("Bench");
  expect(ana.page.url()).toBe(address);
  expect([await sync.stop(), sync.stderr]).toEqual([0, ""]);
});
