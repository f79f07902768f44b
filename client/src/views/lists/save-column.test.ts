import { expect, it } from "vitest";
import type { Column, DefinitionChange } from "../../model/lists/list.ts";
import { type ColumnDraft, saveColumn } from "./save-column.ts";

const [open, done] = [
  { value: "open", label: "Open" },
  { value: "done", label: "Done" },
];
const status: Column = {
  id: "note.s",
  label: "Status",
  type: "choice",
  choices: [open, done],
  isComputed: false,
};

async function changesOf(
  draft: Partial<ColumnDraft>,
  before = status,
): Promise<DefinitionChange[]> {
  const changes: DefinitionChange[] = [];
  await saveColumn(before, { ...before, ...draft }, async (change) => {
    changes.push(change);
    return { id: "new" };
  });
  return changes;
}

it("writes only what the user changed", async () => {
  expect(await changesOf({})).toEqual([]);
  expect(
    await changesOf({ choices: [{ ...open, label: "Due" }, done, { label: "Late" }] }),
  ).toEqual([
    { kind: "rename choice", column: "note.s", value: "open", label: "Due" },
    { kind: "add choice", column: "note.s", label: "Late" },
  ]);
});

it("reorders and removes choices, including a new one", async () => {
  expect((await changesOf({ choices: [{ label: "Late" }, open] })).at(-1)).toEqual({
    kind: "set choices",
    column: "note.s",
    values: ["new", "open"],
  });
});

it("gives a retyped column its first choices in one change", async () => {
  const text: Column = { ...status, type: "text", choices: [] };
  const choices = [{ label: "A" }, { label: "" }, { label: "A" }];
  expect(await changesOf({ type: "choice", choices }, text)).toMatchObject([
    { kind: "retype column", type: "choice", choices: ["A"] },
  ]);
});
