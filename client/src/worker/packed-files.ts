/** Serves the app's small scripts and styles from their pack (client/offline-pack.ts). */
import { matchPrecache } from "workbox-precaching";
import { registerRoute } from "workbox-routing";
import { isScriptOrStyle, packPrefix } from "./cached-files.ts";

interface Pack {
  readonly texts: Readonly<Record<string, string>>;
  readonly headers: Headers;
}

export function routePackedFiles(files: readonly { readonly url: string }[]): void {
  const packUrl = files.find(({ url }) => url.startsWith(packPrefix))?.url ?? "";
  let reading: Promise<Pack | undefined> | undefined;
  registerRoute(
    ({ url, sameOrigin }) => sameOrigin && isScriptOrStyle(url.pathname.slice(1)),
    async ({ url, request }) => {
      const pack = await (reading ??= readPack(packUrl).catch(() => undefined));
      const text = pack?.texts[url.pathname.slice(1)];
      // The file belongs to another version, or the browser has lost the cache.
      if (pack === undefined || text === undefined) return fetch(request);
      // WebKit reads the type when a response is constructed, and ignores a later change.
      const headers = new Headers(pack.headers);
      const type = url.pathname.endsWith(".css") ? "text/css" : "text/javascript";
      headers.set("Content-Type", `${type}; charset=utf-8`);
      return new Response(text, { headers });
    },
  );
}

async function readPack(url: string): Promise<Pack | undefined> {
  const response = await matchPrecache(url);
  if (response === undefined) return undefined;
  // A worker takes its content security policy from the response that has its script.
  const headers = new Headers(response.headers);
  for (const name of ["Content-Encoding", "Content-Length", "ETag"]) headers.delete(name);
  return { texts: (await response.json()) as Pack["texts"], headers };
}
