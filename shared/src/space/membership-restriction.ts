/** Builds the operation that restricts inviting to owners, or lifts the restriction. */
import { listedMax, type MembershipOperation } from "./membership-operation.ts";
import type { Membership } from "./membership.ts";

/** A restriction lists who has joined so far. Throws a `RangeError` if they do not fit into one entry. */
export function policyFor(
  { events, invites, actEntries, ranks }: Membership,
  ownersOnly: boolean,
): MembershipOperation {
  const joins = events.flatMap((event) =>
    ownersOnly && event.kind === "joined" && event.by !== ranks?.primary ? event : [],
  );
  const used = new Set(joins.map(({ invite }) => invite));
  const places = new Set(
    invites.flatMap(({ invite, id }) => (used.has(invite) ? `${id.replica}:${id.seq}` : [])),
  );
  const entries = actEntries.flatMap(({ replica, seq, entry }) =>
    places.has(`${replica}:${seq}`) ? entry : [],
  );
  const members = [...new Set(joins.map(({ member }) => member))];
  if (entries.length + members.length > listedMax) {
    throw new RangeError("Too many people have joined this space to restrict inviting.");
  }
  return { kind: "policy", ownersOnly, members, entries };
}
