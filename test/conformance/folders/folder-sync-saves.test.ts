/** Saves that race with the sync's own writes, and saves from editors that have not reloaded. */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { savingMs } from "@skein/client/headless/sync/disk.ts";
import { runtimeOf } from "@skein/client/sdk/space.ts";
import { KvFailure } from "@skein/shared/device/kv.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { afterEach, expect, it, vi } from "vitest";
import { acceptAll, suggestionsOf } from "../../support/suggested.ts";
import { syncedFolder } from "../../support/synced-folder.ts";

const { renameSync, linkSync, unlinkSync } = fs;
const crash = new KvFailure("failed", "crash");

function restore(): void {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
}
afterEach(restore);

/** Calls `hook` at step 0, before the sync first changes a name, and at step N, after its Nth change. */
function atSteps(hook: (step: number) => void): void {
  let step = 0;
  const around = (call: () => void): void => {
    if (step === 0) hook(0);
    step++;
    try {
      call();
    } finally {
      hook(step);
    }
  };
  vi.spyOn(fs, "renameSync").mockImplementation((...args) => around(() => renameSync(...args)));
  vi.spyOn(fs, "linkSync").mockImplementation((...args) => around(() => linkSync(...args)));
  // Files that earlier writes left aside are deleted first, depending on the time.
  vi.spyOn(fs, "unlinkSync").mockImplementation((path) =>
    step === 0 ? unlinkSync(path) : around(() => unlinkSync(path)),
  );
  syncBuiltinESMExports();
}

async function withNote(text = "_one_ two\n\nthree four\n") {
  const world = await syncedFolder();
  const { write, at, space, read } = world;
  const sync = (options = {}) => world.sync({ isConfirmed: false, ...options });
  write("A.md", text);
  await sync();
  const saves = {
    "in place": (next: string) => write("A.md", next),
    "by rename": (next: string) => {
      write(".editor", next);
      renameSync(at(".editor"), at("A.md"));
    },
  };
  const expectBoth = async (wanted: string) => {
    expect(read("A.md")).toBe(wanted);
    expect(await space.readNote("A")).toBe(wanted.replaceAll("_", "*"));
  };
  const arrive = (word: string) =>
    space.updateNote("A", (each) => each.replace("two", `two ${word}`));
  return { ...world, sync, saves, expectBoth, arrive };
}

it.for(["in place", "by rename"] as const)(
  "keeps both edits when the user saves %s while sync is rewriting the file, even if sync crashes at any step",
  async (kind) => {
    const { sync, read, saves, arrive, expectBoth } = await withNote();
    for (const crashAt of [undefined, 0, 1, 2, 3]) {
      for (let saveAt = 0; saveAt <= (crashAt ?? 3); saveAt++) {
        // This save takes the empty path, so there is no third step.
        if (saveAt === 1 && crashAt === 3) continue;
        const name = `save${saveAt}crash${crashAt}`;
        const mine = read("A.md").replace("four", `four my${name}`);
        await arrive(name);
        atSteps((step) => {
          if (step === saveAt) saves[kind](mine);
          if (step === crashAt) throw crash;
        });
        const failure = await sync().then(
          () => undefined,
          (error: unknown) => error,
        );
        restore();
        expect(failure).toBe(crashAt === undefined ? undefined : crash);
        await sync();
        await expectBoth(mine.replace("two", `two ${name}`));
      }
    }
    expect(await sync()).toEqual([]);
  },
);

it("keeps text that a program appends through a file handle opened before sync replaced the file, and leaves no temporary file", async () => {
  const { sync, at, arrive, expectBoth } = await withNote();
  const descriptor = fs.openSync(at("A.md"), "a");
  await arrive("theirs");
  const now = vi.spyOn(Date, "now").mockReturnValue(Date.now());
  await sync();
  now.mockRestore();
  fs.writeSync(descriptor, "\nmine\n");
  await sync();
  await expectBoth("_one_ two theirs\n\nthree four\n\nmine\n");
  // Do not move `Date.now` ahead. The process's clocks never go back, and later files share them.
  await sleep(savingMs + 500);
  expect(await sync()).toEqual([]);
  fs.writeSync(descriptor, "\nafter a pause\n");
  fs.closeSync(descriptor);
  await sync();
  await expectBoth("_one_ two theirs\n\nthree four\n\nmine\n\nafter a pause\n");
  await sleep(savingMs + 500);
  expect(await sync()).toEqual([]);
  expect(fs.readdirSync(at(".skein")).sort()).toEqual([".gitignore", "folder.json", "owner"]);
});

