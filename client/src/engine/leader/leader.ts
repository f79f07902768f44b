/** Routes the commands of all tabs, and the page's events, to the services of the leader tab. */
import type { Cell, Events } from "../../platform/observable.ts";
import type { SpaceAwareness } from "../core/leader-link.ts";
import type { Question } from "../core/leader-requests.ts";
import type { LeaderStatus } from "../core/status.ts";
import type { LeaderCommand } from "../core/tabs.ts";
import { endSpace } from "./deleted-space.ts";
import { type LeaderOptions, LeaderTab } from "./leader-tab.ts";

export class Leader {
  readonly status: Cell<LeaderStatus>;
  /**
   * Cursor updates from other devices, for this tab. Other tabs receive them over the tab channel.
   */
  readonly onAwareness: Events<SpaceAwareness>;
  readonly services: LeaderTab;
  readonly #cleanups: (() => void)[];
  #isEnding = false;

  constructor(options: LeaderOptions) {
    const services = new LeaderTab(options);
    const { device, cores, alarm, network, publisher, spaces } = services;

    this.services = services;
    this.status = publisher.status;
    this.onAwareness = services.onAwareness;
    this.#cleanups = [
      alarm.add(network.transport),
      alarm.add(network.peers),
      cores.subscribe(() => spaces.update()),
      device.tabs.on("here", () => publisher.broadcast()),
      // A visible tab pings every second, whereas a hidden leader's own timers may be throttled.
      device.tabs.on("ping", () => {
        alarm.look();
        publisher.update();
      }),
      device.tabs.on("wish", ({ wish }, tab) => this.wish(wish, tab)),
      device.tabs.on("new keys", ({ space }) => spaces.get(space)?.keys.expectKeys()),
      device.tabs.on("appended", ({ space, head }) => {
        spaces.get(space)?.replica.ownAppended(head);
      }),
      device.tabs.on("ask", ({ id, question }) => {
        void this.ask(question).then((answer) => device.tabs.post({ kind: "answer", id, answer }));
      }),
      device.platform.page.onLeave(() => services.announceDeparture()),
      device.platform.page.onNetwork((online) => {
        if (online) this.wish({ kind: "connect now" }, device.tabs.id);
        else network.transport.networkLost();
        network.peers.renew();
      }),
    ];
    spaces.update();
    publisher.broadcast();
    network.stun.look(this.status.get().network);
  }

  publishStatus(): void {
    this.services.publisher.update();
  }

  /** Executes a command. `tab` is the id of the tab that sent it. */
  wish(wish: LeaderCommand, tab: string): void {
    const { spaces, network, attention } = this.services;
    const affected = "space" in wish ? [spaces.get(wish.space)] : spaces.all.values();
    for (const space of affected)
      for (const feature of space?.services.features ?? []) feature.onCommand?.(wish);
    switch (wish.kind) {
      case "read":
        return spaces.get(wish.space)?.markRead(wish.document, wish.vector);
      case "connect now":
        return this.#connectNow();
      case "check connection":
        return network.transport.check();
      case "compare":
        return spaces.get(wish.space)?.replica.exchange.compare();
      case "watch connections":
        return spaces.get(wish.space)?.services.connections.watch();
      case "want":
        return spaces.get(wish.space)?.services.snapshots.keeper.want(wish.document);
      case "mend":
        return spaces.get(wish.space)?.mend(wish.replica, wish.seq);
      case "offline":
        if (wish.offline) for (const space of spaces.all.values()) space.replica.beforeLeaving();
        return network.setOffline(wish.offline);
      case "relay only":
        return network.setRelayOnly(wish.relayOnly);
      case "name":
        for (const space of spaces.all.values()) space.setName(wish.name);
        return;
      case "attention":
        return attention.set(tab, wish.space, wish.attention);
      case "gone":
        return attention.forget(tab);
      case "whisper":
        return spaces.get(wish.space)?.services.presence.forward(wish.sealed);
      default:
      // Only features execute the others.
    }
  }

  async ask({ kind, space, fields }: Question): Promise<unknown> {
    return this.services.handlers.get(kind)?.(space, fields as never);
  }

  /**
   * Ends the spaces whose scheduled deletion is due. This needs a connection, since an owner may
   * have cancelled it.
   */
  async endSpaces(): Promise<void> {
    const { device, engine, network } = this.services;
    if (this.#isEnding) return;
    this.#isEnding = true;
    try {
      for (const { tag, within, ending, core } of engine.held.all.get()) {
        const { atMs = Number.POSITIVE_INFINITY } = ending.get() ?? {};
        const { left, isLeftElsewhere } = core.record.get();
        const isOver = within !== undefined || left !== undefined || isLeftElsewhere === true;
        if (isOver || device.env.clock.now() < atMs || !network.transport.session(tag)) continue;
        await endSpace(this.services, tag);
      }
      device.troubles.storage("deleting", undefined);
    } catch (error) {
      device.troubles.storage("deleting", error);
    } finally {
      this.#isEnding = false;
    }
  }

  close(): void {
    for (const cleanup of this.#cleanups.splice(0)) cleanup();
    this.services.close();
  }

  #connectNow(): void {
    const { network, tokens, spaces } = this.services;
    network.peers.renew();
    tokens.tryAgain();
    for (const space of spaces.all.values()) space.keys.tryAgain();
    network.transport.connectNow();
  }
}
