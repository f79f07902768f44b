/**
 * Computes the member list from facts (verified membership operations), by the rules in
 * `membership.ts`. An act is an operation that needs a role. A ruling, named `words` in properties,
 * is an owner's removal, role change, `close` or `policy`. A term is one primary owner's tenure.
 */
import { compareStamps, type Stamp } from "../crdt/crdt.ts";
import { type LwwState, mergeLww } from "../crdt/lattice/last-write.ts";
import { numberOfRole, type Role } from "../crypto/access-keys.ts";
import { idBytes, type MemberId, prefixOf, replicaId, type ReplicaId } from "../id/id.ts";
import { type Done, doneBy, type DoneBy } from "./membership-acts.ts";
import { inOrder, type MembershipEvent, rulingEventsOf } from "./membership-events.ts";
import type { MembershipFact } from "./membership-fact.ts";
import type { InviteId } from "./membership-operation.ts";
import { type Act, type Case, Judgement, type Rank, type Reason } from "./membership-judgement.ts";
import { InvitePolicy } from "./membership-policy.ts";
import { isForbiddenPromotion, withoutForbidden, withRanks } from "./membership-ranks.ts";
import { RevokedLogs } from "./membership-revoked.ts";
import {
  actEntriesOf,
  type Authorship,
  type FactOf,
  type Introductions,
  introductionsOf,
  isOfRegister,
  memberReplica,
  Sights,
  sortFacts,
  type SortedFacts,
  witnessedBy,
  witnessLists,
} from "./membership-sorted.ts";
import { type KeptTerm, type Term, Terms, termsPinning } from "./membership-terms.ts";
import type { Invite, Member, Membership } from "./membership.ts";
import { endingMark, endingsOf, isEndedBy } from "./link-endings.ts";
import { markedMembers } from "./replacement.ts";

type Offer = Done<"invited">;

/** One way in which a member was admitted. */
interface Admission extends Reason {
  /** The member's name in this admission. A later admission overrides it. */
  readonly name: string;
  readonly join?: Join;
}

interface Join {
  readonly offer: Offer;
  readonly fact: FactOf<"joined">;
}

interface Judged {
  readonly given: Case<Admission>;
  readonly revocations: Revocations;
  /** Without the joins that `revocations` void. */
  readonly reasons: readonly Admission[];
  /** Before the invite policy applies. */
  readonly unrestricted: Judgement<Admission>;
}

const { owner, editor } = numberOfRole;

type AuthorOf = (log: ReplicaId) => MemberId | undefined;

/** Evaluates all facts from scratch. @param signers who signs each branch of a forked log. */
export function evaluateMembership(
  facts: Iterable<MembershipFact>,
  signers: ReadonlyMap<ReplicaId, ReplicaId> = new Map(),
  kept: readonly KeptTerm[] = [],
): Membership {
  const sorted = sortFacts(facts);
  const settle = (given: SortedFacts, terms: readonly Term[] = []): Membership => {
    const { membership, words: rulings, isInDoubt } = evaluate(given, signers, terms, []);
    return isInDoubt ? evaluate(given, signers, terms, rulings).membership : membership;
  };
  const terms = new Terms(sorted, signers, settle, kept);
  const membership = settle(sorted, terms.all);
  return { ...membership, proposals: terms.openProposals(membership) };
}

/**
 * Runs one pass. Only a member states who owns their log and that they have left, and they can
 * forge either by signing a second entry for a past position (a fork). If that may have happened
 * (`isInDoubt`), a second pass uses the first pass's `validRulings` to establish the true history.
 */
