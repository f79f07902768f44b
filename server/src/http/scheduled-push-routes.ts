/**
 * Answers `/push/<space>/scheduled`, after `push-routes.ts` has checked the access token. Every member has
 * one, so a request also needs the subscription's schedule secret or an admin key.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { cancellationLabel, cancellationMessage } from "@skein/shared/protocol/scheduled-push.ts";
import type { Rate } from "../limits/rate.ts";
import type { StoredSubscription } from "../push/queue.ts";
import { cancellationIn, ownCancellationIn, scheduleRequestIn } from "../push/requests.ts";
import type { ScheduledSender } from "../push/scheduled-sender.ts";
import type { PushStore } from "../store/push-store.ts";
import type { ScheduledPushStore } from "../store/scheduled-pushes.ts";
import type { RelayStore } from "../store/store.ts";

/** A body that is not text is sent as JSON, with status 200. */
export type Reply = readonly [status: number, body: string | object, retryAfterMs?: number];

const dayMs = 86_400_000;
/** Unsent rows per subscription. */
const rowsMax = 200;
/** Rows per space, including sent ones. */
const spaceRowsMax = 50_000;
/** How far ahead a row can be due. */
const aheadDays = 62;
/** The longest TTL that Google's push service takes. */
const lifeDaysMax = 28;

export const scheduleOwnerOf = (suite: VerifyingSuite, secret: string): string =>
  toHex(suite.hash("skein/push-schedule/1", Buffer.from(secret)).subarray(0, 16));

interface ScheduledPushRoutesOptions {
  readonly store: Pick<RelayStore, "certificate">;
  readonly subscriptions: Pick<PushStore, "get">;
  readonly scheduled: ScheduledPushStore;
  readonly sender: Pick<ScheduledSender, "wakeBy">;
  /** Limits the rows that a space uploads, to `spacePushesPerMinute`. */
  readonly rate: Rate;
  readonly suite: VerifyingSuite;
  readonly now: () => number;
}

export class ScheduledPushRoutes {
  readonly methods: readonly string[] = ["POST", "PUT", "DELETE"];
  readonly bodyBytesMax = 524_288;
  readonly offer = { rowsMax, aheadMs: aheadDays * dayMs };
  readonly #options: ScheduledPushRoutesOptions;

  constructor(options: ScheduledPushRoutesOptions) {
    this.#options = options;
  }

  answer(method: string, space: SpaceTag, body: unknown): Promise<Reply> {
    if (method === "PUT") return this.#replace(space, body);
    return method === "POST" ? this.#cancelDevices(space, body) : this.#cancelOwned(space, body);
  }

  async #replace(space: SpaceTag, body: unknown): Promise<Reply> {
    const { subscriptions, scheduled, sender, rate, suite, now } = this.#options;
    const request = scheduleRequestIn(body);
    if (request === undefined) return [400, "The body is not a valid list of scheduled pushes."];
    const { secret, to, device } = request;
    if (request.rows.length > rowsMax)
      return [507, `A subscription can have at most ${rowsMax} scheduled pushes.`];
    for (const { id, dueMs, expiresMs } of request.rows) {
      if (dueMs > now() + this.offer.aheadMs)
        return [400, `Push ${id} must be due within ${aheadDays} days.`];
      if (expiresMs <= dueMs || expiresMs > dueMs + lifeDaysMax * dayMs)
        return [400, `Push ${id} must expire within ${lifeDaysMax} days after it is due.`];
    }
    const subscription = await subscriptions.get(space, to);
    if (subscription === undefined) return [404, "No such subscription."];
    const owner = scheduleOwnerOf(suite, secret);
    if ((JSON.parse(subscription) as StoredSubscription).owner !== owner)
      return [403, "The device did not subscribe with this scheduleSecret."];

    const rows = request.rows.filter(({ expiresMs }) => expiresMs > now());
    const uploaded = rows.filter(({ data }) => data !== undefined);
    const waitMs = uploaded.length === 0 ? 0 : await rate.take(space, uploaded.length);
    if (waitMs > 0) return [429, "The space schedules too many pushes.", waitMs];
    const replaced = await scheduled.replace({ space, to, owner, device, rows }, spaceRowsMax);
    if (replaced === "no subscription") return [404, "No such subscription."];
    if (replaced === "full") return [507, "The space has too many scheduled pushes."];
    sender.wakeBy(Math.min(...rows.map(({ dueMs }) => dueMs)));
    return [200, replaced];
  }

  async #cancelOwned(space: SpaceTag, body: unknown): Promise<Reply> {
    const { scheduled, suite } = this.#options;
    const request = ownCancellationIn(body);
    if (request === undefined) return [400, "The body is not a valid cancellation."];
    await scheduled.cancelOwned(space, scheduleOwnerOf(suite, request.secret), request.to);
    return [200, "Cancelled."];
  }

  async #cancelDevices(space: SpaceTag, body: unknown): Promise<Reply> {
    const { store, scheduled, suite } = this.#options;
    const request = cancellationIn(body);
    if (request === undefined) return [400, "The body is not a valid cancellation."];
    const certificate = await store.certificate(request.scope);
    const newest = certificate && parseAccessCertificate(certificate.bytes);
    const message = cancellationMessage(space, request);
    const signature = Buffer.from(request.signature, "hex");
    const isSigned =
      newest !== undefined &&
      !isMalformed(newest) &&
      (await suite.verify(newest.adminKey, cancellationLabel, message, signature));
    if (!isSigned) return [403, "A cancellation must be signed with the scope's newest admin key."];
    await scheduled.cancelDevices(space, request.scope, request.cancel);
    return [200, "Cancelled."];
  }
}
