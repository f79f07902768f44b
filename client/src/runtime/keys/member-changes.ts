/** Admits and removes members and changes their roles, loading key rotation on demand. */
import type { MemberId } from "@skein/shared/id/id.ts";
import type { Role } from "../api/members.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** Whoever has just become an owner is given them in a moment. */
const noKeys = (): Error => new Error("this device has no owner's keys yet");

export async function removeMember(core: SpaceCore, member: MemberId): Promise<void> {
  const { changeMember } = await import("./key-change.ts");
  if (!(await changeMember(core, { kind: "remove", member, cut: [] }))) throw noKeys();
}

export async function setRole(core: SpaceCore, member: MemberId, role: Role): Promise<void> {
  const { changeMember } = await import("./key-change.ts");
  if (!(await changeMember(core, { kind: "role", member, role }))) throw noKeys();
}

export async function admit(core: SpaceCore, members: readonly MemberId[]): Promise<void> {
  await core.ready;
  for (const member of members) {
    // Devices that still hold the conversation need the keys that were made without them.
    const isReturning = core.membership.get().members.get(member)?.hasLeft === true;
    await (isReturning
      ? setRole(core, member, "owner")
      : core.appendMembership({ kind: "role", member, role: "owner" }));
  }
}
