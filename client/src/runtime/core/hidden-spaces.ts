/** Recognizes the spaces that hold only notes (docs/design/audiences.md). */
import type { SpaceCore } from "./space-core.ts";

/** In the genesis of a user's private notes. */
export const onlyMeName = "Only me";

/** The name alone proves nothing, because any member can hand over a conversation with that name. */
export function isOnlyMe(core: SpaceCore): boolean {
  const { kind, name, admission } = core.record.get();
  if (kind !== "direct" || name !== onlyMeName) return false;
  const { founding, members } = core.membership.get();
  return founding === undefined
    ? admission.kind === "founder" && admission.others === undefined
    : founding.founder === core.me && members.size === 1;
}

/** Invites lead to no other space whose genesis has this kind. */
export const isGuestSpace = ({ record, membership }: SpaceCore): boolean =>
  record.get().kind === "shared" && membership.get().founding?.spaceKind === "private";

/** Whether this user created the space to share a note with guests. */
export function hostsGuests(core: SpaceCore): boolean {
  const { kind, within } = core.record.get();
  return kind === "shared" && within !== undefined;
}
