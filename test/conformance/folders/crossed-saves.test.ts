/**
 * The app, the SDK and two folders replace words of the same notes at once. `SKEIN_SEED` chooses the
 * edits, and `SKEIN_CROSSED_NOTES` the number of notes.
 */
import { Disk } from "@skein/client/headless/sync/disk.ts";
import { FolderSync } from "@skein/client/headless/sync/folder-sync.ts";
import type { FullSpace } from "@skein/client/sdk/index.ts";
import { runtimeOf } from "@skein/client/sdk/space.ts";
import * as fc from "fast-check";
import { expect, inject, it } from "vitest";
import {
  anyStory,
  expectSettled,
  original,
  squeezed,
  textOf,
  typeStory,
  versionsOf,
  type Writer,
} from "../../support/crossed-stories.ts";
import { deliver, withFiles } from "../../support/synced-folder.ts";
import { commentsIn, typeIn } from "../../support/typist.ts";

async function setOffline(device: FullSpace, isOffline: boolean): Promise<void> {
  const { app, space } = runtimeOf(device);
  await app.setOffline(isOffline);
  await expect
    .poll(() => space.core.catchUp.isInSync.get(), { timeout: 30_000, interval: 10 })
    .toBe(!isOffline);
}

it("keeps each replacement in the note, a suggestion or a comment, and invents no value", async () => {
  const numRuns = Number(process.env["SKEIN_CROSSED_NOTES"] ?? 8);
  const stories = await fc.sample(fc.noBias(anyStory), {
    numRuns,
    seed: inject("propertySeed"),
  });
  const notes = stories.map((story, at) => ({ story, title: `N${at}`, path: `N${at}.md` }));
  const two = await withFiles(
    Object.fromEntries(notes.map(({ story, path }) => [path, textOf(story, original)])),
  );
  const [one, sdk, app] = [await two.another(), (await two.another()).joined, two.space];
  await one.sync();
  await deliver(two.joined, sdk);
  await Promise.all([setOffline(app, true), setOffline(sdk, true)]);

  for (const { story, title } of notes) {
    for (const words of versionsOf(story, "sdk"))
      await sdk.updateNote(title, () => textOf(story, words));
    await typeIn(two.live, two.id(title), (typist) => typeStory(typist, story));
  }
  const save = (folder: Pick<typeof one, "write">, writer: Writer): void => {
    for (const { story, path } of notes)
      folder.write(path, textOf(story, versionsOf(story, writer).at(-1) ?? original));
  };
  // A save waits for a connection, so this folder loses its own just before it writes.
  save(two, "two");
  const interrupted = new FolderSync(two.state.open(), {
    app: runtimeOf(two.joined).app,
    space: runtimeOf(two.joined).space,
    disk: new Disk(two.root),
    isDryRun: false,
    patienceMs: 30_000,
    signal: new AbortController().signal,
    write: (task) => setOffline(two.joined, true).then(task),
    onChange: () => {},
    onProblem: (...parts) => expect.unreachable(parts.join(": ")),
  });
  await interrupted.open(false);
  await interrupted.syncAll();
  save(one, "one");
  await one.sync({ isApart: true });

  const devices = [app, sdk, one.joined, two.joined];
  await Promise.all(devices.map((device) => setOffline(device, false)));
  const heads = (): string => devices.map((each) => runtimeOf(each).space.core.head.get()).join();
  for (let [before, round] = ["", 0]; before !== heads(); round++) {
    expect(round).toBeLessThan(8);
    before = heads();
    await Promise.all(devices.map((device) => device.sync()));
    await Promise.all([one.sync(), two.sync()]);
  }

  for (const { story, title, path } of notes) {
    const text = await app.readNote(title);
    const comments = await commentsIn(two.live, two.id(title));
    expectSettled(story, text, comments);
    expect.soft(await commentsIn(runtimeOf(sdk).space, two.id(title)), title).toEqual(comments);
    expect.soft(await sdk.readNote(title), title).toBe(text);
    for (const file of [one.read(path), two.read(path)])
      expect.soft(squeezed(file), title).toBe(squeezed(text));
  }
});
