/**
 * A device with a passphrase: no user data is readable without it, and tabs lock and unlock
 * together.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { EncryptedRow } from "@skein/shared/device/encrypted-kv.ts";
import { deviceStores, stores } from "@skein/shared/device/stores.ts";
import {
  arrive,
  eventually,
  openGeneral,
  spaceOf,
  talking,
  textsIn,
  untilAlone,
  untilKept,
} from "../../support/app-people.ts";
import { AppWorld, type Browser } from "../../support/app-world.ts";
import type { LockedDoor } from "@skein/client/engine/api/devices.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const cost = { memoryKib: 64, passes: 1, lanes: 1 };
const everything = { from: Number.NEGATIVE_INFINITY, before: ["\uffff"] } as const;

/** Which of these words a thief finds on the disk. */
async function found({ disks }: Browser, words: readonly string[]): Promise<readonly string[]> {
  const kv = [...disks.values()][0]?.open();
  if (kv === undefined) throw new Error("no disk");
  const bytes: Uint8Array[] = [];
  const gather = (value: unknown): void => {
    if (typeof value === "string") bytes.push(new TextEncoder().encode(value));
    else if (value instanceof Uint8Array) bytes.push(value);
    else if (value instanceof Map) [...value].forEach(gather);
    else if (typeof value === "object" && value !== null) Object.values(value).forEach(gather);
  };
  for (const store of deviceStores) {
    for (const row of await kv.read([store], (tx) => tx.range(store, everything))) gather(row);
  }
  const all = bytes.map((each) => new TextDecoder("latin1").decode(each)).join("\n");
  return words.filter((word) => all.includes(word));
}

it("nothing can be read without the passphrase, and everything with it", async () => {
  const { browser, tab } = await arrive(world, "Anastasia");
  const tag = await tab.app.createSpace("Orchard");
  await (await openGeneral(spaceOf(tab, tag))).post("The key is under the pot");
  const secrets = ["Anastasia", "Orchard", "under the pot"];
  await vi.waitFor(async () => expect(await found(browser, secrets)).toEqual(secrets), eventually);

  const anew = vi.fn<() => void>();
  const other = await browser.tab({ onLocked: anew });
  await tab.app.lock.setPassphrase("four words of mine", cost);
  expect(await found(browser, secrets)).toEqual([]);
  // The other tab has loaded data but has no key yet, so it restarts and receives the key.
  await vi.waitFor(() => expect(anew).toHaveBeenCalled(), eventually);
  other.close();
  const third = await browser.tab({ onLocked: anew });
  expect(third.app.me.get()?.name).toBe("Anastasia");
  await (await openGeneral(spaceOf(third, tag))).post("Now it is elsewhere");
  const written = () => third.app.space(tag)?.sync.get();
  await vi.waitFor(() => expect(written()).toMatchObject({ missing: 0 }), eventually);
  expect(await found(browser, [...secrets, "elsewhere"])).toEqual([]);

  anew.mockClear();
  await tab.app.lock.lockNow();
  await vi.waitFor(() => expect(anew).toHaveBeenCalled(), eventually);
  for (const each of [tab, third]) each.close();

  const doors: LockedDoor[] = [];
  const unlock = (door: LockedDoor) => {
    doors.push(door);
    return door.opened;
  };
  const opening = [browser.tab({ unlock }), browser.tab({ unlock })];
  await vi.waitFor(() => expect(doors).toHaveLength(2), eventually);
  expect(await doors[0]?.open("four words of yours")).toBe(false);
  expect(await doors[0]?.open("four words of mine")).toBe(true);
  const [back] = await Promise.all(opening);
  if (back === undefined) throw new Error("no tab");
  const texts = ["The key is under the pot", "Now it is elsewhere"];
  const channel = await openGeneral(spaceOf(back, tag));
  await vi.waitFor(() => expect(textsIn(channel)).toEqual(texts), eventually);
  expect(back.app.lock.state.get()).toEqual({ hasPassphrase: true, idleMinutes: undefined });
});

it("changing or removing the passphrase does not rewrite the stored data", async () => {
  const { browser, tab } = await arrive(world, "Ana");
  const { lock } = tab.app;
  await lock.setPassphrase("the first one", cost);
  await lock.setPassphrase("the second one", cost);
  expect(await lock.isPassphrase("the first one")).toBe(false);
  expect(await lock.isPassphrase("the second one")).toBe(true);
  await lock.removePassphrase();
  tab.close();
  const open = await browser.tab();
  expect(open.app.me.get()?.name).toBe("Ana");
  expect(open.app.lock.state.get().hasPassphrase).toBe(false);
  // The previously unprotected key does not decrypt new writes.
  await open.app.lock.setPassphrase("the third one", cost);
  await open.app.rename("Anastasia");
  open.close();
  const again = await browser.tab({
    unlock: async (door) => expect(await door.open("the third one")).toBe(true),
  });
  expect(again.app.me.get()?.name).toBe("Anastasia");
});

it("an idle device locks automatically in all tabs", async () => {
  const { browser, tab } = await arrive(world, "Ana");
  await tab.app.lock.setPassphrase("four words of mine", cost);
  await tab.app.lock.setIdleMinutes(15);
  const anew = vi.fn<() => void>();
  const other = await browser.tab({ onLocked: anew });
  expect(other.app.lock.state.get().idleMinutes).toBe(15);
  await other.app.lock.setIdleMinutes(5);
  await sleep(6 * 60_000);
  expect(anew).not.toHaveBeenCalled();
  for (const { active } of [tab, other]) active.set(false);
  world.aheadMs += 6 * 60_000;
  await sleep(11_000);
  await vi.waitFor(() => expect(anew).toHaveBeenCalled(), eventually);
}, 450_000);

it("a draft stored outside the database is also encrypted, and is restored", async () => {
  const { browser, tab } = await arrive(world, "Ana");
  const tag = await tab.app.createSpace("Orchard");
  const text = "The key is under the pot";
  const channel = await openGeneral(spaceOf(tab, tag));
  browser.full = true;
  channel.changeDraft({ text });
  tab.hide();
  await vi.waitFor(() => expect(tab.app.unsaved.get()).toBe(true), eventually);
  tab.die();
  browser.full = false;
  const next = await browser.tab();
  const beside = () => [...browser.marks.values()].join();
  expect(beside()).toContain(text);
  await next.app.lock.setPassphrase("four cups of tea", cost);
  expect(beside()).not.toContain(text);
  expect((await openGeneral(spaceOf(next, tag))).draft.get().text).toBe(text);
});

it("corrupted logs are repaired on a device with a passphrase, and writing continues", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  await ana.tab.app.lock.setPassphrase("four words of mine", cost);
  await ana.tab.app.setOffline(true);
  await untilAlone(ana);
  await ana.channel.post("only here");
  await untilKept(ana.space, ana.space);
  for (const disk of ana.browser.disks.values()) {
    await disk.open().write([stores.segments], "strict", async (tx) => {
      for (const { key, value } of await tx.range(stores.segments, everything)) {
        const row = value as EncryptedRow;
        tx.put(stores.segments, key, { ...row, bytes: row.bytes.toReversed() });
      }
    });
  }
  await ana.channel.post("afterwards");
  await ana.tab.app.setOffline(false);
  await expect.poll(() => textsIn(ben.channel), eventually).toEqual(["only here", "afterwards"]);
  await ben.channel.post("got both");
  await untilKept(ana.space, ben.space);
});
