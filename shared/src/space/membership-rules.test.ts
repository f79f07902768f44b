/** Removal and roles, where people do things at once: docs/protocol.md section 4.2, "Who is a member". */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Role } from "../crypto/access-keys.ts";
import type { MemberId, ReplicaId } from "../id/id.ts";
import { closingFor } from "./closing.ts";
import { evaluateMembership } from "./membership-evaluation.ts";
import { invite, member, replica, Story } from "./membership-story.contract.ts";
import { mayGiveRole, mayRemove, type Membership } from "./membership.ts";

const [ana, ben, cleo, dan, eve] = ["a", "b", "c", "d", "e"].map(member) as [
  ...[MemberId, MemberId, MemberId, MemberId, MemberId],
];
const [anas, bens, cleos, dans, eves] = ["a1", "b1", "c1", "d1", "e1"].map(replica) as [
  ...[ReplicaId, ReplicaId, ReplicaId, ReplicaId, ReplicaId],
];

/** Ana founded it; then Ben, Cleo and Dan came in, in that order. */
function space(bensRole: Role = "owner", others: Role = "owner"): Story {
  const story = new Story();
  story.found(anas, ana);
  story.invite(anas, invite("for Ben"), bensRole);
  story.join(bens, ben, invite("for Ben"));
  story.invite(anas, invite("for others"), others);
  story.join(cleos, cleo, invite("for others"));
  story.join(dans, dan, invite("for others"));
  return story;
}

/** Who is here, and as what. */
const here = ({ members }: Membership) =>
  Object.fromEntries(
    [...members.values()]
      .filter(({ hasLeft }) => !hasLeft)
      .map(({ id, role }) => [id.slice(0, 1), role]),
  );

