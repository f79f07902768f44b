import { expect, it } from "vitest";
import { replicaId } from "../id/id.ts";
import { ReceiptScope } from "./scope.ts";

const id = (byte: number) => replicaId(new Uint8Array(16).fill(byte));
const [log, branch] = [id(3), id(5)];
const scope = new ReceiptScope();
scope.learnBranches([{ log: branch, signer: log, first: 5, last: 9 }]);
const upTo = (seq: number) => new Map([[log, seq]]);
const applied = upTo(7).set(branch, 9);

it("a read receipt that could mean either side of a forked log confirms only the entries before the fork", () => {
  const certain = [4, 5, 9, 10].map((seq) => scope.certainTo(log, seq, upTo(seq), "mark"));
  expect(certain).toEqual([4, 4, 4, 10]);
});

it("an outdated app's delivery receipt for a forked log is trusted only if it exceeds what the app has of the other side", () => {
  expect(scope.certainTo(log, 7, upTo(7).set(branch, 6), "clock")).toBe(7);
  expect(scope.certainTo(log, 7, upTo(7).set(branch, 7), "clock")).toBe(4);
});

it("a receipt for a forked log adds a row under the XOR of both sides' ids, once the device has applied the other side", () => {
  expect(scope.qualify(upTo(6), applied)).toEqual(upTo(6).set(id(6), 6));
  expect(scope.qualify(upTo(6), upTo(7))).toEqual(upTo(6));
});

it("a receipt's position that names one side of a forked log overrides a higher position that names neither", () => {
  const mark = upTo(9).set(id(6), 6);
  expect(scope.certainTo(log, 9, mark, "mark")).toBe(6);
  expect(scope.narrow(mark, applied).get(log)).toBe(6);
});
