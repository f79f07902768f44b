/** A test on virtual time fails if it starts real I/O, but not if other code in its process does. */
import { readFile } from "node:fs/promises";
import { expect, it } from "vitest";
import { currentKernel } from "../../support/virtual/time.ts";
import { runWithSeed } from "../../support/virtual/vitest-run.ts";

it("a virtual-time test tolerates a real file read that began before the test", async () => {
  const reading = readFile(import.meta.filename);
  const running = runWithSeed(1, async () => void (await currentKernel()?.real(reading)));
  await expect(running).resolves.toBeUndefined();
});

it("a virtual-time test fails if one of its timers starts a real file read", async () => {
  const running = runWithSeed(1, async () => {
    await new Promise((resolve) => {
      setTimeout(() => resolve(currentKernel()?.real(readFile(import.meta.filename))), 10);
    });
  });
  await expect(running).rejects.toThrow("needs the real-time tag");
});