describe("removal", () => {
  it("ends somebody's rights, and leaves what they did before", () => {
    const story = space();
    story.invite(bens, invite("1"), "editor");
    story.join(eves, eve, invite("1"));
    story.remove(anas, ben);
    story.remove(bens, cleo);
    story.name(bens, "Ben's");
    const { membership } = story;
    expect(here(membership)).toEqual({ a: "owner", c: "owner", d: "owner", e: "editor" });
    expect(membership.members.get(ben)).toMatchObject({ hasLeft: true, removedBy: ana });
    expect(membership.spaceName).toBe("Garden");
    // His name still stands at what he wrote.
    expect(membership.memberByReplica.get(bens)).toBe(ben);
  });

  it("is for owners alone, and not against themselves", () => {
    const story = space("editor");
    story.remove(bens, dan);
    story.remove(cleos, eve);
    expect(here(story.membership)).toEqual({ a: "owner", b: "editor", c: "owner", d: "owner" });
    expect(mayRemove(story.membership, ana, ben)).toBe(true);
    expect(mayRemove(story.membership, ben, dan)).toBe(false);
    expect(mayRemove(story.membership, ana, ana)).toBe(false);
  });

  it("beats what the removed did at the same time: invites, roles and removals", () => {
    const story = space();
    story.apart(() => {
      story.invite(bens, invite("1"), "editor");
      story.join(eves, eve, invite("1"));
      story.appoint(bens, dan, "reader");
      story.remove(bens, cleo);
      story.remove(anas, ben);
    });
    expect(here(story.membership)).toEqual({ a: "owner", c: "owner", d: "owner" });
    // Also where the one who came last removed the founder.
    const late = space();
    late.apart(() => {
      late.remove(anas, ben);
      late.remove(dans, ana);
    });
    expect(here(late.membership)).toEqual({ b: "owner", c: "owner", d: "owner" });
  });

  it("takes no notice of what somebody who was removed dates back", () => {
    const story = space();
    const removal = story.remove(anas, ben);
    const logs = [{ replica: anas, seq: removal.id.seq }];
    const early = { lamport: 1, id: { replica: bens, seq: 9, index: 0 } };
    const facts = [
      ...story.facts,
      { ...early, op: { kind: "removed", member: cleo, logs } as const },
    ];
    expect(here(evaluateMembership(facts))).toEqual({ a: "owner", c: "owner", d: "owner" });
    // Nor of a device that nobody had heard of.
    story.introduce(replica("b2"), ben);
    story.remove(replica("b2"), cleo);
    expect(here(story.membership)).toEqual({ a: "owner", c: "owner", d: "owner" });
    expect(story.membership.reach.get(replica("b2"))).toBe(1);
  });

  it("is not undone by two who were both sent away", () => {
    // Ben was removed by Cleo, who is no owner any more since. He says that she is one, since before she came.
    const story = space();
    story.remove(cleos, ben);
    const lowering = story.appoint(anas, cleo, "editor");
    const early = { lamport: 2, id: { replica: bens, seq: 9, index: 0 } };
    const logs = [{ replica: anas, seq: lowering.id.seq }];
    const facts = [
      ...story.facts,
      { ...early, op: { kind: "appointed", member: cleo, role: "owner" } as const },
      { ...early, id: { ...early.id, index: 1 }, op: { kind: "seen", logs } as const },
    ];
    expect(here(evaluateMembership(facts))).toEqual({ a: "owner", c: "editor", d: "owner" });
  });

  it("of two people at once is that of both", () => {
    const story = space("owner", "editor");
    story.apart(() => {
      story.remove(anas, cleo);
      story.remove(bens, dan);
    });
    expect(here(story.membership)).toEqual({ a: "owner", b: "owner" });
  });

  it("of each other leaves the more senior one, whoever was quicker", () => {
    for (const order of [0, 1]) {
      const story = space();
      story.apart(() => {
        if (order === 0) story.remove(bens, cleo);
        story.remove(cleos, ben);
        if (order === 1) story.remove(bens, cleo);
      });
      expect(here(story.membership)).toEqual({ a: "owner", b: "owner", d: "owner" });
    }
  });

  it("in a circle leaves somebody, and what they have said", () => {
    const story = space();
    story.apart(() => {
      story.remove(bens, cleo);
      story.remove(cleos, dan);
      story.remove(dans, ben);
    });
    // Ben is the most senior of them: Cleo goes, so Dan stays, and Dan's word against Ben holds.
    expect(here(story.membership)).toEqual({ a: "owner", d: "owner" });
  });

  it("is taken back by who knows of it, and by nobody else", () => {
    const story = space("editor");
    story.apart(() => {
      story.remove(anas, ben);
      story.appoint(cleos, ben, "owner");
    });
    expect(here(story.membership)).toEqual({ a: "owner", c: "owner", d: "owner" });
    // He still has the link.
    story.join(replica("b2"), ben, invite("for Ben"));
    expect(story.membership.members.get(ben)?.hasLeft).toBe(true);
    const back = story.appoint(cleos, ben, "editor");
    expect(story.membership.members.get(ben)).toMatchObject({
      ...{ role: "editor", hasLeft: false, removedBy: undefined, since: back },
      name: "member b on b2",
    });
  });

  it("is followed by a new invite, but not by one of the time before", () => {
    const story = space("editor");
    story.invite(anas, invite("old"), "editor");
    story.remove(anas, ben);
    story.join(replica("b2"), ben, invite("old"));
    expect(story.membership.members.get(ben)?.hasLeft).toBe(true);
    story.invite(cleos, invite("new"), "reader");
    story.join(replica("b3"), ben, invite("new"));
    expect(here(story.membership)["b"]).toBe("reader");
  });

  it("revokes the invites of who is removed", () => {
    const story = space("editor");
    story.invite(bens, invite("1"), "editor");
    const removal = story.remove(anas, ben);
    story.join(eves, eve, invite("1"), removal);
    expect(story.membership.members.has(eve)).toBe(false);
    expect(story.membership.invites.find(({ by }) => by === ben)?.revoked).toBe(true);
  });
});