function evaluate(
  written: SortedFacts,
  signers: ReadonlyMap<ReplicaId, ReplicaId>,
  terms: readonly Term[],
  validRulings: readonly Act[],
): {
  readonly membership: Membership;
  readonly words: readonly Act[];
  readonly isInDoubt: boolean;
} {
  const signerOf = (log: ReplicaId) => signers.get(log) ?? log;
  const revoked = new RevokedLogs(written, signerOf);
  const isWitnessed = witnessedBy(written, validRulings);
  const introductions = introductionsOf(written.introduced, (fact) => {
    const { memberId } = fact.op.introduction;
    if (terms.some(({ primary }) => primary === memberId)) return 3;
    return isWitnessed(fact) ? 2 : Number(revoked.keeps(memberId, fact));
  });
  const authorOf: AuthorOf = (log) => introductions.get(signerOf(log))?.op.introduction.memberId;
  // A removed or demoted member cannot undo their past by revoking their own device.
  const isSettled = witnessLists(
    written,
    validRulings.filter(({ about }) => about?.rank !== owner),
  );
  const sorted = revoked.surviving(written, (fact) => {
    const author = authorOf(fact.id.replica);
    return (
      revoked.keeps(author, fact) ||
      isSettled(author, fact) ||
      termsPinning(terms, author, fact.entry).length > 0
    );
  });
  const isSilent = (log: ReplicaId) => {
    const introduced = introductions.get(signerOf(log));
    return introduced !== undefined && isOfRegister(introduced);
  };
  const sights = new Sights(sorted, { signerOf, authorOf });
  const knows = (later: Stamp, earlier: Stamp) => sights.knows(later, earlier);
  const departures = departuresOf(sorted.removed, authorOf);
  const validRulingsAbout = Map.groupBy(validRulings, ({ about }) => about?.member);
  const cameFirst = (act: Act & Pick<MembershipFact, "entry">, departure: MembershipFact) =>
    termsPinning(terms, act.by, act.entry).some(({ pinned }) => !pinned.has(departure.entry)) ||
    validRulingsAbout
      .get(act.by)
      ?.some((ruling) => knows(ruling, act) && !knows(ruling, departure)) === true;
  const leftBefore = (act: Act) =>
    departures
      .get(act.by)
      ?.findLast((departure) => isAfter(act, departure, knows) && !cameFirst(act, departure));
  // In older spaces every owner can sign a genesis, which would create a new owner.
  const [first] = terms;
  const founded = sorted.founded.filter(
    ({ op, entry }) =>
      first === undefined || op.member === first.primary || first.pinned.has(entry),
  );
  const caseOf = (of: DoneBy): Case<Admission> => ({
    acts: Object.values(of).flat<Act[][]>().sort(compareStamps),
    reasons: admissionsOf({ ...sorted, founded }, of),
    knows,
    leftBefore,
  });
  const term = terms.at(-1);
  const attempted = withRanks(doneBy(sorted, authorOf), terms);
  const marked = new Set(
    sorted.witnessed.flatMap(({ op, entry }) => (op.member === endingMark ? entry : [])),
  );
  const judgeValidJoins = (of: DoneBy): Judged => {
    const given = caseOf(of);
    const withAllJoins = new Judgement(given);
    const revocations = revocationsOf(of, withAllJoins, sights, marked);
    const reasons = given.reasons.filter(
      ({ join }) => join === undefined || !isVoid(join, revocations),
    );
    const known = reasons.length === given.reasons.length ? withAllJoins : undefined;
    const unrestricted = judgeInTerm({ ...given, reasons }, departures, term, known);
    return { given, revocations, reasons, unrestricted };
  };
  // A join through a revoked owner link must not protect anyone from removal.
  const judged = judgeValidJoins(attempted);
  const done = withoutForbidden(attempted, judged.unrestricted);
  const { given, revocations, reasons, unrestricted } =
    done === attempted ? judged : judgeValidJoins(done);
  const policy = new InvitePolicy(done.policy, unrestricted, knows);
  const judgement =
    done.policy.length === 0
      ? unrestricted
      : judgeInTerm(
          { ...given, reasons: reasons.map((each) => restricted(each, policy)) },
          departures,
          term,
        );
  const counting = <Each extends Act>(each: readonly Each[]) =>
    each.filter((act) => judgement.counts(act));

  const said = [...attempted.removed, ...attempted.appointed, ...done.closed, ...done.policy];
  const rulings = counting(said);
  const members = membersOf(judgement, introductions, departures, revoked);
  const logs = [...introductions.keys(), ...signers.keys()].flatMap((log) => {
    const member = authorOf(log);
    return member === undefined ? [] : [[log, member] as const];
  });
  const memberByReplica = new Map(logs.filter(([, member]) => members.has(member)));
  const strangers = new Map(logs.filter(([, member]) => !members.has(member)));
  const devicesSince = [...members.values()].flatMap(({ replicas }) =>
    replicas.map(({ since }) => since),
  );
  const hasRival = ({ op: { introduction } }: FactOf<"introduced">) =>
    authorOf(introduction.replica) !== introduction.memberId;
  const isInDoubt =
    rulings.some(({ about }) =>
      written.deviceRevoked.some(({ op }) => op.member === about?.member),
    ) ||
    sorted.introduced.some(hasRival) ||
    given.acts.some((act) => leftBefore(act) !== undefined);
  const reach = reachOf(
    memberByReplica,
    strangers,
    members,
    introductions,
    counting([...done.seen, ...done.removed, ...done.cut]),
    { isSilent, signerOf, revoked },
  );
  const endings = endingsOf(counting([...done.removed, ...done.closed]), sorted.witnessed);
  const membership: Membership = {
    founding: foundingOf(sorted.founded),
    spaceName: spaceNameOf([...sorted.founded, ...counting(done.named)]),
    members,
    memberByReplica,
    strangers,
    reach,
    revoked: revoked.list({ members, memberByReplica, reach }),
    signers: new Map(signers),
    ranks: term && {
      primary: term.primary,
      term: terms.length,
      terms,
      isContested: terms.some(({ isContested }) => isContested === true),
      contenders: terms.flatMap(({ predecessors }) => predecessors),
    },
    onlyOwnersInvite: policy.isRestricted,
    endings,
    words: lastOf(rulings),
    actEntries: actEntriesOf(sorted).filter(({ replica }) => memberByReplica.has(replica)),
    spokenAt: [
      ...said,
      ...terms.map(({ since }) => since),
      ...judgement.reasons.map(({ since }) => since),
      ...devicesSince,
    ].reduce((latest, { lamport }) => Math.max(latest, lamport), 0),
    invites: invitesOf(
      counting(done.invited),
      judgement,
      revocations,
      closingsOf(counting(done.closed)),
      (offer) => revoked.has(offer.id.replica) || policy.against(offer).length > 0,
      (offer) => isEndedBy(endings, offer, knows),
      markedMembers(sorted.witnessed),
    ),
    owners: judgement.bySeniority(owner),
    heirs: judgement.reasons.flatMap(({ act, member, said: { id, lamport } }) =>
      act === "heir" ? { id, lamport, member } : [],
    ),
    events: inOrder([
      ...judgement.reasons.flatMap((reason) => arrivalEventsOf(reason, judgement)),
      ...rulingEventsOf(counting([...done.removed, ...done.appointed]), knows),
      ...[...departures].flatMap(([member, said]) =>
        said.slice(-1).map(({ id, lamport }) => ({ id, lamport, kind: "left", member }) as const),
      ),
    ]),
  };
  return { membership, words: rulings, isInDoubt };
}

