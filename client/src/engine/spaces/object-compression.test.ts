import { expect, it } from "vitest";
import { compress, expand } from "./object-compression.ts";

const text = (more = "") => new TextEncoder().encode("Sow beans in May. ".repeat(5_000) + more);

it("restores a compressed object, whose size hides a small difference", async () => {
  const [short, long] = [text(), text("Or peas")];
  const bytes = (await compress(long))!;
  expect(bytes.length).toBeLessThan(1_000);
  expect(await compress(short)).toHaveLength(bytes.length);
  expect(await expand(bytes, long.length)).toEqual(long);
});

it("leaves an object that does not shrink uncompressed", async () => {
  const noise = crypto.getRandomValues(new Uint8Array(4_000));
  expect(await compress(noise)).toBeUndefined();
});

it("refuses an object that expands to more or less than its stated size, or is cut short", async () => {
  const { length } = text();
  const bytes = (await compress(text()))!;
  for (const size of [1, length - 1, length + 1]) expect(await expand(bytes, size)).toBeUndefined();
  for (const end of [0, 3, 4, 100])
    expect(await expand(bytes.subarray(0, end), length)).toBeUndefined();
});
