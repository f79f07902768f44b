/** Reuses the membership that an earlier start evaluated, if its inputs are exactly the same. */
import type { Memo } from "../bytes/memo.ts";
import { protocolVersion } from "../protocol/version.ts";
import { evaluateMembership } from "./membership-evaluation.ts";
import type { MembershipFact } from "./membership-fact.ts";
import type { Evaluate } from "./membership-record.ts";
import type { Membership } from "./membership.ts";

/** Other rules come with another protocol version. Raise the number when `Membership` changes. */
const key = `membership 1, protocol ${protocolVersion}`;

interface Evaluation {
  readonly inputs: string;
  readonly membership: Membership;
}

/** A hash names an entry's facts. A register has none, and can change under one number. */
const nameOf = (fact: MembershipFact): string =>
  fact.entry === undefined
    ? JSON.stringify(fact)
    : `${fact.id.replica} ${fact.id.seq} ${fact.id.index} ${fact.entry}`;

/** Leaves its last result in `memo`. @param onMiss called when that is not the stored one. */
export const cachedEvaluation =
  (memo: Memo, onMiss: () => void): Evaluate =>
  (facts, signers, terms) => {
    const inputs = [facts.map(nameOf).sort(), [...signers], JSON.stringify(terms)].join(";");
    let evaluation = memo.earlier?.get(key) as Evaluation | undefined;
    if (evaluation?.inputs !== inputs) {
      evaluation = { inputs, membership: evaluateMembership(facts, signers, terms) };
      onMiss();
    }
    memo.used.set(key, evaluation);
    return evaluation.membership;
  };