/** Lists every possible admission, valid or not. */
function admissionsOf(
  { founded, joined }: SortedFacts,
  { invited, appointed, closed }: DoneBy,
): Admission[] {
  const closings = closingsOf(closed);
  const offersByInvite = Map.groupBy(invited, ({ op }) => op.invite);
  return [
    ...founded.map(({ op, ...said }): Admission => {
      const { member, name } = op;
      return { member, rank: owner, act: "founding", since: said, said, name };
    }),
    ...joined.flatMap((fact) =>
      (offersByInvite.get(fact.op.invite) ?? []).map((offer): Admission => {
        const { member, name } = fact.op;
        const said = stampOf(fact);
        const rank = isOfRegister(fact) ? numberOfRole.reader : numberOfRole[offer.op.role];
        const since = later(isOfRegister(fact) ? afterAllAt(said) : said, stampOf(offer));
        const against = (closings.get(fact.op.invite) ?? []).flatMap(({ act, members }) =>
          members.has(member) || act.by === member ? [] : [act],
        );
        return { member, rank, act: offer, since, said, name, join: { offer, fact }, against };
      }),
    ),
    ...appointed
      .filter((ruling) => !isForbiddenPromotion(ruling))
      .map((ruling): Admission => {
        const [said, { member, role }] = [stampOf(ruling), ruling.op];
        return { member, rank: numberOfRole[role], act: ruling, since: said, said, name: "" };
      }),
  ];
}

