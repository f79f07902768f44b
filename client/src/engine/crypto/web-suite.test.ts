import { expect, it, vi } from "vitest";
import { webSuiteContract } from "./web-suite.contract.ts";
import { webSuite } from "./web-suite.ts";

webSuiteContract("Node");

it("imports a secret once for simultaneous derivations, and does not retain it", async () => {
  const suite = await webSuite();
  using importKey = vi.spyOn(crypto.subtle, "importKey");
  const derive = (byte: number): Promise<Uint8Array> =>
    suite.deriveBytes(new Uint8Array(32).fill(byte), "test", new Uint8Array());
  const [first, , other] = await Promise.all([1, 1, 2].map(derive));
  expect(other).not.toEqual(first);
  expect(importKey).toHaveBeenCalledTimes(2);
  expect(await derive(1)).toEqual(first);
  expect(importKey).toHaveBeenCalledTimes(3);
});
