/**
 * How the relays of a fleet even out. A load balancer sends newcomers where the fewest are and moves
 * nobody: after a relay was away the others keep its people, for hours. So a relay that has clearly more
 * than the mean sends some away, and the balancer finds them a place. Each relay decides for itself, round
 * by round; nobody is sent twice for nothing. Pure.
 *
 *            clearly more than the mean             they came back
 *   even ───────────────────────────────▶ moving ───────────────────▶ resting
 *    ▲ ▲                                    │                            │
 *    │ └──────────── near the mean ─────────┘                            │
 *    └───────────── after a while, twice as long each time ──────────────┘
 */
export type Balance = { /** How long the next rest will be. */ readonly restRounds: number } & (
  | { readonly kind: "even" }
  /** So many are to go in this round, of those there are at its beginning. */
  | { readonly kind: "moving"; readonly count: number; readonly of: number }
  /** The balancer does not send people where the fewest are: by space, perhaps. */
  | { readonly kind: "resting"; readonly rounds: number }
);

/** What counts as clearly more: a share of the mean, and in small fleets a number. */
const clearShare = 0.25;
const clearCount = 50;
/** Where it ends: well below where it begins, or it would begin again at once. */
const nearShare = 0.05;
/** Few at first, in case they come back; then twice as many in each round. */
const firstShare = 0.01;
const firstCount = 5;
const shareMax = 0.05;
/** Short, since newcomers in a rush look like people who came back; then up to some ten minutes. */
const restRoundsMin = 4;
const restRoundsMax = 128;

export const evenAtFirst: Balance = { kind: "even", restRounds: restRoundsMin };

/** @param others connections of every other relay. */
export function nextRound(balance: Balance, own: number, others: readonly number[]): Balance {
  const { restRounds } = balance;
  const mean = others.reduce((sum, count) => sum + count, own) / (others.length + 1);
  switch (balance.kind) {
    case "even": {
      const isClear = own > mean * (1 + clearShare) && own >= mean + clearCount;
      if (!isClear) return balance;
      const count = Math.max(firstCount, Math.ceil(own * firstShare));
      return { kind: "moving", count, of: own, restRounds };
    }
    case "moving": {
      if (own <= mean * (1 + nearShare)) return evenAtFirst;
      if (own > balance.of - balance.count / 2) {
        const longer = Math.min(2 * restRounds, restRoundsMax);
        return { kind: "resting", rounds: restRounds, restRounds: longer };
      }
      const countMax = Math.max(firstCount, own * shareMax);
      const count = Math.ceil(Math.min(2 * balance.count, countMax, own - mean));
      return { kind: "moving", count, of: own, restRounds: restRoundsMin };
    }
    case "resting": {
      const rounds = balance.rounds - 1;
      return rounds > 0 ? { ...balance, rounds } : { kind: "even", restRounds };
    }
  }
}
