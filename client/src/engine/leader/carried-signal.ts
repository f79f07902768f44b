/**
 * Delivers a WebRTC signal that arrived through a parent space to the conversation it is meant for.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { parseEphemeral } from "@skein/shared/protocol/ephemeral-intake.ts";
import { decodeHandCode } from "@skein/shared/sync/hand-code.ts";
import type { LeaderTab } from "./leader-tab.ts";

export function deliverCarriedSignal(
  { spaces, engine }: LeaderTab,
  outer: SpaceTag,
  from: ReplicaId,
  bytes: Uint8Array,
): void {
  const code = decodeHandCode(bytes);
  if (typeof code === "string") return;
  const ephemeral = parseEphemeral(code.ephemeral);
  if (isMalformed(ephemeral)) return;
  // Load the conversation if it is not loaded. It misses this signal, but the sender repeats it.
  engine.held.idle?.wake(ephemeral.space);
  const conversation = spaces.get(ephemeral.space);
  if (conversation?.core.record.get().within === outer)
    conversation.services.carried.hear(from, code);
}
