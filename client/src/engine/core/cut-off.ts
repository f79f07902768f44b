/**
 * Detects entries that the user wrote after being removed or made a reader, before learning of it
 * (docs/protocol.md, What counts of a log).
 */
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "./space-core.ts";

type Position = { readonly replica: ReplicaId; readonly seq: number };

/** `isBeyondCut` for a user who is now a reader. Also depends on the space's `record`. */
export const isCutOff = (
  core: Pick<SpaceCore, "mayOnlyRead" | "membership" | "ledger">,
  entry: Position,
): boolean => core.mayOnlyRead && isBeyondCut(core, entry);

/**
 * Whether one of the user's entries lies beyond the cut (the last log position that the removal or
 * demotion accepts), so that others store it but do not apply it. Depends on the space's
 * `membership` and `registersVersion`. False on a device that lost access before the cut arrived.
 */
export function isBeyondCut(
  core: Pick<SpaceCore, "membership" | "ledger">,
  { replica: log, seq }: Position,
): boolean {
  const { reach, members } = core.membership.get();
  if (seq <= (reach.get(log) ?? Infinity)) return false;
  // A writer who has applied it anyway is about to make it valid for everyone.
  return ![...members.values()].some(
    ({ role, hasLeft, replicas }) =>
      role !== "reader" &&
      !hasLeft &&
      replicas.some(({ replica }) => core.ledger.deliveredTo(replica, log) >= seq),
  );
}
