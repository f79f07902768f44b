/** The relay's identity towards push services (RFC 8292). The keys are generated on first use. */
import type { VapidKeys } from "web-push";
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import type { PushStore } from "../store/push-store.ts";

const loadWebPush = () => import("web-push");

/** Tokens are valid for 12 hours. */
const reuseMs = 6 * 3_600_000;
const audiencesMax = 256;

export class Vapid {
  readonly #store: PushStore;
  readonly #contact: string;
  readonly #tokens = new RecentMap<string, { header: string; atMs: number }>(audiencesMax);
  #keys: VapidKeys | undefined;

  constructor(store: PushStore, contact: string) {
    this.#store = store;
    this.#contact = contact;
  }

  async keys(): Promise<VapidKeys> {
    if (this.#keys !== undefined) return this.#keys;
    const webPush = await loadWebPush();
    const stored = await this.#store.keys(JSON.stringify(webPush.generateVAPIDKeys()));
    this.#keys = JSON.parse(stored) as VapidKeys;
    return this.#keys;
  }

  /** The `Authorization` header for the push service at `origin`. */
  async authorization(origin: string, nowMs: number): Promise<string> {
    const cached = this.#tokens.get(origin);
    if (cached !== undefined && nowMs < cached.atMs + reuseMs) return cached.header;
    const webPush = await loadWebPush();
    const { publicKey, privateKey } = await this.keys();
    const header = webPush.getVapidHeaders(
      origin,
      this.#contact,
      publicKey,
      privateKey,
      "aes128gcm",
    ).Authorization;
    this.#tokens.set(origin, { header, atMs: nowMs });
    return header;
  }
}
