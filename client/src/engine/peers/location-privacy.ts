/** Decides whether presence, typing and cursors may reveal the document that the user has open. */
import type { SpaceCore } from "../core/space-core.ts";

/**
 * Every member can decrypt an ephemeral message, whoever it is addressed to. The only way to keep
 * the location from a blocked member is therefore to send it to nobody in that space.
 */
export function sharesLocation({ device: { privacy }, membership }: SpaceCore): boolean {
  const { founding, members } = membership.get();
  const mayHaveKeys = [...privacy.blocks.get().keys()].some((id) => {
    const member = members.get(id);
    if (member === undefined) return founding === undefined;
    // A member who left by choice still has the keys.
    return !member.hasLeft || member.removedBy === undefined;
  });
  return privacy.showsLocation && !mayHaveKeys;
}
