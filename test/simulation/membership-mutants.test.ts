/** The membership simulation must find each planted bug. */
import { expect, it } from "vitest";
import { timeLimit } from "../../scripts/test/idle-time.ts";
import { keyMutants, type MembershipMutant, membershipMutants } from "./membership-mutants.ts";
import { type MembershipFault, runMembership } from "./membership.ts";

/** The seeds that last found the bugs with the longest searches. They are tried first, to save time. */
const likelySeeds: Readonly<Record<string, number>> = {
  "a revoked device's rulings count": 3,
  "Lamport times are trusted as proof of causal order": 47,
  "entries written after their author's removal are applied": 32,
  "a removed member's entries stay blocked although valid entries depend on them": 61,
  "a removed member's blocked log is not read ahead": 120,
  "devices pick different winners when two owners remove each other": 17,
  "requests for earlier content keys get no reply": 7,
  "devices keep writing with the first key": 12,
};

async function hunt(
  { name, fault, plant }: MembershipMutant,
  more: MembershipFault,
  seedsMax: number,
) {
  const seeds = Array.from({ length: seedsMax }, (_, index) => index + 1);
  const undo = plant?.();
  try {
    for (const seed of new Set([likelySeeds[name] ?? 1, ...seeds])) {
      const found = await runMembership(seed, { ...fault, ...more });
      if (found !== undefined) return found;
    }
    return undefined;
  } finally {
    undo?.();
  }
}

it.each(membershipMutants)(
  "the simulation finds a bug planted in the membership rules: $name",
  async (mutant) => {
    expect(await hunt(mutant, { withoutKeys: true }, 120)).toBeDefined();
  },
  timeLimit(180_000),
);

it.each(keyMutants)(
  "the simulation finds a bug planted in key handling: $name",
  async (mutant) => {
    expect(await hunt(mutant, {}, 10)).toBeDefined();
  },
  timeLimit(180_000),
);
