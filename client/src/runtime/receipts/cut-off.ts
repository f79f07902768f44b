/** What somebody wrote who had been made a reader and did not know it yet (docs/protocol.md, What counts of a log). */
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../core/space-core.ts";

/**
 * Whether an own entry lies beyond the cut, so that others keep it and do not apply it. Follows from the space's
 * `record`, `membership` and `registersVersion`. Who was removed hears nothing more, and cannot know.
 */
export function isCutOff(
  core: Pick<SpaceCore, "mayOnlyRead" | "membership" | "ledger">,
  { replica: log, seq }: { readonly replica: ReplicaId; readonly seq: number },
): boolean {
  if (!core.mayOnlyRead) return false;
  const { reach, members } = core.membership.get();
  if (seq <= (reach.get(log) ?? Infinity)) return false;
  // Who may write and has applied it all the same is about to make it count for everybody.
  return ![...members.values()].some(
    ({ role, hasLeft, replicas }) =>
      role !== "reader" &&
      !hasLeft &&
      replicas.some(({ replica }) => core.ledger.deliveredTo(replica, log) >= seq),
  );
}
