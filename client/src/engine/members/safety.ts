/**
 * Protects against impersonation: records which members the user has verified, and finds members
 * who use an earlier member's name (docs/protocol.md sections 4.2 and 9.1).
 */
import type { MemberId } from "@skein/shared/id/id.ts";
import type { Member } from "@skein/shared/space/membership.ts";
import { memberListNumber, safetyNumber } from "@skein/shared/space/safety-number.ts";
import { folded, type MemberRow } from "../api/members.ts";
import { derived, type Observable } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";

export const verifiedValue = "1";

/**
 * A member's id is derived from their keys, so the verification does not apply to anyone with other
 * keys.
 */
export const verifiedKey = (member: MemberId): string => `verified/${member}`;

export const isVerified = (
  settings: ReadonlyMap<string, string> | undefined,
  member: MemberId,
): boolean => settings?.get(verifiedKey(member)) === verifiedValue;

/**
 * Maps each member who shares a name to that name's original holder. A member who joined under the
 * name takes precedence over one who adopted it later. Otherwise the one who joined first does.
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
/** Cached, because every conversation needs it and a space may have a thousand members. */
const namesakesBySpace = new WeakMap<SpaceCore, Observable<Namesakes>>();

/**
 * For a conversation, this compares all members of its parent space, because the impersonated
 * member is rarely in the conversation.
 */
export function namesakesIn(core: SpaceCore): Namesakes {
  const space = core.outer?.() ?? core;
  const known =
    namesakesBySpace.get(space) ??
    derived([space.membership, space.registersVersion], ({ members }): Namesakes => {
      const people = [...members.values()].filter(({ id }) => space.personOf(id) === id);
      const alike = namesakes(people, (id) => space.nameOf(id));
      return new Map([...alike].map(([id, { hasLeft }]) => [id, hasLeft ? "gone" : "here"]));
    });
  namesakesBySpace.set(space, known);
  return known.get();
}

/**
 * Returns undefined if the member's keys are not known yet.
 * @param member undefined for the number of the whole member list.
 */
export function safetyNumberOf(core: SpaceCore, member: MemberId | undefined): string | undefined {
  const { suite } = core.device;
  const { members } = core.membership.get();
  if (member === undefined) {
    const here = [...members.values()].filter(({ hasLeft }) => !hasLeft);
    return memberListNumber(suite, core.tag, here);
  }
  const [mine, theirs] = [members.get(core.me)?.keys, members.get(member)?.keys];
  return mine && theirs && safetyNumber(suite, mine, theirs);
}
