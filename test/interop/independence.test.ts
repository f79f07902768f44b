import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

test("the independently written client imports no Skein code", () => {
  const folder = join(import.meta.dirname, "client");
  const files = readdirSync(folder);
  const source = files.map((file) => readFileSync(join(folder, file), "utf8")).join("\n");
  const imports = new Set(source.match(/(?<=\b(?:from|import)\s+")[^"]+/g));
  for (const file of files) imports.delete(`./${file}`);

  expect([...imports].sort()).toEqual([
    "../../vectors/catalog.json",
    "@automerge/automerge",
    "node:crypto",
    "node:util",
    "yjs",
  ]);
  expect(source).not.toMatch(/\b(?:import|require|getBuiltinModule)\s*\(/);
});
