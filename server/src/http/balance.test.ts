import { describe, expect, test } from "vitest";
import { type Balance, initialBalance, nextRound } from "./balance.ts";

/** Rounds in two minutes. */
const twoMinutes = 24;

/** Where a balancer sends somebody. */
type Choice = (counts: readonly number[], person: number) => number;
const fewest: Choice = (counts) => counts.indexOf(Math.min(...counts));
const sameAgain: Choice = (counts, person) => person % counts.length;

/** Relays with so many people each, round after round; people come and go as well. */
class Fleet {
  readonly counts: number[];
  /** Sent away, in each round. */
  readonly moved: number[] = [];
  readonly #balances: Balance[];
  readonly #choose: Choice;
  #dice = 7;

  constructor(counts: readonly number[], choose: Choice = fewest) {
    this.counts = [...counts];
    this.#balances = counts.map(() => initialBalance);
    this.#choose = choose;
  }

  get mean(): number {
    return this.counts.reduce((sum, count) => sum + count, 0) / this.counts.length;
  }

  pass(rounds: number, churn = 0): void {
    for (let round = 0; round < rounds; round++) {
      // All decide by the same counts, and then people move.
      const told = [...this.counts];
      this.#balances.forEach((balance, relay) => {
        const others = told.filter((_, other) => other !== relay);
        this.#balances[relay] = nextRound(balance, told[relay] ?? 0, others);
      });
      let moved = 0;
      this.#balances.forEach((balance, relay) => {
        if (balance.kind !== "moving") return;
        moved += balance.count;
        for (let person = 0; person < balance.count; person++) this.#move(relay, relay);
      });
      this.moved.push(moved);
      for (let person = 0; person < churn; person++) this.#move(this.#roll(), this.#roll());
    }
  }

  #move(from: number, person: number): void {
    this.counts[from] = (this.counts[from] ?? 0) - 1;
    const to = this.#choose(this.counts, person);
    this.counts[to] = (this.counts[to] ?? 0) + 1;
  }

  #roll(): number {
    this.#dice = (this.#dice * 1_103_515_245 + 12_345) % 2 ** 31;
    return (this.#dice >> 8) % this.counts.length;
  }
}

describe("relays of which one was away", () => {
  test.each([
    [[7_500, 7_500, 0]],
    [[150, 150, 0]],
    [[10_000, 0]],
    [[12_000, 10_000, 8_000, 0, 0]],
    [Array.from({ length: 50 }, (_, relay) => (relay === 0 ? 0 : 5_000))],
  ])("even out within two minutes from %j, and then let people be", (counts) => {
    const fleet = new Fleet(counts);
    const surplus = counts.reduce((sum, count) => sum + Math.max(0, count - fleet.mean), 0);
    fleet.pass(twoMinutes);
    const { mean } = fleet;
    for (const count of fleet.counts)
      expect(count).toBeLessThanOrEqual(Math.max(mean * 1.25, mean + 50));
    const moved = fleet.moved.reduce((sum, count) => sum + count, 0);
    expect(moved).toBeLessThanOrEqual(surplus * 1.05);
    fleet.pass(1_000);
    expect(fleet.moved.slice(twoMinutes).every((count) => count === 0)).toBe(true);
  });

  test("send away a twentieth in a round at most", () => {
    const fleet = new Fleet([10_000, 0]);
    fleet.pass(twoMinutes);
    expect(Math.max(...fleet.moved)).toBeLessThanOrEqual(500);
    expect(fleet.moved[0]).toBe(100);
  });

  test("even out as well while people come and go", () => {
    const fleet = new Fleet([7_500, 7_500, 0]);
    fleet.pass(twoMinutes, 50);
    for (const count of fleet.counts) expect(count).toBeLessThan(fleet.mean * 1.25);
  });
});

test("relays that differ by little, and one that is alone, send nobody away", () => {
  for (const counts of [[1_200, 1_000, 900], [90, 20, 20], [5_000], [0, 0]]) {
    const fleet = new Fleet(counts);
    fleet.pass(100);
    expect(fleet.moved.every((count) => count === 0)).toBe(true);
  }
});

test("people whom the balancer sends back are left in peace, longer each time", () => {
  const fleet = new Fleet([8_000, 1_000, 1_000], sameAgain);
  fleet.pass(1_000);
  const rounds = fleet.moved.flatMap((count, round) => (count > 0 ? [round] : []));
  expect(Math.max(...fleet.moved)).toBe(80);
  const between = rounds.slice(1, 8).map((round, index) => round - (rounds[index] ?? 0));
  expect(between).toEqual([6, 10, 18, 34, 66, 130, 130]);
});