function restricted(admission: Admission, policy: InvitePolicy): Admission {
  const { join, member, against = [] } = admission;
  return join === undefined
    ? admission
    : { ...admission, against: [...against, ...policy.against(join.offer, member)] };
}

interface Closing {
  readonly act: Done<"closed">;
  /** The members who had already joined through the invite, and who are exempt. */
  readonly members: ReadonlySet<MemberId>;
}

function closingsOf(closed: readonly Done<"closed">[]): ReadonlyMap<InviteId, readonly Closing[]> {
  const closings = new Map<InviteId, Closing[]>();
  for (const act of closed) {
    const closing = { act, members: new Set(act.op.members) };
    for (const invite of new Set(act.op.invites)) {
      const known = closings.get(invite);
      if (known === undefined) closings.set(invite, [closing]);
      else known.push(closing);
    }
  }
  return closings;
}

interface Revocation {
  /** A join that depends on one of these is void. */
  readonly acts: readonly Stamp[];
  /** False if they are only removals that a marked invite had seen (`readmitted-invites.ts`). */
  readonly endsInvite: boolean;
}

type Revocations = ReadonlyMap<Offer, Revocation>;

/** Lists the operations that revoke each invite: `revoke`, and the removal of its author. */
function revocationsOf(
  { invited, revoked, removed, appointed }: DoneBy,
  judgement: Judgement<Admission>,
  sights: Sights,
  markedEntries: ReadonlySet<string | undefined>,
): Revocations {
  const byInvite = Map.groupBy(revoked, ({ op }) => op.invite);
  const byMember = Map.groupBy(removed, ({ op }) => op.member);
  const rulings = [...removed, ...appointed].filter((ruling) => judgement.counts(ruling));
  const rulingsAbout = Map.groupBy(rulings, ({ op }) => op.member);
  // Ignore a revoke that its author backdated, as joiners would appear to have known of it.
  const isForged = (act: Act) =>
    rulingsAbout.get(act.by)?.some((ruling) => sights.disowns(ruling, act)) === true;
  const revocations = new Map<Offer, Revocation>();
  for (const offer of invited) {
    const against = [
      ...(byInvite.get(offer.op.invite) ?? []).filter(
        (act) => act.by === offer.by || judgement.counts(act),
      ),
      ...(byMember.get(offer.by) ?? []).filter((act) => judgement.counts(act)),
    ].filter(
      (act) => act.isSubordinate !== true || offer.op.role !== "owner" || act.by === offer.by,
    );
    revocations.set(offer, {
      acts: against.filter((act) => !isForged(act)),
      endsInvite: against.some(
        (act) => !(act.about && markedEntries.has(offer.entry) && sights.knows(offer, act)),
      ),
    });
  }
  return revocations;
}

