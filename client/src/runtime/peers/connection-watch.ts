/**
 * Who is connected with whom, in the leading tab, as long as somebody looks at it. A device knows only its
 * own connections, so it asks a few others for theirs; nothing is asked or kept while nobody looks. The tabs
 * that show it drive it: each says so every `watchEveryMs`.
 */
import { RecentMap } from "@skein/shared/bytes/recent-map.ts";
import type { Clock } from "@skein/shared/env.ts";
import type { Connections } from "@skein/shared/gossip/connections.ts";
import type { ConnectionsContent } from "@skein/shared/gossip/whisper-content.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { DeviceConnections } from "../api/sync.ts";

/** @public */
export { watchEveryMs } from "./watch-interval.ts";

/** Of a tab that shows it no longer, and of what a device has said. */
const forgottenAfterMs = 10_000;
/** More lines than those of twelve devices nobody can read. */
const askedMax = 11;
/** Tabs that look at it at the same time ask once. */
const asksEveryMs = 2_000;
const answersEveryMs = 1_000;
/** So many who ask are remembered: whoever has more replicas than that gets more answers, no harm. */
const askersMax = 1_024;

export interface ConnectionWatchOptions {
  readonly clock: Pick<Clock, "now">;
  readonly self: ReplicaId;
  readonly sessions: () => Iterable<Pick<Session, "withRelay" | "proven" | "passed">>;
  /** Other devices that are here. */
  readonly present: () => readonly ReplicaId[];
  readonly whisper: (to: ReplicaId, content: ConnectionsContent) => void;
  readonly onChanged: () => void;
}

interface Said {
  readonly connections: Connections;
  readonly atMs: number;
}

export class ConnectionWatch {
  readonly #options: ConnectionWatchOptions;
  #watchedAtMs = Number.NEGATIVE_INFINITY;
  #askedAtMs = Number.NEGATIVE_INFINITY;
  #asked: readonly ReplicaId[] = [];
  readonly #said = new Map<ReplicaId, Said>();
  /** When each was answered last. */
  readonly #answered = new RecentMap<ReplicaId, number>(askersMax);

  constructor(options: ConnectionWatchOptions) {
    this.#options = options;
  }

  /** Somebody looks at it. */
  watch(): void {
    const { clock, self, present, whisper, onChanged } = this.#options;
    const now = clock.now();
    this.#watchedAtMs = now;
    if (now < this.#askedAtMs + asksEveryMs) return;
    this.#askedAtMs = now;
    const direct = new Set(this.#own().peers.map(({ replica }) => replica));
    this.#asked = whomToAsk(self, present(), direct);
    for (const replica of this.#said.keys()) {
      if (!this.#asked.includes(replica)) this.#said.delete(replica);
    }
    for (const replica of this.#asked) whisper(replica, { kind: "inquiry" });
    onChanged();
  }

  /** A member's device asks, or answers. */
  hear(from: ReplicaId, content: ConnectionsContent): void {
    const now = this.#options.clock.now();
    if (content.kind === "inquiry") {
      const answeredAtMs = this.#answered.get(from) ?? Number.NEGATIVE_INFINITY;
      if (now < answeredAtMs + answersEveryMs) return;
      this.#answered.set(from, now);
      this.#options.whisper(from, { kind: "connections", connections: this.#own() });
    } else if (this.#asked.includes(from)) {
      this.#said.set(from, { connections: content.connections, atMs: now });
      this.#options.onChanged();
    }
  }

  /** This device first, then those who were asked; empty while nobody looks. */
  facts(): readonly DeviceConnections[] {
    const now = this.#options.clock.now();
    if (now >= this.#watchedAtMs + forgottenAfterMs) return [];
    const others = this.#asked.map((replica): DeviceConnections => {
      const said = this.#said.get(replica);
      const isFresh = said !== undefined && now < said.atMs + forgottenAfterMs;
      return { replica, connections: isFresh ? said.connections : undefined };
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
 * Neighbours first, then those whose ids follow one's own: everybody asks others, and the same ones as long
 * as they are here.
 */
export function whomToAsk(
  self: ReplicaId,
  present: readonly ReplicaId[],
  direct: ReadonlySet<ReplicaId>,
): readonly ReplicaId[] {
  const rankOf = (replica: ReplicaId): number =>
    (direct.has(replica) ? 0 : 2) + (replica > self ? 0 : 1);
  const byId = (a: ReplicaId, b: ReplicaId): number => (a < b ? -1 : 1);
  return present.toSorted((a, b) => rankOf(a) - rankOf(b) || byId(a, b)).slice(0, askedMax);
}
