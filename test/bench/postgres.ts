/**
 * Measures the write throughput of two local relays that share a PostgreSQL database. Each append
 * adds one short entry to a log in one of many spaces, and is acknowledged once durable. The
 * baseline is two clients that insert plain rows with the same size and batching.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { PostgresServer } from "../support/postgres.ts";
import type { Bench, Figure } from "./figure.ts";
import type { Order, Report } from "./postgres-writer.ts";

export const postgresBench: Bench = {
  name: "postgres",
  about: "what two relays get onto the disk of a PostgreSQL database",
  run: measure,
};

const writers = 2;
/** Slightly above the target rate, so that a few late acknowledgements do not miss the goal. */
const offered = { perSecond: 10_050 };
const light = { perSecond: 100 };
const most = { atATime: 1_000 };

async function measure(say: (words: string) => void, isShort: boolean): Promise<Figure[]> {
  const [rounds, seconds] = isShort ? [1, 2] : [5, 6];
  const server = await PostgresServer.start({
    durable: true,
    settings: { shared_buffers: "256MB", max_wal_size: "4GB" },
  });
  try {
    await server.sql(
      "CREATE TABLE bare (writer int, id bigint, bytes bytea, PRIMARY KEY (writer, id))",
    );
    const steady: Result[] = [];
    const steadyBare: Result[] = [];
    const fast: Result[] = [];
    const bare: Result[] = [];
    const next = { url: server.url, seconds };
    const quiet = {
      of: [await write(server, { ...next, load: light, opensLogsFirst: true })],
      beside: [await write(server, { ...next, load: light, bareBatch: most.atATime })],
    };
    for (let round = 0; round < rounds; round++) {
      const [load = 0] = loadavg();
      say(`round ${round + 1} of ${rounds}; the machine's load is ${load.toFixed(1)}`);
      steady.push(await write(server, { ...next, load: offered }));
      steadyBare.push(await write(server, { ...next, load: offered, bareBatch: most.atATime }));
      fast.push(await write(server, { ...next, load: most }));
      const batch = Math.max(1, Math.round(median(fast, ({ batch: rows }) => rows)));
      bare.push(await write(server, { ...next, load: { atATime: 1 }, bareBatch: batch }));
    }
    const figure = (
      name: string,
      unit: string,
      pick: (result: Result) => number,
      { of = fast, beside = bare, goal = null }: Compared = {},
    ): Figure => {
      const reference = beside && median(beside, pick);
      return { figure: name, value: median(of, pick), unit, reference, goal };
    };
    const { perSecond } = offered;
    const busy = { of: steady, beside: steadyBare };
    return [
      figure(`latency at ${writers * light.perSecond}/s, p50`, "ms", ({ p50Ms }) => p50Ms, quiet),
      figure(`appends, ${writers * perSecond}/s asked for`, "/s", ({ perSecond: rate }) => rate, {
        ...busy,
        goal: ">= 0.995 ×",
      }),
      figure("from asking to the answer, p50", "ms", ({ p50Ms }) => p50Ms, busy),
      figure("the same, p99", "ms", ({ p99Ms }) => p99Ms, { ...busy, goal: "<= 2 ×" }),
      figure("most appends, bare rows beside them", "/s", ({ perSecond: rate }) => rate, {
        goal: ">= 0.5 ×",
      }),
      figure("latency at the most appends, p50", "ms", ({ p50Ms }) => p50Ms),
      figure("processor of a relay for each", "µs", ({ relayMicros }) => relayMicros, {
        beside: null,
      }),
      figure("processor of PostgreSQL for each", "µs", ({ serverMicros }) => serverMicros),
      // An upper bound on the cost of a commit: it includes connecting and opening the logs.
      figure("the same, committed singly", "µs", ({ serverMicros }) => serverMicros, quiet),
      figure("tables and indexes for each", "bytes", ({ diskBytes }) => diskBytes),
      figure("write-ahead log for each", "bytes", ({ walBytes }) => walBytes),
    ];
  } finally {
    await server.dispose();
  }
}

interface Compared {
  readonly of?: readonly Result[];
  readonly beside?: readonly Result[] | null;
  readonly goal?: string | null;
}

interface Result {
  readonly perSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** Appends, or rows, in one transaction. */
  readonly batch: number;
  readonly relayMicros: number;
  readonly serverMicros: number;
  readonly diskBytes: number;
  readonly walBytes: number;
}

async function write(server: PostgresServer, order: Order): Promise<Result> {
  const transactions = async (): Promise<number> =>
    Number(await server.sql("SELECT sum(xact_commit) FROM pg_stat_database"));
  const before = await sizesOf(server);
  const [cpuMs, commits] = [cpuMsOf(server), await transactions()];
  const reports = await Promise.all(Array.from({ length: writers }, () => reportOf(order)));
  const all = sum(reports, ({ appends }) => appends);
  const total = sum(reports, ({ withWarmUp }) => withWarmUp);
  const batch = total / ((await transactions()) - commits);
  const serverMicros = (1_000 * (cpuMsOf(server) - cpuMs)) / total;
  const after = await sizesOf(server);
  return {
    perSecond: all / order.seconds,
    // The slower of the two.
    p50Ms: Math.max(...reports.map(({ p50Ms }) => p50Ms)),
    p99Ms: Math.max(...reports.map(({ p99Ms }) => p99Ms)),
    batch,
    relayMicros: (1_000 * sum(reports, (report) => report.cpuMs)) / all,
    serverMicros,
    diskBytes: (after.diskBytes - before.diskBytes) / total,
    walBytes: (after.walBytes - before.walBytes) / total,
  };
}

async function sizesOf(server: PostgresServer): Promise<Pick<Result, "diskBytes" | "walBytes">> {
  const row = await server.sql("SELECT pg_database_size('postgres'), pg_current_wal_lsn() - '0/0'");
  const [disk, wal] = row.split("|");
  return { diskBytes: Number(disk), walBytes: Number(wal) };
}

async function reportOf(order: Order): Promise<Report> {
  const script = join(import.meta.dirname, "postgres-writer.ts");
  const writer = fork(script, [JSON.stringify(order)]);
  const ended = once(writer, "exit").then(([code]) => {
    throw new Error(`a writer ended with ${code}`);
  });
  const [report] = (await Promise.race([once(writer, "message"), ended])) as [Report];
  return report;
}

/** The CPU time of all the server's processes, including those that have exited. */
function cpuMsOf({ pid }: PostgresServer): number {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").trim().split(" ");
  const ticks = (of: string | number | undefined, ...fields: number[]): number => {
    const stat = statOf(of).split(") ")[1]?.split(" ") ?? [];
    return fields.reduce((total, field) => total + Number(stat[field] ?? 0), 0);
  };
  // User and system time, plus those of reaped children (proc(5), counting from field 3).
  const own = ticks(pid, 11, 12, 13, 14);
  return 10 * children.reduce((total, child) => total + ticks(child, 11, 12), own);
}

/** Returns an empty string for a process that just exited. Its parent then includes its time. */
function statOf(pid: string | number | undefined): string {
  try {
    return readFileSync(`/proc/${pid}/stat`, "utf8");
  } catch {
    return "";
  }
}

const sum = <Each>(all: readonly Each[], pick: (each: Each) => number): number =>
  all.reduce((total, each) => total + pick(each), 0);

function median<Each>(all: readonly Each[], pick: (each: Each) => number): number {
  const sorted = all.map(pick).sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? Number.NaN;
}
