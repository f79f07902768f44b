/** Tells a device what it cannot see over its WebSocket: why that fails, and which invites are stored. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import {
  type ConnectionReport,
  type InviteReport,
  inviteReportsMax,
  inviteVersion,
} from "@skein/shared/protocol/relay-reports.ts";
import { Attempts } from "../limits/attempts.ts";
import { type RelayLimits, requestsFactors } from "../limits/limits.ts";
import type { NewRate } from "../limits/rate.ts";
import { answerJson, answerText, isRead, refuseMethod, setRetryAfter } from "../net/answers.ts";
import type { Origins } from "../net/origins.ts";
import type { VisitorOf } from "../net/visitor.ts";
import { StoreUnavailable } from "../base/store-errors.ts";
import { type RelayStore } from "../store/store.ts";
import { refusedVersion } from "./version-check.ts";

export interface ReportsOptions {
  readonly visitorOf: VisitorOf;
  readonly store: Pick<RelayStore, "peekInvite">;
  readonly origins: Origins;
  readonly otherRelays: readonly string[];
  readonly limits: RelayLimits;
  readonly newRate: NewRate;
  readonly now: () => number;
}

const addressesMax = 1_000;
/** Longer than a device waits between two attempts. */
const rememberMs = 60_000;

export class Reports {
  readonly #options: ReportsOptions;
  readonly #inviteChecks: Attempts;
  readonly #missedUpgradeAtMs = new RecentMap<string, number>(addressesMax);

  constructor(options: ReportsOptions) {
    this.#options = options;
    // Counted apart from joining: members who reconnect must not lock out a newcomer at their address.
    this.#inviteChecks = new Attempts(
      options,
      "invite-checks",
      options.limits.invitesPerMinute,
      requestsFactors.invites,
    );
  }

  /** `/sync` was requested as plain HTTP. A proxy that drops Upgrade still forwards the key. */
  missedUpgrade(request: IncomingMessage): void {
    const { visitorOf, now } = this.#options;
    if (request.headers["sec-websocket-key"] === undefined) return;
    this.#missedUpgradeAtMs.set(visitorOf(request).address, now());
  }

  /** POST, because browsers omit `Origin` from a same-origin GET. */
  connection(request: IncomingMessage, response: ServerResponse): void {
    allowAnyPage(response);
    if (request.method !== "POST") return refuseMethod(response, "POST");
    if (refusedVersion(request, response)) return;
    const report: ConnectionReport = {
      problem: this.#problem(request),
      relays: this.#options.otherRelays,
    };
    return answerJson(response, report);
  }

  #problem(request: IncomingMessage): ConnectionReport["problem"] {
    const { visitorOf, origins, now } = this.#options;
    const visitor = visitorOf(request);
    if (origins.reachedAt(visitor, now()) === undefined) return "host";
    if (!origins.admits(request.headers.origin, now())) return "origin";
    const missedAtMs = this.#missedUpgradeAtMs.get(visitor.address);
    return missedAtMs !== undefined && now() - missedAtMs < rememberMs ? "upgrade" : null;
  }

  async invites(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { visitorOf, store, now } = this.#options;
    allowAnyPage(response);
    if (!isRead(request)) return refuseMethod(response, "GET, HEAD");
    const query = new URLSearchParams(request.url?.split("?")[1]);
    const codes = (query.get("codes") ?? "").split(",");
    if (codes.length > inviteReportsMax || !codes.every((code) => /^[0-9a-f]{32}$/.test(code))) {
      return answerText(response, 400, `codes must list 1 to ${inviteReportsMax} code hashes.`);
    }
    const { address } = visitorOf(request);
    try {
      const waitMs = await this.#inviteChecks.begin(address, codes.length);
      const reports = waitMs > 0 ? [] : await inviteReports(store, codes, now());
      const retryAfterMs = waitMs || this.#inviteChecks.blockedMs(address);
      if (retryAfterMs > 0) {
        setRetryAfter(response, retryAfterMs);
        return answerText(response, 429, "Too many requests. Try again in a minute.");
      }
      if (reports.some(({ state }) => state === "unknown")) this.#inviteChecks.charge(address);
      return answerJson(response, reports);
    } catch (error) {
      if (!(error instanceof StoreUnavailable)) throw error;
      return answerText(response, 503, "The store is unavailable. Try again.");
    }
  }
}

export async function inviteReports(
  store: ReportsOptions["store"],
  codes: readonly string[],
  nowMs: number,
): Promise<InviteReport[]> {
  const reports: InviteReport[] = [];
  for (const code of codes) {
    const found = await store.peekInvite(fromHex(code), nowMs);
    reports.push({
      state: found.kind,
      ...(found.kind === "open" && { version: inviteVersion(found.encrypted) }),
    });
  }
  return reports;
}

function allowAnyPage(response: ServerResponse): void {
  response.setHeader("Access-Control-Allow-Origin", "*");
  response.setHeader("Cross-Origin-Resource-Policy", "cross-origin");
  response.setHeader("Cache-Control", "no-store");
}
