import { renameSync, statSync } from "node:fs";
import { draftEdit, draftRest } from "@skein/client/headless/sync/note-store.ts";
import { parseNote } from "@skein/client/sdk/note-text.ts";
import { type Kv, KvFailure } from "@skein/shared/device/kv.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import * as fc from "fast-check";
import { expect, inject, it, vi } from "vitest";
import { suggestedIn } from "../../support/suggested.ts";
import { syncedFolder } from "../../support/synced-folder.ts";

/** Both sides add unique words and delete some. Each note starts with a word that names it. */
async function story() {
  const world = await syncedFolder();
  const { space, live, read, write, paths, at } = world;
  const numbers = await fc.sample(fc.noBias(fc.nat()), {
    seed: inject("propertySeed"),
    numRuns: 10_000,
  });
  const below = (count: number) => (numbers.pop() ?? 0) % count;
  const words = new Set<string>();
  let next = 0;
  const word = () => {
    words.add(`w${++next}x`);
    return `w${next}x`;
  };
  const wordsIn = (text: string): string[] => text.match(/w\d+x/g) ?? [];
  const newText = () =>
    `# ${word()}\n\nsome ${word()} text\n\n* item ${word()}\n* more ${word()}\n`;
  const edit = (text: string) => {
    const found = wordsIn(text).slice(1);
    const [target, kind] = [found[below(found.length)], below(5)];
    if (target === undefined || kind === 0) return `${text}\nline ${word()}\n`;
    if (kind === 1)
      return text.replace(/^([*-]) .*$/m, (line, mark: string) => `${line}\n${mark} ${word()}`);
    if (kind === 2) words.delete(target);
    return text.replace(target, kind === 2 ? word() : `${target} ${word()}`);
  };
  let notes = 2;
  write("sub/A.md", newText());
  write("sub/B.md", newText());
  await world.sync();
  const ids = (await space.notes()).map(({ id }) => id as DocumentId);
  const names = await Promise.all(ids.map(async (id) => wordsIn(await space.readNote(id))[0]));
  const editBoth = async () => {
    for (const path of paths()) {
      if (below(3) > 0) write(path, edit(read(path)));
      if (below(10) === 0) renameSync(at(path), at(`File ${++next}.md`));
    }
    for (const { id } of await space.notes()) {
      if (below(3) > 0) await space.updateNote(id, edit);
      if (below(10) === 0) await live.notes.rename(id as DocumentId, `Note: ${++next}`);
    }
    if (notes === 5 || below(3) > 0) return;
    if (notes++ % 2 === 0) write(`new/File ${++next}.md`, newText());
    else await space.createNote(`Note: ${++next}`, newText());
  };
  /**
   * Adds words to the first two notes on both sides. The result replaces some after the crash, because
   * repeating or misjudging a step shows only if its text has changed since, or the file has not.
   */
  const addThenReplace = async () => {
    const added = ids.map((id, index) => ({
      id,
      name: names[index] ?? "",
      mine: word(),
      theirs: word(),
    }));
    const inFile = (name: string, change: (text: string) => string) => {
      const path = paths().find((each) => read(each).includes(name));
      if (path !== undefined) write(path, change(read(path)));
      return path !== undefined;
    };
    const replace = (old: string) => (text: string) =>
      text.replace(old, () => {
        words.delete(old);
        return word();
      });
    for (const { id, name, mine, theirs } of added) {
      if (!inFile(name, (text) => text.replace("some", `some ${mine}`))) words.delete(mine);
      await space.updateNote(id, (text) => text.replace("more", `more ${theirs}`));
    }
    return async () => {
      for (const [index, { id, name, mine, theirs }] of added.entries()) {
        if (index === 0) inFile(name, replace(mine));
        await space.updateNote(id, replace(index === 0 ? theirs : mine));
      }
    };
  };
  const wordsThatLost = async () => {
    const found = await Promise.all(
      (await space.notes()).map(({ id }) => suggestedIn(live, id as DocumentId)),
    );
    return new Set(found.flat().flatMap(([, text]) => wordsIn(text)));
  };
  const check = async (run: () => Promise<{ length: number }>) => {
    await run();
    const inFiles = paths().map(read).flatMap(wordsIn);
    // Where both sides replaced one word, the loser is a suggestion.
    await expect
      .poll(async () => {
        const replaced = [...(await wordsThatLost())].filter(
          (each) => words.has(each) && !inFiles.includes(each),
        );
        return [...inFiles, ...replaced].sort();
      })
      .toEqual([...words].sort());
    expect(paths()).toHaveLength(notes);
    const inNotes = async () =>
      Promise.all((await space.notes()).map(({ id }) => space.readNote(id)));
    const orders = (texts: string[]) => texts.map((text) => wordsIn(text).join()).sort();
    await expect
      .poll(async () => orders(await inNotes()), { timeout: 30_000 })
      .toEqual(orders(paths().map(read)));
    // A file name, which has no colon, must not come back as a title.
    expect((await space.notes()).filter(({ title }) => title.startsWith("Note "))).toEqual([]);
    const state = async () => [
      paths().map((path) => [path, statSync(at(path)).ctimeMs]),
      await inNotes(),
    ];
    const before = await state();
    expect(await run()).toHaveLength(0);
    expect(await state()).toEqual(before);
  };
  return { ...world, ids, below, editBoth, addThenReplace, check };
}

