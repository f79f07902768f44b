/**
 * The service worker, which lets the app start offline. The shell and the editor are cached at
 * install. The parts over a megabyte, which the first load does not need, are cached when a page
 * reports that it is idle. A new version waits until the user accepts it. Only the app's own files
 * are cached. The worker also handles clicks on notifications, which outlive the tabs that showed
 * them.
 */
import { createHandlerBoundToURL, precacheAndRoute } from "workbox-precaching";
import { NavigationRoute, registerRoute } from "workbox-routing";
import { deferredCache } from "../language/downloads.ts";
import type { ToWorker } from "../platform/messages.ts";
import { isDeferred, isOnDemand, keptPartOf } from "./cached-files.ts";
import { listenForNotificationClicks } from "./notification-clicks.ts";
import { routePackedFiles } from "./packed-files.ts";
import { listenForPushes } from "./push.ts";
import { routeShares } from "./share-target.ts";

interface PrecacheEntry {
  readonly url: string;
  /** Null for files whose name contains their hash. */
  readonly revision: string | null;
}

declare const self: ServiceWorkerGlobalScope;

// The build emits only objects, never the bare URL strings that Workbox also accepts.
const files = self.__WB_MANIFEST as readonly PrecacheEntry[];
const deferredPaths = files
  .filter(isDeferred)
  .map(({ url }) => new URL(url, self.location.href).pathname);

precacheAndRoute(files.filter((file) => !isDeferred(file)) as PrecacheEntry[]);

listenForPushes();
listenForNotificationClicks();
routeShares();

// Every app route serves the same page. The relay's own endpoints go to the network.
registerRoute(
  new NavigationRoute(createHandlerBoundToURL("index.html"), {
    denylist: [
      /^\/(?:assets|sync|yjs|invites|spaces|blobs|push|healthz|readyz|metrics)(?:\/|$)/,
      /^\/licenses\.txt/,
    ],
  }),
);

/**
 * The prefix of the per-version caches for files without a hash in their name, stored under the
 * URLs that are actually requested.
 */
const pageCachePrefix = "skein-page-";
const pageCache = `${pageCachePrefix}${files.find(({ url }) => url === "index.html")?.revision}`;

/**
 * An empty cache that exists while the active version takes a waiting update on a reload. It has the
 * prefix so that any other version deletes it when it activates.
 */
const reloadMarker = `${pageCachePrefix}updates-on-reload`;

self.addEventListener("install", (event) => {
  event.waitUntil(Promise.all([addStaticRoutes(event), cacheKeptParts(), replaceStuckVersion()]));
});

/** Without this, reloading a page that the relay refuses would load the same version again. */
async function replaceStuckVersion(): Promise<void> {
  if (!(await caches.has(reloadMarker))) void self.skipWaiting();
}

/** Caches this version's files for the parts that pages have loaded, so an update keeps them offline. */
async function cacheKeptParts(): Promise<void> {
  const cache = await caches.open(deferredCache);
  const used = new Set((await cache.keys()).map(({ url }) => keptPartOf(url)));
  used.delete(undefined);
  for (const path of deferredPaths.filter((each) => used.has(keptPartOf(each)))) {
    if ((await cache.match(path)) === undefined) await cache.add(path);
  }
}

/**
 * Registers static routes, with which a supporting browser serves the first load from the caches
 * without waking this worker. A cache miss falls back to the network.
 */
async function addStaticRoutes(event: RoutingEvent): Promise<void> {
  if (event.addRoutes === undefined) return;
  const [page, theme] = await Promise.all([fetchNow("/index.html"), fetchNow("/theme.js")]);
  const text = await page.clone().text();
  const assets = [...text.matchAll(/"(\/assets\/[^"]+)"/g)].map(([, path = ""]) => path);
  // If the relay was upgraded meanwhile, it serves a page that does not match this worker.
  if (!assets.every((path) => files.some(({ url }) => path === `/${url}`))) {
    throw new Error("the relay served a page from another version of the app");
  }
  const cache = await caches.open(pageCache);
  await Promise.all([cache.put("/", page), cache.put("/theme.js", theme)]);
  await event.addRoutes([
    { condition: { urlPattern: { pathname: "/", search: "" } }, source: { cacheName: pageCache } },
    { condition: { urlPattern: { pathname: "/theme.js" } }, source: { cacheName: pageCache } },
    ...assets.map((pathname) => ({
      condition: { urlPattern: { pathname } },
      source: "cache" as const,
    })),
  ]);
}

async function fetchNow(path: string): Promise<Response> {
  const response = await fetch(path, { cache: "reload" });
  if (!response.ok) throw new Error(`${path}: ${response.status}`);
  return response;
}

/** TypeScript's library does not declare `addRoutes`. */
interface RoutingEvent extends ExtendableEvent {
  addRoutes?(rules: readonly Rule[]): Promise<void>;
}
interface Rule {
  readonly condition: {
    readonly urlPattern: { readonly pathname: string; readonly search?: string };
  };
  readonly source: "cache" | { readonly cacheName: string };
}

registerRoute(
  ({ url, sameOrigin }) => sameOrigin && deferredPaths.includes(url.pathname),
  async ({ request }) => {
    const cache = await caches.open(deferredCache);
    const cached = await cache.match(request);
    if (cached !== undefined) return cached;
    const response = await fetch(request);
    if (response.ok) await cache.put(request, response.clone());
    return response;
  },
);

// After the other routes, because it answers for every script and style that they do not list.
routePackedFiles(files);

self.addEventListener("activate", (event) => {
  event.waitUntil(
    Promise.all([deleteOldCaches(), caches.open(reloadMarker), self.clients.claim()]),
  );
});

self.addEventListener("message", (event) => {
  const message = event.data as ToWorker;
  if (message.kind === "take over") event.waitUntil(self.skipWaiting());
  if (message.kind === "keep the rest") event.waitUntil(cacheDeferred());
});

async function cacheDeferred(): Promise<void> {
  const cache = await caches.open(deferredCache);
  for (const path of deferredPaths.filter((each) => !isOnDemand(each))) {
    if ((await cache.match(path)) === undefined) await cache.add(path).catch(() => {});
  }
  await cacheKeptParts().catch(() => {});
}

async function deleteOldCaches(): Promise<void> {
  for (const name of await caches.keys()) {
    const isOwn = name === pageCache || name === reloadMarker;
    if (name.startsWith(pageCachePrefix) && !isOwn) await caches.delete(name);
  }
  const cache = await caches.open(deferredCache);
  for (const request of await cache.keys()) {
    if (!deferredPaths.includes(new URL(request.url).pathname)) await cache.delete(request);
  }
}
