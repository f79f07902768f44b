/** Computes the sync status of the device and publishes it to every tab. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { Cell, sameValue } from "../../platform/observable.ts";
import { relayName } from "../../transport/address.ts";
import type { Network } from "../api/sync.ts";
import type { LeaderStatus, SpaceStatus } from "../core/status.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";
import { hasUserLeft } from "../members/own-departure.ts";
import type { LeaderTab } from "./leader-tab.ts";

const publishEveryMs = 50;

export class StatusPublisher {
  readonly status: Cell<LeaderStatus>;
  readonly #sources: LeaderTab;
  readonly #soon: CoalescedTask;
  #closed = false;

  /** Reads only `device` and `network` at once, so the other sources may be created later. */
  constructor(sources: LeaderTab) {
    const { device } = sources;
    this.#sources = sources;
    this.status = new Cell({
      network: this.#network(new Map()),
      spaces: new Map(),
      desks: new Map(),
    });
    const { scheduler } = device;
    this.#soon = scheduler.coalesce(
      (run) => scheduler.after(publishEveryMs, () => void device.typing.shortPause().then(run)),
      () => this.update(),
      "publishing status",
    );
  }

  updateSoon(): void {
    this.#soon.request();
  }

  update(): void {
    if (this.#closed) return;
    const { network, relays, services } = this.#sources;
    network.peers.look();
    relays.look();
    const status = this.#compute();
    network.stun.look(status.network);
    for (const service of services) service.onStatus?.(status);
    if (sameValue(status, this.status.get())) return;
    this.status.set(status);
    this.broadcast();
  }

  broadcast(): void {
    this.#sources.device.tabs.post({ kind: "status", status: this.status.get() });
  }

  close(): void {
    this.#closed = true;
  }

  #compute(): LeaderStatus {
    const { spaces: led, tokens, relays, joinRequestInbox, ownSpaces } = this.#sources;
    const { transport, peers } = this.#sources.network;
    const spaces = new Map<SpaceTag, SpaceStatus>();
    for (const [tag, space] of led.all) {
      const mesh = peers.mesh(tag);
      const direct = [...(mesh?.links() ?? [])].map(([replica]) => replica);
      const network = space.keys.seen(tokens.seen(tag, transport.stateOf(tag)));
      if (network.kind !== "connected") space.whileDisconnected(network.kind === "connecting");
      const status = space.status(tokens.needsToken(tag) ?? network, {
        direct,
        dropped: mesh?.dropped ?? [],
      });
      spaces.set(tag, {
        ...status,
        movedTo: relays.movedTo(tag),
        surelySentTo: relays.surelySentTo(tag),
        elsewhere: relays.elsewhere(tag),
        ...(hasUserLeft(space.core, this.#sources.engine.held.personal.get()) && { hasLeft: true }),
      });
    }
    const lobbies = new Map(
      [...led.all.keys()].map((tag) => [tag, joinRequestInbox?.facts(tag) ?? []]),
    );
    return {
      network: this.#network(spaces),
      spaces,
      desks: lobbies,
      ...(ownSpaces?.isEntering && { isEntering: true }),
    };
  }

  /** The device's network state: the best state among its spaces. */
  #network(spaces: ReadonlyMap<SpaceTag, SpaceStatus>): Network {
    if (this.#sources.network.isOffline) return { kind: "off" };
    const networks = [...spaces.values()].map(({ network }) => network);
    for (const kind of ["connected", "connecting", "waiting", "refused"] as const) {
      const found = networks.find((network) => network.kind === kind);
      if (found !== undefined) return found;
    }
    return { kind: "connecting", relay: relayName(this.#sources.device.relay) };
  }
}
