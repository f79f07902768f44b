/**
 * Fetches the STUN servers that the operator of the page's relay has configured. Devices on the
 * same network need none. Nothing is requested under *Work offline*.
 */
import { stunAddress } from "../../transport/address.ts";
import type { Network } from "../api/sync.ts";
import type { Device } from "../core/device.ts";

/** Every server is queried for every connection. */
const serversMax = 4;
/** The retry delay after a failed request, while connected. */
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

  /** Fetches the list if needed, given the device's current network state. */
  look({ kind }: Network): void {
    const isConnected = kind === "connected";
    // A new connection is a reason to retry immediately.
    if (isConnected && !this.#wasConnected) this.#askAtMs = Number.NEGATIVE_INFINITY;
    this.#wasConnected = isConnected;
    const now = this.#device.env.clock.now();
    if (this.#state !== "unknown" || kind === "off" || now < this.#askAtMs) return;
    this.#state = "asked";
    readStunServers(this.#device).then(
      (servers) => {
        this.#servers = servers;
        this.#state = "known";
      },
      // The relay is unreachable. Peers on the local network can still connect.
      () => {
        this.#state = "unknown";
        this.#askAtMs = this.#wasConnected ? now + askAgainMs : Number.POSITIVE_INFINITY;
      },
    );
  }
}

/** Rejects if the relay cannot be reached. */
export async function readStunServers({
  platform,
  relay,
}: Pick<Device, "platform" | "relay">): Promise<readonly string[]> {
  const response = await platform.fetch(stunAddress(relay), { method: "GET" });
  // A proxy may forward only some routes.
  if (response.status === 404) return [];
  if (!response.ok) throw new Error(`status ${response.status}`);
  const servers: unknown = await response.json();
  const isServer = (each: unknown): each is string =>
    typeof each === "string" && each.startsWith("stun:");
  return Array.isArray(servers) ? servers.filter(isServer).slice(0, serversMax) : [];
}
