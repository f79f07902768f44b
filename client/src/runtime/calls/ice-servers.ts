/**
 * Fetches a call's STUN servers and TURN credentials from the space's relay: when the device rings
 * or joins, and again before each ICE restart.
 */
import type { TurnOffer } from "@skein/shared/protocol/turn.ts";
import type { IceSettings } from "../../platform/call-port.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { readStunServers } from "../../engine/peers/stun-servers.ts";
import { requestWithAccessToken } from "../../engine/relays/request-with-access-token.ts";

/** Devices on one network can connect without the relay, so it must not hold them up for long. */
const answerWithinMs = 3_000;
/** The connections that restart after a change of network share one request. */
const sharedForMs = 1_000;
const turnUrlsMax = 8;

interface Servers {
  readonly stun: readonly string[];
  /** Undefined if the relay did not answer. */
  readonly turn: TurnOffer | "none" | undefined;
}

export class IceServers {
  /** The last answer. */
  turn: Servers["turn"];
  readonly #core: SpaceCore;
  #request: { readonly atMs: number; readonly servers: Promise<Servers> } | undefined;

  constructor(core: SpaceCore) {
    this.#core = core;
  }

  /** @param renews asks for new credentials, even if the last ones are still valid. */
  async settings(hidesAddress: boolean, renews: boolean): Promise<IceSettings> {
    const { stun, turn } = await this.load(renews);
    const iceServers: RTCIceServer[] = hidesAddress ? [] : stun.map((urls) => ({ urls }));
    if (typeof turn === "object") {
      const { urls, username, credential } = turn;
      iceServers.push({ urls: urls.slice(0, turnUrlsMax), username, credential });
    }
    return { iceServers, iceTransportPolicy: hidesAddress ? "relay" : "all" };
  }

  load(renews = false): Promise<Servers> {
    const nowMs = this.#core.device.env.clock.now();
    const { turn } = this;
    const validMs = typeof turn === "object" ? turn.lifetimeMs / 2 : turn ? 60_000 : answerWithinMs;
    if (!this.#request || nowMs >= this.#request.atMs + (renews ? sharedForMs : validMs))
      this.#request = { atMs: nowMs, servers: this.#fetch() };
    return this.#request.servers;
  }

  async #fetch(): Promise<Servers> {
    const { device } = this.#core;
    const [stun = [], turn] = await Promise.all([
      device.scheduler.within(answerWithinMs, readStunServers(device)).catch(() => undefined),
      this.#fetchTurn().catch(() => undefined),
    ]);
    // While the relay is down, the last credentials may still work.
    this.turn = turn ?? this.turn;
    return { stun, turn: this.turn };
  }

  async #fetchTurn(): Promise<Servers["turn"]> {
    // A new conversation may not have reached the relay yet.
    const space = this.#core.outer?.() ?? this.#core;
    const init = { method: "GET" };
    const response = await requestWithAccessToken(
      space,
      `/turn/${space.tag}`,
      init,
      answerWithinMs,
    );
    if (response === undefined || response.status === 404) return "none";
    const offer: unknown = response.ok ? await response.json() : undefined;
    return isTurnOffer(offer) ? offer : undefined;
  }
}

function isTurnOffer(value: unknown): value is TurnOffer {
  const { urls, username, credential, lifetimeMs } = (value ?? {}) as Record<string, unknown>;
  return (
    Array.isArray(urls) &&
    urls.every((url) => typeof url === "string" && /^turns?:/u.test(url)) &&
    typeof username === "string" &&
    typeof credential === "string" &&
    typeof lifetimeMs === "number"
  );
}
