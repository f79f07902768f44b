/**
 * Determines a space's primary owners over time: its founder or the owners' choice, then each
 * successor. A charter is the signed statement that names one, and pins the entries that stay
 * valid.
 */
import type { Stamp } from "../crdt/crdt.ts";
import type { MemberId, ReplicaId } from "../id/id.ts";
import type { MembershipFact } from "./membership-fact.ts";
import { RevokedLogs } from "./membership-revoked.ts";
import { type FactOf, filterFacts, type SortedFacts } from "./membership-sorted.ts";
import { currentOwners, type Membership, type RankProposal } from "./membership.ts";

/** One member's time as primary owner. */
export interface Term {
  readonly primary: MemberId;
  readonly since: Stamp;
  /** Entries that keep the authority they had before this term. */
  readonly pinned: ReadonlySet<string | undefined>;
  /** The members who had the top rank before, and could sign a rival charter. */
  readonly predecessors: readonly MemberId[];
  /** The digest of its charter. Undefined for a founder's first term. */
  readonly digest?: string;
  /** The previous primary owner also named someone else. */
  readonly isContested?: boolean;
}

/** A term as a device stores it: in full, since a signer could rewrite its charter's log. */
export interface KeptTerm extends Omit<Term, "pinned"> {
  readonly pinned: readonly (string | undefined)[];
}

/** What a synced device stores in place of `kept`, or undefined if there is no new charter. */
export function termsToKeep(
  { ranks }: Membership,
  kept: readonly KeptTerm[] = [],
): KeptTerm[] | undefined {
  const digest = ranks?.terms.at(-1)?.digest;
  if (digest === undefined || kept.some((term) => term.digest === digest)) return undefined;
  return ranks?.terms.map(({ pinned, ...term }) => ({
    ...term,
    pinned: [...pinned],
  }));
}

interface Proposal extends RankProposal {
  readonly since: FactOf<"chartered">;
}

/** Checking an upgrade takes two evaluations, so one owner gets only this many. */
const upgradesMax = 8;

export class Terms {
  /** Oldest first. Empty in an unranked space. */
  readonly all: readonly Term[];
  readonly #sorted: SortedFacts;
  readonly #unranked: (facts: SortedFacts) => Membership;
  readonly #wrote: (member: MemberId, fact: Stamp) => boolean;
  readonly #charters: readonly FactOf<"chartered">[];

