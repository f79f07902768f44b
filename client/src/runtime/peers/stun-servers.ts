/**
 * Servers that tell a device under which address others see it, as the operator of the page's relay names
 * them. A device that only meets others of its own network needs none. Nobody is asked under *Work offline*.
 */
import { stunAddress } from "../../transport/address.ts";
import type { Network } from "../api/sync.ts";
import type { Device } from "../core/device.ts";

/** Each is asked for every connection. */
const serversMax = 4;
/** After the relay has not answered, while there is a connection. */
const askAgainMs = 60_000;

export class StunServers {
  readonly #device: Pick<Device, "platform" | "env" | "relay">;
  #servers: readonly string[] = [];
  #state: "unknown" | "asked" | "known" = "unknown";
  #askAtMs = Number.NEGATIVE_INFINITY;
  #wasConnected = false;

  constructor(device: Pick<Device, "platform" | "env" | "relay">) {
    this.#device = device;
  }

  get servers(): readonly string[] {
    return this.#servers;
  }

  /** @param network of this device, as it is now. */
  look({ kind }: Network): void {
    const isConnected = kind === "connected";
    // Whoever did not answer before may do so now.
    if (isConnected && !this.#wasConnected) this.#askAtMs = Number.NEGATIVE_INFINITY;
    this.#wasConnected = isConnected;
    const now = this.#device.env.clock.now();
    if (this.#state !== "unknown" || kind === "off" || now < this.#askAtMs) return;
    this.#state = "asked";
    this.#read().then(
      (servers) => {
        this.#servers = servers;
        this.#state = "known";
      },
      // Out of reach: whoever is near is found without.
      () => {
        this.#state = "unknown";
        this.#askAtMs = this.#wasConnected ? now + askAgainMs : Number.POSITIVE_INFINITY;
      },
    );
  }

  async #read(): Promise<readonly string[]> {
    const { platform, relay } = this.#device;
    const response = await platform.fetch(stunAddress(relay), { method: "GET" });
    // Old relays do not know the question.
    if (response.status === 404) return [];
    if (!response.ok) throw new Error(`status ${response.status}`);
    const servers: unknown = await response.json();
    const isServer = (each: unknown): each is string =>
      typeof each === "string" && each.startsWith("stun:");
    return Array.isArray(servers) ? servers.filter(isServer).slice(0, serversMax) : [];
  }
}