/** Whether the join's entry directly depends on a revoke, or on a later entry of the same log. */
const isVoid = ({ offer, fact }: Join, revocations: Revocations): boolean =>
  (revocations.get(offer)?.acts ?? []).some(({ id }) =>
    fact.op.deps.some(({ replica, seq }) => replica === prefixOf(id.replica) && seq >= id.seq),
  );

type Departures = ReadonlyMap<MemberId, readonly FactOf<"removed">[]>;

/** Each member's departures, in order. */
const departuresOf = (removed: readonly FactOf<"removed">[], authorOf: AuthorOf): Departures =>
  Map.groupBy(
    removed.filter(({ id, op }) => authorOf(id.replica) === op.member),
    ({ op }) => op.member,
  );

/** Whether an act came after its author's departure, which records where their logs ended. */
function isAfter(act: Stamp, departure: FactOf<"removed">, knows: Case["knows"]): boolean {
  // Readers publish in a register, not a log, and could backdate it to void all that they did.
  if (isOfRegister(departure) || knows(departure, act)) return false;
  // Departures written by early versions list no logs, so compare their stamps.
  return departure.op.logs.length > 0 || compareStamps(departure, act) < 0;
}

/** The primary owner is an owner even if the admission that made them one has become invalid. */
function judgeInTerm(
  given: Case<Admission>,
  departures: Departures,
  term: Term | undefined,
  known?: Judgement<Admission>,
): Judgement<Admission> {
  const judgement = judge(given, departures, known);
  if (term === undefined || judgement.rankOf(term.primary) === owner) return judgement;
  const { primary: member, since } = term;
  // Dated at the start, so that it does not bring back someone who has left.
  const said = { ...since, lamport: 0 };
  const reason: Admission = { member, rank: owner, act: "heir", since, said, name: "" };
  return judge({ ...given, reasons: [...given.reasons, reason] }, departures);
}

/**
 * Ensures that the space has an owner. If all owners have left, the most senior member who was
 * still present becomes one.
 */
function judge(
  given: Case<Admission>,
  departures: Departures,
  judgement = new Judgement(given),
): Judgement<Admission> {
  const owners = judgement.members.filter((member) => judgement.rankOf(member) === owner);
  let last: Stamp | undefined;
  for (const member of owners) {
    const left = leftAt(member, judgement, departures);
    if (left === undefined) return judgement;
    last = last === undefined ? left : later(last, left);
  }
  // Breaking a cycle by seniority can demote every owner.
  last ??= given.acts.findLast((act) => act.about !== undefined && judgement.counts(act));
  if (last === undefined) return judgement;
  const said = last;
  const heir = judgement.bySeniority(numberOfRole.reader).find((member) => {
    const left = leftAt(member, judgement, departures);
    const wasThere = left === undefined || compareStamps(left, said) > 0;
    // An heir who has been demoted since does not inherit again.
    const wasHeir = given.reasons.some(
      (reason) =>
        reason.act === "heir" && reason.member === member && !compareStamps(reason.said, said),
    );
    return wasThere && !wasHeir && judgement.rankOf(member) > 0;
  });
  if (heir === undefined) return judgement;
  // Date the succession after all rulings by the departed owners, however they dated their
  // departure. Valid rulings by owners who were removed earlier also precede it, since other owners
  // existed then.
  const rulings = given.acts.filter(
    (act) => act.about !== undefined && (owners.includes(act.by) || judgement.counts(act)),
  );
  const since = rulings.map(stampOf).reduce(later, said);
  const reason: Admission = { member: heir, rank: owner, act: "heir", since, said, name: "" };
  return judge({ ...given, reasons: [...given.reasons, reason] }, departures);
}

/** Returns the member's last departure, or undefined if they never left or were readmitted. */
function leftAt(
  member: MemberId,
  judgement: Judgement<Admission>,
  departures: Departures,
): Stamp | undefined {
  const left = departures.get(member)?.at(-1);
  const isBack = (reason: Admission) => left !== undefined && compareStamps(reason.said, left) > 0;
  return judgement.reasonsOf(member).some(isBack) ? undefined : left;
}