it("loses no text if the user appends a line or saves an old version while sync is replacing the file", async () => {
  const { sync, at, read, write, arrive, space, expectBoth } = await withNote();
  const old = read("A.md");
  await arrive("first");
  atSteps((step) => {
    if (step === 1) throw crash;
  });
  await expect(sync()).rejects.toBe(crash);
  expect(await sync({ isDryRun: true })).toEqual(["create file: A.md"]);
  write("A.md", old);
  await sync();
  await expectBoth("_one_ two first\n\nthree four\n");

  await arrive("second");
  atSteps((step) => step === 1 && fs.appendFileSync(at("A.md"), "\nmine\n"));
  await sync();
  await sync();
  expect((await space.readNote("A")).trim().split("\n\n").sort()).toEqual([
    "*one* two second first",
    "mine",
    "three four",
  ]);
});

it("backs up a non-UTF-8 file that the user saves while sync is replacing it", async () => {
  const { sync, write, at, arrive } = await withNote();
  const bytes = Buffer.from("Café Zoë", "latin1");
  await arrive("theirs");
  atSteps((step) => step === 0 && write("A.md", bytes));
  expect(await sync()).toContain("keep overwritten text: .trash/overwritten/A.md");
  expect(fs.readFileSync(at(".trash/overwritten/A.md"))).toEqual(bytes);
});

it("keeps a save that races with creating, moving or trashing a file", async () => {
  const { sync, space, write, read, saves, paths } = await withNote();
  const race = async (save: () => void, saveAt = 0) => {
    atSteps((step) => step === saveAt && save());
    await sync();
    restore();
    await sync();
  };
  await space.createNote("B", "theirs");
  await race(() => write("B.md", "mine\n"));
  expect(read("B.md").match(/\w+/g)?.sort()).toEqual(["mine", "theirs"]);
  await space.renameNote("B", "C");
  await race(() => write("C.md", "new\n"));
  expect([paths(), read("C.md")]).toEqual([["A.md", "C 2.md", "C.md"], "new\n"]);
  await sync({ isConfirmed: true });
  await space.trashNote("A");
  await race(() => saves["in place"]("edited\n"));
  expect(await space.readNote("A")).toBe("edited\n");
  await space.renameNote("A", "D");
  await race(() => saves["by rename"]("edited again\n"), 1);
  expect(await space.readNote("D")).toBe("edited again\n");
});

it("finishes renaming a note's file after a crash at any step", async () => {
  const { sync, space, files } = await withNote("a");
  let title = "A";
  for (const crashAt of [0, 1, 2, 3]) {
    await space.renameNote(title, (title = `Step/ ${crashAt}`));
    atSteps((step) => {
      if (step === crashAt) throw crash;
    });
    await expect(sync()).rejects.toBe(crash);
    restore();
    expect((await sync()).filter((line) => !line.startsWith("move file"))).toEqual([]);
    expect(files()).toEqual({ [`Step ${crashAt}.md`]: "a" });
  }
});

it("writes and moves files where there are no hard links", async () => {
  const { sync, space, arrive, files } = await withNote("two\n");
  vi.spyOn(fs, "linkSync").mockImplementation(() => {
    throw Object.assign(new Error("not permitted"), { code: "EPERM", syscall: "link" });
  });
  syncBuiltinESMExports();
  await arrive("theirs");
  await space.renameNote("A", "B");
  await sync();
  expect(files()).toEqual({ "B.md": "two theirs\n" });
});

