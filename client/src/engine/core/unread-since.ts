/** Finds the position before which a member's messages do not count as unread. */
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type { SpaceCore } from "./space-core.ts";

/** It is where the user joined. Restoring their access does not move it. Undefined for a non-member. */
export function unreadSince({ membership, me }: SpaceCore): Stamp | undefined {
  const { members, events } = membership.get();
  const own = events.filter(({ member, kind }) => member === me && kind !== "given role");
  const entry = own.findLast(
    ({ kind }, at) => kind !== "removed" && !(kind === "let in" && own[at - 1]?.kind === "removed"),
  );
  const wasRestored = own.at(-1)?.kind === "let in" && entry !== undefined;
  return wasRestored ? entry : members.get(me)?.since;
}