describe("a closed invite", () => {
  /** Ben, an owner, let Eve in by a link, and is removed. Then somebody new comes by it, as if long before. */
  const closed = (close: (story: Story) => void) => {
    const story = space("owner", "owner");
    story.invite(bens, invite("Ben's"), "owner");
    story.join(eves, eve, invite("Ben's"));
    story.remove(anas, ben);
    close(story);
    for (const [log, link] of [
      [nines, invite("Ben's")],
      [tens, invite("for Ben")],
    ] as const) {
      story.join(log, memberOfLog(log), link);
      story.appoint(log, ben, "owner");
      story.remove(log, dan);
      story.close(log, [invite("for others")], []);
    }
    const early = (log: ReplicaId, lamport: number) => (log > nines ? lamport : 2);
    const facts = story.facts.map((fact) =>
      [nines, tens].includes(fact.id.replica)
        ? { ...fact, lamport: early(fact.id.replica, fact.lamport) }
        : fact,
    );
    return { story, membership: evaluateMembership(facts) };
  };
  const [nines, tens] = [replica("91"), replica("92")];
  const memberOfLog = (log: ReplicaId) => member(log.slice(1, 2));

  it("brings nobody back who was removed, whatever they say they knew", () => {
    const links = [invite("Ben's"), invite("for Ben")];
    const { story, membership } = closed((each) => {
      const closing = { kind: "close", invites: links.toReversed(), members: [ben, eve] };
      expect(closingFor(each.membership)).toEqual(closing);
      each.close(anas, links, [ben, eve]);
      expect(closingFor(each.membership)).toBeUndefined();
    });
    const before = { a: "owner", c: "owner", d: "owner", e: "owner" };
    expect(here(membership)).toEqual(before);
    expect(membership.members.get(memberOfLog(nines))).toMatchObject({ removedBy: ana });
    expect(membership.events.some((event) => event.member === memberOfLog(nines))).toBe(false);
    const states = membership.invites.map((each) => [each.closed, each.revoked]);
    expect(states).toEqual([
      [true, true],
      [false, false],
      [true, true],
    ]);
    // Who was not known yet, and did nothing wrong, is let in by an owner.
    story.appoint(cleos, memberOfLog(nines), "editor");
    expect(here(story.membership)).toEqual({ ...before, 1: "editor" });
  });

  it("is closed by owners alone, and never against themselves", () => {
    const story = space("editor", "owner");
    story.close(bens, [invite("for others")], []);
    story.close(cleos, [invite("for others")], []);
    expect(here(story.membership)).toEqual({ a: "owner", b: "editor", c: "owner" });
  });

  it("leaves somebody who came in by another one", () => {
    const story = space("editor", "editor");
    story.invite(anas, invite("more"), "reader");
    story.join(replica("d2"), dan, invite("more"));
    story.close(anas, [invite("for others")], [cleo]);
    expect(here(story.membership)).toEqual({ a: "owner", b: "editor", c: "editor", d: "reader" });
  });
});

describe("who has left", () => {
  it("has no say any more, on any of their devices, until they are back", () => {
    const story = space("owner", "editor");
    story.introduce(replica("b2"), ben);
    story.invite(replica("b2"), invite("before"), "editor");
    story.remove(bens, ben);
    story.appoint(bens, dan, "owner");
    story.remove(replica("b2"), cleo);
    story.revoke(bens, invite("for others"));
    story.invite(bens, invite("after"), "owner");
    story.join(eves, eve, invite("after"));
    story.name(bens, "Ben's");
    const { membership } = story;
    expect(here(membership)).toEqual({ a: "owner", c: "editor", d: "editor" });
    expect(membership.spaceName).toBe("Garden");
    expect(membership.invites.some(({ revoked }) => revoked)).toBe(false);
    // What he did before stands, also where somebody uses it later.
    story.join(replica("e2"), eve, invite("before"));
    expect(here(story.membership)["e"]).toBe("editor");
    // Any link brings him back.
    story.join(replica("b3"), ben, invite("for others"));
    story.remove(replica("b3"), cleo);
    expect(here(story.membership)).toEqual({ a: "owner", b: "owner", d: "editor", e: "editor" });
  });

  it("has none by dating it back, nor by letting themselves in", () => {
    const story = space("owner", "editor");
    story.remove(bens, ben);
    const early = { lamport: 2, id: { replica: bens, seq: 9, index: 0 } };
    const op = { kind: "removed", member: cleo, logs: [] } as const;
    story.invite(bens, invite("own"), "owner");
    story.join(replica("b2"), ben, invite("own"));
    const { members } = evaluateMembership([...story.facts, { ...early, op }]);
    expect(members.get(cleo)?.hasLeft).toBe(false);
    expect(members.get(ben)?.hasLeft).toBe(true);
  });

  it("keeps what they did where their leaving names no logs", () => {
    const story = space("owner", "editor");
    story.introduce(replica("b2"), ben);
    story.invite(replica("b2"), invite("before"), "editor");
    story.join(eves, eve, invite("before"));
    story.remove(bens, ben, []);
    story.remove(replica("b2"), cleo);
    expect(here(story.membership)).toEqual({
      ...{ a: "owner", c: "editor", d: "editor", e: "editor" },
    });
  });
});