it.for([
  ["EXDEV", /\.old$/, "B.md"],
  ["EACCES", /./, "A.md"],
] as const)(
  "creates no duplicate note when a move coincides with %s",
  async ([code, refused, path]) => {
    const { sync, space, files } = await withNote("a");
    vi.spyOn(fs, "renameSync").mockImplementation((from, to) => {
      if (refused.test(String(to)))
        throw Object.assign(new Error(code), { code, syscall: "rename" });
      renameSync(from, to);
    });
    syncBuiltinESMExports();
    await space.renameNote("A", "B");
    await sync();
    await sync();
    expect(await space.notes()).toHaveLength(1);
    expect(files()).toEqual({ [path]: "a" });
  },
);

it("a save from a text editor with a stale copy keeps others' newer text, unless an earlier save already contained that text", async () => {
  const { sync, write, read, arrive, expectBoth } = await withNote();
  await arrive("seen");
  await sync();
  let buffer = read("A.md");
  for (const word of ["b", "a"]) {
    await arrive(word);
    await sync();
  }
  for (const word of ["mine", "more"]) {
    write("A.md", (buffer = buffer.replace("four", `four ${word}`)));
    const report = await sync();
    await expectBoth(buffer.replace("two", "two a b"));
    expect(report).toContain("keep changes that the save lacked: A.md");
  }
  write("A.md", read("A.md"));
  expect(await sync()).toEqual([]);
  write("A.md", buffer);
  expect(await sync()).toContain("keep overwritten text: .trash/overwritten/A.md");
  await expectBoth(buffer);
});

it("keeps both words when the user's saved file and another member's edit each insert a word at the same place", async () => {
  const { sync, write, read, arrive } = await withNote();
  const buffer = read("A.md");
  await arrive("theirs");
  await sync();
  write("A.md", buffer.replace("two", "two mine"));
  await sync();
  expect(read("A.md")).toMatch(/two (mine theirs|theirs mine)\n/);
});

it("keeps another member's new lines when a text editor saves a stale copy with similar lines", async () => {
  const lists = (first: string, second: string) =>
    `## Ben\n\n- Start\n${first}\n## Ana\n\n- Start\n${second}`;
  const { sync, write, space, read } = await withNote(lists("", ""));
  let [theirs, mine] = ["", ""];
  for (const round of [1, 2, 3]) {
    const line = `- [ ] Water the plants in bed ${round}`;
    await space.updateNote("A", (text) => text.replace("\n\n## Ana", `\n${line}\n\n## Ana`));
    await sync();
    [theirs, mine] = [`${theirs}${line}\n`, `${mine}${line}1\n`];
    write("A.md", lists("", mine));
    await sync();
    expect(read("A.md")).toBe(lists(theirs, mine));
  }
});

it("keeps text added by other members and other programs when a text editor saves a stale copy", async () => {
  const { sync, write, read, arrive, expectBoth } = await withNote();
  const buffer = read("A.md");
  await arrive("theirs");
  await sync();
  write("A.md", `${read("A.md")}\nappended\n`);
  await sync();
  write("A.md", buffer.replace("three", "three mine"));
  await sync();
  await expectBoth("_one_ two theirs\n\nthree mine four\n\nappended\n");
});

it("when another member adds two lines and the user saves an older file with one of them typed in, each line appears once", async () => {
  const [list, milk] = ["# Shopping\n\n- Kale\n", "- Buy more oat milk\n"];
  const { sync, write, space, expectBoth } = await withNote(list);
  for (const line of ["- Pick up the prescription\n", milk]) {
    await space.updateNote("A", (text) => text + line);
    await sync();
  }
  write("A.md", `${list}${milk}- Jam\n`);
  await sync();
  await expectBoth(`${list}- Pick up the prescription\n${milk}- Jam\n`);
});