function membersOf(
  judgement: Judgement<Admission>,
  introductions: Introductions,
  departures: Departures,
  revoked: RevokedLogs,
): Map<MemberId, Member> {
  const introductionsByMember = Map.groupBy(
    [...introductions.values()],
    ({ op }) => op.introduction.memberId,
  );
  const admissionsByMember = Map.groupBy(judgement.reasons, ({ member }) => member);
  const members = new Map<MemberId, Member>();
  for (const id of judgement.members) {
    const reasons = judgement.reasonsOf(id);
    const introduced = introductionsByMember.get(id) ?? [];
    const keys = introduced[0]?.op.introduction.member;
    // A genesis or join shares its entry with an introduction, but the facts may still arrive
    // separately.
    if (keys === undefined && reasons.every(({ name }) => name !== "")) continue;
    const { join, since } = earliest(reasons);
    const ruling = newestOf(reasons)?.act;
    const rank = judgement.rankOf(id);
    members.set(id, {
      id,
      keys,
      role: roleOfRank(rank),
      name: nameAtAdmission(admissionsByMember.get(id) ?? []),
      since,
      hasLeft: rank === 0 || leftAt(id, judgement, departures) !== undefined,
      removedBy: judgement.removalOf(id)?.by,
      namedBy: typeof ruling === "object" && ruling.about !== undefined ? ruling.by : undefined,
      through: join && { invite: join.offer.op.invite, by: join.offer.by },
      replicas: introduced.map(memberReplica).filter(({ replica }) => !revoked.has(replica)),
    });
  }
  return new Map([...members].sort(([, a], [, b]) => compareStamps(a.since, b.since)));
}

/** The newest admission's name. A reader's rewritable register counts only if no log has one. */
function nameAtAdmission(admissions: readonly Admission[]): string {
  const named = admissions.filter(({ name }) => name !== "");
  return (newestOf(named.filter(({ said }) => !isOfRegister(said))) ?? newestOf(named))?.name ?? "";
}

const newestOf = (admissions: readonly Admission[]): Admission | undefined =>
  admissions.toSorted((a, b) => compareStamps(a.said, b.said)).at(-1);

/** If one join matches two invites with the same key, the earlier invite wins. */
const earliest = (admissions: readonly Admission[]): Admission =>
  admissions.reduce((a, b) => {
    const order = compareStamps(a.since, b.since) || compareStamps(offered(a), offered(b));
    return order <= 0 ? a : b;
  });

const offered = ({ join, said }: Admission): Stamp => join?.offer ?? said;

function foundingOf(founded: readonly FactOf<"founded">[]): Membership["founding"] {
  const first = founded[0]?.op;
  return first && { founder: first.member, spaceKind: first.spaceKind };
}

/** The last writer wins, among the genesis and owners' renames. */
function spaceNameOf(named: readonly (FactOf<"founded"> | FactOf<"named">)[]): string | undefined {
  let register: LwwState<string>;
  for (const { op, id, lamport } of named) {
    register = mergeLww(register, { id, lamport, value: op.spaceName });
  }
  return register?.value;
}

/**
 * Computes the last valid entry of each log whose member may not write. That is the furthest
 * position that a current writer has seen. Former writers do not count, because they could have
 * claimed in advance to see future entries.
 */
