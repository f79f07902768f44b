/**
 * Whether a person knows that a member is who they seem to be: numbers to compare, what was compared, and who
 * is called like somebody who was here before them (docs/protocol.md sections 4.2 and 9.1).
 */
import type { MemberId } from "@skein/shared/id/id.ts";
import type { Member } from "@skein/shared/space/membership.ts";
import type { MemberRow } from "../api/members.ts";
import { derived, type Observable } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** @public */
export { toldApart } from "../api/members.ts";

export const verifiedValue = "1";

/** A member's id follows from their keys, so this says nothing of who comes with others. */
export const verifiedKey = (member: MemberId): string => `verified/${member}`;

export const isVerified = (
  settings: ReadonlyMap<string, string> | undefined,
  member: MemberId,
): boolean => settings?.get(verifiedKey(member)) === verifiedValue;

/**
 * Of each member who is called like another one: that other one. Who was called so when they came in was it
 * before who has taken the name since; of equals who came first.
 */
export function namesakes(
  members: Iterable<Member>,
  nameOf: (member: MemberId) => string,
): ReadonlyMap<MemberId, Member> {
  const first = new Map<string, { readonly member: Member; readonly isOwn: boolean }>();
  const later = new Map<MemberId, Member>();
  for (const member of members) {
    const name = folded(nameOf(member.id));
    if (name === "") continue;
    const isOwn = folded(member.name) === name;
    const known = first.get(name);
    if (known === undefined || (isOwn && !known.isOwn)) {
      first.set(name, { member, isOwn });
      if (known !== undefined) later.set(known.member.id, member);
    } else later.set(member.id, known.member);
  }
  return later;
}

type Namesakes = ReadonlyMap<MemberId, MemberRow["namesake"]>;
/** Every conversation asks, and a space may have a thousand members. */
const namesakesBySpace = new WeakMap<SpaceCore, Observable<Namesakes>>();

/** In a conversation by all members of its space: whom somebody passes for is hardly there. */
export function namesakesIn(core: SpaceCore): Namesakes {
  const space = core.outer?.() ?? core;
  const known =
    namesakesBySpace.get(space) ??
    derived([space.membership, space.registersVersion], ({ members }): Namesakes => {
      const alike = namesakes(members.values(), (id) => space.nameOf(id));
      return new Map([...alike].map(([id, { hasLeft }]) => [id, hasLeft ? "gone" : "here"]));
    });
  namesakesBySpace.set(space, known);
  return known.get();
}

/** Names that look the same to somebody who does not look twice. */
const folded = (name: string): string => name.normalize("NFKC").trim().toLowerCase();
