/** Adds a device to a person through the normal linking flow. */
import { expect, vi } from "vitest";
import { eventually, openGeneral, type Person, spaceOf, type Talker } from "./app-people.ts";
import type { AppWorld, Browser, Tab } from "./app-world.ts";
import type { Linking, LinkOptions } from "@skein/client/engine/api/devices.ts";

async function begun({ app }: Tab, carried?: string, options?: LinkOptions): Promise<Linking> {
  const linking = await app.account.link(carried, options);
  if (linking === "restored" || linking.kind !== "linking") throw new Error("no linking");
  return linking;
}

async function digits({ state }: Linking): Promise<string> {
  await vi.waitFor(() => expect(state.get().kind).toBe("comparing"), eventually);
  const comparing = state.get();
  return comparing.kind === "comparing" ? comparing.digits : "";
}

/** Opens a tab in a new browser and links it to the identity of `tab`. */
export async function linked(tab: Tab, browser: Browser, options?: LinkOptions): Promise<Tab> {
  const other = await browser.tab();
  const here = await begun(tab, undefined, options);
  const there = await begun(other, here.shown?.link);
  expect(await digits(there)).toBe(await digits(here));
  here.compared(true);
  there.compared(true);
  for (const { state } of [here, there]) {
    await vi.waitFor(() => expect(state.get().kind).toBe("linked"), eventually);
  }
  return other;
}

/** Makes a linked or recovered device store the words, as the dialog "Protect words" can. */
export async function storeWords({ app }: Tab, words: string | undefined): Promise<void> {
  const protection = { here: { kind: "words" }, removesElsewhere: false } as const;
  expect(await (await app.devices.manager()).protect(words ?? "", protection)).toBe(true);
}

/** Returns the same person on a second device that has fully synced the space. */
export async function alsoOn(
  world: AppWorld,
  { tab, space }: Person,
  which = "second",
): Promise<Talker> {
  const browser = world.browser(`${tab.app.me.get()?.name}’s ${which}`);
  const second = await linked(tab, browser);
  const there = await vi.waitFor(() => spaceOf(second, space.tag), eventually);
  await vi.waitFor(() => expect(there.chat.channels.get()).not.toEqual([]), eventually);
  await vi.waitFor(() => expect(there.sync.get().equal).toBe(true), eventually);
  return { browser, tab: second, space: there, channel: await openGeneral(there) };
}
