/** The facts of the membership record by kind, who wrote them, and what their authors had seen. */
import { compareIds, compareStamps, type Delivered, keyOfId, type Stamp } from "../crdt/crdt.ts";
import type { MemberId, ReplicaId } from "../id/id.ts";
import type { MembershipClaim, MembershipFact } from "./membership-fact.ts";
import type { MemberReplica } from "./membership.ts";

export type FactOf<Kind extends MembershipClaim["kind"]> = Delivered<
  Extract<MembershipClaim, { kind: Kind }>
> &
  Pick<MembershipFact, "entry">;

export type SortedFacts = { readonly [Kind in MembershipClaim["kind"]]: FactOf<Kind>[] };

/** By kind and in the order of stamps, so that nothing that follows depends on the order of arrival. */
export function sortFacts(facts: Iterable<MembershipFact>): SortedFacts {
  return byKind(inTime(facts).sort(compareStamps));
}

export const filterFacts = (
  sorted: SortedFacts,
  keeps: (fact: MembershipFact) => boolean,
): SortedFacts =>
  byKind(Object.values<MembershipFact[]>(sorted).flatMap((facts) => facts.filter(keeps)));

function byKind(facts: readonly MembershipFact[]): SortedFacts {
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
    witnessed: [],
    deviceRevoked: [],
    ranked: [],
    chartered: [],
    policy: [],
  };
  for (const fact of facts) {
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

/**
 * An introduction says whose log it stands in; a log has one.
 * @param isWitnessed decides where its author has signed several. The greater result wins.
 */
export function introductionsOf(
  introduced: readonly FactOf<"introduced">[],
  isWitnessed: (fact: FactOf<"introduced">) => boolean | number,
): Introductions {
  const introductions = new Map<ReplicaId, FactOf<"introduced">>();
  for (const fact of introduced) {
    // It may stand in a branch of its log, if that forked at its first entry.
    const { replica } = fact.op.introduction;
    const known = introductions.get(replica);
    const isBetter = known && (isOfRegister(known) || isWitnessed(fact) > isWitnessed(known));
    if (isBetter !== false) introductions.set(replica, fact);
  }
  return introductions;
}

export const memberReplica = ({ op, ...since }: FactOf<"introduced">): MemberReplica => {
  const { replica, deviceId, device } = op.introduction;
  return { replica, device: deviceId, deviceKeys: device, since };
};

/** Said by somebody who may only read, for want of a log. */
export const isOfRegister = ({ id }: Stamp): boolean => id.seq === 0;

/** An entry in which somebody said who they are, or did what takes a right. */
export interface ActEntry {
  readonly replica: ReplicaId;
  readonly seq: number;
  /** By which a *witness* names it. */
  readonly entry: string;
  /** The targets of its `remove` operations, if it has any. */
  readonly removes?: readonly MemberId[];
}

const witnessedKinds = [
  "introduced",
  "invited",
  "revoked",
  "removed",
  "appointed",
  "named",
  "closed",
  "deviceRevoked",
  "policy",
] as const;

const witnessedFactsOf = (sorted: SortedFacts): readonly MembershipFact[] =>
  witnessedKinds.flatMap((kind): readonly MembershipFact[] => sorted[kind]);

/** Each once. */
export function actEntriesOf(sorted: SortedFacts): readonly ActEntry[] {
  const entries = witnessedFactsOf(sorted).flatMap(({ id: { replica, seq }, entry }) =>
    entry === undefined ? [] : [{ replica, seq, entry }],
  );
  const removals = Map.groupBy(sorted.removed, ({ id }) => keyOf(id));
  return [...new Map(entries.map((each) => [keyOf(each), each]))].map(([key, each]) => {
    const removes = removals.get(key)?.map(({ op }) => op.member);
    return removes === undefined ? each : { ...each, removes };
  });
}

export interface Authorship {
  /** Whose key signs that log: it may be a branch. */
  readonly signerOf: (log: ReplicaId) => ReplicaId;
  readonly authorOf: (log: ReplicaId) => MemberId | undefined;
}

/**
 * What each entry's author had seen of other logs, as the entry itself says.
 *
 * A log and a seq do not say which entry that was: its author can sign another one for the same place at any time,
 * and so decide which of the two keeps the log's id (log/branch.ts). So a seq goes for all branches, and a word about
 * somebody *witnesses* their acts by hash: what they put into their past afterwards is known to nobody.
 */
export class Sights {
  /** By entry, and by signer. */
  readonly #seen = new Map<string, Map<ReplicaId, number>>();
  /** By entry and member. */
  readonly #witnessed = new Map<string, ReadonlySet<string | undefined>>();
  /** Entries of the facts that are witnessed, by the ids of these. */
  readonly #entries: ReadonlyMap<string, string | undefined>;
  readonly #authorship: Authorship;

  constructor(sorted: SortedFacts, authorship: Authorship) {
    this.#authorship = authorship;
    const inLogs = witnessedFactsOf(sorted).filter((fact) => !isOfRegister(fact));
    this.#entries = new Map(inLogs.map(({ id, entry }) => [keyOfId(id), entry]));
    for (const { id, op } of [...sorted.removed, ...sorted.seen]) {
      const key = keyOf(id);
      const known = this.#seen.get(key) ?? new Map<ReplicaId, number>();
      this.#seen.set(key, known);
      for (const { replica, seq } of op.logs) {
        const signer = authorship.signerOf(replica);
        known.set(signer, Math.max(seq, known.get(signer) ?? 0));
      }
    }
    for (const { id, op } of sorted.witnessed) {
      this.#witnessed.set(`${keyOf(id)} ${op.member}`, new Set(op.entries));
    }
  }

  /**
   * Whether the author of `later` had seen `earlier`. They say so, and write a later time than all that they have
   * seen: so nobody claims to have seen what is yet to come, or dates back what they do about it.
   */
  knows(later: Stamp, earlier: Stamp): boolean {
    if (later.id.replica === earlier.id.replica) return compareIds(earlier.id, later.id) < 0;
    return (
      earlier.lamport < later.lamport &&
      this.#names(later, earlier) &&
      !this.#leavesOut(later, earlier)
    );
  }

  /** Whether `later` had seen that log so far, and something else there. */
  disowns(later: Stamp, earlier: Stamp): boolean {
    return this.#names(later, earlier) && this.#leavesOut(later, earlier);
  }

  #names({ id }: Stamp, { id: other }: Stamp): boolean {
    const signer = this.#authorship.signerOf(other.replica);
    return (this.#seen.get(keyOf(id))?.get(signer) ?? 0) >= other.seq;
  }

  #leavesOut({ id }: Stamp, { id: other }: Stamp): boolean {
    const witnessed = this.#witnessed.get(
      `${keyOf(id)} ${this.#authorship.authorOf(other.replica)}`,
    );
    if (witnessed === undefined) return false;
    const key = keyOfId(other);
    return this.#entries.has(key) && !witnessed.has(this.#entries.get(key));
  }
}

/** Whether one of these words about its member witnesses an introduction. */
export function witnessedBy(
  sorted: SortedFacts,
  words: readonly Stamp[],
): (fact: FactOf<"introduced">) => boolean {
  const lists = witnessLists(sorted, words);
  return (fact) => lists(fact.op.introduction.memberId, fact);
}

/** Whether one of these rulings lists the fact's entry as that member's. */
export function witnessLists(
  { witnessed }: SortedFacts,
  words: readonly Stamp[],
): (member: MemberId | undefined, fact: MembershipFact) => boolean {
  const places = new Set(words.map(({ id }) => keyOf(id)));
  const known = new Set(
    witnessed.flatMap(({ id, op }) =>
      places.has(keyOf(id)) ? op.entries.map((entry) => `${op.member} ${entry}`) : [],
    ),
  );
  return (member, { entry }) => known.has(`${member} ${entry}`);
}

const keyOf = ({ replica, seq }: Omit<Stamp["id"], "index">): string => `${replica}:${seq}`;
