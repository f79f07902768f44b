import { writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "@playwright/test";
import { test } from "../harness/test.ts";
import type { Installed } from "./installed.ts";

const front = "---\nzip: 01234\ntags: [wood]\n---\n\nText\n";

const program = String.raw`
import { openSkein } from "skein";
const [step, relay] = process.argv.slice(2);
const open = (name) => openSkein({ data: "notes-" + name, relay, relayOnly: true, catchUpMs: 0 });
const [ana, ben] = [await open("ana"), await open("ben")];
if (step === "online") {
  const space = await ana.createSpace("Workshop");
  await space.createNote("Front", ${JSON.stringify(front)});
  await space.createNote("Price", "Total: 100");
  const base = "| a | b |\n| - | - |\n| 1 | 2 |\n";
  await space.createNote("Table", base + "| 4 | 5 |\n");
  const update = async () => {
    await space.updateNote("Table", "| a | b | c |\n| - | - | - |\n| 1 | 2 | 3 |\n", { base });
    return space.readNote("Table");
  };
  console.log(JSON.stringify([await space.readNote("Front"), await update(), await update()]));
  await space.sync();
  await ben.join(await space.invite());
} else if (step === "offline") {
  await ana.space().updateNote("Price", "Total: 200");
  await ben.space().readNote("Price");
  await ben.space().updateNote("Price", "Total: 105");
} else await ana.space().sync();
await Promise.all([ana.close(), ben.close()]);
`;

export function noteCases(installed: Installed): void {
  test("SDK note edits keep front matter, can be repeated safely, never mix two numbers' digits, and sync to a folder", async () => {
    test.slow();
    const at = (path: string) => join(installed.folder, path);
    const serve = (port: string) =>
      installed.skein("serve", "--port", port, "--data", "notes-relay");
    const relay = serve("0");
    const address = await relay.address();
    const step = (name: string) => installed.run("node", "notes.mjs", name, address).output();
    writeFileSync(at("notes.mjs"), program);
    const table = "| a | b | c |\n| --- | --- | --- |\n| 1 | 2 | 3 |\n| 4 | 5 |  |\n";
    expect(JSON.parse(await step("online"))).toEqual([front, table, table]);

    await relay.stop();
    await step("offline");
    await serve(new URL(address).port).address();
    await step("back");
    const sync = installed.skein("sync", "markdown", "--data", "notes-ben");
    await sync.printed(/Watching/);
    await expect
      .poll(() => readFile(at("markdown/Price.md"), "utf8").catch(String))
      .toMatch(/^Total: (200|105)\n$/);
    writeFileSync(at("markdown/cuts.txt"), "cuts");
    writeFileSync(at("markdown/Front.md"), `${front}\n[[cuts.txt]]\n`);
    await sync.printed(/upload: cuts.txt\nupdate note: Front.md/);
    expect(await sync.stop()).toBe(0);
  });
}
