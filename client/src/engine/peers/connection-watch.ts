/**
 * Collects the connections between devices, in the leader tab, while a tab displays them. A device
 * knows only its own connections, so it asks a few others for theirs. Nothing is requested or kept
 * otherwise. Each displaying tab renews its interest every `watchEveryMs`.
 */
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import type { Clock } from "@skein/shared/env.ts";
import type { Connections } from "@skein/shared/gossip/connections.ts";
import type { ConnectionsContent } from "@skein/shared/gossip/ephemeral-content.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { DeviceConnections } from "../api/sync.ts";

/** The expiry of a tab's interest, and of a device's reply. */
const forgottenAfterMs = 10_000;
/** A diagram of more than twelve devices is unreadable. */
const askedMax = 11;
/** Tabs that watch at the same time share one request. */
const asksEveryMs = 2_000;
/** The minimum interval between two replies to one requester. */
const answersEveryMs = 1_000;
/**
 * The number of requesters tracked for rate limiting. Exceeding it only yields more replies, which
 * is harmless.
 */
const askersMax = 1_024;

export interface ConnectionWatchOptions {
  readonly clock: Pick<Clock, "now">;
  readonly self: ReplicaId;
  readonly sessions: () => Iterable<Pick<Session, "withRelay" | "proven" | "passed">>;
  /** The other devices that are online. */
  readonly present: () => readonly ReplicaId[];
  readonly sendEphemeral: (to: ReplicaId, content: ConnectionsContent) => void;
  readonly onChanged: () => void;
}

interface ConnectionsReply {
  readonly connections: Connections;
  readonly atMs: number;
}

export class ConnectionWatch {
  readonly #options: ConnectionWatchOptions;
  #watchedAtMs = Number.NEGATIVE_INFINITY;
  #askedAtMs = Number.NEGATIVE_INFINITY;
  #asked: readonly ReplicaId[] = [];
  readonly #replies = new Map<ReplicaId, ConnectionsReply>();
  /** When each requester last got a reply. */
  readonly #answered = new RecentMap<ReplicaId, number>(askersMax);

  constructor(options: ConnectionWatchOptions) {
    this.#options = options;
  }

  /** Called periodically while a tab displays the connections. */
  watch(): void {
    const { clock, self, present, sendEphemeral, onChanged } = this.#options;
    const now = clock.now();
    this.#watchedAtMs = now;
    if (now < this.#askedAtMs + asksEveryMs) return;
    this.#askedAtMs = now;
    const direct = new Set(this.#own().peers.map(({ replica }) => replica));
    this.#asked = devicesToAsk(self, present(), direct);
    for (const replica of this.#replies.keys()) {
      if (!this.#asked.includes(replica)) this.#replies.delete(replica);
    }
    for (const replica of this.#asked) sendEphemeral(replica, { kind: "inquiry" });
    onChanged();
  }

  /** Handles a request or a reply from a member's device. */
  hear(from: ReplicaId, content: ConnectionsContent): void {
    const now = this.#options.clock.now();
    if (content.kind === "inquiry") {
      const answeredAtMs = this.#answered.get(from) ?? Number.NEGATIVE_INFINITY;
      if (now < answeredAtMs + answersEveryMs) return;
      this.#answered.set(from, now);
      this.#options.sendEphemeral(from, { kind: "connections", connections: this.#own() });
    } else if (this.#asked.includes(from)) {
      this.#replies.set(from, { connections: content.connections, atMs: now });
      this.#options.onChanged();
    }
  }

  /** This device first, then those that were asked. Empty while no tab is watching. */
  facts(): readonly DeviceConnections[] {
    const now = this.#options.clock.now();
    if (now >= this.#watchedAtMs + forgottenAfterMs) return [];
    const others = this.#asked.map((replica): DeviceConnections => {
      const reply = this.#replies.get(replica);
      const isFresh = reply !== undefined && now < reply.atMs + forgottenAfterMs;
      return { replica, connections: isFresh ? reply.connections : undefined };
    });
    return [{ replica: this.#options.self, connections: this.#own() }, ...others];
  }

  #own(): Connections {
    const sessions = [...this.#options.sessions()];
    const relays = sessions.filter(({ withRelay }) => withRelay);
    return {
      relay: relays.length === 0 ? undefined : relays.reduce((sum, { passed }) => sum + passed, 0),
      peers: sessions.flatMap(({ withRelay, proven, passed }) =>
        withRelay ? [] : [...proven].map((replica) => ({ replica, passed })),
      ),
    };
  }
}

/**
 * Picks direct neighbours first, then the devices whose ids follow this one's. That spreads the
 * requests, and keeps the choice stable while devices stay online.
 */
export function devicesToAsk(
  self: ReplicaId,
  present: readonly ReplicaId[],
  direct: ReadonlySet<ReplicaId>,
): readonly ReplicaId[] {
  const rankOf = (replica: ReplicaId): number =>
    (direct.has(replica) ? 0 : 2) + (replica > self ? 0 : 1);
  const byId = (a: ReplicaId, b: ReplicaId): number => (a < b ? -1 : 1);
  return present.toSorted((a, b) => rankOf(a) - rankOf(b) || byId(a, b)).slice(0, askedMax);
}
