/** Git for Windows converts line endings unless .gitattributes says otherwise. */
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { tempFolder } from "../support/admin.ts";

const root = join(import.meta.dirname, "../..");
const files = {
  "client/src/main.ts": "a\nb\n",
  "exec.cmd": "a\r\nb\r\n",
  "test/conformance/import-cases/windows.txt": "a\r\nb\r\n",
  "test/conformance/import-cases/unix.txt": "a\nb\n",
  "test/data/trace.txt": "a\r\nb\n",
  "test/upgrade/fixtures/release/backup.skein": "a\r\nb\n",
  "test/vectors/pins.txt": "a\r\nb\n",
};

test("with core.autocrlf, sources and fixtures are stored and checked out unchanged", () => {
  const folder = tempFolder();
  const git = (...words: string[]): string =>
    execFileSync("git", ["-c", "core.autocrlf=true", ...words], { cwd: folder, encoding: "utf8" });
  git("init", "--quiet");
  copyFileSync(join(root, ".gitattributes"), join(folder, ".gitattributes"));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  git("add", ".");
  git("checkout-index", "--all", "--prefix=checkout/");
  for (const [path, text] of Object.entries(files)) {
    expect(git("show", `:${path}`), `stored ${path}`).toBe(text);
    expect(readFileSync(join(folder, "checkout", path), "utf8"), `checked out ${path}`).toBe(text);
  }
});
