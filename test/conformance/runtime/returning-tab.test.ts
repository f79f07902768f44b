/** A tab that was suspended has run no timers and may not have heard the other tabs yet. */
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { DeviceSettingsRecord } from "@skein/client/engine/core/device-settings.ts";
import { untilIdle } from "../../support/idle.ts";
import { arrive, eventually } from "../../support/app-people.ts";
import { AppWorld, type Tab } from "../../support/app-world.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

const passphrase = "four words of mine";

function show({ visible, active }: Tab, isShown: boolean) {
  visible.set(isShown);
  active.set(isShown);
}

async function twoHiddenTabs() {
  const { browser, tab } = await arrive(world, "Ana");
  await tab.app.lock.setPassphrase(passphrase, { memoryKib: 64, passes: 1, lanes: 1 });
  await tab.app.lock.setIdleMinutes(5);
  const [onHide, onLocked] = [vi.fn<() => void>(), vi.fn<() => void>()];
  const away = await browser.tab({ onHide, onLocked, unlock: (door) => door.opened });
  browser.muted.add(tab.number);
  for (const each of [tab, away]) show(each, false);
  return { browser, tab, away, onHide, onLocked };
}

it("a resumed tab hides its content immediately if another tab has locked the device", async () => {
  const { tab, away, onHide, onLocked } = await twoHiddenTabs();
  await tab.app.lock.lockNow();
  expect(onHide).not.toHaveBeenCalled();
  show(away, true);
  expect(onHide).toHaveBeenCalled();
  await vi.waitFor(() => expect(onLocked).toHaveBeenCalled(), eventually);
});

it("a resumed tab locks immediately if the idle time has passed", async () => {
  const { away, onHide, onLocked } = await twoHiddenTabs();
  world.aheadMs += 6 * 60_000;
  show(away, true);
  expect(onHide).toHaveBeenCalled();
  await vi.waitFor(() => expect(onLocked).toHaveBeenCalled(), eventually);
});

it("a resumed tab stays unlocked if another tab was in use meanwhile", async () => {
  const { tab, away, onHide } = await twoHiddenTabs();
  world.aheadMs += 3 * 60_000;
  show(tab, true);
  world.aheadMs += 3 * 60_000;
  show(away, true);
  expect(onHide).not.toHaveBeenCalled();
});

it("a resumed tab does not give its keys to a new tab after the idle time", async () => {
  const { browser } = await twoHiddenTabs();
  world.aheadMs += 6 * 60_000;
  let wasAsked = false;
  await browser.tab({
    unlock: async (door) => {
      wasAsked = await door.open(passphrase);
    },
  });
  expect(wasAsked).toBe(true);
});

it("a resumed tab restarts if another tab has erased the device", async () => {
  const { tab, away, onLocked } = await twoHiddenTabs();
  await tab.app.lock.erase();
  expect(onLocked).not.toHaveBeenCalled();
  show(away, true);
  await vi.waitFor(() => expect(onLocked).toHaveBeenCalled(), eventually);
});

it("a resumed tab keeps running if only localStorage was cleared", async () => {
  const { browser, away, onHide } = await twoHiddenTabs();
  browser.marks.clear();
  show(away, true);
  await vi.waitFor(() => expect(browser.marks.has("skein/kept")).toBe(true), eventually);
  expect(onHide).not.toHaveBeenCalled();
});

it("a resumed tab restarts if it discovers the sign-out only when its database reopens", async () => {
  const { browser, tab, away, onHide } = await twoHiddenTabs();
  const kv = browser.disks.get("skein")!.open();
  await tab.app.lock.erase((tx) => new DeviceSettingsRecord(kv).begin(tx, { signedOutAtMs: 1 }));
  expect(await away.app.ownsDatabase(kv)).toBe(false);
  expect(onHide).toHaveBeenCalled();
});

it("a resumed tab hides its content if another tab's last activity is older than the auto-lock time", async () => {
  const { browser, tab, away, onHide } = await twoHiddenTabs();
  browser.muted.clear();
  show(tab, true);
  show(tab, false);
  world.aheadMs += 6 * 60_000;
  await untilIdle(browser);
  show(away, true);
  expect(onHide).toHaveBeenCalled();
});

it("the app locks if the computer slept past the idle timeout while the tab was active", async () => {
  const { away, onHide } = await twoHiddenTabs();
  show(away, true);
  vi.useFakeTimers({ toFake: ["setInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  await away.app.lock.setIdleMinutes(5);
  world.aheadMs += 6 * 60_000;
  vi.advanceTimersByTime(10_000);
  expect(onHide).toHaveBeenCalled();
});

it.each([
  ["a lock", 0, [{ kind: "begin anew" }]],
  ["a long sleep", 60_000, []],
])(
  "a locked tab ignores unlock keys that another tab sent before %s",
  async (_, sleptMs, after) => {
    const posts = vi.spyOn(BroadcastChannel.prototype, "postMessage");
    onTestFinished(() => posts.mockRestore());
    const lastPost = (kind: string) =>
      posts.mock.calls.findLastIndex(([message]) => (message as { kind?: string }).kind === kind);
    const { browser, tab, away } = await twoHiddenTabs();
    const keys: unknown = posts.mock.calls[lastPost("keys")]![0];
    for (const each of [tab, away]) each.close();
    await browser.tab({
      unlock: async (door) => {
        const channel = posts.mock.contexts[lastPost("ask")] as BroadcastChannel;
        world.aheadMs += sleptMs;
        for (const data of [keys, ...after])
          channel.dispatchEvent(new MessageEvent("message", { data }));
        await vi.dynamicImportSettled();
        expect(await Promise.race([door.opened.then(() => true), door.open("a wrong one")])).toBe(
          false,
        );
        await door.open(passphrase);
      },
    });
  },
);
