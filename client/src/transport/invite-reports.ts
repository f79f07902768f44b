/** Asks a relay over HTTP which invites it has. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { type InviteReport, inviteReportsMax } from "@skein/shared/protocol/relay-reports.ts";
import type { RelayOrigin } from "./address.ts";
import { fetchJson, type Http } from "./relay-reports.ts";

/** Returns a report for each of `codeHashes`, or undefined if the relay gives no valid reply. */
export async function fetchInviteReports(
  http: Http,
  relay: RelayOrigin,
  codeHashes: readonly Uint8Array[],
): Promise<readonly (InviteReport | null)[] | undefined> {
  const reports: (InviteReport | null)[] = [];
  for (let at = 0; at < codeHashes.length; at += inviteReportsMax) {
    const codes = codeHashes.slice(at, at + inviteReportsMax).map((hash) => toHex(hash));
    const json = (await fetchJson(http, `${relay}/invites?codes=${codes.join(",")}`, "GET"))?.json;
    if (!Array.isArray(json) || json.length !== codes.length) return undefined;
    reports.push(...(json as typeof reports));
  }
  return reports;
}
