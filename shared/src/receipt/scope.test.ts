import { expect, it } from "vitest";
import { replicaId } from "../id/id.ts";
import { ReceiptScope } from "./scope.ts";

const id = (byte: number) => replicaId(new Uint8Array(16).fill(byte));
const [log, branch] = [id(3), id(5)];
const scope = new ReceiptScope();
scope.learnBranches([{ log: branch, signer: log, first: 5, last: 9 }]);
const upTo = (seq: number) => new Map([[log, seq]]);
const applied = upTo(7).set(branch, 9);

it("if a log has two conflicting histories, a read receipt that could mean either confirms only the entries that they share", () => {
  const certain = [4, 5, 9, 10].map((seq) => scope.certainTo(log, seq, upTo(seq), "mark"));
  expect(certain).toEqual([4, 4, 4, 10]);
});

it("if a log has two conflicting histories, an old app's delivery receipt counts for one only if it has less of the other", () => {
  expect(scope.certainTo(log, 7, upTo(7).set(branch, 6), "clock")).toBe(7);
  expect(scope.certainTo(log, 7, upTo(7).set(branch, 7), "clock")).toBe(4);
});

it("a receipt says which of a log's two conflicting histories it means only once the device has seen both", () => {
  expect(scope.qualify(upTo(6), applied)).toEqual(upTo(6).set(id(6), 6));
  expect(scope.qualify(upTo(6), upTo(7))).toEqual(upTo(6));
});

it("if a log has two conflicting histories, a read position that says which it means overrides a higher one that does not", () => {
  const mark = upTo(9).set(id(6), 6);
  expect(scope.certainTo(log, 9, mark, "mark")).toBe(6);
  expect(scope.narrow(mark, applied).get(log)).toBe(6);
});
