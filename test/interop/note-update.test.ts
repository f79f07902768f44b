import { expect, test } from "vitest";
import vectors from "../vectors/note-updates.json" with { type: "json" };
import { fromHex, hex, Reader } from "./client/bytes.ts";
import { expandUpdate } from "./client/note-update.ts";

const joined = (fields: string[][]): string => fields.map(([, value]) => value).join("");

test.each(vectors)("the second client expands the vector $name", ({ client, bytes, update }) => {
  expect(hex(expandUpdate(new Reader(fromHex(joined(bytes))), client))).toBe(joined(update));
});
