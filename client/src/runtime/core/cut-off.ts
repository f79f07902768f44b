/**
 * Detects entries that the user wrote after being made a reader, before learning of it
 * (docs/protocol.md, What counts of a log).
 */
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { EngineCore } from "./engine-core.ts";

/**
 * Whether one of the user's entries lies beyond the cut (the last log position that the demotion
 * accepts), so that others store it but do not apply it. Depends on the space's `record`,
 * `membership` and `registersVersion`. A removed member receives nothing more, and cannot know.
 */
export function isCutOff(
  core: Pick<EngineCore, "mayOnlyRead" | "membership" | "ledger">,
  { replica: log, seq }: { readonly replica: ReplicaId; readonly seq: number },
): boolean {
  if (!core.mayOnlyRead) return false;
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
