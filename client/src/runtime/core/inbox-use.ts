/** Which spaces address receipts to authors instead of broadcasting them. */
import type { SpaceCore } from "./space-core.ts";

/** Among so few devices a broadcast costs about the same. */
const broadcastDevicesMax = 3;

/** Not conversations: an idle one notices new read marks only through its digest. */
export function mayUseInboxes({ record }: SpaceCore): boolean {
  const { kind, within } = record.get();
  return kind !== "personal" && within === undefined;
}

export const usesInboxes = (core: SpaceCore): boolean =>
  mayUseInboxes(core) && core.membership.get().memberByReplica.size > broadcastDevicesMax;
