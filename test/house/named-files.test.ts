/** Checks that file names in docs and comments stay valid when files move. */
import { globSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { expect, it } from "vitest";

const root = join(import.meta.dirname, "../..");
const patterns = ["*.{md,ts}", "{client,server,shared,test,scripts,docs}/**/*.{md,ts,tsx,css}"];
const exclude = (path: string) => /(^|[/\\])(node_modules|dist|\.dist-[^/\\]*)$/.test(path);
const files = globSync(patterns, { cwd: root, exclude }).map((path) => path.split(sep).join("/"));

/** Files of other projects, and example names. */
const foreign = new Set(["kv/store.ts", "test/conformance/x.test.ts"]);
const named = /(?<![\w/.@*{}-])(?:[\w-]+\/)*[\w-][\w.-]*\.(?:tsx?|css)\b/g;
const commentLine = /^\s*(?:\/?\*|\/\/).*/gm;

/** A name is the end of a path, and may leave out `src/`. */
const names = new Set(
  files
    .flatMap((path) => [path.split("/"), path.replace("/src/", "/").split("/")])
    .flatMap((parts) => parts.map((_, from) => parts.slice(from).join("/"))),
);

it("every source file named in docs or comments exists", () => {
  const missing = files.flatMap((path) => {
    const text = readFileSync(join(root, path), "utf8");
    const words = path.endsWith(".md") ? text : (text.match(commentLine) ?? []).join("\n");
    const unknown = (words.match(named) ?? []).filter(
      (name) => !names.has(name) && !foreign.has(name),
    );
    return unknown.map((name) => `${path} names ${name}`);
  });
  expect(missing).toEqual([]);
});