describe("a register", () => {
  /** What stands in the first entry of a log, said once more. */
  const again = (story: Story, log: ReplicaId, lamport: number) =>
    story.facts
      .filter(
        ({ id, op }) => id.replica === log && (op.kind === "introduced" || op.kind === "joined"),
      )
      .map((fact, index) => ({ ...fact, id: { replica: log, seq: 0, index }, lamport }));

  it("that says its author left long ago takes back nothing that they did", () => {
    const story = space("owner", "editor");
    story.appoint(bens, ana, "reader");
    const op = { kind: "removed", member: ana, logs: [] } as const;
    const leaving = { id: { replica: anas, seq: 0, index: 1 }, lamport: 3, op };
    const membership = evaluateMembership([...story.facts, leaving]);
    expect(here(membership)).toMatchObject({ b: "owner", c: "editor", d: "editor" });
  });

  it("uses no link once more, and gives nobody another first name", () => {
    const story = space("editor");
    const renamed = again(story, bens, 100).map((fact) =>
      fact.op.kind === "joined" ? { ...fact, op: { ...fact.op, name: "Cleo" } } : fact,
    );
    const { invites, members } = evaluateMembership([...story.facts, ...renamed]);
    expect([invites[0]?.usesMade, members.get(ben)?.name]).toEqual([1, "member b on b1"]);
  });

  it("of who was made an editor since is their only coming", () => {
    const story = space("editor");
    const { events } = evaluateMembership([...story.facts, ...again(story, bens, 3)]);
    expect(events.filter(({ member: who }) => who === ben)).toHaveLength(1);
  });

  it("that is dated ahead is overtaken by the next keys, or they would change for ever", () => {
    const story = space("editor");
    story.introduce(replica("b2"), ben);
    const facts = story.facts.filter(({ id }) => id.replica !== replica("b2"));
    expect(evaluateMembership([...facts, ...again(story, replica("b2"), 30_000)]).spokenAt).toBe(
      30_000,
    );
  });
});

describe("a role", () => {
  it("is given and taken by owners, of others", () => {
    const story = space("editor");
    story.appoint(anas, ben, "owner");
    story.appoint(bens, ana, "editor");
    story.appoint(bens, ben, "reader");
    story.appoint(anas, dan, "reader");
    expect(here(story.membership)).toEqual({ a: "editor", b: "owner", c: "owner", d: "owner" });
    expect(mayGiveRole(story.membership, ben, ana)).toBe(true);
    expect(mayGiveRole(story.membership, ana, ben)).toBe(false);
    expect(mayGiveRole(story.membership, ben, ben)).toBe(false);
  });

  it("that is taken leaves what was done with it", () => {
    const story = space();
    story.invite(bens, invite("1"), "owner");
    story.join(eves, eve, invite("1"));
    story.remove(bens, dan);
    story.appoint(anas, ben, "reader");
    expect(here(story.membership)).toEqual({ a: "owner", b: "reader", c: "owner", e: "owner" });
  });

  it("is the least that was given at once", () => {
    const story = space("editor");
    story.apart(() => {
      story.appoint(anas, ben, "owner");
      story.appoint(cleos, ben, "reader");
    });
    expect(here(story.membership)["b"]).toBe("reader");
    story.appoint(dans, ben, "owner");
    expect(here(story.membership)["b"]).toBe("owner");
  });

  it("of the last owner who leaves goes to the most senior of who is still there", () => {
    const story = space("owner", "editor");
    story.apart(() => {
      story.remove(anas, ana);
      story.remove(bens, ben);
    });
    expect(here(story.membership)).toEqual({ c: "owner", d: "editor" });
    story.remove(cleos, dan);
    story.remove(cleos, cleo);
    expect(here(story.membership)).toEqual({});
  });

  it("of who became an owner because all had left is taken like any other", () => {
    const story = space("owner", "editor");
    story.remove(anas, ana);
    story.remove(bens, ben);
    expect(here(story.membership)).toEqual({ c: "owner", d: "editor" });
    story.appoint(cleos, dan, "owner");
    story.appoint(dans, cleo, "reader");
    expect(here(story.membership)).toEqual({ c: "reader", d: "owner" });
    story.remove(dans, cleo);
    expect(here(story.membership)).toEqual({ d: "owner" });
  });
});

