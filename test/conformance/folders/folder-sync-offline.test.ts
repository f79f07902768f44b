/** Saves that are made while the syncing device is offline. */
import { Disk } from "@skein/client/headless/sync/disk.ts";
import { FolderSync } from "@skein/client/headless/sync/folder-sync.ts";
import { watchFolder } from "@skein/client/headless/sync/watch.ts";
import type { FullSpace } from "@skein/client/sdk/index.ts";
import { runtimeOf } from "@skein/client/sdk/space.ts";
import { expect, it } from "vitest";
import { withFiles } from "../../support/synced-folder.ts";

const link = "[the plan](https://example.org/spring/beds/north)\n";
const poll = <Value>(get: () => Value) => expect.poll(get, { timeout: 30_000 });

async function setOffline(device: FullSpace, isOffline: boolean) {
  const { app, space } = runtimeOf(device);
  await app.setOffline(isOffline);
  await poll(() => space.core.catchUp.isInSync.get()).toBe(!isOffline);
}

it("merges two folders' saves of one file that were both synced while offline", async () => {
  const a = await withFiles({ "Plan.md": link, "Fee.md": "The fee is 20 euros.\n" });
  const b = await a.another();
  await b.sync();
  for (const [folder, from, to, fee] of [
    [a, "spring", "autumn", "30"],
    [b, "north", "south", "35"],
  ] as const) {
    await setOffline(folder.joined, true);
    folder.write("Plan.md", link.replace(from, to));
    folder.write("Fee.md", `The fee is ${fee} euros.\n`);
    expect(await folder.sync()).toEqual([
      "wait for a connection to merge: Fee.md",
      "wait for a connection to merge: Plan.md",
    ]);
  }
  for (const { joined } of [a, b]) await setOffline(joined, false);
  await a.sync();
  expect(await b.sync()).toContain("keep conflicting text as a suggestion: Fee.md");
  await a.sync();
  const merged = {
    "Fee.md": "The fee is 35 euros.\n",
    "Plan.md": "[the plan](https://example.org/autumn/beds/south)\n",
  };
  expect([a.files(), b.files()]).toEqual([merged, merged]);
}, 120_000);

it("a watched folder sends a save that it held while offline as soon as it reconnects", async () => {
  const { space, joined, state, root, write, read } = await withFiles({ "Plan.md": link });
  const [stop, lines] = [new AbortController(), [] as string[]];
  const report = (...parts: string[]) => void lines.push(parts.join(": "));
  const options = {
    app: runtimeOf(joined).app,
    space: runtimeOf(joined).space,
    disk: new Disk(root),
    isDryRun: false,
    patienceMs: 30_000,
    signal: stop.signal,
    write: (task: () => Promise<unknown>) => task(),
    onChange: report,
    onProblem: report,
  };
  const sync = new FolderSync(state.open(), options);
  await sync.open(false);
  await setOffline(joined, true);
  write("Plan.md", link.replace("spring", "autumn"));
  await space.updateNote("Plan", link.replace("north", "south"), { overwrite: true });
  const watching = watchFolder(sync, options, () => report("ready"));
  try {
    await poll(() => lines).toEqual(["wait for a connection to merge: Plan.md", "ready"]);
    await setOffline(joined, false);
    const merged = "[the plan](https://example.org/autumn/beds/south)\n";
    await poll(() => space.readNote("Plan")).toBe(merged);
    await poll(() => read("Plan.md")).toBe(merged);
  } finally {
    stop.abort();
    await watching;
  }
  expect(sync.hasHeld).toBe(false);
}, 120_000);
