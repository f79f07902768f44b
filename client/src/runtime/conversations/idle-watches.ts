/**
 * Asks the relay to watch the conversations that are not loaded into memory ("idle"), and opens one
 * when it has activity. Runs in the leader tab.
 */
import type { RelayLink } from "@skein/shared/device/link.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { RelayTransport } from "../../transport/relay-transport.ts";
import type { LeaderStatus } from "../../engine/core/status.ts";
import type { IdleConversation, IdleConversations } from "./idle-conversations.ts";

export class IdleWatches {
  readonly close: () => void;
  readonly #idle: IdleConversations;
  readonly #transport: RelayTransport;
  readonly #links = new Map<SpaceTag, RelayLink>();

  constructor(idle: IdleConversations, transport: RelayTransport) {
    this.#idle = idle;
    this.#transport = transport;
    this.close = idle.onWoken.on((tag) => this.#unwatch(tag));
  }

  /**
   * Called after any connection change. Each conversation is watched on the relay that its parent
   * space is connected to.
   */
  onStatus({ spaces }: LeaderStatus): void {
    for (const [parent, all] of Map.groupBy(this.#idle.all.values(), (idle) => idle.parent)) {
      const link = this.#transport.admittedAt(parent.tag);
      if (link !== undefined) {
        for (const idle of all) this.#watch(idle, link);
        continue;
      }
      // Without a relay, only an open conversation can reach its members' devices.
      const { peers, network } = spaces.get(parent.tag) ?? {};
      const near = new Set(peers?.direct.map((replica) => parent.core.memberOf(replica)));
      for (const { tag, summary } of all) {
        const isNeeded = network?.kind === "refused" || summary.members.some((id) => near.has(id));
        if (isNeeded) this.#idle.wake(tag);
      }
    }
  }

  #watch({ tag, parent, summary, record }: IdleConversation, link: RelayLink): void {
    const { seeds, certificates } = record;
    if (this.#links.get(tag) === link || seeds.role === "reader") return;
    this.#unwatch(tag);
    this.#links.set(tag, link);
    link.watches.add({
      tag,
      certificates,
      replica: summary.replica,
      digests: summary.digests,
      inbox: summary.inbox,
      writeKey: () => parent.core.device.suite.restoreSigningKey(seeds.write.slice()),
      onActivity: () => this.#idle.wake(tag),
    });
  }

  #unwatch(tag: SpaceTag): void {
    this.#links.get(tag)?.watches.remove(tag);
    this.#links.delete(tag);
  }
}
