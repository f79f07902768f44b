import { expect, it } from "vitest";
import { decodeFile } from "./encoding.ts";

const wide = (text: string) => Buffer.from(text, "utf16le");

it.each(["# Log\n\nGate code 47111.\n", "Tür\n\n", "a\n"])(
  "refuses %j with UTF-16 appended",
  (text) => {
    const bytes = Buffer.concat([Buffer.from(text), wide("Backup finished without errors\r\n")]);
    expect(() => decodeFile(bytes)).toThrow("It is not UTF-8 or UTF-16 text.");
  },
);

it.each(["Log\n", "Да, so it is\n", "\uFEFF上 one\n"])("reads %j in UTF-16", (text) => {
  for (const bytes of [wide(text), wide(text).swap16()])
    expect(decodeFile(bytes)).toBe(text.replace("\uFEFF", ""));
});
