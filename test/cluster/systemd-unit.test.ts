/** The shipped systemd unit, as systemd itself reads it. */
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { tempFolder } from "../support/admin.ts";

const root = join(import.meta.dirname, "../..");

test("the systemd unit passes verification", () => {
  const folder = tempFolder();
  const unit = join(folder, "skein@8787.service");
  // systemd also checks that the programs exist. The checkout's path may contain spaces.
  const installed = join(folder, "skein");
  mkdirSync(join(installed, "node_modules/.bin"), { recursive: true });
  symlinkSync(join(root, "scripts/skein.mjs"), join(installed, "node_modules/.bin/skein"));
  const shipped = readFileSync(join(root, "server/deploy/skein@.service"), "utf8");
  writeFileSync(unit, shipped.replaceAll("/opt/skein", installed));
  const { status, stderr } = spawnSync("systemd-analyze", ["verify", unit], { encoding: "utf8" });
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
});
