import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { browserNotifications } from "../notifications/browser-notifications.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

const never = new Promise(() => {});

/** The permission that the app reports after `ms`, in a browser whose user granted it. */
async function permissionAfter(ms: number, serviceWorker: object) {
  vi.stubGlobal("Notification", { permission: "granted" });
  vi.stubGlobal("navigator", { serviceWorker });
  let permission = "pending";
  void browserNotifications()
    .permission()
    .then((answer) => (permission = answer));
  await vi.advanceTimersByTimeAsync(ms);
  return permission;
}

it("allows notifications at once while the service worker is still being installed", async () => {
  const getRegistration = async () => ({ installing: {} });
  expect(await permissionAfter(0, { ready: never, getRegistration })).toBe("granted");
});

it("allows notifications if a slow installation starts after the question", async () => {
  let registration: object | undefined;
  setTimeout(() => (registration = { installing: {} }), 2_000);
  const getRegistration = async () => registration;
  expect(await permissionAfter(10_000, { ready: never, getRegistration })).toBe("granted");
});

it.each([
  ["registers no service worker", async () => undefined],
  ["denies access to service workers", () => Promise.reject(new DOMException("", "SecurityError"))],
])("reports that notifications are unavailable if the browser %s", async (_, getRegistration) => {
  expect(await permissionAfter(10_000, { ready: never, getRegistration })).toBe("missing");
});
