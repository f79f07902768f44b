import { describe, expect, it, vi } from "vitest";
import { Memo } from "../bytes/memo.ts";
import { cachedEvaluation } from "./cached-evaluation.ts";
import type { MembershipFact } from "./membership-fact.ts";
import { MembershipRecord } from "./membership-record.ts";
import { invite, member, replica, Story } from "./membership-story.contract.ts";

const [ana, ben, eve, dan] = [member("a"), member("b"), member("e"), member("d")];
const [anas, bens, eves, dans] = [replica("a1"), replica("b1"), replica("e1"), replica("d1")];

const story = new Story();
story.found(anas, ana);
story.invite(anas, invite("1"), "editor");
story.join(bens, ben, invite("1"));
story.join(eves, eve, invite("1"));
story.remove(anas, eve);
story.name(anas, "Orchard");
const facts = story.facts.map((fact) => ({ ...fact, entry: `${fact.id.replica}${fact.id.seq}` }));

/** Dan's register, with the name that he joins under. */
function reader(name: string): MembershipFact[] {
  const own = new Story();
  own.join(dans, dan, invite("1"));
  return own.facts.map(({ id, op }) => ({
    id: { ...id, seq: 0 },
    lamport: 9,
    op: op.kind === "joined" ? { ...op, name } : op,
  }));
}

const next = (op: MembershipFact["op"], lamport = 20): MembershipFact => ({
  id: { replica: anas, seq: 5, index: 0 },
  lamport,
  entry: "next",
  op,
});
const tooLate = { ...next({ kind: "named", spaceName: "Field" }, 2 ** 45), entry: "late" };

type Change = (record: MembershipRecord) => void;

/** Evaluates a record as a start does. The cache is cloned, as by a database. */
function start(stored?: Memo, change?: Change) {
  const build = (): MembershipRecord => {
    const record = new MembershipRecord();
    for (const fact of [...facts, tooLate]) record.apply(fact);
    record.applyReader(dans, 1, reader("Dan"));
    change?.(record);
    return record;
  };
  const [memo, onMiss] = [new Memo(structuredClone(stored?.used)), vi.fn<() => void>()];
  const record = Object.assign(build(), { evaluate: cachedEvaluation(memo, onMiss) });
  return { memo, cached: record.value, fresh: build().value, misses: onMiss.mock.calls.length };
}

describe("the cached membership", () => {
  it("equals a fresh evaluation, and is kept from start to start", () => {
    const second = start(start().memo);
    for (const { cached, fresh, misses } of [second, start(second.memo)]) {
      expect(cached).toStrictEqual(fresh);
      expect(misses).toBe(0);
    }
    expect(second.cached.members.size).toBe(4);
  });

  const term = { primary: ben, since: facts[0]!, pinned: [], predecessors: [], digest: "charter" };
  const rival = {
    ...facts.at(-1)!,
    entry: "rival",
    op: { kind: "named", spaceName: "Bog" } as const,
  };
  it.each<[string, Change]>([
    ["a removal", (record) => record.apply(next({ kind: "removed", member: ben, logs: [] }))],
    ["another entry at the same position", (record) => record.apply(rival)],
    ["a reader's new register", (record) => record.applyReader(dans, 2, reader("Daniel"))],
    ["a fork", (record) => record.branched(replica("b2"), bens)],
    ["a kept charter", (record) => record.keepTerms([term])],
    ["an operation that starts to count", (record) => record.hear(2 ** 46)],
  ])("is dropped after %s", (_, change) => {
    const first = start();
    const { cached, fresh, misses } = start(first.memo, change);
    expect(fresh).not.toEqual(first.fresh);
    expect(cached).toStrictEqual(fresh);
    expect(misses).toBe(1);
  });

  // A stored one would lack a new field.
  it("has a key that must change with these fields", () => {
    const { memo, cached } = start();
    const fieldsOf = (value: object | undefined) => Object.keys(value ?? {}).join(" ");
    expect([...memo.used.keys()][0]).toMatch(/^membership 1,/u);
    expect([cached, cached.members.get(ben), cached.invites[0]].map(fieldsOf))
      .toMatchInlineSnapshot(`
      [
        "founding spaceName members memberByReplica strangers reach revoked signers ranks onlyOwnersInvite endings words actEntries spokenAt invites owners heirs events proposals",
        "id keys role name since hasLeft removedBy namedBy through replicas",
        "id lamport invite by role codeHash expiresMs usesAllowed usesMade revoked closed isEnded replaces",
      ]
    `);
  });
});