  /**
   * @param unranked evaluates facts without ranks.
   * @param kept win over rival charters, whose signers can backdate them.
   */
  constructor(
    sorted: SortedFacts,
    signers: ReadonlyMap<ReplicaId, ReplicaId>,
    unranked: (facts: SortedFacts) => Membership,
    kept: readonly KeptTerm[],
  ) {
    this.#sorted = sorted;
    this.#unranked = unranked;
    const introduced = Map.groupBy(sorted.introduced, ({ op }) => op.introduction.replica);
    this.#wrote = (member, { id }) =>
      introduced
        .get(signers.get(id.replica) ?? id.replica)
        ?.some(({ op }) => op.introduction.memberId === member) === true;
    this.#charters = sorted.chartered.filter((fact) => this.#wrote(fact.op.member, fact));
    const first = this.#founding(signers) ?? this.#upgrade();
    const written = this.#withSuccessors(first === undefined ? [] : [first]);
    this.all =
      kept.length === 0 || sorted.founded.length === 0 || this.#concedes(kept, first)
        ? written
        : this.#withSuccessors(
            kept.map((term, at) => ({
              ...term,
              pinned: new Set(term.pinned),
              isContested: written[at]?.digest !== term.digest || written[at]?.isContested === true,
            })),
          );
  }

  #withSuccessors(terms: Term[]): Term[] {
    for (let term = terms.at(-1); term !== undefined;) {
      term = this.#successor(term.primary, terms.length + 1);
      if (term !== undefined) terms.push(term);
    }
    return terms;
  }

  /** Honest owners can complete two upgrades at once. The kept primary owner has then signed both. */
  #concedes([term, next]: readonly KeptTerm[], rival: Term | undefined): boolean {
    if (term === undefined || next !== undefined) return false;
    if (rival === undefined || rival.digest === term.digest) return false;
    const { removed, appointed } = this.#sorted;
    return (
      this.#charters.some(({ op }) => op.digest === rival.digest && op.member === term.primary) &&
      ![...removed, ...appointed.filter(({ op }) => op.role !== "owner")].some(
        (fact) =>
          this.#wrote(term.primary, fact) &&
          !rival.pinned.has(fact.entry) &&
          rival.predecessors.includes(fact.op.member),
      )
    );
  }

  /** Each owner's latest proposal that the current owners can still complete. */
  openProposals(membership: Membership): RankProposal[] {
    if (this.all.length > 0 || this.#charters.length === 0) return [];
    const owners = currentOwners(membership).join();
    // Nobody is asked to sign for entries that they have not seen.
    const known = new Set(membership.actEntries.map(({ entry }) => entry));
    const open = this.#proposals().filter(
      ({ charter, awaited }) =>
        awaited.length > 0 &&
        charter.signers.join() === owners &&
        charter.entries.every((entry) => known.has(entry)),
    );
    return [...new Map(open.map((each) => [each.charter.primary, each])).values()];
  }

  #founding(signers: ReadonlyMap<ReplicaId, ReplicaId>): Term | undefined {
    const { ranked } = this.#sorted;
    if (ranked.length === 0) return undefined;
    // The founder's stolen device can write a second genesis.
    const revoked = new RevokedLogs(this.#sorted, (log) => signers.get(log) ?? log);
    const { founded } = revoked.surviving(
      this.#sorted,
      (fact) => fact.op.kind === "founded" && revoked.keeps(fact.op.member, fact),
    );
    const genesis = founded.find(
      ({ id, op }) =>
        op.spaceKind === "shared" &&
        op.member === founded[0]?.op.member &&
        ranked.some((mark) => mark.id.replica === id.replica && mark.id.seq === id.seq),
    );
    return (
      genesis && {
        primary: genesis.op.member,
        since: { id: genesis.id, lamport: 0 },
        pinned: new Set(),
        predecessors: [],
      }
    );
  }

  #successor(primary: MemberId, term: number): Term | undefined {
    const [first, ...rivals] = this.#charters.filter(
      ({ op }) =>
        op.member === primary && op.charter.term === term && op.charter.primary !== primary,
    );
    if (first === undefined) return undefined;
    const isContested = rivals.some(({ op }) => op.charter.primary !== first.op.charter.primary);
    return { ...termOf(first, [primary]), isContested };
  }

  #proposals(): Proposal[] {
    if (this.#sorted.founded[0]?.op.spaceKind !== "shared") return [];
    const upgrades = this.#charters.filter(({ op }) => op.charter.term === 1);
    return [...Map.groupBy(upgrades, ({ op }) => op.digest).values()].flatMap((signatures) => {
      const since = signatures.find(({ op }) => op.member === op.charter.primary);
      if (since?.op.charter.signers.includes(since.op.member) !== true) return [];
      const { charter } = since.op;
      const signed = new Set(signatures.map(({ op }) => op.member));
      return { charter, since, awaited: charter.signers.filter((each) => !signed.has(each)) };
    });
  }

  #upgrade(): Term | undefined {
    let signed = this.#proposals().filter(({ awaited }) => awaited.length === 0);
    if (signed.length > 1) {
      // The one with the more senior signers wins, so some owners cannot replace what all signed.
      const { owners } = this.#unranked(this.#sorted);
      const byPrimary = Map.groupBy(signed, ({ charter }) => charter.primary);
      signed = owners
        .flatMap((owner) => byPrimary.get(owner)?.slice(0, upgradesMax) ?? [])
        .sort(({ charter: a }, { charter: b }) => {
          const decider = owners.find((id) => a.signers.includes(id) !== b.signers.includes(id));
          if (decider === undefined) return 0;
          return a.signers.includes(decider) ? -1 : 1;
        });
    }
    for (const proposal of signed) {
      const before = this.#agreedOn(proposal);
      if (before !== undefined) return termOf(proposal.since, before.owners);
    }
    return undefined;
  }

  /** The pinned membership, if the signers were entitled to upgrade it. */
  #agreedOn({ charter: { signers, entries }, since }: Proposal): Membership | undefined {
    const pinned = new Set<string | undefined>(entries);
    const pinnedWith = (counts: (fact: MembershipFact) => boolean): Membership =>
      this.#unranked(
        filterFacts(
          this.#sorted,
          (fact) => (pinned.has(fact.entry) && fact.lamport < since.lamport) || counts(fact),
        ),
      );
    const before = pinnedWith(() => false);
    if (currentOwners(before).join() !== signers.join()) return undefined;
    // A removed owner could pin a history without their removal. So the signers must also be owners
    // given what everyone else wrote, apart from newcomers and people whom they could invent.
    const isBySigner = (fact: Stamp): boolean => signers.some((each) => this.#wrote(each, fact));
    const othersLinks = new Set(
      this.#sorted.invited.flatMap((fact) =>
        isBySigner(fact) || fact.op.role !== "owner" ? [] : fact.op.invite,
      ),
    );
    const disputed = pinnedWith(
      (fact) =>
        !isBySigner(fact) &&
        (fact.op.kind !== "joined" ||
          (fact.lamport < since.lamport && othersLinks.has(fact.op.invite))),
    );
    const owners = currentOwners(disputed);
    return signers.every((each) => owners.includes(each)) ? before : undefined;
  }
}

const termOf = (
  { id, lamport, op: { charter, digest } }: FactOf<"chartered">,
  predecessors: readonly MemberId[],
): Term => ({
  predecessors,
  digest,
  primary: charter.primary,
  since: { id, lamport },
  pinned: new Set(charter.entries),
});

/** The terms whose charters vouch for that entry. A hand-over speaks only for its signer's entries. */
export const termsPinning = (
  terms: readonly Term[],
  author: MemberId | undefined,
  entry: string | undefined,
): Term[] =>
  terms.filter(
    ({ pinned }, at) => pinned.has(entry) && (at === 0 || terms[at - 1]?.primary === author),
  );
