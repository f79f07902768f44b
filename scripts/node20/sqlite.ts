/** Stands in for `node:sqlite`. Before Node 24 it loads a prebuilt port of the same module. */
import { createRequire } from "node:module";
import type * as Sqlite from "node:sqlite";

const require = createRequire(import.meta.url);

function load(): unknown {
  if (Number.parseInt(process.versions.node) >= 24) return require("node:sqlite");
  try {
    return require("@photostructure/sqlite");
  } catch (cause) {
    throw new Error(
      `Skein's SQLite library for Node ${process.version} does not load on this system ` +
        `(${process.platform} ${process.arch}). Use Node 24 or newer, which includes SQLite.`,
      { cause },
    );
  }
}

/** @public */
export const { DatabaseSync } = load() as typeof Sqlite;
