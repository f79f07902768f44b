/**
 * Builds the `Platform` for browsers: the browser APIs that the runtime needs, as one object. Node
 * and tests supply their own, with in-memory or fake implementations.
 */
import type { Env } from "@skein/shared/env.ts";
import { openReopeningKv } from "../../storage/reopening-kv.ts";
import { clock } from "../../platform/clock.ts";
import { type BrowserPage, browserPage } from "../../platform/browser-page.ts";
import { browserStorage } from "../../platform/browser-storage.ts";
import { channelUntil, locksUntil } from "../../platform/page-resources.ts";
import type { Platform } from "../core/device.ts";

export { browserStorage };

/** @public */
export type { Platform } from "../core/device.ts";

/** @public */
export type {
  Marks,
  Page,
  StoragePort,
  NotificationPort,
  NotifyPermission,
  SystemNotification,
} from "../../platform/ports.ts";

export const realEnv = (crypto: Crypto): Env => ({
  clock,
  random: {
    bytes: (length) => crypto.getRandomValues(new Uint8Array(length)),
    fraction: () => Math.random(),
  },
});

export function browserPlatform(page: BrowserPage = browserPage()): Platform {
  return {
    origin: location.origin,
    replica: replicaIn(location.search),
    env: realEnv(crypto),
    crypto,
    locks: locksUntil(page.left, navigator.locks),
    page,
    openKv: (options) => openReopeningKv(options, page),
    newChannel: (name) => channelUntil(page.left, name),
    newSocket: (address) => new WebSocket(address),
    newPeerSocket: "browser",
    fetch: (address, init) => fetch(address, init),
    loadAutomerge: async () => (await import("../catalog/automerge-wasm.ts")).loadAutomerge(),
    storage: browserStorage(navigator.storage),
    loadNotifications: async () =>
      (await import("../unread/browser-notifications.ts")).browserNotifications(),
    marks: localMarks(),
    describe: () => navigator.userAgent,
  };
}

/** Reads `?replica=`. An invalid name is ignored, rather than opened as another device. */
function replicaIn(search: string): string | undefined {
  const name = new URLSearchParams(search).get("replica");
  return name !== null && /^[a-z0-9]{1,16}$/.test(name) ? name : undefined;
}

/** Merely accessing `localStorage` throws if cookies are blocked. */
function localMarks(): Storage | undefined {
  try {
    return localStorage;
  } catch {
    return undefined;
  }
}
