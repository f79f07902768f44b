/**
 * Builds the `Platform` for browsers: the browser APIs that the runtime needs, as one object. Node
 * and tests supply their own, with in-memory or fake implementations.
 */
import { type BrowserPage, browserPage } from "../platform/browser-page.ts";
import { watchInput } from "../platform/last-input.ts";
import type { Platform } from "../engine/core/device.ts";
import { pagePlatform } from "../engine/core/page-platform.ts";

export function browserPlatform(page: BrowserPage = browserPage()): Platform {
  return {
    ...pagePlatform(page),
    idleMs: watchInput(),
    origin: location.origin,
    replica: replicaIn(location.search),
    loadAutomerge: async () => (await import("./catalog/automerge-wasm.ts")).loadAutomerge(),
    loadNotifications: async () =>
      (await import("./notifications/browser-notifications.ts")).browserNotifications(),
    ...("RTCPeerConnection" in globalThis && {
      traits: ["calls"],
      loadCallMedia: async () => (await import("../transport/call-media.ts")).newCallMedia,
    }),
  };
}

/** Reads `?replica=`. An invalid name is ignored, rather than opened as another device. */
function replicaIn(search: string): string | undefined {
  const name = new URLSearchParams(search).get("replica");
  return name !== null && /^[a-z0-9]{1,16}$/.test(name) ? name : undefined;
}