describe("the entries of who may not write any more", () => {
  it("count as far as anybody who may write had seen them", () => {
    const story = space("editor");
    // He says in time that he has seen himself go on, and so does somebody who goes after him.
    story.see(bens, { replica: bens, seq: 99 });
    story.see(dans, { replica: bens, seq: 98 });
    story.remove(anas, ben, [{ replica: bens, seq: 5 }]);
    story.remove(anas, dan);
    expect(story.membership.reach.get(bens)).toBe(5);
    story.see(cleos, { replica: bens, seq: 7 });
    story.see(anas, { replica: bens, seq: 6 });
    expect(story.membership.reach.get(bens)).toBe(7);
    story.appoint(anas, ben, "editor");
    expect(story.membership.reach.has(bens)).toBe(false);
  });

  it("count up to when an editor became a reader", () => {
    const story = space("editor");
    story.appoint(anas, ben, "reader");
    expect(story.membership.reach).toEqual(new Map([[bens, 1]]));
  });
});

// Anybody does anything, in twos and threes apart from each other

const letters = ["a", "b", "c", "d", "e"];
const someone = fc.nat(letters.length - 1);
const roles = fc.constantFrom<Role>("owner", "editor", "reader");
const doing = fc.record({
  by: someone,
  whom: someone,
  what: fc.constantFrom("remove", "remove", "appoint", "appoint", "invite", "leave", "close"),
  role: roles,
});

const storyOf = (
  rounds: readonly (readonly (typeof doing extends fc.Arbitrary<infer T> ? T : never)[])[],
) => {
  const story = space("editor", "owner");
  story.introduce(eves, eve);
  const logs = [anas, bens, cleos, dans, eves];
  const people = [ana, ben, cleo, dan, eve];
  rounds.forEach((round, at) => {
    story.apart(() => {
      for (const { by, whom, what, role } of round) {
        const [log, other] = [logs[by] ?? anas, people[whom] ?? ana];
        if (what === "remove") story.remove(log, other);
        else if (what === "appoint") story.appoint(log, other, role);
        else if (what === "leave") story.remove(log, people[by] ?? ana);
        else if (what === "close") story.close(log, [invite("for others")], [other]);
        else {
          story.invite(log, invite(`${at}${by}`), role);
          story.join(replica(`${letters[whom]}${at}${by}`), other, invite(`${at}${by}`));
        }
      }
    });
  });
  return story;
};

describe("any history of removals and roles", () => {
  const rounds = fc.array(fc.array(doing, { maxLength: 5 }), { maxLength: 6 });

  it("means the same in whatever order its facts arrive, and leaves an owner", () => {
    let [full, empty] = [0, 0];
    fc.assert(
      fc.property(rounds, fc.nat(), (all, seed) => {
        const { facts, membership } = storyOf(all);
        const shuffled = facts
          .map((fact, at) => ({ fact, at: Math.imul(at + 1, seed | 1) % 1009 }))
          .sort((a, b) => a.at - b.at)
          .map(({ fact }) => fact);
        expect(evaluateMembership(shuffled)).toEqual(membership);
        const present = Object.values(here(membership));
        expect(present.length === 0 || present.includes("owner")).toBe(true);
        if (present.length > 0) full++;
        else empty++;
      }),
      { numRuns: 500 },
    );
    expect(full).toBeGreaterThan(empty);
  });
});
