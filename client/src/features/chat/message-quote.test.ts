import { expect, it } from "vitest";
import type { Message } from "../../runtime/api/chat.ts";
import { excerpt, textOrFileNames } from "./message-quote.tsx";

it("a file that stands for its message cannot read as another name", () => {
  const files = [{ name: "bees\u202Egpj.exe" }] as unknown as Message["files"];
  expect(textOrFileNames({ text: "", files })).toBe("beesgpj.exe");
});

it("a link with a long address is quoted by its words", () => {
  expect(excerpt(`See [the plan](https://a.example/${"b".repeat(400)})`)).toBe("See the plan");
});
