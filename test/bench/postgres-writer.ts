/**
 * A writer process for `postgres.ts`. It appends through a relay's store or, as the baseline,
 * inserts plain rows with the same size and batching. It reports the results and exits.
 */
import { Client } from "pg";
import { tuneGc } from "@skein/server/base/gc.ts";
import { GroupCommit } from "@skein/server/store/group-commit.ts";
import { bigints, byteas } from "@skein/server/store/postgres/values.ts";
import { PostgresStore } from "@skein/server/store/postgres/store.ts";
import { StoreUnavailable } from "@skein/server/base/store-errors.ts";
import { noBounds, StoreRefused } from "@skein/server/store/store.ts";
import { systemEnv } from "@skein/server/base/system-env.ts";
import { epochId, type ReplicaId, replicaId, spaceTag } from "@skein/shared/id/id.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import type { VerifiedBatch } from "@skein/shared/log/store.ts";

/** Either a fixed rate regardless of responses, or a fixed concurrency at maximum speed. */
export type Load = { readonly perSecond: number } | { readonly atATime: number };

export interface Order {
  readonly url: string;
  readonly load: Load;
  readonly seconds: number;
  /** For a load so light that the warm-up would leave most logs without a first entry. */
  readonly opensLogsFirst?: boolean;
  /** Writes bare rows: this many in a batch, or at a fixed rate at most this many. */
  readonly bareBatch?: number;
}

export interface Report {
  /** The appends acknowledged during the measurement, and the total including the warm-up. */
  readonly appends: number;
  readonly withWarmUp: number;
  /** Latency from the scheduled start to the acknowledgement. */
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly cpuMs: number;
}

/** Unmeasured time for opening connections and planning queries. */
const warmUpMs = 3_000;
const spaces = 500;
const logsPerSpace = 4;
const bodyBytes = 150;

tuneGc();
const order = JSON.parse(process.argv[2] ?? "") as Order;

async function writeBatches(): Promise<Report> {
  const bounds = { ...noBounds, bytesMax: 2 ** 30 };
  const store = await PostgresStore.open({ url: order.url, clock: systemEnv.clock, bounds });
  if (store instanceof StoreRefused) throw store;
  let made = 0;
  const logs = Array.from({ length: spaces * logsPerSpace }, () => new Log(made++));
  if (order.opensLogsFirst) await Promise.all(logs.map((log) => log.append(store)));
  const report = await measure(async () => {
    const index = Math.floor(Math.random() * logs.length);
    const log = logs[index];
    if (log === undefined) throw new Error("there are logs");
    const [outcome] = await log.append(store).catch((error: unknown) => {
      if (error instanceof StoreUnavailable) return [];
      throw error;
    });
    if (outcome?.kind === "held") return true;
    // Replace the log, because its next append would leave a gap.
    if (logs[index] === log) logs[index] = new Log(made++);
    return false;
  });
  await store.close();
  return report;
}

/** A log with fake hashes, which works because a store only compares them. */
class Log {
  readonly #space;
  readonly #replica: ReplicaId;
  readonly #publicKey = new Uint8Array(32);
  #next = 1;
  #hash: Uint8Array = zeroHash;

  constructor(index: number) {
    this.#space = spaceTag(idOf(0, index % spaces));
    this.#replica = replicaId(idOf(process.pid, index));
  }

