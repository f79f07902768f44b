import { expect, it } from "vitest";
import * as Y from "yjs";
import { recordRepair, repairsIn } from "./repairs.ts";
import { settlementsIn } from "./settlements.ts";

const repair = { client: 9, from: 4, to: 6, undone: [{ by: 7, client: 3, clock: 10, length: 2 }] };
const record = { form: 1, to: 6, undone: [[7, 3, 10, 2]] };

it("stores a repair in version 1 of its format, apart from the settlements", () => {
  const doc = new Y.Doc();
  recordRepair(doc, repair);
  expect(doc.getMap("comments").toJSON()).toEqual({ "crossing repair 9 4": record });
  expect(settlementsIn(doc)).toEqual([]);
});

it("reads version 1, and ignores a later version and malformed parts", () => {
  const doc = new Y.Doc();
  const records = doc.getMap("comments");
  records.set("crossing repair 9 4", { ...record, undone: [...record.undone, [1, 2], "text"] });
  records.set("crossing repair 9 8", { ...record, form: 2 });
  records.set("crossing repair 9 x", record);
  expect(repairsIn(doc)).toEqual([repair]);
});
