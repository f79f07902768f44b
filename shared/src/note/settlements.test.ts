import { expect, it } from "vitest";
import * as Y from "yjs";
import { recordSettlement, repeatedSettlements, settlementsIn } from "./settlements.ts";

const settlement = { crossing: "7.3", client: 9, comments: ["a"], removed: 2 };
const stored = { "crossing 7.3 9": { form: 1, comments: ["a"], removed: 2 } };

function noteWith(records: Record<string, unknown>): Y.Doc {
  const doc = new Y.Doc();
  for (const [key, value] of Object.entries(records)) doc.getMap("comments").set(key, value);
  return doc;
}

it("stores a settlement in version 1 of its format", () => {
  const doc = new Y.Doc();
  recordSettlement(doc, settlement);
  expect(doc.getMap("comments").toJSON()).toEqual(stored);
});

it("reads version 1, and ignores a later version and a malformed record", () => {
  const record = stored["crossing 7.3 9"];
  const doc = noteWith({
    ...stored,
    "crossing 8.1 9": { ...record, form: 2 },
    "crossing 8.2 9": { ...record, removed: -1 },
  });
  expect(settlementsIn(doc)).toEqual([settlement]);
});

it("lets the settlement that removed most stand, with the comments that it names", () => {
  const doc = noteWith(stored);
  recordSettlement(doc, { ...settlement, client: 1, comments: ["a", "b"], removed: 1 });
  expect(repeatedSettlements(doc)).toMatchObject([{ client: 1, comments: ["b"] }]);
});
