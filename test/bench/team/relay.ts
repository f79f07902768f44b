/** `relay.ts CHECKOUT` runs that checkout's relay, and answers each message with what it has used. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type * as Sqlite from "@skein/server/store/sqlite/store.ts";

export interface RelayUsage {
  readonly cpuMs: number;
  /** Batches of entries and registers handed to the store. */
  readonly writes: number;
}

const [checkout = ""] = process.argv.splice(2);
const load = (path: string): Promise<unknown> =>
  import(pathToFileURL(join(checkout, "server/src", path)).href);

let writes = 0;
const { prototype } = ((await load("store/sqlite/store.ts")) as typeof Sqlite).SqliteStore;
for (const verb of ["append", "putRegisters"] as const) {
  const write = Reflect.get(prototype, verb);
  Reflect.set(prototype, verb, function (this: unknown, space: unknown, rows: unknown[]): unknown {
    writes += rows.length;
    return Reflect.apply(write, this, [space, rows]) as unknown;
  });
}
await load("main.ts");

function report(): void {
  const { user, system } = process.cpuUsage();
  process.send?.({ cpuMs: (user + system) / 1_000, writes } satisfies RelayUsage);
}
process.on("message", report).on("disconnect", () => process.exit(0));
report();
