/** Counts the work that a device gives its database. */
import type { Kv, Reading, Writing } from "@skein/shared/device/kv.ts";

export interface KvWork {
  transactions: number;
  durableCommits: number;
  /** A lookup that finds nothing counts as one row. */
  rowsRead: number;
  rowsWritten: number;
}

/** Instruments `kv` in place, and returns the running totals. */
export function countWork(kv: Kv): KvWork {
  const work: KvWork = { transactions: 0, durableCommits: 0, rowsRead: 0, rowsWritten: 0 };
  const reading = (tx: Reading): Reading => ({
    get(store, key) {
      work.rowsRead++;
      return tx.get(store, key);
    },
    async range(store, range) {
      const rows = await tx.range(store, range);
      work.rowsRead += Math.max(1, rows.length);
      return rows;
    },
  });
  const counted =
    <Args extends unknown[]>(change: (...args: Args) => void) =>
    (...args: Args): void => {
      work.rowsWritten++;
      change(...args);
    };
  const writing = (tx: Writing): Writing => ({
    ...reading(tx),
    put: counted(tx.put.bind(tx)),
    delete: counted(tx.delete.bind(tx)),
    deleteRange: counted(tx.deleteRange.bind(tx)),
  });
  const [read, write] = [kv.read.bind(kv), kv.write.bind(kv)];
  kv.read = (stores, body) => {
    work.transactions++;
    return read(stores, (tx) => body(reading(tx)));
  };
  kv.write = (stores, durability, body) => {
    work.transactions++;
    if (durability === "strict") work.durableCommits++;
    return write(stores, durability, (tx) => body(writing(tx)));
  };
  return work;
}
