/** The part of a `Platform` that is the same in every web page. */
import type { Env } from "@skein/shared/env.ts";
import { openReopeningKv } from "../../storage/reopening-kv.ts";
import { clock } from "../../platform/clock.ts";
import type { BrowserPage } from "../../platform/browser-page.ts";
import { browserStorage } from "../../platform/browser-storage.ts";
import { channelUntil, locksUntil } from "../../platform/page-resources.ts";
import type { Platform } from "./device.ts";

export const realEnv = (crypto: Crypto): Env => ({
  clock,
  random: {
    bytes: (length) => crypto.getRandomValues(new Uint8Array(length)),
    fraction: () => Math.random(),
  },
});

export function pagePlatform(
  page: BrowserPage,
): Omit<Platform, "origin" | "replica" | "loadAutomerge" | "loadNotifications"> {
  return {
    env: realEnv(crypto),
    crypto,
    locks: locksUntil(page.left, navigator.locks),
    page,
    openKv: (options) => openReopeningKv(options, page),
    newChannel: (name) => channelUntil(page.left, name),
    newSocket: (address) => new WebSocket(address),
    newPeerSocket: "browser",
    fetch: (address, init) => fetch(address, init),
    storage: browserStorage(navigator.storage),
    marks: localMarks(),
    describe: () => navigator.userAgent,
  };
}

/** Merely accessing `localStorage` throws if cookies are blocked. */
function localMarks(): Storage | undefined {
  try {
    return localStorage;
  } catch {
    return undefined;
  }
}
