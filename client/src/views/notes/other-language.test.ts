import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { noteOf } from "@skein/shared/catalog/note-view.ts";
import { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type * as Language from "../../language/t.ts";
import { Roster } from "../../model/chat/roster.ts";
import { Cell } from "../../platform/observable.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";

beforeAll(() => {
  vi.resetModules();
  vi.doMock("../../language/t.ts", async (original): Promise<typeof Language> => {
    const english = await original<typeof Language>();
    const t: typeof english.t = (...given) => `«${english.t(...given)}»`;
    return { ...english, language: "de", locale: "de", direction: "rtl", t };
  });
});

afterAll(() => {
  vi.doUnmock("../../language/t.ts");
  vi.resetModules();
});

const idOf = (digit: string): DocumentId => digit.repeat(16) as DocumentId;
const [folder, inner, outer, list] = [idOf("1"), idOf("2"), idOf("3"), idOf("4")];
const tree = new NoteTree([
  noteOf(folder, { title: "", kind: "folder" }),
  noteOf(inner, { title: "Budget", parent: folder }),
  noteOf(outer, { title: "Budget" }),
  noteOf(list, { title: "To do" }),
]);
const space = {
  catalog: { tree: new Cell(tree), notes: new Cell(tree.notes) },
  myRole: new Cell("editor"),
  guestLinks: Object.assign(new Cell([]), { read: async () => [] }),
  audiences: { get: (): unknown => [{ kind: "space", name: "Garden", space }] },
} as unknown as Space;

it("after a switch from English to another language, the existing “To do” note is still suggested first for a new task", async () => {
  const { taskTargets } = await import("../tasks/message-task.ts");
  const [first] = await taskTargets({ isRevoked: new Cell(false) } as unknown as Engine, space);
  expect(first).toMatchObject({ note: list, label: "«To do»" });
});

it("a note label such as “Budget (top level)” is translated for display, while a link with the English label still works", async () => {
  const { noteLabel } = await import("../../model/note/note-labels.ts");
  const { byTitle } = await import("./source/named-links.ts");
  expect(noteLabel(tree, outer)).toBe("Budget («top level»)");
  expect(noteLabel(tree, inner)).toBe("Budget («Untitled»)");
  expect(byTitle(space.catalog, "Budget (top level)")).toBe(outer);
  expect(byTitle(space.catalog, "Budget (Untitled)")).toBe(inner);
});

it("the due date in a task assignment message is stored in English and translated for display", async () => {
  const { taskSummary } = await import("../../model/tasks/task-summary.ts");
  const { shownSummary } = await import("../../model/text/date-text.ts");
  const stored = taskSummary("Dig 📅 2027-03-05", new Roster([]));
  expect(stored).toBe("Dig due 5 Mar 2027");
  expect(shownSummary(stored)).toBe("Dig «due 05.03.2027»");
  const { translateMarkers } = await import("../../model/chat/markers.ts");
  expect(translateMarkers(`*Assigned a task to* @Ben\n${stored}`)).toContain("«due 05.03.2027»");
  expect(shownSummary("due 31 Feb 2027, due 99 Xyz 2027")).toBe("due 31 Feb 2027, due 99 Xyz 2027");
});

it("mirrors the keys that move a note out of its folder in a right-to-left language", async () => {
  const { placeByKey } = await import("./tree/note-places.ts");
  expect(placeByKey(tree, inner, "ArrowRight")).toMatchObject({ place: { after: folder } });
});

it("the chat's list of notes finds the task note under its translated title", async () => {
  const { completionAt } = await import("../../model/chat/mentions.ts");
  expect(completionAt("[[«To", 5, [], () => ["To do"])?.names).toEqual(["To do"]);
});

it("an offered repeat rule is shown translated", async () => {
  const { withReadableRule } = await import("../../model/tasks/repeat-field.ts");
  expect(withReadableRule("Müll 🔁 every week ")).toBe("Müll 🔁 «Every week» ");
  expect(withReadableRule("Müll 🔁 every 3 days")).toBe("Müll 🔁 every 3 days");
});
