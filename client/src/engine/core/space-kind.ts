/**
 * Determines the kind of a space from its stored record and its genesis, the log operation that
 * created it. A "guest copy" is a space that shares one note through a guest link.
 */
import type { KindOfSpace } from "../api/space-kind.ts";
import type { SpaceCore } from "./space-core.ts";

/** The name stored in the genesis of a user's private notes space. */
// Untranslated: a stored marker.
export const onlyMeName = "Only me";

/**
 * Stands in for a guest copy's name in its genesis and in its host's list of spaces. Neither can be
 * erased, so they must not have the note's title.
 */
// Untranslated: stored as a name.
export const guestCopyName = "Guest link";

/** Can change when the membership is first read: until then, a guest's copy counts as a workspace. */
export function kindOf(core: SpaceCore): KindOfSpace {
  const { kind, within } = core.record.get();
  switch (kind) {
    case "personal":
      return "personal";
    case "private":
      return "conversation";
    case "direct":
      return isOnlyMe(core) ? "private notes" : "conversation";
    case "shared":
      // Invites lead to no other space whose genesis has the kind `private`.
      return within !== undefined || core.membership.get().founding?.spaceKind === "private"
        ? "guest copy"
        : "workspace";
  }
}

/** Whether it is a guest copy that this user created. */
export const hostsGuests = (core: SpaceCore): boolean =>
  core.record.get().within !== undefined && kindOf(core) === "guest copy";

/** A guest copy is named in its record (audiences/guest-name.ts). */
export function currentName(core: SpaceCore): string {
  const { name } = core.record.get();
  return kindOf(core) === "guest copy" ? name : (core.membership.get().spaceName ?? name);
}

/** The name alone proves nothing, because any member can hand over a conversation with that name. */
function isOnlyMe(core: SpaceCore): boolean {
  const { name, admission } = core.record.get();
  if (name !== onlyMeName) return false;
  const { founding, members } = core.membership.get();
  return founding === undefined
    ? admission.kind === "founder" && admission.others === undefined
    : founding.founder === core.me && members.size === 1;
}