const crash = new KvFailure("failed", "crash");

/** Odd points are before a write of the records, and even ones after it. */
function crashingAt(point: number): (kv: Kv) => Kv {
  let left = point;
  return (kv) => ({
    read: (stores, body) => kv.read(stores, body),
    close: () => {},
    async write(stores, durability, body) {
      if (--left <= 0) throw crash;
      const result = await kv.write(stores, durability, body);
      if (--left <= 0) throw crash;
      return result;
    },
  });
}

it("neither loses nor duplicates text when the command is killed at random moments", async () => {
  const { command, below, editBoth, addThenReplace, check } = await story();
  const NODE_OPTIONS = `--import ${new URL("../../support/kill-after-writes.ts", import.meta.url).href}`;
  // Most writes come early in a run, so each kind gets a kill of its own.
  const kinds = ["sync.db", "linkSync", "peer.db", "renameSync", ""];
  for (let kills = 0; kills < kinds.length;) {
    const kind = kinds[kills];
    if (kills > 1) await editBoth();
    const replace = await addThenReplace();
    const run = await command(["notes", "--once"], {
      NODE_OPTIONS,
      KILL_COUNTS: kind,
      KILL_AFTER_WRITES: String(1 + below(kind ? 2 : 10)),
    });
    if ((await run.closed) === "SIGKILL") kills++;
    expect(run.stderr).toBe("");
    await replace();
  }
  await check(async () => (await command(["notes", "--once"])).output());
}, 300_000);

it("neither loses nor duplicates text when sync crashes just before or after saving its state", async () => {
  const { sync, below, editBoth, check } = await story();
  for (let round = 0; round < 16; round++) {
    await editBoth();
    const wrap = crashingAt(1 + below(9));
    expect(
      await sync({ wrap }).then(
        () => crash,
        (error: unknown) => error,
      ),
    ).toBe(crash);
  }
  await check(sync);
}, 300_000);

it("neither loses nor duplicates text when sync crashes while saving its state and the text is edited before the next run", async () => {
  const { sync, live, ids, addThenReplace, check } = await story();
  let point = 0;
  for (let hasEnded = false; !hasEnded;) {
    const wrap = crashingAt(++point);
    const replace = await addThenReplace();
    for (const id of ids.slice(1)) await live.notes.rename(id, `Note: ${point}`);
    await sync({ wrap, isConfirmed: false }).then(
      () => (hasEnded = true),
      (error: unknown) => expect(error).toBe(crash),
    );
    await replace();
    await check(() => sync({ isConfirmed: false }));
  }
  expect(point).toBeGreaterThan(6);
}, 300_000);

it("completes a long edit that a crash left partly stored, and keeps a change made meanwhile", async () => {
  const { space, live } = await syncedFolder();
  const id = (await space.createNote("Long", "start\n")).id as DocumentId;
  const text = `start\n${Array.from({ length: 100 }, (_, at) => `\nline${at}${" word".repeat(300)}\n`).join("")}`;
  const draft = await draftEdit(live, id, () => ({
    content: parseNote(text, { find: () => undefined }),
  }));
  const append = live.core.append.bind(live.core);
  const spy = vi
    .spyOn(live.core, "append")
    .mockImplementationOnce(append)
    .mockRejectedValue(new Error("killed"));
  await expect(draft?.append()).rejects.toThrow("killed");
  await spy.mock.results[0]?.value;
  spy.mockRestore();
  await live.core.untilApplied(live.core.head.get());
  const edit = (each: string) => each.replace("line1 ", "changed ");
  await space.updateNote(id, edit);
  await (draft && (await draftRest(live, id, draft.outgoing)))?.append();
  expect(await space.readNote(id)).toBe(edit(text));
});

it("records the suggestion of a save once when sync crashes before or after any step", async () => {
  const { sync, write, space, live } = await syncedFolder();
  const fee = (euros: number): string => `The fee is ${euros} euros for each of the beds.\n`;
  const { id } = await space.createNote("Fee", fee(0));
  const wanted: string[][] = [];
  for (let [point, hasEnded] = [1, false]; !hasEnded; point++) {
    await sync();
    await space.updateNote(id, () => fee(100 + point));
    write("Fee.md", fee(200 + point));
    await sync({ wrap: crashingAt(point), isConfirmed: false }).then(
      () => (hasEnded = true),
      (error: unknown) => expect(error).toBe(crash),
    );
    await sync();
    wanted.push([`${200 + point}`, `${100 + point}`]);
    expect(await space.readNote(id)).toBe(fee(200 + point));
    const found = await suggestedIn(live, id as DocumentId);
    expect(found.toSorted(([a], [b]) => a.localeCompare(b))).toEqual(wanted);
  }
}, 300_000);