it("deletes a line that has just arrived, and keeps it as a suggestion that adds the item again", async () => {
  const { sync, write, space, joined, live, expectBoth } = await withNote("- bread\n\nDone.\n");
  await space.updateNote("A", (text) => text.replace("bread", "bread\n- milk"));
  await sync();
  write("A.md", "- bread\n\nDone.\n");
  expect(await sync()).toEqual([
    "keep conflicting text as a suggestion: A.md",
    "keep overwritten text: .trash/overwritten/A.md",
    "update note: A.md",
  ]);
  await expectBoth("- bread\n\nDone.\n");
  const note = (await space.notes())[0]?.id as DocumentId;
  const against = runtimeOf(joined).space.core.me;
  expect(await suggestionsOf(live, note)).toMatchObject([
    { replaced: "", runs: [{ text: "\nmilk" }], by: live.core.me, crossing: { against } },
  ]);
  await acceptAll(live, note);
  await sync();
  await expectBoth("- bread\n- milk\n\nDone.\n");
});

it("keeps what arrived at two places when an outdated editor saves without a change", async () => {
  const { sync, write, read, space, expectBoth } = await withNote();
  const buffer = read("A.md");
  await space.updateNote("A", (text) => text.replace("two", "two a").replace("four", "four b"));
  await sync();
  write("A.md", buffer);
  expect(await sync()).toEqual(["keep changes that the save lacked: A.md", "update file: A.md"]);
  await expectBoth("_one_ two a\n\nthree four b\n");
});

it("with editorReloads, saving a file can overwrite others' new text, unless the file is empty or saved right after a sync", async () => {
  const { sync, write, writeLater, at, read, space, expectBoth } = await withNote("- [ ] Dig\n");
  const save = (text: string) => {
    writeLater("A.md", text);
    return sync({ editorReloads: true });
  };
  for (const [theirs, mine] of [
    ["- [x] Dig\n", "- [ ] Dig\n"],
    ["- [ ] Dig in May\n", "- [ ] Dig in June\n"],
    ["- [ ] Dig in June\n- [ ] Sow\n", "- [ ] Sow\n- [ ] Dig in June\n"],
    ["- [ ] Sow\n- [ ] Dig in June\n- [ ] Weed\n", "- [ ] Sow\n- [ ] Dig in June\n"],
  ] as const) {
    await space.updateNote("A", theirs, { overwrite: true });
    await sync();
    expect((await save(mine)).join()).toContain("keep overwritten text: .trash/overwritten/A");
    await expectBoth(mine);
  }
  const buffer = read("A.md");
  await save("");
  await expectBoth(buffer);
  await space.updateNote("A", `${buffer}- [ ] Rake\n`, { overwrite: true });
  await sync();
  const { mtime } = fs.statSync(at("A.md"));
  write("A.md", buffer);
  fs.utimesSync(at("A.md"), mtime, new Date(mtime.getTime() + 1_000));
  await sync({ editorReloads: true });
  await expectBoth(`${buffer}- [ ] Rake\n`);
});

it("applies a correction to a short note that arrived empty, and reports the replaced text", async () => {
  const { sync, write, space, expectBoth } = await withNote("\n");
  await space.updateNote("A", "The fee is 20 euros.\n\nSecond line.\n", { overwrite: true });
  await sync();
  write("A.md", "The fee is 30 euros.\n\nSecond line.\n");
  expect(await sync()).toEqual([
    "keep conflicting text as a suggestion: A.md",
    "update note: A.md",
  ]);
  await expectBoth("The fee is 30 euros.\n\nSecond line.\n");
});

it.for(["together", "one by one"])(
  "deletes one of three short lines that arrived %s, and keeps a copy of it",
  async (pace) => {
    const { sync, write, read, space, expectBoth } = await withNote("- bread\n");
    for (const line of ["- oat milk\n", "- six eggs\n", "- green lentils\n"]) {
      await space.updateNote("A", (text) => text + line);
      if (pace === "one by one") await sync();
    }
    await sync();
    const [arrived, wanted] = [read("A.md"), "- bread\n- oat milk\n- green lentils\n"];
    write("A.md", wanted);
    expect(await sync()).toEqual([
      "keep overwritten text: .trash/overwritten/A.md",
      "update note: A.md",
    ]);
    await expectBoth(wanted);
    expect(read(".trash/overwritten/A.md")).toBe(arrived);
    write("A.md", `${wanted}- jam\n`);
    expect(await sync()).toEqual(["update note: A.md"]);
    await expectBoth(`${wanted}- jam\n`);
  },
);
