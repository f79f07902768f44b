import { join } from "node:path";
import { expect, it } from "vitest";
import { readSources } from "./imports.ts";
import { layerViolations } from "./layers.ts";

it("every import in the client and the relay follows the layers", () => {
  const sources = readSources(join(import.meta.dirname, "../.."));
  expect(sources.has("client/src/main.tsx")).toBe(true);
  expect(layerViolations(sources)).toEqual([]);
});

it.each([
  ["client/src/runtime/core/a.ts", 'import type { A } from "../chat/a.ts";', "higher layer"],
  ["client/src/runtime/api/a.ts", 'export { a } from "../core/a.ts";', "higher layer"],
  ["client/src/runtime/chat/a.ts", 'await import("../../features/chat/a.ts");', "higher layer"],
  ["client/src/features/files/a.ts", 'import "../chat/a.ts";', "higher layer"],
  ["client/src/features/chat/a.ts", 'import "../../runtime/chat/a.ts";', "through runtime/api"],
  ["client/src/ui/a.ts", 'import type { A } from "../runtime/api/a.ts";', "knows no spaces"],
  ["client/src/model/note/a.ts", 'import { useState } from "react";', "React"],
  ["client/src/helpers/a.ts", "", "no layer"],
  ["server/src/store/a.ts", 'import "../http/a.ts";', "higher layer"],
  ["server/src/sync/a.ts", 'import "../store/sqlite.ts";', "passed in"],
])("%s may not contain `%s`", (path, code, reason) => {
  expect(layerViolations(new Map([[path, code]]))).toEqual([expect.stringContaining(reason)]);
});
