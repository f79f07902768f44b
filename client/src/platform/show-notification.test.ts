/** Safari's notifications: none is replaced by tag, and none can be closed in its first 30 seconds. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import {
  closeNotifications,
  currentNotifications,
  showNothing,
  showNotification,
} from "./show-notification.ts";

const tray = new Set<{ readonly title: string }>();
const registration = {
  getNotifications: async () => [...tray],
  async showNotification(title: string, options: NotificationOptions) {
    const closableAtMs = Date.now() + 30_000;
    const shown = {
      ...options,
      title,
      close: (): boolean => Date.now() >= closableAtMs && tray.delete(shown),
    };
    tray.add(shown);
  },
} as unknown as ServiceWorkerRegistration;

const titles = () => [...tray].map(({ title }) => title);
const show = (title: string, { tag = "general", isDismissed = false } = {}) =>
  showNotification(
    registration,
    { tag, title, body: "", address: "/", newest: title, isDismissed },
    true,
  );
/** Stops the worker: its timer and its record of closed notifications are gone. */
const forget = () =>
  currentNotifications({
    getNotifications: async () => [],
  } as unknown as ServiceWorkerRegistration);

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal("navigator", { userAgent: "Version/26.0 Safari/605.1.15" });
});
afterEach(async () => {
  tray.clear();
  await forget();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it("of several notifications for one channel in quick succession, only the newest remains", async () => {
  await show("one");
  await vi.advanceTimersByTimeAsync(10_000);
  await show("two");
  await show("three");
  expect(await currentNotifications(registration)).toMatchObject([{ title: "three" }]);
  await vi.runAllTimersAsync();
  expect(titles()).toEqual(["three"]);
});

it("a notification read or dismissed before Safari allows closing it is closed later", async () => {
  await show("read");
  await closeNotifications(registration, "general");
  await show("repeat", { tag: "other", isDismissed: true });
  expect(await currentNotifications(registration)).toEqual([]);
  await vi.runAllTimersAsync();
  expect(titles()).toEqual([]);
});

it("the placeholder notification that Safari requires for a push with nothing to show is closed again", async () => {
  await showNothing(registration, "/", false);
  await vi.runAllTimersAsync();
  expect(titles()).toEqual([]);
});

it("showing a notification closes obsolete notifications that a stopped service worker left behind", async () => {
  await show("one");
  await show("two");
  await show("repeat", { tag: "other", isDismissed: true });
  await forget();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(titles()).toEqual(["one", "two", "repeat"]);
  await show("news", { tag: "third" });
  expect(titles()).toEqual(["two", "news"]);
});
