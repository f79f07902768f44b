/** Asks a relay over HTTP whether it would accept this device. */
import { connectionProblems, type ConnectionReport } from "@skein/shared/protocol/relay-reports.ts";
import {
  type OutdatedSide,
  outdatedSide,
  versionHeader,
  versionQuery,
} from "@skein/shared/protocol/version.ts";
import type { RelayOrigin } from "./address.ts";
import type { Fetch } from "./blobs-over-http.ts";

export interface Http {
  readonly fetch: Fetch;
}

const requestTimeoutMs = 10_000;

/** Other statuses may come from a proxy, and say nothing about the relay's version. */
export function outdatedIn({ status, headers }: Response): OutdatedSide | undefined {
  if (status !== 200 && status !== 426) return undefined;
  return outdatedSide(Number(headers.get(versionHeader) ?? 1));
}

/**
 * `unreachable` includes addresses that the page's content security policy forbids. A side is
 * returned if the relay speaks another protocol version.
 */
export async function fetchConnectionReport(
  http: Http,
  relay: RelayOrigin,
): Promise<ConnectionReport | "unreachable" | "no report" | OutdatedSide> {
  const answer = await fetchJson(http, `${relay}/connection?${versionQuery}`, "POST");
  if (answer === undefined) return "unreachable";
  const { problem, relays } = (answer.json ?? {}) as Partial<Record<string, unknown>>;
  const outdated = outdatedIn(answer.response);
  const isRelay = Array.isArray(relays) || answer.response.headers.has(versionHeader);
  if (isRelay && outdated !== undefined) return outdated;
  if (!Array.isArray(relays)) return "no report";
  return {
    problem: connectionProblems.find((each) => each === problem) ?? null,
    relays: relays.filter((each) => typeof each === "string"),
  };
}

/** Whether the report comes from a relay that this device can sync through. */
export const isUsable = (report: ConnectionReport | string): boolean =>
  typeof report !== "string" && report.problem === null;

export async function fetchJson(
  http: Http,
  address: string,
  method: "GET" | "POST",
): Promise<{ readonly response: Response; readonly json: unknown } | undefined> {
  try {
    const response = await http.fetch(address, {
      method,
      credentials: "omit",
      referrerPolicy: "no-referrer",
      cache: "no-store",
      redirect: "error",
      signal: AbortSignal.timeout(requestTimeoutMs),
    });
    return { response, json: await response.json().catch(() => undefined) };
  } catch {
    return undefined;
  }
}
