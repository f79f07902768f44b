/**
 * Whose word counts, once people can be removed and roles taken away: which acts of members have an
 * effect, and who may do what at the end of it. Nobody asks in which order anything arrived.
 *
 * An *act* (an invite, a word about somebody's role or removal, a new name) names what its author had seen
 * (`knows`). It counts if its author held the role that it takes. A role is held for a *reason*: the
 * founding, an invite, an owner's word. A reason stands if it knows of every word that took the role away:
 * so removal beats what was said at the same time, and coming back must follow it. What somebody did before
 * they were removed, the removal knows of, and that stands; what they did without its knowledge does not. So
 * words about each other's authors can hang in the air: nothing decides between two owners who remove each
 * other. First everything is settled that does not depend on such a circle (the well-founded model: Van
 * Gelder, Ross and Schlipf, "The well-founded semantics for general logic programs", JACM 1991); of what is
 * left, the word of the most senior member counts, and that settles more, until nothing is open (seniority:
 * Kleppmann, "Making CRDTs Byzantine fault tolerant", PaPoC 2022, leaves it to the application; Matrix settles
 * its state in much the same way, by power).
 *
 * Who removes or lowers somebody is an owner afterwards, too, and nobody can lower themselves. So there is
 * always an owner, until all have left.
 */
import { compareStamps, type Stamp } from "../crdt/crdt.ts";
import { numberOfRole } from "../crypto/access-keys.ts";
import type { MemberId } from "../id/id.ts";

/** 0 for who is no member, else the number of the role. */
export type Rank = number;

export interface Act extends Stamp {
  readonly by: MemberId;
  /** What its author must be at least. */
  readonly needs: Rank;
  /**
   * Of an owner's word about another member: what they are from then on. Without a member it is about reasons
   * (`Reason.against`).
   */
  readonly about?: { readonly member: MemberId | undefined; readonly rank: Rank };
  /** In a ranked space, it lacks the primary owner's authority and cannot take an owner's role. */
  readonly isSubordinate?: boolean;
  /** It also applies to admissions granted with knowledge of it. */
  readonly isStanding?: boolean;
  /** It counts whatever is later ruled about its author. */
  readonly isFinal?: boolean;
}

export interface Reason {
  readonly member: MemberId;
  readonly rank: Rank;
  /**
   * What it rests on. Nobody gave founders what they have, nor who becomes an owner because all owners have
   * left (*heir*), which follows whatever was said before.
   */
  readonly act: Act | "founding" | "heir";
  /** From when on. */
  readonly since: Stamp;
  /** Of the genesis, join or role that it came with. */
  readonly said: Stamp;
  /** Words that take away this reason alone. */
  readonly against?: readonly Act[];
}

export interface Case<Why extends Reason = Reason> {
  /** In the order of stamps. */
  readonly acts: readonly Act[];
  readonly reasons: readonly Why[];
  /** Whether the author of `later` had seen `earlier`, as far as their own entry proves it. */
  readonly knows: (later: Stamp, earlier: Stamp) => boolean;
  /** When the author of that act had last left before it, by their own word. */
  readonly leftBefore: (act: Act) => Stamp | undefined;
}

export class Judgement<Why extends Reason = Reason> {
  readonly #case: Case<Why>;
  readonly #reasons: ReadonlyMap<MemberId, readonly Why[]>;
  readonly #words: ReadonlyMap<MemberId | undefined, readonly Act[]>;
  #owners: ReadonlyMap<MemberId, Seniority> | undefined;
  /** Everything that would count if nobody had ever been removed or lowered. */
  readonly #believed: ReadonlySet<Act>;
  readonly #counting: ReadonlySet<Act>;
  /** Removals and role changes that spare the grants by which their author is an owner. */
  readonly #sparing = new Set<Act>();
  /** What was asked for once, for thousands of members. */
  readonly #ranks = new Map<MemberId, Rank>();
  readonly #standing = new Map<MemberId, readonly Why[]>();

  constructor(given: Case<Why>) {
    this.#case = given;
    this.#reasons = Map.groupBy(given.reasons, ({ member }) => member);
    this.#words = Map.groupBy(given.acts, ({ about }) => about?.member);
    this.#believed = this.#countingIf(new Set());
    // An act that holds without sparing a grant spares none. Otherwise its target could backdate a second
    // grant to its author, and everything leading to that grant would count.
    const strict = this.#settle();
    const supported = this.#countingIf(strict);
    for (const act of this.#believed) {
      if (act.about !== undefined && !supported.has(act)) this.#sparing.add(act);
    }
    this.#counting = this.#sparing.size === 0 ? strict : this.#settle();
  }

  counts(act: Act): boolean {
    return this.#counting.has(act);
  }

