import { expect, it } from "vitest";
import type { Message } from "../../runtime/chat/api.ts";
import { excerpt, textOrFileNames } from "./message-quote.tsx";

it("a quoted file name has its bidirectional override characters removed", () => {
  const files = [{ name: "bees\u202Egpj.exe" }] as unknown as Message["files"];
  expect(textOrFileNames({ text: "", files })).toBe("beesgpj.exe");
});

it("a quote shows a link's text instead of its long URL", () => {
  expect(excerpt(`See [the plan](https://a.example/${"b".repeat(400)})`)).toBe("See the plan");
});
