/**
 * The relay's `/push` routes. Devices register for Web Push, and a message's sender asks the relay
 * to notify other devices of the space. Pushes to devices in use are held for a few seconds, so
 * that the sender can withdraw them if the app delivers the message first. A withdrawal must repeat
 * the request's `ticket`, a random secret, so that other members cannot cancel a push.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { setTimeout as delay } from "node:timers/promises";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import {
  isAllowedEndpoint,
  pushesHeldStatus,
  type PushOffer,
  type PushRequest,
  subscriptionIdOf,
} from "@skein/shared/protocol/push.ts";
import type { Log } from "../base/log.ts";
import type { Meter } from "../base/meter.ts";
import type { PushConfig } from "../base/push-config.ts";
import type { Bus } from "../bus/bus.ts";
import { memoryRate, type Rate } from "../limits/rate.ts";
import { answerJson, answerText, isRead, refuseMethod, setRetryAfter } from "../net/answers.ts";
import { answeredCrossOrigin } from "../net/cross-origin.ts";
import { HeldPushes } from "../push/held-pushes.ts";
import { PushQueue, type StoredSubscription } from "../push/queue.ts";
import { pushRequestIn, scheduleSecretIn, secretIn, subscriptionIn } from "../push/requests.ts";
import { ScheduledSender } from "../push/scheduled-sender.ts";
import { Vapid } from "../push/vapid.ts";
import type { PushStore } from "../store/push-store.ts";
import type { RelayStore } from "../store/store.ts";
import { type BlobRoutesOptions, readBody } from "./blob-routes.ts";
import { AccessTokenVerifier } from "./access-tokens.ts";
import { type Reply, ScheduledPushRoutes, scheduleOwnerOf } from "./scheduled-push-routes.ts";

export interface PushOptions extends PushConfig {
  readonly store: PushStore;
}

interface PushRoutesOptions extends Omit<BlobRoutesOptions, "store" | "storage"> {
  readonly store: Pick<RelayStore, "certificate" | "hashes">;
  readonly push: PushOptions;
  readonly log: Log;
  readonly bus: Bus;
  readonly meter: Meter;
}

const methods = ["POST", "PUT", "PATCH", "DELETE"];
const bodyBytesMax = 65_536;
/** How long a subscription lasts. A device renews it whenever the app starts. */
const leaseMs = 90 * 86_400_000;
/** Pauses between checks for a log entry, which may arrive after its push request: 10 s in all. */
const entryPausesMs = [20, 40, 80, 160, 300, 600, 1_200, 2_400, 5_200];
/** Beyond these limits, a sender must delay its pushes or repeat its request itself. */
const heldPushesMax = 10_000;
const waitingRequestsMax = 256;
/** How often an idle relay checks for pushes that other relays have scheduled. */
const scheduledCheckMs = 30_000;

export class PushRoutes {
  readonly queue: PushQueue;
  readonly held: HeldPushes;
  readonly scheduledSender: ScheduledSender;
  readonly #scheduled: ScheduledPushRoutes;
  readonly #options: PushRoutesOptions;
  readonly #vapid: Vapid;
  readonly #accessTokens: AccessTokenVerifier;
  readonly #rates: Readonly<Record<"address" | "space" | "device" | "message", Rate>>;
  #waitingRequests = 0;

