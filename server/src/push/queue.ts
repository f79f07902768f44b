/** Sends pushes in the background (RFC 8030, 8291). The queue is in memory: a push is a hint, the message is stored. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { isAllowedEndpoint, type WebPushSubscription } from "@skein/shared/protocol/push.ts";
import type { Log } from "../base/log.ts";
import type { PushStore } from "../store/push-store.ts";
import type { Vapid } from "./vapid.ts";

/** Waiting, running and postponed pushes together. */
const pushesMax = 10_000;
const concurrencyMax = 16;
const attemptsMax = 4;
const timeoutMs = 10_000;
const firstRetryMs = 2_000;
const retryMsMax = 3_600_000;
/** How long a push service holds a push for a device that is offline. */
const ttlSeconds = 86_400;

/** Without `keys` once the push service has reported the endpoint gone. */
export type StoredSubscription = Pick<WebPushSubscription, "endpoint"> &
  Partial<WebPushSubscription>;

interface Push {
  readonly space: SpaceTag;
  readonly to: string;
  readonly data: string;
  readonly attempt: number;
}

interface PushQueueOptions {
  readonly store: PushStore;
  readonly vapid: Vapid;
  readonly services: readonly string[];
  readonly log: Log;
  readonly now: () => number;
}

export class PushQueue {
  readonly #options: PushQueueOptions;
  readonly #waiting: Push[] = [];
  readonly #postponed = new Set<NodeJS.Timeout>();
  readonly #pausedUntilMs = new RecentMap<string, number>(pushesMax);
  readonly #closing = new AbortController();
  #running = 0;

  constructor(options: PushQueueOptions) {
    this.#options = options;
  }

  get isFull(): boolean {
    return this.#waiting.length + this.#postponed.size + this.#running >= pushesMax;
  }

  get isIdle(): boolean {
    return this.#running === 0;
  }

  add(space: SpaceTag, to: string, data: string): void {
    this.#enqueue({ space, to, data, attempt: 1 });
  }

  close(): void {
    this.#closing.abort();
    this.#waiting.length = 0;
    for (const timer of this.#postponed) clearTimeout(timer);
  }

  #enqueue(push: Push): void {
    if (this.#closing.signal.aborted) return;
    this.#waiting.push(push);
    if (this.#running < concurrencyMax) void this.#work();
  }

  async #work(): Promise<void> {
    this.#running++;
    for (let push = this.#waiting.shift(); push !== undefined; push = this.#waiting.shift()) {
      // Sync traffic goes first.
      await nextTurn();
      try {
        await this.#send(push);
      } catch (error) {
        if (this.#closing.signal.aborted) break;
        this.#options.log.warn({ error }, "a push could not be sent");
        this.#retry(push, backoffMs(push));
      }
    }
    this.#running--;
  }

  async #send(push: Push): Promise<void> {
    const { store, services, log, now } = this.#options;
    const stored = await store.get(push.space, push.to);
    if (stored === undefined) return;
    const { endpoint, keys } = JSON.parse(stored) as StoredSubscription;
    // The operator may have shortened the list since the device subscribed.
    if (keys === undefined || !isAllowedEndpoint(services, endpoint)) return;
    const pausedMs = (this.#pausedUntilMs.get(endpoint) ?? 0) - now();
    if (pausedMs > 0) return this.#retry(push, pausedMs);

    const { ok, status, headers } = await this.#post({ endpoint, keys }, push);
    if (ok) return;
    if (status === 404 || status === 410)
      return store.replace(push.space, push.to, stored, JSON.stringify({ endpoint }));
    log.warn({ status, service: new URL(endpoint).host }, "a push service refused a push");
    if (status === 413 && push.data !== "") this.#enqueue({ ...push, data: "" });
    if (status === 429 || status >= 500) {
      const waitMs = retryAfterMs(headers.get("retry-after") ?? "", now()) ?? backoffMs(push);
      this.#pausedUntilMs.set(endpoint, now() + waitMs);
      this.#retry(push, waitMs);
    }
  }

  async #post({ endpoint, keys }: WebPushSubscription, { space, data }: Push): Promise<Response> {
    const { vapid, now } = this.#options;
    const webPush = await import("web-push");
    const payload = Buffer.from(space + data);
    const response = await fetch(endpoint, {
      method: "POST",
      headers: {
        Authorization: await vapid.authorization(new URL(endpoint).origin, now()),
        "Content-Encoding": "aes128gcm",
        "Content-Type": "application/octet-stream",
        TTL: `${ttlSeconds}`,
        Urgency: "high",
      },
      body: new Uint8Array(
        webPush.encrypt(keys.p256dh, keys.auth, payload, "aes128gcm").cipherText,
      ),
      redirect: "manual",
      signal: AbortSignal.any([AbortSignal.timeout(timeoutMs), this.#closing.signal]),
    });
    await response.body?.cancel();
    return response;
  }

  #retry(push: Push, afterMs: number): void {
    if (push.attempt >= attemptsMax || afterMs > retryMsMax) return;
    // Timers can fire a millisecond early, which would use up an attempt.
    const timer = setTimeout(() => {
      this.#postponed.delete(timer);
      this.#enqueue({ ...push, attempt: push.attempt + 1 });
    }, afterMs + 10).unref();
    this.#postponed.add(timer);
  }
}

const backoffMs = ({ attempt }: Push): number => firstRetryMs * 4 ** (attempt - 1);

/** The header holds seconds or a date. */
function retryAfterMs(header: string, nowMs: number): number | undefined {
  const ms = /^\d+$/.test(header) ? Number(header) * 1_000 : Date.parse(header) - nowMs;
  return ms >= 0 ? Math.min(ms, ttlSeconds * 1_000) : undefined;
}
