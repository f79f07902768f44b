import { describe, expect, it } from "vitest";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import * as Y from "yjs";
import { emptied, halves, batchFrom } from "./edited-runs.ts";
import { encodeParts } from "./merged-updates.ts";
import { documentOf, plainDocument, randomUpdates } from "./random-documents.contract.ts";
import { readUpdate, type StructRun } from "./update.ts";

function runsOf(update: Uint8Array): readonly StructRun[] {
  const read = readUpdate(update);
  if (isMalformed(read)) throw read;
  return read.structs;
}

describe("a sequence of Yjs structs", () => {
  it.each([1, 2, 3])("is split at any position exactly as Yjs splits it (seed %i)", (seed) => {
    const doc = documentOf(randomUpdates(seed, 3, 150));
    const states = Y.decodeStateVector(Y.encodeStateVector(doc));
    for (const run of runsOf(Y.encodeStateAsUpdate(doc))) {
      for (let clock = run.start; clock < run.end; clock++) {
        const vector = Y.encodeStateVector(new Map([...states, [run.client, clock]]));
        const [expected] = runsOf(Y.encodeStateAsUpdate(doc, vector));
        expect(batchFrom(run, clock)).toEqual({ ...expected, marks: [] });
      }
    }
  });

  it("keeps a correct seek index after its beginning is sliced off", () => {
    const doc = plainDocument();
    for (let line = 0; line < 3_000; line++) doc.getText("text").insert(0, `line ${line}\n`);
    const [run] = runsOf(Y.encodeStateAsUpdate(doc));
    if (run === undefined) throw new Error("somebody wrote");
    expect(run.marks.length).toBeGreaterThan(3);
    const clock = (run.marks[1]?.clock ?? 0) + 5;
    const rest = batchFrom(run, clock);
    const last = rest.marks.at(-1);
    expect(last?.clock).toBe(run.marks.at(-1)?.clock);
    // Reading from that mark gives the same result.
    expect(batchFrom(rest, last?.clock ?? 0).bytes).toEqual(batchFrom(run, last?.clock ?? 0).bytes);
  });

  it("can be halved repeatedly, down to single structs", () => {
    const [run] = runsOf(Y.encodeStateAsUpdate(documentOf(randomUpdates(4, 1, 80))));
    if (run === undefined) throw new Error("somebody wrote");
    const structsOf = (part: StructRun): readonly StructRun[] =>
      part.count === 1 ? [part] : halves(part).flatMap(structsOf);
    const structs = structsOf(run);
    expect(structs).toHaveLength(run.count);
    const whole = encodeParts({ structs, deletions: [] });
    expect(whole).toEqual(encodeParts({ structs: [run], deletions: [] }));
    expect(halves(structs[0] ?? run)).toHaveLength(1);
  });

  it("can have its content erased without losing text that another client inserted into it", () => {
    const [mallory, ana] = [plainDocument(), plainDocument()];
    mallory.getText("text").insert(0, "badbad");
    mallory.getMap("map").set("key", "bad");
    const bad = Y.encodeStateAsUpdate(mallory);
    Y.applyUpdate(ana, bad);
    ana.getText("text").insert(3, "good");
    const good = Y.encodeStateAsUpdate(ana, Y.encodeStateVector(mallory));
    const structs = runsOf(bad).map(emptied);
    const doc = documentOf([encodeParts({ structs, deletions: [] }), good]);
    expect([doc.getText("text").toJSON(), doc.getMap("map").toJSON()]).toEqual(["good", {}]);
  });
});
