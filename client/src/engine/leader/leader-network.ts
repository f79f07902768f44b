/** The leader's connections to relays and peers, and the user's switches for them. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import { peerSockets } from "../../transport/peer-socket.ts";
import { PeerTransport } from "../../transport/peer-transport.ts";
import { RelayTransport, type RelayTransportHost } from "../../transport/relay-transport.ts";
import { StunServers } from "../peers/stun-servers.ts";
import type { Engine } from "../engine.ts";
import type { OpenSpaces } from "../open-spaces.ts";

export class LeaderNetwork {
  readonly transport: RelayTransport;
  readonly peers: PeerTransport;
  readonly stun: StunServers;
  #offline: boolean;
  #relayOnly: boolean;

  constructor(engine: Engine, durable: boolean, host: RelayTransportHost) {
    const { device, held, networkSettings } = engine;
    const [offline, relayOnly] = [networkSettings.offline.get(), networkSettings.relayOnly.get()];
    const { env, suite, platform, onBug } = device;
    this.#offline = offline;
    this.#relayOnly = relayOnly;
    this.transport = new RelayTransport({
      env,
      suite,
      durable,
      host,
      onBug,
      newSocket: (address) => platform.newSocket(address),
      fetch: (address, init) => platform.fetch(address, init),
      on: !offline,
      sharedAt: (relay) => sharedAt(held, relay),
    });
    this.stun = new StunServers(device);
    const { newPeerSocket } = platform;
    this.peers = new PeerTransport({
      env,
      suite,
      durable,
      onBug,
      newSocket: newPeerSocket === "browser" ? peerSockets() : newPeerSocket,
      servers: () => this.stun.servers,
      on: !offline && !relayOnly,
      onChanged: () => host.onChanged(),
    });
  }

  get isOffline(): boolean {
    return this.#offline;
  }

  setOffline(offline: boolean): void {
    this.#offline = offline;
    this.transport.setOn(!offline);
    this.peers.setOn(!offline && !this.#relayOnly);
  }

  setRelayOnly(relayOnly: boolean): void {
    this.#relayOnly = relayOnly;
    this.peers.setOn(!this.#offline && !relayOnly);
  }

  close(): void {
    this.peers.close();
    this.transport.close();
  }
}

function sharedAt({ cores, idle }: OpenSpaces, relay: RelayOrigin): SpaceTag[] {
  const open = cores.get().map(({ tag, record }) => ({ tag, record: record.get() }));
  return [...open, ...(idle?.all.values() ?? [])]
    .filter(({ record }) => record.kind !== "personal" && record.relays.includes(relay))
    .map(({ tag }) => tag);
}
