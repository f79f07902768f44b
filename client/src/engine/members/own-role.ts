/** Derives the user's own role and sync status in a space. */
import { numberOfRole } from "@skein/shared/crypto/access-keys.ts";
import { derived, type Observable } from "../../platform/observable.ts";
import type { Role } from "../api/members.ts";
import type { SpaceCore } from "../core/space-core.ts";

export function ownRole(core: SpaceCore): Observable<Role> {
  return derived([core.membership, core.record], ({ members }, { seeds, removed }) => {
    if (removed !== undefined) return "reader";
    const role = members.get(core.me)?.role ?? seeds.role;
    // Use the lower of the assigned role and the role of the held keys (`seeds`), because the keys
    // for a new role arrive a little later.
    return numberOfRole[role] < numberOfRole[seeds.role] ? role : seeds.role;
  });
}

/** True for a user who has joined and has received nothing from other devices yet. */
export function waitingForFirst(core: SpaceCore): Observable<boolean> {
  return derived(
    [core.record, core.vector],
    ({ admission }, vector) =>
      admission.kind === "joiner" && [...vector.keys()].every((each) => each === core.replica),
  );
}
