import { expect, it } from "vitest";
import { replicaId } from "../id/id.ts";
import { ReceiptScope } from "./scope.ts";

const id = (byte: number) => replicaId(new Uint8Array(16).fill(byte));
const [log, branch] = [id(3), id(5)];
const scope = new ReceiptScope();
scope.learnBranches([{ log: branch, signer: log, first: 5, last: 9 }]);
const upTo = (seq: number) => new Map([[log, seq]]);
const applied = upTo(7).set(branch, 9);

it("counts a receipt without a branch id only if the branch has no entry at that position", () => {
  const certain = [4, 5, 9, 10].map((seq) => scope.certainTo(log, seq, upTo(seq), "mark"));
  expect(certain).toEqual([4, 4, 4, 10]);
});

it("counts an older version's receipt once it is past that device's position in the branch", () => {
  expect(scope.certainTo(log, 7, upTo(7).set(branch, 6), "clock")).toBe(7);
  expect(scope.certainTo(log, 7, upTo(7).set(branch, 7), "clock")).toBe(4);
});

it("keys a receipt by the XOR of the log and branch ids, once the branch is applied", () => {
  expect(scope.qualify(upTo(6), applied)).toEqual(upTo(6).set(id(6), 6));
  expect(scope.qualify(upTo(6), upTo(7))).toEqual(upTo(6));
});

it("prefers a receipt with a branch id to one from before the log forked", () => {
  const mark = upTo(9).set(id(6), 6);
  expect(scope.certainTo(log, 9, mark, "mark")).toBe(6);
  expect(scope.narrow(mark, applied).get(log)).toBe(6);
});
