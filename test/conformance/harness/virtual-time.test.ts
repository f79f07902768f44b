/** The kernel that whole apps are tested on. */
import { readFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { webSuite } from "@skein/client/engine/crypto/web-suite.ts";
import { AppWorld } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";
import { onVirtualTime } from "../../support/virtual/time.ts";
import { runOnVirtualTime } from "../../support/virtual/vitest-run.ts";

const hourMs = 3_600_000;

it(
  "fails a poll after its virtual timeout",
  async () => {
    const [startMs, options] = [Date.now(), { timeout: hourMs, interval: 60_000 }];
    await expect(vi.waitUntil(() => false, options)).rejects.toThrow("Timed out");
    await expect(expect.poll(() => 1, options).toBe(2)).rejects.toThrow("expected 1 to be 2");
    expect(Date.now() - startMs).toBe(2 * hourMs);
  },
  3 * hourMs,
);

describe("code that runs on a simulated clock", { tags: "real-time" }, () => {
  it("gives the same result for the same random seed", async () => {
    const outcomeOf = async (seed: number) => {
      return onVirtualTime({ seed, cryptoMsMax: 2, pauseMsMax: 20 }, async (kernel) => {
        const world = new AppWorld();
        world.relay();
        const browser = world.browser("Ana");
        const [{ app }] = [await browser.tab(), await browser.tab()];
        await app.introduce("Ana");
        const tag = await app.createSpace("Garden");
        await app.space(tag)?.catalog.createNote("Plan");
        await untilIdle(browser);
        await world.end();
        return [tag, kernel.eventCount, kernel.elapsedMs, Math.random()];
      });
    };
    const first = await outcomeOf(1);
    expect(await outcomeOf(2)).not.toEqual(first);
    expect(await outcomeOf(1)).toEqual(first);
  });

  it("gets the same cryptographic results as with real WebCrypto", async () => {
    const results = async () => {
      const suite = await webSuite();
      const [seed, nonce] = [new Uint8Array(32).fill(7), new Uint8Array(12)];
      const signing = await suite.signingPairFromSeed(seed);
      const agreement = await suite.agreementPairFromSeed(seed);
      const signature = await suite.sign(signing.secret, "label", nonce);
      const key = await suite.deriveKey(seed, "label", nonce);
      const encrypted = await suite.encrypt(key, nonce, signature, seed);
      return [
        encrypted,
        await suite.hashLong("label", seed),
        await suite.verify(signing.publicKey, "label", nonce, signature),
        await suite.verify(signing.publicKey, "label", seed, signature),
        await suite.decrypt(key, nonce, encrypted, seed),
        await suite.decrypt(key, nonce, encrypted, nonce),
        await suite.agree(agreement.secret, agreement.publicKey),
        await suite.agree(agreement.secret, new Uint8Array(32)),
      ];
    };
    expect(await onVirtualTime({}, results)).toEqual(await results());
  });

  it("does not advance the clock during real I/O, and has the global timers restored afterwards", async () => {
    const globals = () => [setTimeout, sleep, Date, BroadcastChannel, navigator.locks];
    const before = globals();
    await onVirtualTime({}, async (kernel) => {
      const late = vi.fn<() => void>();
      setTimeout(late, 1);
      await kernel.real(readFile(import.meta.filename));
      expect(late).not.toHaveBeenCalled();
      await sleep(hourMs);
      expect(late).toHaveBeenCalledOnce();
    });
    expect(globals()).toEqual(before);
  });

  it("leaves WebCrypto working if a spy is restored afterwards", async () => {
    const digest = () => crypto.subtle.digest("SHA-256", new Uint8Array(1));
    const expected = await digest();
    await onVirtualTime({}, async () => vi.spyOn(crypto.subtle, "digest"));
    vi.restoreAllMocks();
    onTestFinished(() => void Reflect.deleteProperty(crypto.subtle, "digest"));
    expect(await Promise.race([digest(), sleep(5_000, "stalled")])).toEqual(expected);
    expect(await onVirtualTime({}, digest)).toEqual(expected);
  });

  it("fails on a deadlock, a timer that throws, or undeclared real I/O", async () => {
    await expect(onVirtualTime({}, () => new Promise(() => {}))).rejects.toThrow("Deadlock");
    const throwing = onVirtualTime({}, async () => {
      setTimeout(() => JSON.parse("?") as never, 1);
      await sleep(2);
    });
    await expect(throwing).rejects.toThrow("threw");
    const reading = runOnVirtualTime(async () => void readFile(import.meta.filename));
    await expect(reading).rejects.toThrow("real-time tag");
  });
});
