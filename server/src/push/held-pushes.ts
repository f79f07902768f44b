/**
 * Delays pushes to devices that are in use, so that the sender can withdraw them once the message is delivered. They
 * go out if the sender disappears. A withdrawal may reach any relay of a cluster, and travels on over the bus.
 */
import { idBytes, spaceTag } from "@skein/shared/id/id.ts";
import { pushHoldMs } from "@skein/shared/protocol/push.ts";
import type { Bus, Subscription } from "../bus/bus.ts";

/** No space has this tag, since tags are hashes. */
const channel = spaceTag(new Uint8Array(idBytes.space).fill(0xff));

interface HeldPush {
  readonly timer: NodeJS.Timeout;
  readonly send: () => Promise<void>;
}

export class HeldPushes {
  readonly #bus: Bus | undefined;
  readonly #held = new Map<string, HeldPush>();
  #subscription: Subscription | undefined;

  constructor(bus: Bus | undefined) {
    this.#bus = bus;
  }

  get size(): number {
    return this.#held.size;
  }

  /**
   * Resolves once a withdrawal at another relay would be received.
   * @param key has no commas. @param send must not reject.
   */
  async hold(key: string, send: () => Promise<void>): Promise<void> {
    if (!this.#held.has(key)) {
      const timer = setTimeout(() => void this.#remove(key)?.send(), pushHoldMs).unref();
      this.#held.set(key, { timer, send });
    }
    this.#subscription ??= this.#bus?.subscribe(
      channel,
      (message) => {
        for (const each of new TextDecoder().decode(message).split(",")) this.#remove(each);
      },
      // A lost withdrawal costs a push, which the device silences.
      () => {},
    );
    await this.#subscription?.ready;
  }

  withdraw(keys: readonly string[]): void {
    const elsewhere = keys.filter((key) => this.#remove(key) === undefined);
    if (elsewhere.length > 0)
      this.#bus?.publish(channel, new TextEncoder().encode(elsewhere.join()));
  }

  /** Sends everything now, before the relay stops. */
  async flush(): Promise<void> {
    await Promise.all([...this.#held.keys()].map(async (key) => this.#remove(key)?.send()));
  }

  #remove(key: string): HeldPush | undefined {
    const push = this.#held.get(key);
    clearTimeout(push?.timer);
    this.#held.delete(key);
    return push;
  }
}
