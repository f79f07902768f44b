import { expect, it, vi } from "vitest";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { ChosenFiles } from "./chosen-files.ts";
import type { PostResult } from "../../runtime/chat/api.ts";
import type { SpaceFiles } from "../../runtime/files/api.ts";

const million = 1_000_000;
const fileOf = (name: string, size: number): File => {
  const file = new File(["a letter"], name);
  Object.defineProperty(file, "size", { value: size });
  return file;
};

const letters = (count: number): File[] =>
  Array.from({ length: count }, (_, at) => fileOf(`letter ${at}`, 8));

/** Stores each file when `keep` resolves. */
function chosenFiles(keep = async () => ({ key: new Uint8Array(32), size: 8, chunks: [] })) {
  const said: unknown[] = [];
  const say = async (files: readonly AttachedFile[]) => {
    const lost = files.filter(({ name }) => name.startsWith("lost"));
    if (lost.length === 0) said.push(files);
    return lost;
  };
  const files = { keep, say, intoDraft: async () => {} };
  return {
    said,
    chosen: new ChosenFiles(async () => files as unknown as SpaceFiles, "general" as DocumentId),
  };
}

it("rejects files over the per-file or per-draft limit before reading them", () => {
  const { chosen } = chosenFiles();
  const film = fileOf("film.mp4", 100 * million + 1);
  const slice = vi.spyOn(film, "slice");
  chosen.add([film], 100 * million);
  expect(chosen.problem.get()).toBe(
    "“film.mp4” is just over 100 MB; the maximum file size is 100 MB. You can raise the limit in Settings, under Devices and recovery, Advanced.",
  );
  expect([slice.mock.calls, chosen.all.get()]).toEqual([[], []]);
  chosen.add(letters(51), million);
  expect(chosen.problem.get()).toContain("You can attach up to 50 files");
  expect(chosen.all.get()).toHaveLength(50);
});

it("prepares one file at a time, so that memory does not grow with their number", async () => {
  const ready: number[] = [];
  const { chosen } = chosenFiles(async () => {
    ready.push(chosen.all.get().filter(({ state }) => state.kind === "ready").length);
    return { key: new Uint8Array(32), size: 8, chunks: [] };
  });
  chosen.add(letters(4), million);
  await chosen.say();
  expect(ready).toEqual([0, 1, 2, 3]);
});

/** Posts the draft, and returns the text and number of files of each message. */
async function postAll(chosen: ChosenFiles, postsMax = Infinity): Promise<[string, number][]> {
  const posts: [string, number][] = [];
  await chosen.post((await chosen.say()) ?? [], "Holiday", async (text, album) => {
    if (posts.length === postsMax) throw new Error("the disk is full");
    posts.push([text, album.length]);
    return { kind: "posted" } as PostResult;
  });
  return posts;
}

it("sends over ten files as several messages, with the text in the first", async () => {
  const { chosen } = chosenFiles();
  chosen.add(letters(23), million);
  expect(await postAll(chosen)).toEqual([
    ["Holiday", 10],
    ["", 10],
    ["", 3],
  ]);
  expect(chosen.all.get()).toEqual([]);
});

it("sends files in separate messages if they are too large for one", async () => {
  const { chosen } = chosenFiles(async () => ({
    key: new Uint8Array(32),
    size: 200 * million,
    chunks: [],
  }));
  chosen.add(letters(2), million);
  expect(await postAll(chosen)).toEqual([
    ["Holiday", 1],
    ["", 1],
  ]);
});

it("keeps the remaining files in the draft if a later message fails", async () => {
  const { chosen } = chosenFiles();
  chosen.add(letters(12), million);
  expect(await postAll(chosen, 1)).toEqual([["Holiday", 10]]);
  expect(chosen.all.get().map(({ name }) => name)).toEqual(["letter 10", "letter 11"]);
  expect(chosen.problem.get()).toContain("These files were not sent");
});

it("does not send a location that could not be removed, unless the user keeps locations", async () => {
  const { said, chosen } = chosenFiles();
  const video = new File(["RIFF\0\0\0\0AVI "], "walk.avi");
  chosen.add([video], million);
  expect(await chosen.say()).toBeUndefined();
  expect(chosen.problem.get()).toContain("its location could not be removed");
  expect(await chosen.say()).toEqual([]);
  expect(said).toEqual([]);
  chosen.keepsLocation = true;
  chosen.add([video], million);
  expect(await chosen.say()).toHaveLength(1);
});

it("names every file when several are rejected", () => {
  const { chosen } = chosenFiles();
  chosen.add(
    [fileOf("one", 2 * million), fileOf("letter", 8), fileOf("two", 3 * million)],
    million,
  );
  expect(chosen.problem.get()).toMatch(/^“one” is 2.0 MB.* Not attached: “one” and “two”.$/);
});

it("names every rejected file when some later turn out to be folders", async () => {
  const { chosen } = chosenFiles(() => Promise.reject(new Error("a folder")));
  chosen.add([fileOf("film", 2 * million), fileOf("June", 8), fileOf("July", 8)], million);
  await chosen.say();
  expect(chosen.problem.get()).toMatch(
    /^“film” is 2.0 MB.* “June” could not be read.* Not attached: “film”, “June” and “July”.$/,
  );
});

it("does not send a message if an attachment could not be stored", async () => {
  const { said, chosen } = chosenFiles(() => Promise.reject(new Error("gone")));
  chosen.add([fileOf("letter", 8)], million);
  expect(await chosen.say()).toBeUndefined();
  expect(chosen.problem.get()).toContain("“letter” could not be read");
  expect(said).toEqual([]);
});

it("a message is not sent if its attachment is no longer on the device, and the error names the file", async () => {
  const { said, chosen } = chosenFiles();
  chosen.add([fileOf("letter", 8), fileOf("lost letter", 8)], million);
  expect(await chosen.say()).toBeUndefined();
  expect(chosen.problem.get()).toContain("“lost letter” is not on this device any more");
  expect(chosen.all.get().map(({ name }) => name)).toEqual(["letter"]);
  expect(said).toEqual([]);
});

it("removing an attachment while others are being prepared does not block sending", async () => {
  const { promise, resolve } = Promise.withResolvers<void>();
  const { chosen } = chosenFiles(async () => {
    await promise;
    return { key: new Uint8Array(32), size: 8, chunks: [] };
  });
  chosen.add([fileOf("letter", 8), fileOf("film", 8)], million);
  const saying = chosen.say();
  chosen.remove(chosen.all.get()[1]?.id ?? 0);
  resolve();
  expect((await saying)?.map(({ name }) => name)).toEqual(["letter"]);
});

it("shortens a long file name in the middle", async () => {
  const { chosen } = chosenFiles();
  chosen.add([fileOf(`plan ${"ä".repeat(300)}.pdf`, 8)], million);
  const [file] = (await chosen.say()) ?? [];
  expect(file?.name).toMatch(/^plan ä+\.pdf$/);
  expect(new TextEncoder().encode(file?.name).length).toBeLessThanOrEqual(255);
});

it("does not blame the file when the code that stores it could not be downloaded", async () => {
  const failure = new TypeError("Failed to fetch dynamically imported module: /assets/files.js");
  const chosen = new ChosenFiles(() => Promise.reject(failure), "general" as DocumentId);
  chosen.add(letters(1), million);
  expect(await chosen.say()).toBeUndefined();
  expect(chosen.problem.get()).toBe(
    "Not attached: “letter 0”. Part of the app could not be loaded. You may be offline, or the app was updated.",
  );
});
