/** released-exports.txt lists each module of version 0.1.0 with the names it exported. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { expect, it } from "vitest";

const require = createRequire(import.meta.url);
const exported =
  /^export (?:(?:type )?\{([^}]*)\}|(?:async |abstract )?(?:const|let|class|function\*?|interface|type) (\w+))/gm;

it("every released import path resolves and exports the same names", () => {
  const lines = readFileSync(new URL("released-exports.txt", import.meta.url), "utf8")
    .trim()
    .split("\n");
  expect(lines.length).toBeGreaterThan(800);
  const missing = lines.flatMap((line) => {
    const [path, ...names] = line.split(" ");
    const source = readFileSync(require.resolve(`@skein/${path}`), "utf8");
    const found = new Set(
      [...source.matchAll(exported)].flatMap(
        ([, list, name]) => name ?? list?.match(/\w+(?=\s*(,|$))/g),
      ),
    );
    return names.filter((name) => !found.has(name)).map((name) => `${path}: ${name}`);
  });
  expect(missing).toEqual([]);
});