  constructor(options: PushRoutesOptions) {
    const { push, log, now, newRate, limits, meter } = options;
    this.#options = options;
    this.#vapid = new Vapid(push.store, push.contact);
    this.#accessTokens = new AccessTokenVerifier(options);
    this.queue = new PushQueue({ ...push, vapid: this.#vapid, log, now });
    this.held = new HeldPushes(options.bus);
    this.#rates = {
      address: newRate("push-requests", limits.pushRequestsPerMinute),
      space: newRate("push-space", limits.spacePushesPerMinute),
      device: newRate("push-device", limits.devicePushesPerMinute),
      // Drops a sender's retry. If the retry reaches another relay, the device silences the repeat.
      message: memoryRate("push-message", 1),
    };
    const { scheduled } = push.store;
    this.scheduledSender = new ScheduledSender({
      store: scheduled,
      queue: this.queue,
      sleepMsMax: Math.min(scheduledCheckMs, limits.sweepEveryMs),
      meter,
      log,
      now,
    });
    this.#scheduled = new ScheduledPushRoutes({
      ...options,
      subscriptions: push.store,
      scheduled,
      sender: this.scheduledSender,
      rate: newRate("push-scheduled", limits.spacePushesPerMinute),
    });
  }

  async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { origins, now, explain } = this.#options;
    response.setHeader("Cache-Control", "no-store");
    if (
      answeredCrossOrigin(request, response, { origins, nowMs: now(), methods: methods.join(", ") })
    )
      return;
    const reply = await this.#route(request, response).catch((error: unknown): Reply => {
      const { code, detail, retryAfterMs } = explain(error);
      return [code === codes.forbidden ? 403 : 503, detail, retryAfterMs];
    });
    if (reply === undefined) return;
    const [status, body, retryAfterMs = 0] = reply;
    if (retryAfterMs > 0) setRetryAfter(response, retryAfterMs);
    if (typeof body === "string") answerText(response, status, body);
    else answerJson(response, body);
  }

  /** Undefined if the response has been sent. */
  async #route(request: IncomingMessage, response: ServerResponse): Promise<Reply | undefined> {
    const { origins, now, visitorOf, push } = this.#options;
    const { url = "", method = "" } = request;
    const visitor = visitorOf(request);
    const waitMs = await this.#rates.address.take(visitor.address, 1);
    if (waitMs > 0) return [429, "Too many requests.", waitMs];
    if (url === "/push") {
      if (isRead(request))
        answerJson(response, {
          key: (await this.#vapid.keys()).publicKey,
          services: push.services,
          scheduled: this.#scheduled.offer,
        } satisfies PushOffer);
      else refuseMethod(response, "GET, HEAD, OPTIONS");
      return undefined;
    }
    const [, tag, suffix] = /^\/push\/([0-9a-f]{32})(\/scheduled)?$/.exec(url) ?? [];
    const scheduled = suffix === undefined ? undefined : this.#scheduled;
    if (tag === undefined) return [404, "Not found."];
    const space = tag as SpaceTag;
    const allowed = scheduled?.methods ?? methods;
    if (!allowed.includes(method)) {
      refuseMethod(response, [...allowed, "OPTIONS"].join(", "));
      return undefined;
    }
    // The service worker has no keys of the space: for an existing subscription its secret is enough.
    if (method === "POST" || method === "PUT") {
      const origin = origins.reachedAt(visitor, now());
      if (origin === undefined)
        return [403, "This relay is not configured for this address. See SKEIN_ORIGIN."];
      const admission = await this.#accessTokens.admit(
        { origin, space },
        request.headers.authorization,
        now(),
      );
      if (admission.kind === "refused") {
        response.setHeader("WWW-Authenticate", "Skein");
        return [401, admission.words];
      }
    }
    const bytes = await readBody(request, response, scheduled?.bodyBytesMax ?? bodyBytesMax);
    if (bytes === undefined) return undefined;
    let body: unknown;
    try {
      body = JSON.parse(new TextDecoder().decode(bytes));
    } catch {
      return [400, "The body is not JSON."];
    }
    if (scheduled !== undefined) return scheduled.answer(method, space, body);
    return method === "POST" ? this.#push(space, body) : this.#subscribe(method, space, body);
  }

  async #subscribe(method: string, space: SpaceTag, body: unknown): Promise<Reply> {
    const {
      suite,
      now,
      push: { store, services },
    } = this.#options;
    const secret = secretIn(body);
    if (secret === undefined) return [400, "The secret must be 64 hexadecimal digits."];
    const id = subscriptionIdOf(suite, secret);
    const before = await store.get(space, id);
    if (before === undefined && method !== "PUT") return [404, "No such subscription."];
    if (method === "DELETE") {
      await store.delete(space, id);
      return [200, "Unsubscribed."];
    }
    const subscription = subscriptionIn(body);
    if (subscription === undefined)
      return [400, "The subscription needs an endpoint and valid p256dh and auth keys."];
    if (!isAllowedEndpoint(services, subscription.endpoint))
      return [403, "This push service is not allowed. See SKEIN_PUSH_SERVICES."];
    if (before !== undefined) {
      const { endpoint, keys, owner } = JSON.parse(before) as StoredSubscription;
      if (keys === undefined && endpoint === subscription.endpoint)
        return [410, "This endpoint has expired. Subscribe again."];
      if (method === "PATCH") {
        await store.replace(space, id, before, JSON.stringify({ ...subscription, owner }));
        return [200, "Subscribed."];
      }
    }
    const schedule = scheduleSecretIn(body);
    if (schedule === undefined) return [400, "The scheduleSecret must be 64 hexadecimal digits."];
    const owner = schedule.secret && scheduleOwnerOf(suite, schedule.secret);
    const after = JSON.stringify({ ...subscription, owner });
    const isStored = await store.put(space, id, after, now() + leaseMs);
    return isStored ? [200, "Subscribed."] : [507, "The space has too many subscriptions."];
  }

  async #push(space: SpaceTag, body: unknown): Promise<Reply> {
    const request = pushRequestIn(body);
    if (request === undefined) return [400, "The body is not a valid push request."];
    const { entry, pushes, held, withdrawn, ticket = "" } = request;
    const keyOf = (to: string): string => `${space}:${to}:${entry.hash}`;
    const heldKeyOf = (to: string): string => `${keyOf(to)}:${ticket}`;
    if (withdrawn !== undefined) {
      this.held.withdraw(withdrawn.map(heldKeyOf));
      return [200, "Withdrawn."];
    }
    const isStored =
      (await this.#isStored(entry)) || (held !== undefined && (await this.#awaitEntry(entry)));
    if (!isStored) return [409, "The message is not stored yet."];
    if (this.queue.isFull) return [503, "Too many pushes are waiting.", 10_000];
    const waitMs = await this.#rates.space.take(space, pushes.length);
    if (waitMs > 0) return [429, "The space sends too many pushes.", waitMs];
    const send = async (to: string, data: string): Promise<void> => {
      if ((await this.#rates.message.take(keyOf(to), 1)) > 0) return;
      if ((await this.#rates.device.take(`${space}:${to}`, 1)) === 0)
        this.queue.add(space, to, data);
    };
    for (const { to, data } of pushes) await send(to, data);
    if (held === undefined || this.held.size >= heldPushesMax) return [202, "Accepted."];
    for (const { to, data } of held) {
      await this.held.hold(heldKeyOf(to), async () => {
        try {
          // Most are withdrawn, so only those that go out count towards the space's rate limit.
          if (!this.queue.isFull && (await this.#rates.space.take(space, 1)) === 0)
            await send(to, data);
        } catch (error) {
          this.#options.log.warn({ error }, "a push could not be sent");
        }
      });
    }
    return [pushesHeldStatus, "Accepted and held."];
  }

  async #isStored({ space, log, seq, hash }: PushRequest["entry"]): Promise<boolean> {
    const [stored] = await this.#options.store.hashes(space, log, seq, seq);
    return stored !== undefined && toHex(stored) === hash;
  }

  /** Polls until the entry is stored, even after the sender has hung up. False on timeout. */
  async #awaitEntry(entry: PushRequest["entry"]): Promise<boolean> {
    if (this.#waitingRequests >= waitingRequestsMax) return false;
    this.#waitingRequests++;
    try {
      for (const pauseMs of entryPausesMs) {
        await delay(pauseMs, undefined, { ref: false });
        if (await this.#isStored(entry)) return true;
      }
      return false;
    } finally {
      this.#waitingRequests--;
    }
  }
}
