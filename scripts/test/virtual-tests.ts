/** Selects the conformance files that run on virtual time (docs/testing.md). */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../workspace.ts";

const hasText = (path: string, pattern: RegExp): boolean =>
  pattern.test(readFileSync(join(root, path), "utf8"));

const virtualSetUp =
  /new AppWorld\(|ArchiveWorld\.inMemory\(|DeviceWorld\.begin\(|beginWithSnapshots\(|onVirtualTime\(/;

export const virtualTests: readonly string[] = globSync("test/conformance/*/*.test.ts", {
  cwd: root,
})
  .filter((path) => hasText(path, virtualSetUp))
  .filter((path) => !hasText(path, /@module-tag real-time/))
  .sort();

/** The quick run leaves out files that are tagged as taking more than about three seconds. */
export const quickVirtualTests: readonly string[] = virtualTests.filter(
  (path) => !hasText(path, /@module-tag slow/),
);
