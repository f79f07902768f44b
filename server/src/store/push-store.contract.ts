/** What every `PushStore` must do. */
import { expect } from "vitest";
import { spaceTag } from "@skein/shared/id/id.ts";
import { type PushStore, subscriptionsPerSpaceMax } from "./push-store.ts";

export async function checkPushStore(store: PushStore): Promise<void> {
  const keys = await Promise.all([store.keys("a"), store.keys("b")]);
  expect([...keys, await store.keys("c")]).toEqual([keys[0], keys[0], keys[0]]);

  const [space, other] = [spaceTag(new Uint8Array(16)), spaceTag(new Uint8Array(16).fill(1))];
  await store.put(space, "phone", "first", 100);
  expect(await store.get(other, "phone")).toBeUndefined();
  await store.replace(space, "phone", "first", "second");
  await store.replace(space, "phone", "first", "outdated");
  expect(await store.get(space, "phone")).toBe("second");
  await store.delete(space, "phone");
  expect(await store.get(space, "phone")).toBeUndefined();

  for (let at = 0; at < subscriptionsPerSpaceMax; at += 50) {
    await Promise.all(
      Array.from({ length: 50 }, (_, n) => store.put(space, `${at + n}`, "x", 100)),
    );
  }
  expect(await store.put(space, "one too many", "x", 100)).toBe(false);
  expect(await store.put(space, "0", "renewed", 200)).toBe(true);
  expect(await store.sweep(100, 10)).toBe(10);
  expect(await store.sweep(100, 10_000)).toBe(subscriptionsPerSpaceMax - 11);
  expect(await store.get(space, "0")).toBe("renewed");
}
