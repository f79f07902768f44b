/** Code loads by screen or by feature (docs/design/client.md), so few places need `import()`. */
import { join } from "node:path";
import { parseSync } from "vite";
import { expect, it } from "vitest";
import { readSources, type Sources, testFile } from "./imports.ts";

const dynamicImportsMax = 250;

function countDynamicImports(sources: Sources): number {
  return [...sources]
    .filter(([path, text]) => !testFile.test(path) && /\bimport\s*\(/.test(text))
    .flatMap(([path, text]) => parseSync(path, text).module.dynamicImports).length;
}

it(`the source has at most ${dynamicImportsMax} dynamic imports`, () => {
  const count = countDynamicImports(readSources(join(import.meta.dirname, "../..")));
  expect(count).toBeGreaterThan(0);
  expect(count).toBeLessThanOrEqual(dynamicImportsMax);
});

it.each([
  ["client/src/a.ts", 'await Promise.all([import("./b.ts"), import("./c.ts")]);', 2],
  ["client/src/a.tsx", 'const a = <A load={() => import("./b.tsx")} />;', 1],
  ["client/src/a.ts", 'type B = typeof import("./b.ts"); // import("./c.ts")', 0],
  ["client/src/a.test.ts", 'await import("./b.ts");', 0],
])("a file %s that contains `%s` has %i dynamic imports that count", (path, code, count) => {
  expect(countDynamicImports(new Map([[path, code]]))).toBe(count);
});