  /** Whether the act's author had that role for it. */
  held(act: Act, rank: Rank): boolean {
    return this.#holds(act.by, rank, this.#counting, this.#counting, act);
  }

  /** Whether the member has an ownership that neither began after the act nor ended before it. */
  isOwnerDuring(member: MemberId, act: Act): boolean {
    const { knows } = this.#case;
    const { owner } = numberOfRole;
    const ends = (word: Act, reason: Reason): boolean =>
      word.isSubordinate !== true &&
      word.about?.rank !== owner &&
      this.counts(word) &&
      !follows(reason, word, knows);
    return (this.#reasons.get(member) ?? []).some(
      (reason) =>
        reason.rank === owner &&
        rests(reason, this.#counting) &&
        !follows(reason, act, knows) &&
        reason.against?.some((word) => ends(word, reason)) !== true &&
        this.#words.get(member)?.some((word) => ends(word, reason) && knows(act, word)) !== true,
    );
  }

  /** The greatest role for which a reason stands. */
  rankOf(member: MemberId): Rank {
    let known = this.#ranks.get(member);
    if (known === undefined) {
      known = [3, 2, 1].find((rank) => this.#holds(member, rank, this.#counting)) ?? 0;
      this.#ranks.set(member, known);
    }
    return known;
  }

  /** Why somebody is a member: what stands, or of who is none any more all that would. */
  reasonsOf(member: MemberId): readonly Why[] {
    let known = this.#standing.get(member);
    if (known === undefined) {
      const all = this.#reasons.get(member) ?? [];
      const standing = all.filter((reason) => this.#stands(reason, 1, this.#counting));
      known =
        standing.length > 0 ? standing : all.filter((reason) => rests(reason, this.#believed));
      this.#standing.set(member, known);
    }
    return known;
  }

  /** The last word that ended somebody's membership, or that of who had let them in. */
  removalOf(member: MemberId): Act | undefined {
    const seen = new Set<MemberId>();
    for (let next: MemberId | undefined = member; next !== undefined && !seen.has(next);) {
      if (this.rankOf(next) > 0) return undefined;
      const last = this.#wordsAgainst(next).findLast(
        (word) => word.about?.rank === 0 && this.counts(word),
      );
      if (last !== undefined) return last;
      seen.add(next);
      const act: Reason["act"] | undefined = this.reasonsOf(next)[0]?.act;
      next = typeof act === "object" ? act.by : undefined;
    }
    return undefined;
  }

  #wordsAgainst(member: MemberId): readonly Act[] {
    const against = (this.#reasons.get(member) ?? []).flatMap((reason) => reason.against ?? []);
    return [...(this.#words.get(member) ?? []), ...against].sort(compareStamps);
  }

  /** Everybody who is a member, or would be if nobody had ever been removed. */
  get members(): readonly MemberId[] {
    return [...this.#reasons.keys()].filter((member) => this.reasonsOf(member).length > 0);
  }

  /** All reasons that count or would. */
  get reasons(): readonly Why[] {
    return this.#case.reasons.filter((reason) => rests(reason, this.#believed));
  }

  /** The same, the most senior first. @param rank who has been that for longest. */
  bySeniority(rank: Rank): readonly MemberId[] {
    const ranks = this.#seniority(rank);
    return [...ranks.keys()].sort((a, b) => compareSeniority(ranks.get(a), ranks.get(b)));
  }

  #settle(): ReadonlySet<Act> {
    const settled = new Set<Act>();
    const words = new Set(this.#case.acts.filter(({ about }) => about !== undefined));
    let order: readonly MemberId[] | undefined;
    for (;;) {
      // What counts even if every word does, and what may count if only these do, come closer step by step.
      let sure = this.#countingIf(words, settled);
      let possible = this.#countingIf(sure, settled);
      for (let before = -1; before < sure.size && sure.size < possible.size;) {
        before = sure.size;
        sure = this.#countingIf(possible, settled);
        possible = this.#countingIf(sure, settled);
      }
      const open = [...possible].filter((act) => words.has(act) && !sure.has(act));
      if (open.length === 0) return sure;
      order ??= this.bySeniority(numberOfRole.owner);
      const first = order.find((member) => open.some(({ by }) => by === member));
      const word = open.find(({ by }) => by === first);
      if (word === undefined) throw new Error("a word of nobody");
      settled.add(word);
    }
  }

  /** The acts that count if of all words exactly those in `feared` take something away. */
  #countingIf(feared: ReadonlySet<Act>, settled: ReadonlySet<Act> = new Set()): ReadonlySet<Act> {
    const counting = new Set(settled);
    // Who gave a right mostly stands before who used it: one round more than that is rare.
    for (let before = -1; counting.size > before;) {
      before = counting.size;
      for (const act of this.#case.acts) {
        if (counting.has(act)) continue;
        if (act.isFinal === true || this.#holds(act.by, act.needs, counting, feared, act)) {
          counting.add(act);
        }
      }
    }
    return counting;
  }

  /** Whether somebody has that role, or had it for what they did. */
  #holds(
    member: MemberId,
    rank: Rank,
    counting: ReadonlySet<Act>,
    feared = counting,
    act?: Act,
  ): boolean {
    const reasons = this.#reasons.get(member) ?? [];
    const stands = (reason: Reason, least: Rank) =>
      this.#stands(reason, least, counting, feared, act);
    if (!reasons.some((reason) => stands(reason, rank))) return false;
    const left = act && this.#case.leftBefore(act);
    if (act === undefined || left === undefined) return true;
    // Who comes back is again what they were; what they did until then stays without effect.
    return reasons.some(
      (reason) =>
        compareStamps(left, reason.said) < 0 && this.#isBackFor(act, reason) && stands(reason, 1),
    );
  }

  #stands(
    reason: Reason,
    rank: Rank,
    counting: ReadonlySet<Act>,
    feared = counting,
    act?: Act,
  ): boolean {
    if (reason.rank < rank || !rests(reason, counting)) return false;
    const { knows } = this.#case;
    // What somebody once said of others without the right to does not come true when they get it.
    if (act?.about !== undefined && !this.#isEarlier(reason.since, act)) return false;
    const survives = (word: Act) => {
      if ((word.about?.rank ?? 0) >= rank || !feared.has(word)) return true;
      if (word.isSubordinate === true && rank === numberOfRole.owner) return true;
      if (act !== undefined && this.#restsOn(word, act)) return true;
      if (word.isStanding === true) return false;
      return follows(reason, word, knows) && (act === undefined || knows(act, word));
    };
    const words = this.#words.get(reason.member) ?? [];
    return words.every(survives) && (reason.against ?? []).every(survives);
  }

  /** Who was let in again by another's word must know of it, or it would turn their words against who let them in. */
  #isBackFor(act: Act, { act: ground, said }: Reason): boolean {
    const isWord = typeof ground === "object" && ground.about !== undefined;
    return isWord ? this.#case.knows(act, said) : this.#isEarlier(said, act);
  }

  #isEarlier(stamp: Stamp, act: Act): boolean {
    return compareStamps(stamp, act) < 0 || this.#case.knows(act, stamp);
  }

  /**
   * Whether the word came after that act: its author says so, or is an owner by that very act. Who says that they
   * have seen nothing does not take away the ground that they stand on.
   */
  #restsOn(word: Act, act: Act): boolean {
    if (this.#case.knows(word, act)) return true;
    if (!this.#sparing.has(word)) return false;
    this.#owners ??= this.#seniority(numberOfRole.owner);
    const passed = new Set<Act>();
    for (let ground = this.#owners.get(word.by)?.act; typeof ground === "object";) {
      if (ground === act) return true;
      if (passed.has(ground)) return false;
      passed.add(ground);
      ground = this.#owners.get(ground.by)?.act;
    }
    return false;
  }

  /**
   * Since when each has had that role, and never for longer than who gave it to them: nobody brings along somebody
   * more senior by writing an earlier time.
   */
  #seniority(rank: Rank): ReadonlyMap<MemberId, Seniority> {
    const found = new Map<MemberId, Seniority>();
    const reasons = this.reasons.filter((reason) => reason.rank >= rank);
    for (let changed = true; changed;) {
      changed = false;
      for (const { member, act, since } of reasons) {
        const host = typeof act === "string" ? undefined : found.get(act.by);
        if (host === undefined && typeof act !== "string") continue;
        const isEarlier = host !== undefined && compareStamps(since, host.since) <= 0;
        const own = { since: isEarlier ? host.since : since, steps: (host?.steps ?? 0) + 1, act };
        if (found.has(member) && compareSeniority(own, found.get(member)) >= 0) continue;
        found.set(member, own);
        changed = true;
      }
    }
    return found;
  }
}

interface Seniority {
  readonly since: Stamp;
  readonly act: Reason["act"];
  /** How many have let in one the other. */
  readonly steps: number;
}

function compareSeniority(a: Seniority | undefined, b: Seniority | undefined): number {
  if (a === undefined || b === undefined) return Number(a === undefined) - Number(b === undefined);
  return compareStamps(a.since, b.since) || a.steps - b.steps;
}

const rests = ({ act }: Reason, counting: ReadonlySet<Act>): boolean =>
  typeof act === "string" || counting.has(act);

const follows = ({ act, since }: Reason, word: Act, knows: Case["knows"]): boolean => {
  if (typeof act === "object") return knows(act, word);
  return act === "heir" && compareStamps(word, since) <= 0;
};
