import { webcrypto } from "node:crypto";
import { afterEach, expect, it, vi } from "vitest";
import { realEnv } from "../engine/core/page-platform.ts";
import { browserStorage } from "../platform/browser-storage.ts";
import { StorageWatch } from "../engine/core/storage-state.ts";

afterEach(() => vi.useRealTimers());

it("the platform clock keeps advancing when the system clock is set back", () => {
  const { clock } = realEnv(webcrypto as unknown as Crypto);
  const before = clock.now();
  vi.useFakeTimers({ toFake: ["Date"], now: before - 8 * 86_400_000 });
  expect(clock.now()).toBeGreaterThanOrEqual(before);
});

it("works without a storage estimate in a browser that lacks `navigator.storage`", async () => {
  const watch = new StorageWatch({ storage: browserStorage(undefined), marks: undefined }, "skein");
  expect(await watch.askToPersist()).toBe(false);
  expect(await watch.look()).toEqual({ persistent: false, isPrivate: false });
});
