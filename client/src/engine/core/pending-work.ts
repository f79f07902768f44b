/** Reports the work that a tab has scheduled or started, so that tests can wait for its end. */
import type { Kv } from "@skein/shared/device/kv.ts";
import type { Device } from "./device.ts";
import type { Scheduler } from "../../platform/scheduler.ts";

/** Plain data, so that it can leave a browser page. */
export interface WorkReport {
  /** Names of unfinished work. Empty when the tab is idle. */
  readonly pending: readonly string[];
  /** One for each space that the tab syncs with a relay. */
  readonly replicas: readonly ReplicaReport[];
}

/** Versions by log or register. Comparing two devices reveals data that is still in transit. */
export interface ReplicaReport {
  /** Identifies the space and its relay. */
  readonly room: string;
  readonly written: Readonly<Record<string, number>>;
  readonly held: Readonly<Record<string, number>>;
  /**
   * Own registers that are addressed to one member. They reach only the devices whose `inbox` lists
   * their sender or name.
   */
  readonly addressed?: Readonly<Record<string, number>>;
  readonly inbox?: readonly string[];
}

type Source = () => Partial<WorkReport>;

// Kept beside `Device` because programs construct that interface themselves.
const sourcesByDevice = new WeakMap<Device, Set<Source>>();

/** Includes `source` in every report until the result is called. */
export function addWorkSource(device: Device, source: Source): () => void {
  const sources = sourcesByDevice.get(device) ?? new Set<Source>();
  sourcesByDevice.set(device, sources.add(source));
  return () => void sources.delete(source);
}

export function workReportOf(device: Device): WorkReport {
  const parts = Array.from(sourcesByDevice.get(device) ?? [], (source) => source());
  return {
    pending: [...device.scheduler.pending, ...parts.flatMap(({ pending = [] }) => pending)],
    replicas: parts.flatMap(({ replicas = [] }) => replicas),
  };
}

/** The names whose condition is true. */
export const namesWhere = (conditions: Readonly<Record<string, boolean>>): string[] =>
  Object.keys(conditions).filter((name) => conditions[name] === true);

/** Reads count too, because a write often follows from one. */
export function trackTransactions(kv: Kv, scheduler: Scheduler): Kv {
  return {
    read: (stores, body) => scheduler.track("database read", kv.read(stores, body)),
    write: (stores, durability, body) =>
      scheduler.track("database write", kv.write(stores, durability, body)),
    close: () => kv.close(),
  };
}
