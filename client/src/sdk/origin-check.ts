/** Asks a relay whether it refuses this page, because browsers hide why a WebSocket failed. */
import type { RelayOrigin } from "../transport/address.ts";
import type { Fetch } from "../transport/blobs-over-http.ts";
import { fetchConnectionReport } from "../transport/relay-reports.ts";
import { SkeinError } from "./errors.ts";

interface Http {
  readonly fetch: Fetch;
}

/** Rejects with the setting that the relay lacks. Resolves if it is unreachable, and on Node. */
export async function checkOrigin(http: Http, relay: RelayOrigin): Promise<void> {
  const page = (globalThis as { location?: { origin: string } }).location?.origin;
  if (page === undefined) return;
  const report = await fetchConnectionReport(http, relay);
  if (typeof report === "string") return;
  if (report.problem === "origin") {
    throw new SkeinError(
      "refused",
      `${relay} refuses pages from ${page}. Add that origin to the relay's SKEIN_APP_ORIGINS.`,
    );
  }
  if (report.problem === "host") {
    throw new SkeinError(
      "refused",
      `The relay is not configured for the address ${relay}. Add it to the relay's SKEIN_ORIGIN.`,
    );
  }
}

/** Settles like `wait`, which needs the relay, unless `checkOrigin` rejects first. */
export const unlessOriginRefused = <T>(
  http: Http,
  relay: RelayOrigin,
  wait: Promise<T>,
): Promise<T> => Promise.race([wait, checkOrigin(http, relay).then(() => wait)]);
