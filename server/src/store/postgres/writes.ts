/**
 * Commits batches of log entries and registers (signed values) of many spaces together.
 * Nearly all batches continue their log and fit the quota, and take one round trip. The rest go into a
 * second transaction that reads before it writes.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Appended, StoredRegister, VerifiedBatch } from "@skein/shared/log/store.ts";
import { pooledBatch } from "../packing.ts";
import { costOf, LogAppendBatch } from "./append.ts";
import { chainsToContinue, continueChains, type GivenBatch } from "./continue.ts";
import type { Database } from "./database.ts";
import { type GivenRegister, keepNewer, RegisterWriteBatch } from "./registers.ts";
import type { Quotas } from "./usage.ts";
import { QuotaExceeded } from "../../base/store-errors.ts";
import { cappedCost, registerCost } from "../store.ts";

export type Write =
  | { readonly kind: "runs"; readonly space: SpaceTag; readonly batches: readonly VerifiedBatch[] }
  | {
      readonly kind: "registers";
      readonly space: SpaceTag;
      readonly registers: readonly StoredRegister[];
    };

/** The result of a write: one item per batch, or one per register. */
export type Written = readonly Appended[] | readonly boolean[];

/** `answer` is undefined until the item is written, and stays undefined if it exceeds the quota. */
type BatchToWrite = GivenBatch & { answer: Appended | undefined };
type RegisterToWrite = GivenRegister & { answer: boolean | undefined };

interface Call {
  readonly space: SpaceTag;
  readonly batches: readonly BatchToWrite[];
  readonly registers: readonly RegisterToWrite[];
}

export async function writeAll(
  database: Database,
  writes: readonly Write[],
  newQuotas: () => Quotas,
): Promise<(Written | QuotaExceeded)[]> {
  const calls = writes.map(callOf);
  await writeFastPath(database, calls, newQuotas());
  const left = calls.filter(isUnfinished);
  if (left.length > 0) await writeGeneralPath(database, left, newQuotas);
  return calls.map((call) => {
    if (isUnfinished(call)) return new QuotaExceeded();
    return (call.batches.length > 0 ? call.batches : call.registers).map(
      ({ answer }) => answer,
    ) as Written;
  });
}

/** Writes registers, and batches that continue their log, for spaces where all fit the quota. */
async function writeFastPath(
  database: Database,
  calls: readonly Call[],
  quotas: Quotas,
): Promise<void> {
  for (const { space, batches, registers } of calls) {
    for (const { row } of batches) quotas.expect(space, costOf(row), 0);
    for (const { register } of registers) {
      const cost = registerCost(register.bytes.length);
      quotas.expect(space, cost, cappedCost(register.name, cost));
    }
  }
  const batches: BatchToWrite[] = [];
  const registers: RegisterToWrite[] = [];
  for (const call of calls) {
    if (!quotas.hasRoomForAll(call.space)) continue;
    for (const batch of call.batches) batches.push(batch);
    for (const register of call.registers) registers.push(register);
  }
  const chains = chainsToContinue(batches);
  if (chains.length === 0 && registers.length === 0) return;
  try {
    const [heads, newer] = await database.transactAtOnce(
      (session) => Promise.all([continueChains(session, chains), keepNewer(session, registers)]),
      "commits",
    );
    for (const { batch, head } of heads) {
      batch.answer = { kind: "held", head, news: true };
      const entries = batch.row.last - batch.row.first + 1;
      quotas.grow(batch.space, { bytes: costOf(batch.row), entries, registerBytes: 0 });
    }
    for (const register of registers) {
      register.answer = newer.has(register);
      // This overcounts a register that replaced another, until the next sum corrects it.
      const bytes = register.answer ? registerCost(register.register.bytes.length) : 0;
      const registerBytes = cappedCost(register.register.name, bytes);
      quotas.grow(register.space, { bytes, entries: 0, registerBytes });
    }
    quotas.remember();
  } catch (error) {
    quotas.forget();
    throw error;
  }
}

/** The general path, in two round trips: locks and reads the rows, then writes the changes. */
async function writeGeneralPath(
  database: Database,
  calls: readonly Call[],
  newQuotas: () => Quotas,
): Promise<void> {
  const left = calls.map((call) => ({
    batches: call.batches.filter(isLeft),
    registers: call.registers.filter(isLeft),
  }));
  let quotas = newQuotas();
  try {
    await database.transact(async (session) => {
      quotas = newQuotas();
      const [logs, registers] = [new LogAppendBatch(quotas), new RegisterWriteBatch(quotas)];
      const judging = left.map((call) => [
        judgeInTurn(call.batches, (batch) => logs.expect(batch)),
        judgeInTurn(call.registers, (register) => registers.expect(register)),
      ]);
      await Promise.all([logs.lock(session), registers.lock(session), quotas.read(session)]);
      await logs.readHashes(session);
      for (const judge of judging.flat()) judge();
      logs.write(session);
      registers.write(session);
    }, "commits");
    quotas.remember();
  } catch (error) {
    quotas.forget();
    throw error;
  }
}

/**
 * Returns a function that applies the items in order, up to the first that exceeds the quota.
 * @param expect registers an item, and returns the function that applies it.
 */
function judgeInTurn<Answer, Item extends { answer: Answer | undefined }>(
  items: readonly Item[],
  expect: (item: Item) => () => Answer | undefined,
): () => void {
  const judges = items.map(expect);
  return () => {
    let isFull = false;
    for (const [index, item] of items.entries()) {
      item.answer = isFull ? undefined : judges[index]?.();
      isFull = item.answer === undefined;
    }
  };
}

function callOf(write: Write): Call {
  const { space } = write;
  if (write.kind === "registers") {
    const registers = write.registers.map((register) => ({ space, register, answer: undefined }));
    return { space, batches: [], registers };
  }
  const batches = write.batches.map((batch) => ({
    space,
    replica: batch.replica,
    row: pooledBatch(batch),
    answer: undefined,
  }));
  return { space, batches, registers: [] };
}

const isUnfinished = ({ batches, registers }: Call): boolean =>
  batches.some(isLeft) || registers.some(isLeft);

const isLeft = ({ answer }: { readonly answer: unknown }): boolean => answer === undefined;
