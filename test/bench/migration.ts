/** Peak memory and time of `skein admin migrate` for two sizes, each in a process of its own. */
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { fillLargeFolder } from "../support/filled-store.ts";
import { PostgresServer } from "../support/postgres.ts";
import type { Bench } from "./figure.ts";

const script = `
  import { adminMain } from "@skein/server/admin/cli.ts";
  process.exitCode = await adminMain(["migrate"]);
  console.log(process.resourceUsage().maxRSS);`;

export const migrationBench: Bench = {
  name: "migration",
  about: "memory of a migration from SQLite to PostgreSQL, at ten times the entries",
  async run(say, isShort) {
    const entries = isShort ? 10_000 : 1_000_000;
    say(`${entries / 10} entries, then ${entries}`);
    const [small, large] = [await migrate(entries / 10), await migrate(entries)];
    return [
      {
        figure: "peak memory",
        value: large.mib,
        unit: "MiB",
        reference: small.mib,
        goal: "<= 1.2 ×",
      },
      { figure: "time", value: large.seconds, unit: "s", reference: small.seconds, goal: null },
    ];
  },
};

async function migrate(entries: number): Promise<{ mib: number; seconds: number }> {
  const folder = mkdtempSync(join(tmpdir(), "skein-migration-"));
  const postgres = await PostgresServer.start();
  try {
    fillLargeFolder(folder, entries);
    const startMs = performance.now();
    const { stdout } = await promisify(execFile)(
      process.execPath,
      ["--input-type=module", "-e", script],
      {
        env: { SKEIN_DATA: folder, SKEIN_DATABASE_URL: postgres.url },
        cwd: import.meta.dirname,
      },
    );
    return {
      mib: Number(stdout.trim().split("\n").at(-1)) / 1_024,
      seconds: (performance.now() - startMs) / 1_000,
    };
  } finally {
    await postgres.dispose();
    rmSync(folder, { recursive: true });
  }
}
