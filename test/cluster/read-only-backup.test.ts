import { chmodSync, cpSync, existsSync, globSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { admin, tempFolder } from "../support/admin.ts";
import { UserCommand } from "../support/command.ts";
import { contentOf, fillFolder, openRelayStore, team } from "../support/filled-store.ts";

/** Root may write anywhere, so the command drops its privileges once it has loaded. */
const script = `
  import { adminMain } from "@skein/server/admin/cli.ts";
  if (process.getuid() === 0) process.setuid(65534);
  process.exitCode = await adminMain(["restore", process.argv[1], "--keep-links"], process);`;

function setModes(folder: string, mode: number): void {
  for (const path of [folder, ...globSync(join(folder, "**"))]) chmodSync(path, mode);
}

test.each(["a backup", "a stopped relay's folder", "a folder with a write-ahead log"])(
  "%s is restored from a read-only backup folder",
  async (kind) => {
    const [live, source, target, temporary] = [
      tempFolder(),
      tempFolder(),
      tempFolder(),
      tempFolder(),
    ];
    await fillFolder(live);
    const store = await openRelayStore({ SKEIN_DATA: live });
    await store.putCommand(team, { number: 2, bytes: Uint8Array.of(2), dueMs: 1 });
    if (kind.includes("stopped")) await store.close();
    if (kind === "a backup") await admin({ SKEIN_DATA: live }, "backup", source);
    else cpSync(live, source, { recursive: true, filter: (path) => !path.endsWith("-shm") });
    await store.close();
    expect(existsSync(join(source, "skein.db-wal"))).toBe(kind.includes("log"));

    setModes(source, 0o555);
    onTestFinished(() => setModes(source, 0o700));
    for (const folder of [target, temporary]) chmodSync(folder, 0o777);
    const restore = () =>
      new UserCommand(
        import.meta.dirname,
        [process.execPath, "--input-type=module", "-e", script, source],
        { SKEIN_DATA: target, TMPDIR: temporary },
      ).output();
    await restore();
    expect(await contentOf({ SKEIN_DATA: target })).toEqual(await contentOf({ SKEIN_DATA: live }));

    chmodSync(join(source, "skein.db"), 0);
    await expect(restore()).rejects.toThrow("may read it");
    expect(readdirSync(temporary)).toEqual([]);
  },
);
