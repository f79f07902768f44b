/**
 * Runs the `skein` command on the folders of each release (test/upgrade/main.ts).
 *
 * @module-tag slow
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { describe, expect, it, onTestFinished } from "vitest";
import { programPath } from "../../../scripts/test/programs.ts";
import { noteNamed, patiently, UpgradedWorld } from "../../upgrade/upgraded-world.ts";
import { tempFolder } from "../../support/admin.ts";
import { inviteFrom } from "../../support/app-people.ts";
import { idle } from "../../support/chatting.ts";
import { UserCommand } from "../../support/command.ts";
import { append, linesOf } from "../../support/note-places.ts";
import {
  clockScript,
  contents,
  type Files,
  origin,
  preloading,
  readFiles,
  releasesSince,
  typedNote,
  writeFiles,
} from "../../upgrade/fixture.ts";

const main = programPath("skein");

/** Call it before creating an `UpgradedWorld`, which moves the clock. */
function commandsOf(release: string) {
  const [folder, clock] = [tempFolder(), preloading(clockScript(release))];
  const skein = (...args: string[]): UserCommand => {
    const command = new UserCommand(folder, [process.execPath, clock, main, ...args]);
    onTestFinished(async () => void (await command.stop("SIGKILL")));
    return command;
  };
  const exportPeer = async (): Promise<Files> => {
    await skein("peer", "--export=export").output();
    return readFiles(join(folder, "export"));
  };
  return { folder, skein, exportPeer };
}

describe.each(releasesSince("0.1.0"))("given data from release %s, skein", (_, release) => {
  it("opens a peer's data folder and exports the expected content", async () => {
    const { folder, skein, exportPeer } = commandsOf(release);
    const old = new UpgradedWorld(release);
    await old.listen();
    writeFiles(join(folder, "peer"), await old.files("peer"));
    const peer = skein("peer");
    await peer.printed(/Garden/);
    expect(await peer.stop()).toBe(0);
    const expected = contents(await old.files("sqlite-export"));
    expect(contents(await exportPeer())).toMatchObject(expected);
  });

  it("imports an exported space", async () => {
    const { folder, skein, exportPeer } = commandsOf(release);
    const old = new UpgradedWorld(release);
    await old.listen();
    const exported = await old.files("device-export");
    writeFiles(join(folder, "old"), exported);
    await skein("peer", "--import=old", "--relay-only", `--relay=${origin}`).output();
    // An import creates a new space, in which the importer writes everything.
    const ignored = ["members", "id", "at", "author", "createdAt", "createdBy"];
    expect(contents(await exportPeer(), ignored)).toMatchObject(contents(exported, ignored));
  });
});

it("the comparison with a release's export notices a lost message", async () => {
  const [, release] = releasesSince("0.5.0")[0]!;
  const { folder, exportPeer } = commandsOf(release);
  const old = new UpgradedWorld(release);
  writeFiles(join(folder, "peer"), await old.files("peer"));
  const expected = contents(await old.files("sqlite-export"));
  expect(contents(await exportPeer())).toMatchObject(expected);
  const database = new DatabaseSync(join(folder, "peer/peer.db"));
  database.exec("DELETE FROM messages WHERE key = (SELECT min(key) FROM messages)");
  database.close();
  expect(contents(await exportPeer())).not.toMatchObject(expected);
});

it.each(releasesSince("0.3.0"))(
  "skein sync resumes a folder of release %s with an edit in each direction",
  async (_, release) => {
    const { folder, skein } = commandsOf(release);
    const old = new UpgradedWorld(release);
    await old.serve("audiences-sqlite");
    await old.listen();
    const laptop = await old.files("audiences-folder");
    writeFiles(folder, laptop);
    const ana = await old.open("audiences-device");
    await append(ana, await noteNamed(ana.space, "Rota"), "Only in May");
    await idle(ana);
    const edited = typedNote.replace("Spade", "Fork");
    writeFiles(folder, { "notes/Shed/Tools.md": Buffer.from(edited) });
    await skein("sync", "notes", "--once").output();
    const files = Object.entries(readFiles(join(folder, "notes")));
    expect(Object.fromEntries(files.map(([path, bytes]) => [path, String(bytes)]))).toEqual({
      "Rota.md": "Ana waters on Monday, Gus on Friday\n\nOnly in May\n",
      "Shed/Tools.md": edited,
      "Welcome.md": String(laptop["notes/Welcome.md"]),
    });
    const lines = ["Oil the shears [due:: 2031-05-04]", "Fork", "Rake {{< icon >}}"];
    // An edited line can end in a padding space.
    const tools = await noteNamed(ana.space, "Tools");
    await expect
      .poll(async () => (await linesOf(ana, tools)).map((line) => line.trim()), patiently)
      .toEqual(lines);
  },
);

it.each(releasesSince("0.4.0"))(
  "skein sync writes a note of release %s to a new folder with its Markdown as originally typed",
  async (_, release) => {
    const { folder, skein } = commandsOf(release);
    const old = new UpgradedWorld(release);
    await old.serve("audiences-sqlite");
    await old.listen();
    const { space } = await old.open("audiences-device");
    await skein("sync", "notes", "--once", "--link", await inviteFrom(space)).output();
    expect(readFileSync(join(folder, "notes/Shed/Tools.md"), "utf8")).toBe(typedNote);
  },
);