function reachOf(
  memberByReplica: ReadonlyMap<ReplicaId, MemberId>,
  strangers: ReadonlyMap<ReplicaId, MemberId>,
  members: ReadonlyMap<MemberId, Member>,
  introductions: Introductions,
  sightings: readonly (Done<"seen"> | Done<"removed"> | Done<"deviceRevoked">)[],
  {
    isSilent,
    signerOf,
    revoked,
  }: Pick<Authorship, "signerOf"> & {
    readonly revoked: RevokedLogs;
    /** Whether the log lacks its own introduction. */
    readonly isSilent: (log: ReplicaId) => boolean;
  },
): ReadonlyMap<ReplicaId, number> {
  const mayWrite = (member: MemberId | undefined) =>
    member !== undefined && members.get(member)?.role !== "reader";
  const reach = new Map<ReplicaId, number>();
  for (const [log, member] of memberByReplica) {
    // The introduction's entry always counts, because it has no other content.
    const introduced = introductions.get(log)?.id;
    const own = introduced?.replica === log ? introduced.seq : 0;
    if (isSilent(log) || !mayWrite(member)) reach.set(log, own);
    else if (revoked.has(log)) reach.set(log, 0);
  }
  // The entries that were seen may have moved to a branch since.
  const logsBySigner = Map.groupBy([...reach.keys(), ...strangers.keys()], signerOf);
  for (const { id, op, by } of sightings) {
    if (!mayWrite(by) || revoked.has(id.replica)) continue;
    for (const { replica, seq } of op.logs) {
      for (const log of logsBySigner.get(signerOf(replica)) ?? [])
        reach.set(log, Math.max(reach.get(log) ?? 0, seq));
    }
  }
  return reach;
}

function lastOf(rulings: readonly Stamp[]): ReadonlyMap<ReplicaId, number> {
  const last = new Map<ReplicaId, number>();
  for (const { id } of rulings) last.set(id.replica, Math.max(id.seq, last.get(id.replica) ?? 0));
  return last;
}

/** Returns the `founded` or `joined` event for a member's own admission, if it is valid. */
function arrivalEventsOf(
  { member, rank, act, join, said, against }: Admission,
  judgement: Judgement<Admission>,
): MembershipEvent[] {
  if (act === "founding") return [{ ...said, kind: "founded", member }];
  if (join === undefined || !judgement.counts(join.offer)) return [];
  if (against?.some((closing) => judgement.counts(closing)) === true) return [];
  const { by, op } = join.offer;
  return [{ ...said, kind: "joined", member, role: roleOfRank(rank), invite: op.invite, by }];
}

function invitesOf(
  offers: readonly Offer[],
  judgement: Judgement<Admission>,
  revocations: Revocations,
  closings: ReadonlyMap<InviteId, unknown>,
  isBarred: (offer: Offer) => boolean,
  isEnded: (offer: Offer) => boolean,
  replacedBy: (offer: Offer) => MemberId | undefined,
): Invite[] {
  const uses = Map.groupBy(judgement.reasons, ({ join }) => join?.offer);
  return offers.map((offer) => {
    const { invite, role, codeHash, expiresMs, uses: usesAllowed } = offer.op;
    // Count replicas, as a member whose role changes joins twice: in a log and in a register.
    const usesMade = new Set(uses.get(offer)?.map(({ said }) => said.id.replica)).size;
    const closed = closings.has(invite);
    const revoked = closed || revocations.get(offer)?.endsInvite === true || isBarred(offer);
    const terms = { invite, by: offer.by, role, codeHash, expiresMs, usesAllowed };
    return {
      ...stampOf(offer),
      ...terms,
      usesMade,
      revoked,
      closed,
      isEnded: isEnded(offer) || undefined,
      replaces: replacedBy(offer),
    };
  });
}

function roleOfRank(rank: Rank): Role {
  if (rank === owner) return "owner";
  return rank === editor ? "editor" : "reader";
}

/**
 * Returns a stamp after all others with the same Lamport time. A register does not advance other
 * devices' clocks, so their next entries have the next time, and those must include the new member.
 */
const afterAllAt = ({ id, lamport }: Stamp): Stamp => ({
  id: { ...id, replica: replicaId(new Uint8Array(idBytes.replica).fill(0xff)) },
  lamport,
});

const stampOf = ({ id, lamport }: Stamp): Stamp => ({ id, lamport });

const later = (a: Stamp, b: Stamp): Stamp => (compareStamps(a, b) >= 0 ? a : b);
