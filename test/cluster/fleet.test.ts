/**
 * A whole fleet, and a hundred people who write in it while it is taken apart: nothing that was said to be
 * stored is lost, nothing appears twice, and nobody's sync pill asks for attention. One fleet for all
 * trials, one after the other; `pnpm soak` does the same at random and for as long as one likes.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { Editors } from "./editors.ts";
import { Figures } from "./figures.ts";
import { openStage, type Stage } from "./stage.ts";
import { hold, type TrialName } from "./trials.ts";

let stage: Stage;
let editors: Editors;
const figures = new Figures();

beforeAll(async () => {
  stage = await openStage({
    spaces: 17,
    devicesEach: 6,
    writesEveryMs: 3_000,
    prng: new Prng(1),
  });
  editors = new Editors(stage.fleet.port, 500);
}, 180_000);

afterAll(async () => {
  editors.close();
  process.stdout.write(`${figures.lines(stage.crowd).join("\n")}\n`);
  await stage.close();
});

const programme: readonly TrialName[] = [
  "some have a slow line",
  // Not first: who is cut off right after connecting waits longer, on purpose.
  "a relay is killed",
  "a relay freezes",
  "some are cut off in the middle of a frame",
  "some connections die without a word",
  "Redis is killed",
  "all relays restart, one after the other",
  "a relay freezes in a rush",
  "PostgreSQL is killed",
  "some stop reading for a while",
  "PostgreSQL is put back to an older backup",
];

/** A connection that died without a word is noticed after a minute. */
const timeout = 150_000;

test.each(programme)("nobody notices that %s", { timeout }, async (name) => {
  const held = await hold(name, stage);
  figures.add(name, held);
  expect(held.complaints).toEqual([]);
});

test(
  "people with any Yjs editor have one text by then, with every word, and see each other",
  { timeout },
  async () => {
    const { text, written } = await editors.agree();
    expect(text).toMatch(/Ana-1 /);
    expect(text).toMatch(/Fay-6 /);
    expect(text.split(" ").toSorted()).toEqual(written.join("").split(" ").toSorted());
    expect(await editors.inherit(stage.fleet.port, text.length)).toBe(text);
  },
);

test(
  "relays alone have all that was stored, also for those whose device was lost",
  { timeout },
  async () => {
    expect(await stage.crowd.inherit()).toEqual([]);
    expect(stage.crowd.figures.lost).toBeGreaterThan(10);
  },
);
