import { expect, it, onTestFinished, vi } from "vitest";
import { setBadge } from "../platform/app-badge.ts";
import { withPushDatabase } from "../platform/push-database.ts";
import type { PushDevice } from "../platform/push-port.ts";
import { listenForPushes } from "./push.ts";

it("a push raises the icon's badge from the page's last count, unless a page is visible", async () => {
  const tabs: object[] = [];
  const badges: unknown[] = [];
  vi.stubGlobal("clients", { matchAll: async () => tabs });
  vi.stubGlobal("registration", { showNotification() {}, getNotifications: async () => [] });
  vi.stubGlobal("Notification", { permission: "granted" });
  Object.assign(navigator, {
    setAppBadge: async (count: number) => void badges.push(count),
    clearAppBadge: async () => void badges.push("none"),
  });
  const device = { name: "test", spaces: {} } as PushDevice;
  await withPushDatabase((database) => database.put("devices", device));
  onTestFinished(async () => {
    vi.unstubAllGlobals();
    await withPushDatabase((database) => database.delete("devices", device.name));
  });
  listenForPushes();
  const push = () =>
    new Promise((waitUntil) => {
      dispatchEvent(Object.assign(new Event("push"), { waitUntil }));
    });

  await setBadge(7);
  await push();
  await push();
  await setBadge(0);
  await push();
  tabs.push({ visibilityState: "visible" });
  await push();
  expect(badges).toEqual([7, 8, 9, "none", 1]);
});
