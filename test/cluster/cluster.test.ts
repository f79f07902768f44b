/**
 * About 100 devices write while faults are injected into a cluster. No acknowledged write may be
 * lost or duplicated, and no sync indicator may show a warning. The trials run in sequence on one
 * cluster. `pnpm soak` runs them in random order for any duration.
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
  editors = new Editors(stage.cluster.port, 500);
}, 180_000);

afterAll(async () => {
  editors.close();
  process.stdout.write(`${figures.lines(stage.crowd).join("\n")}\n`);
  await stage.close();
});

const programme: readonly TrialName[] = [
  "some devices have a slow connection",
  // Not first, because a device that is disconnected right after connecting backs off longer.
  "a relay is killed",
  "a relay freezes",
  "some connections are cut in mid-frame",
  "some connections drop silently",
  "Redis is killed",
  "all relays restart, one after the other",
  "a relay freezes under heavy load",
  "PostgreSQL is killed",
  "some devices stop reading for a while",
  "PostgreSQL is restored from an older backup",
];

/** A silently dropped connection takes a minute to detect. */
const timeout = 150_000;

test.each(programme)(
  "no message is lost or duplicated, and no warning appears, when %s",
  { timeout },
  async (name) => {
    const held = await hold(name, stage);
    figures.add(name, held);
    expect(held.complaints).toEqual([]);
  },
);

test(
  "third-party Yjs clients converge without losing text after all faults, and see each other",
  { timeout },
  async () => {
    const { text, written } = await editors.agree();
    expect(text).toMatch(/Ana-1 /);
    expect(text).toMatch(/Fay-6 /);
    expect(text.split(" ").toSorted()).toEqual(written.join("").split(" ").toSorted());
    expect(await editors.inherit(stage.cluster.port, text.length)).toBe(text);
  },
);

test(
  "a new device reads all acknowledged messages from the relays, including those of lost devices",
  { timeout },
  async () => {
    expect(await stage.crowd.inherit()).toEqual([]);
    expect(stage.crowd.figures.lost).toBeGreaterThan(10);
  },
);
