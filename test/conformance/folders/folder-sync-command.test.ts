/** What the running command does and says as a member's role changes. */
import { runtimeOf } from "@skein/client/sdk/space.ts";
import { expect, it } from "vitest";
import { syncedFolder } from "../../support/synced-folder.ts";

it("the sync command sends an edit once the user may write, explains why it put text back, and exits when the user is removed", async () => {
  const { space, joined, sync, write, writeLater, read, command } = await syncedFolder("reader");
  const member = runtimeOf(joined).space.core.me;
  const poll = <Value>(get: () => Value) => expect.poll(get, { timeout: 20_000 });
  await space.createNote("A", "a");
  await sync();
  write("A.md", "a mine\n");
  let watcher = await command(["notes"]);
  await watcher.printed(/Watching/);
  expect(watcher.stderr).toContain("cannot write");
  await space.setRole(member, "editor");
  await poll(() => space.readNote("A")).toBe("a mine\n");

  await space.updateNote("A", "above\n\na mine\n\nbelow\n", { overwrite: true });
  for (const count of [1, 2]) {
    await poll(() => watcher.stdout.match(/update file/g)).toHaveLength(count);
    write("A.md", "a mine\n");
    await poll(() => watcher.stdout.match(/save the file.+--editor-reloads/g)).toHaveLength(count);
  }
  await poll(() => watcher.stdout.match(/update file/g)).toHaveLength(3);
  await watcher.stop();
  writeLater("A.md", "a mine\n");
  watcher = await command(["notes", "--editor-reloads"]);
  await watcher.printed(/Watching/);
  await poll(() => space.readNote("A")).toBe("a mine\n");

  await space.removeMember(member);
  const message = /^You were removed from "Workshop".+The files in .+notes stay\.\n$/;
  expect([await watcher.closed, watcher.stderr]).toEqual([1, expect.stringMatching(message)]);
  const once = await command(["notes", "--once"]);
  expect([await once.closed, once.stderr]).toEqual([1, expect.stringMatching(message)]);
  expect(read("A.md")).toBe("a mine\n");
}, 240_000);
