/**
 * Preloaded with `--import`. Kills the process after KILL_AFTER_WRITES durable commits, renames and links.
 * KILL_COUNTS limits them to one database file, `renameSync` or `linkSync`.
 */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { DatabaseSync } from "node:sqlite";

let left = Number(process.env["KILL_AFTER_WRITES"]);
const count = (kind: string) =>
  kind.endsWith(process.env["KILL_COUNTS"] ?? "") &&
  --left === 0 &&
  process.kill(process.pid, "SIGKILL");

for (const name of ["renameSync", "linkSync"] as const) {
  const original = fs[name];
  fs[name] = (from, to) => {
    original(from, to);
    count(name);
  };
}
syncBuiltinESMExports();

const exec = Reflect.get(DatabaseSync.prototype, "exec");
const [durable, writing] = [new Set<DatabaseSync>(), new Set<DatabaseSync>()];
DatabaseSync.prototype.exec = function (sql) {
  exec.call(this, sql);
  if (sql.endsWith("= FULL")) durable.add(this);
  else if (sql.endsWith("= NORMAL")) durable.delete(this);
  else if (sql === "BEGIN IMMEDIATE") writing.add(this);
  else if (sql === "COMMIT" && writing.delete(this) && durable.has(this))
    count(this.location() ?? "");
};
