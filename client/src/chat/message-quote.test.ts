import { expect, it } from "vitest";
import type { Message } from "../runtime/api.ts";
import { wordsOrFiles } from "./message-quote.tsx";

it("a file that stands for its message cannot read as another name", () => {
  const files = [{ name: "bees\u202Egpj.exe" }] as unknown as Message["files"];
  expect(wordsOrFiles({ text: "", files })).toBe("beesgpj.exe");
});
