import { afterAll, beforeAll, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { catalog } from "../../language/catalog.ts";
import { openTasksIn } from "../../model/tasks/task-elements.ts";

beforeAll(() => {
  const messages = { "Say hello in the general channel": "Sag Hallo" };
  vi.resetModules();
  vi.doMock("../../language/catalog.ts", () => ({
    catalog: { ...catalog, language: "de", messages },
  }));
});

afterAll(() => {
  vi.doUnmock("../../language/catalog.ts");
  vi.resetModules();
});

it("the sample checklist in a German Welcome note is not listed among open tasks", async () => {
  const { writeWelcome } = await import("./welcome-note.ts");
  const doc = new Y.Doc();
  writeWelcome(doc, "content");
  const content = doc.getXmlFragment("content");
  expect(content.toJSON()).toContain("Sag Hallo");
  expect(openTasksIn(content)).toEqual([]);
});

it("formats dates, lists and sizes in German, and tolerates an invalid time", async () => {
  const { formatDay } = await import("../../ui/time-text.ts");
  const { formatBytes, formatNames } = await import("../../language/formatting.ts");
  const nowMs = new Date(2026, 5, 1).getTime();
  expect(formatDay(new Date(2024, 2, 3).getTime(), nowMs)).toBe("3. März 2024");
  expect(() => formatDay(Number.MAX_SAFE_INTEGER, nowMs)).not.toThrow();
  expect(formatNames(["Ana", "Ben", "Cleo"])).toBe("Ana, Ben und Cleo");
  expect(formatBytes(1_500_000)).toBe("1,5 MB");
});
