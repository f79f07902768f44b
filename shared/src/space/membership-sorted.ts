/** Indexes verified membership operations ("facts"), and determines what each author had seen. */
import { compareIds, compareStamps, type Delivered, keyOfId, type Stamp } from "../crdt/crdt.ts";
import type { MemberId, ReplicaId } from "../id/id.ts";
import type { MembershipClaim, MembershipFact } from "./membership-fact.ts";
import type { MemberReplica } from "./membership.ts";

export type FactOf<Kind extends MembershipClaim["kind"]> = Delivered<
  Extract<MembershipClaim, { kind: Kind }>
> &
  Pick<MembershipFact, "entry">;

export type SortedFacts = { readonly [Kind in MembershipClaim["kind"]]: FactOf<Kind>[] };

/** Groups facts by kind and sorts them by stamp, so that arrival order cannot matter. */
export function sortFacts(facts: Iterable<MembershipFact>): SortedFacts {
  return byKind(withMonotonicTimes(facts).sort(compareStamps));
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
    // Each list contains only the kind that it is named after.
    const list: MembershipFact[] = sorted[fact.op.kind];
    list.push(fact);
  }
  return sorted;
}

/**
 * Makes Lamport times increase within each log, which defeats backdating. Registers, which readers
 * use instead of a log, have no position and are exempt: a demoted member writes one last.
 */
function withMonotonicTimes(facts: Iterable<MembershipFact>): MembershipFact[] {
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
 * Chooses each log's introduction, which identifies its member.
 * @param isWitnessed ranks several introductions of one log. The greater result wins.
 */
export function introductionsOf(
  introduced: readonly FactOf<"introduced">[],
  isWitnessed: (fact: FactOf<"introduced">) => boolean | number,
): Introductions {
  const introductions = new Map<ReplicaId, FactOf<"introduced">>();
  for (const fact of introduced) {
    // The introduction may be in a branch, if the log forked at its first entry.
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

/** Whether the fact comes from a read-only member's register instead of a log. */
export const isOfRegister = ({ id }: Stamp): boolean => id.seq === 0;

/** An entry with an introduction or an operation that requires a role. */
export interface ActEntry {
  readonly replica: ReplicaId;
  readonly seq: number;
  /** The entry's hash prefix, as a *witness* lists it. */
  readonly entry: string;
  /** The targets of its `remove` operations, if it has any. */
  readonly removes?: readonly MemberId[];
  /** In a conversation: the hash of the parent space's removal that caused this one. */
  readonly cause?: string | undefined;
}

/** A `witness` for this id lists the `cause` of the removal in its entry. */
export const causeMark = "f".repeat(32) as MemberId;

export const actEntryOf = (
  { actEntries }: { readonly actEntries: readonly ActEntry[] },
  { id }: Stamp,
): ActEntry | undefined =>
  actEntries.find(({ replica, seq }) => replica === id.replica && seq === id.seq);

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

/** Lists each such entry once. */
export function actEntriesOf(sorted: SortedFacts): readonly ActEntry[] {
  const entries = witnessedFactsOf(sorted).flatMap(({ id: { replica, seq }, entry }) =>
    entry === undefined ? [] : [{ replica, seq, entry }],
  );
  const removals = Map.groupBy(sorted.removed, ({ id }) => keyOf(id));
  const causes = new Map(
    sorted.witnessed.flatMap(({ id, op }) =>
      op.member === causeMark ? [[keyOf(id), op.entries[0]]] : [],
    ),
  );
  return [...new Map(entries.map((each) => [keyOf(each), each]))].map(([key, each]) => {
    const removes = removals.get(key)?.map(({ op }) => op.member);
    return removes === undefined ? each : { ...each, removes, cause: causes.get(key) };
  });
}

export interface Authorship {
  /** The replica that signs a log, which may be a branch. */
  readonly signerOf: (log: ReplicaId) => ReplicaId;
  readonly authorOf: (log: ReplicaId) => MemberId | undefined;
}

/**
 * Determines what each entry's author had seen of other logs, according to that entry.
 *
 * A log and a sequence number do not identify an entry. Its author can sign another for the same
 * position (a fork), and choose which one keeps the log's id. So a sequence number applies to all
 * branches, and a ruling (a removal or role change) also *witnesses* its target's entries by hash.
 * Entries that the target inserts into their past later count as unseen.
 */
export class Sights {
  /** The seen positions, by entry and then by signer. */
  readonly #seen = new Map<string, Map<ReplicaId, number>>();
  /** The witnessed hashes, by entry and member. */
  readonly #witnessed = new Map<string, ReadonlySet<string | undefined>>();
  /** The entry hash of each fact that can be witnessed, by the fact's id. */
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
   * Whether the author of `later` had seen `earlier`. The entry must list it and have a greater
   * Lamport time. So an author can neither claim to have seen future entries nor backdate a
   * response.
   */
  knows(later: Stamp, earlier: Stamp): boolean {
    if (later.id.replica === earlier.id.replica) return compareIds(earlier.id, later.id) < 0;
    return (
      earlier.lamport < later.lamport &&
      this.#names(later, earlier) &&
      !this.#witnessOmits(later, earlier)
    );
  }

  /** Whether `later` had seen that position of the log, but with a different entry. */
  disowns(later: Stamp, earlier: Stamp): boolean {
    return this.#names(later, earlier) && this.#witnessOmits(later, earlier);
  }

  #names({ id }: Stamp, { id: other }: Stamp): boolean {
    const signer = this.#authorship.signerOf(other.replica);
    return (this.#seen.get(keyOf(id))?.get(signer) ?? 0) >= other.seq;
  }

  #witnessOmits({ id }: Stamp, { id: other }: Stamp): boolean {
    const witnessed = this.#witnessed.get(
      `${keyOf(id)} ${this.#authorship.authorOf(other.replica)}`,
    );
    if (witnessed === undefined) return false;
    const key = keyOfId(other);
    return this.#entries.has(key) && !witnessed.has(this.#entries.get(key));
  }
}

/** Returns a test for whether one of these rulings witnesses an introduction of its target. */
export function witnessedBy(
  sorted: SortedFacts,
  rulings: readonly Stamp[],
): (fact: FactOf<"introduced">) => boolean {
  const lists = witnessLists(sorted, rulings);
  return (fact) => lists(fact.op.introduction.memberId, fact);
}

/** Whether one of these rulings lists the fact's entry as that member's. */
export function witnessLists(
  { witnessed }: SortedFacts,
  rulings: readonly Stamp[],
): (member: MemberId | undefined, fact: MembershipFact) => boolean {
  const places = new Set(rulings.map(({ id }) => keyOf(id)));
  const known = new Set(
    witnessed.flatMap(({ id, op }) =>
      places.has(keyOf(id)) ? op.entries.map((entry) => `${op.member} ${entry}`) : [],
    ),
  );
  return (member, { entry }) => known.has(`${member} ${entry}`);
}

const keyOf = ({ replica, seq }: Omit<Stamp["id"], "index">): string => `${replica}:${seq}`;