  append(store: PostgresStore) {
    const hash = new Uint8Array(32);
    // Not through a DataView, which makes V8 allocate a buffer outside its heap.
    for (let at = 0; at < 4; at++) hash[at] = this.#next >>> (8 * at);
    const writer =
      this.#next === 1
        ? ({ kind: "opens", nonce: new Uint8Array(16) } as const)
        : ({ kind: "continues", distance: 1 } as const);
    const batch: VerifiedBatch = {
      replica: this.#replica,
      publicKey: this.#publicKey,
      first: this.#next++,
      entries: [
        {
          epoch,
          writer,
          body: { kind: "encrypted", encrypted },
        },
      ],
      signature,
      previous: this.#hash,
      hashes: [hash],
    };
    this.#hash = hash;
    return store.append(this.#space, [batch]);
  }
}

// Allocated once, as the bytes of bare rows are.
const encrypted = new Uint8Array(bodyBytes);
const signature = new Uint8Array(64);
const epoch = epochId(new Uint8Array(8));

/** Returns ids that are evenly distributed, like hashes. */
function idOf(series: number, index: number): Uint8Array {
  const id = new Uint8Array(16);
  const view = new DataView(id.buffer);
  view.setUint32(0, Math.imul(index + 1, 0x9e37_79b1));
  view.setUint32(4, series);
  return id;
}

/** The baseline: plain rows in a plain table, with one transaction per batch. */
async function writeBare(batch: number): Promise<Report> {
  const client = new Client({ connectionString: order.url });
  await client.connect();
  const text = `INSERT INTO bare (writer, id, bytes)
    SELECT $1::int, * FROM unnest($2::bigint[], $3::bytea[])`;
  // The size of a store's row without its keys: body, hash and signature.
  const rows = Array.from({ length: batch }, () => new Uint8Array(bodyBytes + 32 + 64));
  let next = 1;
  const insert = async (given: readonly Uint8Array[]): Promise<boolean> => {
    const values = [process.pid, bigints(given.map(() => next++)), byteas(given)];
    await client.query({ name: "bare", text, values });
    return true;
  };
  try {
    if ("perSecond" in order.load) {
      const group = new GroupCommit<undefined, boolean>({
        commit: (calls) => insert(rows.slice(0, calls.length)).then(() => calls.map(() => true)),
        isCallAtFault: () => false,
        paceMs: 0,
        callsMax: batch,
      });
      return await measure(() => group.add(undefined));
    }
    const report = await measure(() => insert(rows));
    const { appends, withWarmUp } = report;
    return { ...report, appends: appends * batch, withWarmUp: withWarmUp * batch };
  } finally {
    await client.end();
  }
}

/** @param append Resolves to whether the append succeeded. */
async function measure(append: () => Promise<boolean>): Promise<Report> {
  const { load, seconds } = order;
  const startedMs = performance.now() + warmUpMs;
  const endsMs = startedMs + 1_000 * seconds;
  const waits: number[] = [];
  let withWarmUp = 0;
  let appends = 0;
  const timed = async (dueMs: number): Promise<void> => {
    const isAnswered = await append();
    const nowMs = performance.now();
    // On an overloaded machine, count a failed append as waiting until the end of the batch.
    if (!isAnswered) return void waits.push(endsMs - dueMs);
    withWarmUp++;
    if (dueMs < startedMs) return;
    waits.push(nowMs - dueMs);
    if (nowMs < endsMs) appends++;
  };
  let before = process.cpuUsage();
  setTimeout(() => (before = process.cpuUsage()), warmUpMs);
  const cpu = new Promise<NodeJS.CpuUsage>((resolve) => {
    setTimeout(() => resolve(process.cpuUsage(before)), endsMs - performance.now());
  });
  if ("atATime" in load) {
    const writer = async (): Promise<void> => {
      while (performance.now() < endsMs) await timed(performance.now());
    };
    await Promise.all(Array.from({ length: load.atATime }, writer));
  } else {
    const begunMs = performance.now();
    const under: Promise<void>[] = [];
    for (let nowMs = begunMs; nowMs < endsMs; nowMs = performance.now()) {
      const dueCount = ((nowMs - begunMs) / 1_000) * load.perSecond;
      while (under.length < dueCount) {
        under.push(timed(begunMs + (1_000 * under.length) / load.perSecond));
      }
      await new Promise((resolve) => setTimeout(resolve, 1));
    }
    await Promise.all(under);
  }
  const { user, system } = await cpu;
  waits.sort((a, b) => a - b);
  const at = (share: number): number => waits[Math.floor(share * waits.length)] ?? Number.NaN;
  const cpuMs = (user + system) / 1_000;
  return { appends, withWarmUp, p50Ms: at(0.5), p99Ms: at(0.99), cpuMs };
}

// This comes last, so that all declarations above are initialised.
process.send?.(
  order.bareBatch === undefined ? await writeBatches() : await writeBare(order.bareBatch),
);
process.disconnect();
