/**
 * Two to four writers edit one note in the app's editor while they are apart, and reconnect in any
 * order. `SKEIN_MERGE_SEED` is the first seed and `SKEIN_MERGE_SEEDS` their number.
 * `SKEIN_MERGE_PRINT=1` also prints the stories that pass, with `--silent=false`.
 *
 * @module-tag slow
 */
import { expect, it, onTestFinished } from "vitest";
import { AppWorld } from "../../support/app-world.ts";
import { playBatch, storiesPerBatch } from "../../support/merging/play.ts";

const first = Number(process.env["SKEIN_MERGE_SEED"] ?? 0);
const count = Number(process.env["SKEIN_MERGE_SEEDS"] ?? 2 * storiesPerBatch);
const isPrinting = process.env["SKEIN_MERGE_PRINT"] === "1";
/** Typing takes minutes of virtual time. */
const virtualMsMax = 3_600_000;

const seeds = Array.from({ length: count }, (_, at) => first + at);
const batches = [...Map.groupBy(seeds, (seed) => Math.floor(seed / storiesPerBatch))].map(
  ([batch, wanted]) => ({ batch, wanted, from: wanted[0], to: wanted.at(-1) }),
);

it.each(batches)(
  "keeps only whole words, and loses none, when edits are made apart (seeds $from to $to)",
  { timeout: virtualMsMax },
  async ({ batch, wanted }) => {
    const world = new AppWorld();
    onTestFinished(() => world.end());
    const played = (await playBatch(world, batch)).filter(({ story }) =>
      wanted.includes(story.seed),
    );
    const failures: string[] = [];
    for (const { story, outcome, faults } of played) {
      if (faults.length > 0) failures.push(story.report(outcome, faults));
      else if (isPrinting) console.log(story.report(outcome, faults));
    }
    expect(played).toHaveLength(wanted.length);
    expect(failures.length, `\n${failures.join("\n\n")}\n`).toBe(0);
  },
);
