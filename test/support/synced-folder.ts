/** A member with the SDK, and a second device that syncs a folder in this process. */
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { Disk } from "@skein/client/headless/sync/disk.ts";
import { FolderSync } from "@skein/client/headless/sync/folder-sync.ts";
import { openState } from "@skein/client/headless/sync/state.ts";
import { openSkein, type FullSpace } from "@skein/client/sdk/index.ts";
import { runtimeOf } from "@skein/client/sdk/space.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { expect, onTestFinished } from "vitest";
import { programPath } from "../../scripts/test/programs.ts";
import { UserCommand } from "./command.ts";
import { startRelay } from "./relay.ts";

const main = programPath("skein");

export async function deliver(from: FullSpace, to: FullSpace) {
  const [{ core }, { core: other, catalog }] = [runtimeOf(from).space, runtimeOf(to).space];
  await expect
    .poll(() => other.vector.get().get(core.log) ?? 0, { timeout: 60_000, interval: 10 })
    .toBeGreaterThanOrEqual(core.head.get());
  await catalog.catchUp();
}

export async function syncedFolder(role: "editor" | "reader" = "editor") {
  const home = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), "skein sync ")));
  const [root, data] = [join(home, "notes"), join(home, "peer")];
  const relay = await startRelay();
  const owner = await openSkein({
    data: join(home, "owner"),
    relay: relay.address,
    relayOnly: true,
  });
  const device = await openSkein({ data, relayOnly: true });
  const state = openState(data);
  const commands: UserCommand[] = [];
  onTestFinished(async () => {
    await Promise.all(commands.map((each) => each.stop("SIGKILL")));
    await Promise.all([owner.close(), device.close(), state.close()]);
    await relay.close();
    fs.rmSync(home, { recursive: true });
  });
  const space = await owner.createSpace("Workshop");
  const joined = await device.join(await space.invite({ role }));
  const everyone = [space, joined];
  return {
    ...folderOn(joined, root, state, everyone),
    home,
    space,
    state,
    live: runtimeOf(space).space,
    /** An empty folder on one more device. */
    another: async () => {
      const own = fs.mkdtempSync(join(home, "other"));
      const other = await openSkein({ data: join(own, "peer"), relayOnly: true });
      const records = openState(join(own, "peer"));
      onTestFinished(async () => void (await Promise.all([other.close(), records.close()])));
      const member = await other.join(await space.invite());
      everyone.push(member);
      return folderOn(member, join(own, "notes"), records, everyone);
    },
    /** Hands the device to the real command. `sync` no longer works afterwards. */
    command: async (args: string[], environment: NodeJS.ProcessEnv = {}) => {
      await Promise.all([device.close(), state.close(), space.sync()]);
      const command = new UserCommand(home, [process.execPath, main, "sync", ...args], environment);
      commands.push(command);
      return command;
    },
  };
}

/** @param everyone the space on each device, the owner's first. */
export function folderOn(
  joined: FullSpace,
  root: string,
  state: ReturnType<typeof openState>,
  everyone: readonly FullSpace[],
) {
  const at = (path: string) => join(root, path);
  const read = (path: string) => fs.readFileSync(at(path), "utf8");
  const paths = () => fs.globSync("**/*.*", { cwd: root }).sort();
  return {
    root,
    joined,
    at,
    read,
    paths,
    files: () => Object.fromEntries(paths().map((path) => [path, read(path)])),
    /** Dated in the past, so that the sync does not wait for the save to end. */
    write: (path: string, bytes: string | Uint8Array) => {
      fs.mkdirSync(dirname(at(path)), { recursive: true });
      fs.writeFileSync(at(path), bytes);
      fs.utimesSync(at(path), 1e9, 1e9);
    },
    /** Dated as if the user had read the file for a minute. */
    writeLater: (path: string, text: string) => {
      const later = new Date(Date.now() + 60_000);
      fs.writeFileSync(at(path), text);
      fs.utimesSync(at(path), later, later);
    },
    /** One run, from the stored records. Returns what it reported. */
    sync: async ({
      isDryRun = false,
      restores = false,
      adoptsBranch = false,
      editorReloads = false,
      keepsLocation = false,
      root: folder = root,
      isConfirmed = true,
      /** Does not wait for the other devices, which may be offline. */
      isApart = false,
      wrap = (kv: Kv) => kv,
    } = {}) => {
      for (const other of everyone) if (other !== joined && !isApart) await deliver(other, joined);
      const lines: string[] = [];
      const report = (...parts: string[]) => void lines.push(parts.join(": "));
      const sync = new FolderSync(wrap(state.open()), {
        app: runtimeOf(joined).app,
        space: runtimeOf(joined).space,
        disk: new Disk(folder),
        adoptsBranch,
        editorReloads,
        keepsLocation,
        isDryRun,
        patienceMs: 30_000,
        signal: new AbortController().signal,
        write: (task) => task(),
        onChange: report,
        onProblem: report,
      });
      try {
        await sync.open(restores);
        await sync.syncAll(restores);
        while (isConfirmed && sync.hasUnsent) await joined.sync().then(() => sync.syncSome([], []));
      } finally {
        if (!isApart) await deliver(joined, everyone[0]);
      }
      return lines.sort();
    },
  };
}

export async function withFiles(files: Record<string, string | Uint8Array>) {
  const world = await syncedFolder();
  for (const [path, bytes] of Object.entries(files)) world.write(path, bytes);
  await world.sync();
  const note = (title: string) =>
    world.live.catalog.tree.get().notes.find((each) => each.title === title);
  const id = (title: string) => note(title)?.id as DocumentId;
  const titles = async () => (await world.space.notes()).map(({ title }) => title).sort();
  const move = (from: string, to: string) => fs.renameSync(world.at(from), world.at(to));
  return { ...world, note, id, titles, move };
}
