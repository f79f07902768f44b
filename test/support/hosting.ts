/** Helpers for operator actions on a relay of app-world.ts, and for members' responses. */
import { expect, vi } from "vitest";
import type { Space } from "@skein/client/engine/space.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { eventually, openGeneral, type Person, spaceOf, textsIn } from "./app-people.ts";
import type { AppWorld, RelayHost, Tab } from "./app-world.ts";

export const token = "three-cups-of-tea";

export function restart(relay: RelayHost, changes: Partial<RelayHost> = {}): RelayHost {
  relay.stop();
  Object.assign(relay, changes).start();
  return relay;
}

export const wipe = (relay: RelayHost) => restart(relay, { store: new MemoryRelayStore() });

export const untilAt = (space: Space, relay: RelayHost) =>
  expect
    .poll(() => space.sync.get().network, eventually)
    .toEqual({ kind: "connected", relay: new URL(relay.origin).host });

export async function untilSays(space: Space, texts: readonly string[]): Promise<void> {
  const channel = await vi.waitFor(() => openGeneral(space), eventually);
  await expect.poll(() => textsIn(channel), eventually).toEqual(texts);
}

export const untilHas = (tab: Tab, { tag }: Space) =>
  vi.waitFor(() => spaceOf(tab, tag), eventually);

export async function directMessage(from: Person, to: Person, text: string): Promise<Space> {
  const others = [to.space.core.me];
  const tag = await from.tab.app.conversations.start(from.space.tag, { kind: "direct", others });
  const direct = spaceOf(from.tab, tag);
  await (await openGeneral(direct)).post(text);
  return direct;
}

export async function recoverAt(world: AppWorld, { app }: Tab, relay: RelayHost): Promise<Tab> {
  const tab = await world.browser(`${app.me.get()?.name} recovered`, relay.origin).tab();
  expect(await tab.app.account.link(await app.account.recoveryWords())).toBe("restored");
  return tab;
}

export const untilAsked = ({ core, tag }: Space, { origin }: RelayHost): Promise<void> =>
  expect
    .poll(() => core.device.troubles.all.get(), eventually)
    .toMatchObject([{ kind: "relay elsewhere", space: tag, relay: origin }]);

/** Confirms that a restored space has moved to the page's relay. */
export async function confirmMove(space: Space, from: RelayHost): Promise<void> {
  await untilAsked(space, from);
  await (await space.relay()).adopt(space.core.device.relay);
}

/** Closes the old device. */
export async function restoreAt(world: AppWorld, from: Person, relay: RelayHost): Promise<Person> {
  const cheap = { passphrase: "four cups of tea", cost: { memoryKib: 64, passes: 1, lanes: 1 } };
  // `post` resolves before its message is stored.
  await expect.poll(() => from.space.core.device.troubles.saving.get(), eventually).toBe(false);
  const { file } = await from.tab.app.backups.backUp(cheap);
  const browser = world.browser(`${from.tab.app.me.get()?.name} restored`, relay.origin);
  from.tab.close();
  const tab = await browser.tab();
  await tab.app.backups.restore(file, cheap);
  return { browser, tab, space: spaceOf(tab, from.space.tag) };
}
