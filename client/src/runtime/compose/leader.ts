/**
 * The entry point of the leader tab, the one tab of a device that syncs. It routes the commands of
 * all tabs, and the page's events, to its services.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Cell, Events, Observable } from "../../platform/observable.ts";
import type { HandingOverHost } from "../conversations/handing-over.ts";
import type { IdleConversations } from "../conversations/idle-conversations.ts";
import type { Device } from "../core/device.ts";
import type { SpaceAwareness } from "../core/leader-link.ts";
import type { Answer, LeaderRequest } from "../core/leader-requests.ts";
import type { UserActivity } from "../core/onlookers.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { LeaderStatus } from "../core/status.ts";
import type { LeaderCommand } from "../core/tabs.ts";
import type { OwnSpacesHost } from "../devices/own-spaces.ts";
import { answerTab } from "../leader/answers.ts";
import { deleteAtRelay, isDeletionDue } from "../leader/deleted-space.ts";
import { LeaderTabServices } from "./leader-tab-services.ts";
import type { LiveSpace } from "./space.ts";

/** @public */
export type { SpaceAwareness } from "../core/leader-link.ts";

// Loaded together with the leader, so that it sees the first message that is sent.
export { LeaderPush } from "../push/leader-push.ts";
export { LeaderCopies } from "../audiences/leader-copies.ts";
export { dismissGuestsOf } from "../audiences/guest-links.ts";
// Every tab loads this file after the first paint.
export { LiveChatList } from "../conversations/chat-list.ts";
export { IdleConversations } from "../conversations/idle-conversations.ts";

export interface LeaderOptions {
  readonly device: Device;
  readonly epoch: number;
  readonly cores: Observable<readonly SpaceCore[]>;
  readonly offline: boolean;
  readonly relayOnly: boolean;
  /** Whether stored data survives closing the browser. */
  readonly durable: boolean;
  readonly onDeposed: () => void;
  /** Called when another member offers this device the keys of a conversation. */
  readonly onHandedOver: HandingOverHost["enter"];
  /** Syncs which spaces the user belongs to with their other devices. */
  readonly ownSpaces: OwnSpacesHost;
  /**
   * Conversations that are listed from a stored summary but not loaded, and so not among `cores`.
   */
  readonly idle?: IdleConversations | undefined;
  /**
   * If given, summaries of its conversations are stored, so that the next page can list them
   * without loading them.
   */
  readonly summarized?: Observable<readonly LiveSpace[]> | undefined;
}

export class Leader {
  readonly status: Cell<LeaderStatus>;
  /**
   * Cursor updates from other devices, for this tab. Other tabs receive them over the tab channel.
   */
  readonly onAwareness: Events<SpaceAwareness>;
  readonly onlookers: UserActivity;
  readonly #services: LeaderTabServices;
  readonly #cleanups: (() => void)[];

  constructor(options: LeaderOptions) {
    const { device, cores, idle } = options;
    const services = new LeaderTabServices(options);
    const { alarm, network, publisher, spaces, searches } = services;
    this.#services = services;
    this.status = publisher.status;
    this.onAwareness = services.onAwareness;
    this.onlookers = services.onlookers;
    this.#cleanups = [
      alarm.add(network.transport),
      alarm.add(network.peers),
      cores.subscribe(() => {
        searches.keepOnly(
          new Set([...cores.get().map(({ tag }) => tag), ...(idle?.all.keys() ?? [])]),
        );
        spaces.update();
      }),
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
        if (online) this.#connectNow();
        else network.transport.networkLost();
        network.peers.renew();
      }),
    ];
    spaces.update();
    publisher.broadcast();
    network.stun.look(this.status.get().network);
  }

  /** Executes a command. `tab` is the id of the tab that sent it. */
  wish(wish: LeaderCommand, tab: string): void {
    const { spaces, network, attention } = this.#services;
    switch (wish.kind) {
      case "read":
        return spaces.get(wish.space)?.markRead(wish.document, wish.vector);
      case "connect now":
        return this.#connectNow();
      case "check connection":
        return network.transport.check();
      case "compare":
        return spaces.get(wish.space)?.compare();
      case "watch connections":
        return spaces.get(wish.space)?.connections.watch();
      case "compare states":
        return spaces.get(wish.space)?.compareStates(wish.isNew);
      case "want":
        return spaces.get(wish.space)?.want(wish.document);
      case "mend":
        return spaces.get(wish.space)?.mend(wish.replica, wish.seq);
      case "send files":
      case "fetch file":
      case "leave file":
        return spaces.get(wish.space)?.moveFiles(wish);
      case "offline":
        if (wish.offline) for (const space of spaces.all.values()) space.beforeLeaving();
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
        return spaces.get(wish.space)?.presence.forward(wish.sealed);
    }
  }

  ask(question: LeaderRequest): Promise<Answer> {
    return answerTab(this.#services, question);
  }

  isToEnd(tag: SpaceTag): Promise<boolean> {
    return isDeletionDue(this.#services, tag);
  }

  end(space: SpaceTag): Promise<boolean> {
    return deleteAtRelay(this.#services, space);
  }

  setPush(space: SpaceTag, preferences: Uint8Array): void {
    this.#services.spaces.get(space)?.setPush(preferences);
  }

  close(): void {
    for (const cleanup of this.#cleanups.splice(0)) cleanup();
    this.#services.close();
  }

  #connectNow(): void {
    const { network, tokens, spaces } = this.#services;
    network.peers.renew();
    tokens.tryAgain();
    for (const space of spaces.all.values()) {
      space.keys.tryAgain();
      space.tryFilesAgain();
    }
    network.transport.connectNow();
  }
}
