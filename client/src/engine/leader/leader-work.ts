/** Reports the sync work that remains in a space that this tab leads. */
import { inboxPrefixOf } from "@skein/shared/log/addressed.ts";
import type { Replica } from "@skein/shared/replica.ts";
import { namesWhere, type ReplicaReport, type WorkReport } from "../core/pending-work.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { EngineServices } from "./engine-services.ts";

/** Data that cannot be sent, for lack of a connection or of write keys, is not pending. */
export function leaderWork({ core, replica, registerStore, effects }: EngineServices): WorkReport {
  const sessions = [...replica.exchange.sessions];
  const hasRelay = sessions.some(({ withRelay }) => withRelay);
  const [head, { storedTo }] = [core.head.get(), core.sent.get()];
  const sendableTo = core.mayWrite ? head : Math.min(head, storedTo);
  const behind = sendableTo === head ? sessions.filter(({ equal }) => !equal) : [];
  return {
    pending: namesWhere({
      "applying entries": !replica.isAtRest,
      "handling sync events": effects.pending > 0,
      "writing registers": registerStore.isWriting,
      "exchanging entries": behind.some(({ withRelay }) => withRelay),
      "exchanging entries with a peer": behind.some(({ withRelay }) => !withRelay),
      "awaiting acknowledgement": hasRelay && storedTo < sendableTo,
      "uploading files": hasRelay && core.mayWrite && core.outgoing.get().size > 0,
    }),
    replicas: hasRelay ? [versionsOf(core, replica, sendableTo)] : [],
  };
}

function versionsOf(
  core: SpaceCore,
  { exchange: { holdings }, inbox: { filter } }: Replica,
  sendableTo: number,
): ReplicaReport {
  const written: Record<string, number> = { [core.log]: sendableTo };
  const held: Record<string, number> = {};
  for (const [log, { to }] of holdings.logs) held[log] = to;
  for (const { replica, name, number } of holdings.registers) {
    held[`${replica}/${name}`] = number;
    if (replica === core.replica) written[`${replica}/${name}`] = number;
  }
  const addressed: Record<string, number> = {};
  for (const { replica, name, number } of holdings.addressed) {
    held[`${replica}/${name}`] = number;
    if (replica === core.replica) addressed[`${replica}/${name}`] = number;
  }
  const inbox = filter === undefined ? [] : [inboxPrefixOf(filter.name), ...filter.senders];
  return {
    room: `${core.tag} ${core.record.get().relays.join()}`,
    written,
    held,
    addressed,
    inbox,
  };
}
