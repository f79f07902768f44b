/** A stored note with version 1 of contexts, moves, merged lines and suggestions. Never record it again. */
import { readFileSync } from "node:fs";
import { findCrossings } from "@skein/client/model/crossings/find-crossings.ts";
import type { UpdateStep } from "@skein/client/model/crossings/merge-input.ts";
import { Replay } from "@skein/client/model/crossings/replay.ts";
import { writeMerge } from "@skein/client/model/crossings/write-merge.ts";
import { FlatNote } from "@skein/client/model/suggestions/flat-note.ts";
import { suggestedText, suggestionStates } from "@skein/shared/note/suggestions.ts";
import { expect, it } from "vitest";
import type * as Y from "yjs";

const stored = JSON.parse(
  readFileSync(new URL("fixtures/merged-note-1.json", import.meta.url), "utf8"),
) as (Omit<UpdateStep, "update"> & { update: string })[];
const steps = stored.map((step) => ({ ...step, update: Uint8Array.fromBase64(step.update) }));

function read(count: number) {
  const input = {
    snapshot: undefined,
    vector: new Map(),
    steps: steps.slice(0, count),
    upTo: count,
  };
  const replay = new Replay(input);
  return { doc: replay.doc, found: findCrossings(replay, input) };
}

const suggested = (doc: Y.Doc) =>
  [...suggestionStates(doc).values()]
    .map((each) => `${each.replaced} → ${suggestedText(each)}: ${each.decision?.kind ?? "open"}`)
    .toSorted();

it("merges the stored edits that were made apart", () => {
  const { doc, found } = read(
    steps.findIndex(({ update }) => Buffer.from(update).includes("settled")),
  );
  writeMerge(doc, found, { memberOf: () => undefined, nowMs: 0 });
  expect(new FlatNote(doc).text).toBe("Bring 40 chairs. Meet at 10:30 for 25 euros in room 6.\n");
  expect(suggested(doc)).toEqual(["10:30 → 11:00: open", "25 → 30: open", "6 → 5: open"]);
});

it("reads the stored merge as finished, with its suggestions and their decisions", () => {
  const { doc, found } = read(steps.length);
  expect(found.lines).toEqual([]);
  expect(new FlatNote(doc).text).toBe("Bring 40 chairs. Meet at 10:30 for 25 euros in room 5.\n");
  expect(suggested(doc)).toEqual(["10:30 → 11:00: open", "25 → 30: declined", "6 → 5: accepted"]);
});
