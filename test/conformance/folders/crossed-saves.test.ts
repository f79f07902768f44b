/**
 * The app, the SDK and two folders replace words of the same notes at once. `SKEIN_SEED` chooses the
 * edits, and `SKEIN_CROSSED_NOTES` the number of notes.
 */
import { Disk } from "@skein/client/headless/sync/disk.ts";
import { FolderSync } from "@skein/client/headless/sync/folder-sync.ts";
import type { FullSpace } from "@skein/client/sdk/index.ts";
import { runtimeOf } from "@skein/client/sdk/space.ts";
import fc from "fast-check";
import { expect, inject, it } from "vitest";
import { deliver, withFiles } from "../../support/synced-folder.ts";
import { commentsIn, typeIn, type Typist } from "../../support/typist.ts";

/** Each `_` is a place for a word. */
const lines = [
  "We need _ _ chairs on _.",
  "_ _ _",
  "_, and then (_) _!",
  "# _ plan _ _",
  "- _\n- [ ] buy _ _",
  "| a | b | c |\n| --- | --- | --- |\n| oak | _ | _ _ |",
  "Some **very _ _ bold** and _ more.",
  "See [the plan](https://example.org/_/_) on _.",
  "```\nlet _ = _ + _;\n```",
];
const places = [0, 1, 2];
const writers = ["app", "sdk", "one", "two"] as const;
type Writer = (typeof writers)[number];

const anyStory = fc.record({
  line: fc.constantFrom(...lines),
  typing: fc.constantFrom("over", "again", "last letter", "one more"),
  /** The places that each writer changes, in one or two steps. */
  steps: fc.record({ app: anySteps(), sdk: anySteps(), one: anySteps(), two: anySteps() }),
});
type Story = typeof anyStory extends fc.Arbitrary<infer Value> ? Value : never;

function anySteps(): fc.Arbitrary<number[][]> {
  return fc.array(fc.subarray(places, { minLength: 1 }), { maxLength: 2 });
}

const original = places.map((place) => `old${place}x`);
const textOf = ({ line }: Story, words: readonly string[]): string =>
  `${words.reduce((text, word) => text.replace("_", word), line)}\n`;

/** The words that a writer has after each of its steps. */
function versionsOf(story: Story, writer: Writer): string[][] {
  let words = original;
  const next = (word: string, place: number, step: number): string => {
    if (writer === "app" && story.typing === "last letter") return `${word.slice(0, -1)}${step}`;
    if (writer === "app" && story.typing === "one more") return `${word}${step}`;
    return `${writer}${place}v${step}`;
  };
  const isAddress = (place: number): boolean => story.line.includes("https:") && place < 2;
  return story.steps[writer].map((changed, step) => {
    const isChanged = (at: number): boolean =>
      changed.includes(at) && !(writer === "app" && isAddress(at));
    return (words = words.map((word, at) => (isChanged(at) ? next(word, at, step) : word)));
  });
}

function typeWord(typist: Typist, { typing }: Story, old: string, word: string): void {
  if (typing === "over") typist.typeOver(old, word);
  else if (typing === "again") typist.retype(old, word);
  else {
    const kept = word.slice(0, -1);
    typist.typeOver(old.slice(kept.length), word.slice(-1), kept);
  }
}

async function setOffline(device: FullSpace, isOffline: boolean): Promise<void> {
  const { app, space } = runtimeOf(device);
  await app.setOffline(isOffline);
  await expect
    .poll(() => space.core.catchUp.isInSync.get(), { timeout: 30_000, interval: 10 })
    .toBe(!isOffline);
}

it("keeps each replacement in the note or a comment, and invents no value", async () => {
  const numRuns = Number(process.env["SKEIN_CROSSED_NOTES"] ?? 8);
  const stories = fc.sample(anyStory, { numRuns, seed: inject("propertySeed"), unbiased: true });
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
    await typeIn(two.live, two.id(title), (typist) => {
      let before = original;
      for (const words of versionsOf(story, "app")) {
        for (const at of places.filter((place) => words[place] !== before[place]))
          typeWord(typist, story, before[at], words[at]);
        before = words;
      }
    });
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
    const written = writers.map((writer) => versionsOf(story, writer).at(-1) ?? original);
    const about = JSON.stringify({ line: story.line, written, text, comments }, undefined, 1);
    const words = text.match(/\b(?:old|app|sdk|one|two)\w+/gu) ?? [];
    const squeezed = (each: string): string => each.replaceAll(/[ -]+/gu, " ");
    expect.soft(squeezed(text), about).toBe(squeezed(textOf(story, words)));
    for (const place of places) {
      const values = written.map((each) => each[place]);
      expect.soft([original[place], ...values], about).toContain(words[place]);
      for (const value of values.filter((each) => each !== original[place]))
        expect.soft([text, ...comments].join(), about).toContain(value);
    }
    expect.soft(comments, about).toEqual([...new Set(comments)]);
    expect.soft(await commentsIn(runtimeOf(sdk).space, two.id(title)), about).toEqual(comments);
    expect.soft(await sdk.readNote(title), about).toBe(text);
    for (const file of [one.read(path), two.read(path)])
      expect.soft(squeezed(file), about).toBe(squeezed(text));
  }
});
