/** The facts of the membership record by kind, who wrote them, and what their authors had seen. */
import { compareIds, compareStamps, type Delivered, type Stamp } from "../crdt/crdt.ts";
import type { ReplicaId } from "../id/id.ts";
import type { MembershipClaim, MembershipFact } from "./membership-fact.ts";

export type FactOf<Kind extends MembershipClaim["kind"]> = Delivered<
  Extract<MembershipClaim, { kind: Kind }>
>;

export type SortedFacts = { readonly [Kind in MembershipClaim["kind"]]: FactOf<Kind>[] };

/** By kind and in the order of stamps, so that nothing that follows depends on the order of arrival. */
export function sortFacts(facts: Iterable<MembershipFact>): SortedFacts {
  const sorted: SortedFacts = {
    introduced: [],
    founded: [],
    invited: [],
    revoked: [],
    joined: [],
    removed: [],
    appointed: [],
    named: [],
    seen: [],
    closed: [],
  };
  for (const fact of inTime(facts).sort(compareStamps)) {
    // Each list holds the kind that it is called after.
    const list: MembershipFact[] = sorted[fact.op.kind];
    list.push(fact);
  }
  return sorted;
}

/**
 * In a log time goes on: who dates something back has written it after their last word all the same. A register stands
 * at no place in it: who was made a reader writes one after all that they did.
 */
function inTime(facts: Iterable<MembershipFact>): MembershipFact[] {
  const inLogs = [...facts].sort((a, b) => compareIds(a.id, b.id));
  let before: Stamp | undefined;
  return inLogs.map((fact) => {
    const [last, { replica, seq }] = [before, fact.id];
    const isSameLog = last?.id.replica === replica && !isOfRegister(last);
    const lamportMin = isSameLog ? last.lamport + Number(seq > last.id.seq) : 0;
    const dated = fact.lamport >= lamportMin ? fact : { ...fact, lamport: lamportMin };
    before = dated;
    return dated;
  });
}

export type Introductions = ReadonlyMap<ReplicaId, FactOf<"introduced">>;

/** An introduction says whose log it stands in; a log has one. */
export function introductionsOf(introduced: readonly FactOf<"introduced">[]): Introductions {
  const introductions = new Map<ReplicaId, FactOf<"introduced">>();
  for (const fact of introduced) {
    // It may stand in a branch of its log, if that forked at its first entry.
    const { replica } = fact.op.introduction;
    const known = introductions.get(replica);
    if (known === undefined || isOfRegister(known)) introductions.set(replica, fact);
  }
  return introductions;
}

/** Said by somebody who may only read, for want of a log. */
export const isOfRegister = ({ id }: Stamp): boolean => id.seq === 0;

/** How far each entry's author had seen other logs, as the entry itself says. */
export class Sights {
  readonly #byEntry = new Map<string, Map<ReplicaId, number>>();

  constructor({ removed, seen }: SortedFacts) {
    for (const { id, op } of [...removed, ...seen]) {
      const key = keyOf(id);
      const known = this.#byEntry.get(key) ?? new Map<ReplicaId, number>();
      this.#byEntry.set(key, known);
      for (const { replica, seq } of op.logs) {
        known.set(replica, Math.max(seq, known.get(replica) ?? 0));
      }
    }
  }

  /**
   * Whether the author of `later` had seen `earlier`. They say so, and write a later time than all that they have
   * seen: so nobody claims to have seen what is yet to come, or dates back what they do about it.
   */
  knows(later: Stamp, earlier: Stamp): boolean {
    if (later.id.replica === earlier.id.replica) return compareIds(earlier.id, later.id) < 0;
    return earlier.lamport < later.lamport && this.#names(later, earlier);
  }

  #names({ id }: Stamp, other: Stamp): boolean {
    const to = this.#byEntry.get(keyOf(id))?.get(other.id.replica) ?? 0;
    return to >= other.id.seq;
  }
}

const keyOf = ({ replica, seq }: Stamp["id"]): string => `${replica}:${seq}`;
