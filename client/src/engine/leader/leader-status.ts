/** Derives a space's sync status, which every tab displays, from the leader tab's services. */
import { limits } from "@skein/shared/protocol/limits.ts";
import { tooManyLogs } from "@skein/shared/sync/exchange.ts";
import type { Replica } from "@skein/shared/replica.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { Network } from "../api/sync.ts";
import type { PeerFacts, SpaceStatus } from "../core/status.ts";
import type { EngineServices } from "./engine-services.ts";

const logsWarningShare = 0.8;
/**
 * Replicas that the relay refused because the space has too many logs. The network state shows this
 * only between connection attempts.
 */
const refusedReplicas = new WeakSet<Replica>();

export function hasAllOf(space: EngineServices, session: Session): boolean {
  return (
    session.isFollowing &&
    session.missing + space.progress.backlog().missing === 0 &&
    space.replica.isAtRest &&
    space.broadcast.pending === 0
  );
}

export function isIdle(space: EngineServices): boolean {
  const { missing, unknownDevices } = space.progress.backlog();
  const { forks, holes } = space.damage.facts;
  return (
    space.replica.isAtRest &&
    space.broadcast.pending + missing + unknownDevices + holes.length === 0 &&
    forks.every(({ healed }) => healed) &&
    space.snapshots.facts.phase === "settled" &&
    space.snapshots.facts.coming === 0 &&
    Math.min(space.registerStore.wakeAtMs(), space.keys.wakeAtMs()) === Infinity
  );
}

export function statusOf(space: EngineServices, network: Network, peers: PeerFacts): SpaceStatus {
  const sessions = [...space.replica.exchange.sessions];
  const { missing, unknownDevices } = space.progress.backlog();
  const logsUsed = logsUsedIn(space, network);
  const status: SpaceStatus = {
    network,
    ...(logsUsed >= logsWarningShare * limits.logsMax && { logsUsed }),
    sent: space.core.sent.get(),
    missing: Math.max(0, ...sessions.map((session) => session.missing)) + missing,
    equal:
      missing === 0 &&
      !space.progress.isIdentifyingAuthors &&
      sessions.some((session) => session.equal),
    equalsRelay: sessions.some((session) => session.withRelay && session.equal),
    ...(space.core.mayOnlyRead && { hasAll: sessions.some((each) => hasAllOf(space, each)) }),
    unknownDevices,
    ...space.damage.facts,
    ownLog: space.replica.ownLog,
    scope: space.replica.scopeFacts,
    snapshots: space.snapshots.facts,
    presence: space.presence.facts(),
    ignored: space.presence.ignored,
    peers,
    transfers: new Map(),
    connections: space.connections.facts(),
    comparison: undefined,
  };
  for (const feature of space.features) Object.assign(status, feature.status?.());
  return status;
}

/**
 * A device beyond the limit is refused before it has all the logs, so its own count would be too
 * low.
 */
function logsUsedIn({ core, replica, features }: EngineServices, network: Network): number {
  if (network.kind === "waiting" && network.reason.endsWith(tooManyLogs))
    refusedReplicas.add(replica);
  else if (network.kind === "connected" && core.sent.get().storedTo >= core.head.get())
    refusedReplicas.delete(replica);
  if (refusedReplicas.has(replica)) return limits.logsMax;
  const { size } = replica.exchange.holdings.logs;
  return features.reduce((used, each) => used - (each.uncountedLogs?.() ?? 0), size);
}
