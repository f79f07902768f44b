import { join } from "node:path";
import { expect, it } from "vitest";
import { importCycles } from "./cycles.ts";
import { readSources } from "./imports.ts";
import { layerViolations } from "./layers.ts";

const sources = readSources(join(import.meta.dirname, "../.."));

it("no source file has an import that the architecture's layer rules forbid", () => {
  expect(sources.has("client/src/main.tsx")).toBe(true);
  expect(layerViolations(sources)).toEqual([]);
});

it.each([
  ["client/src/engine/core/a.ts", 'import type { A } from "../keys/a.ts";', "higher layer"],
  ["client/src/runtime/api/a.ts", 'export { a } from "../chat/a.ts";', "higher layer"],
  ["client/src/runtime/chat/api.ts", 'import "./a.ts";', "higher layer"],
  ["client/src/runtime/chat/a.ts", 'await import("../../views/chat/a.ts");', "higher layer"],
  ["client/src/views/files/a.ts", 'import "../chat/a.ts";', "higher layer"],
  ["client/src/views/chat/a.ts", 'import "../../runtime/chat/a.ts";', "through their APIs"],
  ["client/src/views/chat/a.ts", 'import "../../engine/core/a.ts";', "through their APIs"],
  ["client/src/ui/a.ts", 'import type { A } from "../runtime/api/a.ts";', "knows no spaces"],
  ["client/src/model/note/a.ts", 'import { useState } from "react";', "React"],
  ["client/src/helpers/a.ts", "", "no layer"],
  ["server/src/store/a.ts", 'import "../http/a.ts";', "higher layer"],
  ["server/src/sync/a.ts", 'import "../store/sqlite.ts";', "passed in"],
  ["shared/src/device/a.ts", 'import type { A } from "../read-models/a.ts";', "the engine"],
  ["shared/src/replica.ts", 'await import("./chat/a.ts");', "the engine"],
  ["shared/src/space/a.ts", 'import "../catalog/a.ts";', "the engine"],
  ["shared/src/sync/a.ts", 'import "../crdt/op/amendment.ts";', "the engine"],
  ["shared/src/crdt/engine/a.ts", 'import "./automerge-document.ts";', "the engine"],
  ["shared/src/device/a.ts", 'import "@automerge/automerge/slim";', "the engine"],
  ["client/src/engine/keys/a.ts", 'await import("../../runtime/chat/a.ts");', "higher layer"],
  ["client/src/engine/a.ts", 'import type { A } from "../runtime/notes/a.ts";', "higher layer"],
  ["client/src/engine/core/a.ts", 'import type { A } from "../../runtime/chat/api.ts";', "higher"],
  ["client/src/engine/core/a.ts", 'import "../../model/note/a.ts";', "higher layer"],
  ["client/src/engine/core/a.ts", 'import "@skein/shared/read-models/a.ts";', "the engine"],
  ["client/src/platform/a.ts", 'import "react";', "the engine"],
])(
  "the check of imports between layers rejects a file %s that contains `%s`",
  (path, code, reason) => {
    expect(layerViolations(new Map([[path, code]]))).toEqual([expect.stringContaining(reason)]);
  },
);

it("no files import each other in a cycle", () => {
  expect(importCycles(sources)).toEqual([]);
});

it.each([
  ['import { a } from "./a.ts";', 1],
  ['export * from "@skein/shared/a.ts";', 1],
  ['import { type A } from "./a.ts";', 1],
  ['await import("./a.ts");', 1],
  ['import type { A } from "./a.ts";', 0],
  ['export type { A } from "./a.ts";', 0],
])("the import cycle check treats `%s` as closing %i cycles", (code, count) => {
  const files = new Map([
    ["shared/src/a.ts", 'import "./b.ts";'],
    ["shared/src/b.ts", 'import "./c.ts";'],
    ["shared/src/c.ts", code],
  ]);
  const cycle = "shared/src/a.ts → shared/src/b.ts → shared/src/c.ts → shared/src/a.ts";
  expect(importCycles(files)).toEqual(count === 0 ? [] : [cycle]);
});
