/**
 * What the runtime needs of the browser, as one object, so that all of it also runs in Node against
 * memory and stand-ins. Nothing in `runtime/` reaches for a global but through here.
 */
import type { Env } from "@skein/shared/env.ts";
import { openReopeningKv } from "../../storage/reopening-kv.ts";
import { clock } from "../../platform/clock.ts";
import { Cell } from "../../platform/observable.ts";
import type { Page, StoragePort } from "../../platform/ports.ts";
import type { Platform } from "../core/device.ts";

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

/** Without a touch for so long a person counts as away. */
const idleAfterMs = 3 * 60_000;
/** Screen readers and dictation click and write without a pointer or keys. */
const touches = ["pointerdown", "pointermove", "keydown", "wheel", "focus", "click", "input"];

export function browserPlatform(): Platform {
  return {
    origin: location.origin,
    replica: replicaIn(location.search),
    env: realEnv(crypto),
    crypto,
    locks: navigator.locks,
    page: browserPage(),
    openKv: openReopeningKv,
    newChannel: (name) => new BroadcastChannel(name),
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

/** @param storage undefined in WebKitGTK. */
export function browserStorage(storage: StorageManager | undefined): StoragePort {
  return {
    async estimate() {
      const room = await storage?.estimate();
      return { usedBytes: room?.usage, quotaBytes: room?.quota };
    },
    persisted: async () => storage?.persisted() ?? false,
    persist: async () => storage?.persist() ?? false,
    isPrivate: async () => storage !== undefined && isPrivate(storage),
  };
}

/**
 * No browser says it. Firefox and Safari refuse the origin's own file system in private windows;
 * older Chromium gives a private window less room than twice its heap may take. Current Chromium cannot be told
 * apart, so a `false` promises nothing.
 */
async function isPrivate(storage: StorageManager): Promise<boolean> {
  try {
    await storage.getDirectory();
  } catch (error) {
    return !(error instanceof TypeError);
  }
  const { memory } = performance as { readonly memory?: { readonly jsHeapSizeLimit: number } };
  if (memory === undefined) return false;
  const { quota } = await storage.estimate();
  return quota !== undefined && quota < memory.jsHeapSizeLimit * 2;
}

function browserPage(): Page {
  const isVisible = () => document.visibilityState === "visible";
  const visible = new Cell(isVisible());
  const active = new Cell(isVisible() && document.hasFocus());
  const hiding = new Set<() => void>();
  let idle: ReturnType<typeof setTimeout> | undefined;

  const touched = () => {
    clearTimeout(idle);
    active.set(isVisible() && document.hasFocus());
    idle = setTimeout(() => active.set(false), idleAfterMs);
  };
  const hide = () => {
    for (const listener of [...hiding]) listener();
  };
  for (const touch of touches) addEventListener(touch, touched, { passive: true, capture: true });
  addEventListener("blur", () => active.set(false));
  document.addEventListener("visibilitychange", () => {
    visible.set(isVisible());
    if (isVisible()) touched();
    else {
      active.set(false);
      hide();
    }
  });
  // A page that is closed while in front is never told that it is hidden in some browsers.
  addEventListener("pagehide", hide);
  touched();

  return {
    visible,
    active,
    onHide(listener) {
      hiding.add(listener);
      return () => hiding.delete(listener);
    },
    onLeave(listener) {
      const quit = new AbortController();
      const leave = ({ persisted }: PageTransitionEvent) => {
        if (!persisted) listener();
      };
      addEventListener("pagehide", leave, { signal: quit.signal });
      return () => quit.abort();
    },
    onNetwork(listener) {
      const quit = new AbortController();
      addEventListener("online", () => listener(true), { signal: quit.signal });
      addEventListener("offline", () => listener(false), { signal: quit.signal });
      return () => quit.abort();
    },
  };
}

/** Names that are no names are left out rather than opened as another device. */
function replicaIn(search: string): string | undefined {
  const name = new URLSearchParams(search).get("replica");
  return name !== null && /^[a-z0-9]{1,16}$/.test(name) ? name : undefined;
}

/** Even looking at `localStorage` throws where cookies are blocked. */
function localMarks(): Storage | undefined {
  try {
    return localStorage;
  } catch {
    return undefined;
  }
}
