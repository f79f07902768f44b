/** A repeated import recognises earlier text, so that text must not depend on the language. */
import { afterEach, expect, test, vi } from "vitest";
import type * as Language from "../../language/t.ts";
import { memoryFile } from "./note-source.ts";

afterEach(() => {
  vi.doUnmock("../../language/t.ts");
  vi.resetModules();
});

test("an import translates its warnings, but not the messages that it stores", async () => {
  vi.resetModules();
  vi.doMock("../../language/t.ts", async (original): Promise<typeof Language> => {
    const english = await original<typeof Language>();
    return { ...english, language: "de", t: (...given) => english.t(...given).toUpperCase() };
  });
  const { readSelection } = await import("./chats/selection.ts");
  const message = {
    id: 1,
    type: "message",
    date_unixtime: "1700000000",
    from: null,
    forwarded_from: "Ana",
    text: "Hallo",
  };
  const chat = JSON.stringify({ type: "saved_messages", id: 1, messages: [message] });
  const files = [
    memoryFile("result.json", new Blob([chat])),
    memoryFile("plan.md", new Blob(["# Plan"])),
  ];

  const { chats, warnings } = await readSelection(
    { name: "", files, leftOut: [] },
    new AbortController().signal,
  );

  expect(warnings).toEqual(["plan.md: IS NOT PART OF A CHAT."]);
  expect(chats[0]?.name).toBe("Saved messages");
  const [stored] = chats[0]?.messages("day first") ?? [];
  expect(stored?.author).toBe("Deleted account");
  expect(stored?.text).toContain("Forwarded from Ana:");
});
