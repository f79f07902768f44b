import { describe, expect, test } from "vitest";
import { type Balance, initialBalance, nextRound } from "./balance.ts";

/** The number of rounds in two minutes. */
const twoMinutes = 24;

/** Chooses the relay for a client, as a load balancer does. */
type Choice = (counts: readonly number[], person: number) => number;
const fewest: Choice = (counts) => counts.indexOf(Math.min(...counts));
const sameAgain: Choice = (counts, person) => person % counts.length;

/**
 * Simulates rounds on relays with the given client counts, while clients connect and disconnect.
 */
class Cluster {
  readonly counts: number[];
  /** The number of clients disconnected in each round. */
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
      // All relays decide from the same counts, and then the clients move.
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

describe("rebalancing after a relay was down", () => {
  test.each([
    [[7_500, 7_500, 0]],
    [[150, 150, 0]],
    [[10_000, 0]],
    [[12_000, 10_000, 8_000, 0, 0]],
    [Array.from({ length: 50 }, (_, relay) => (relay === 0 ? 0 : 5_000))],
  ])("evens out client counts of %j within two minutes, and then stops", (counts) => {
    const cluster = new Cluster(counts);
    const surplus = counts.reduce((sum, count) => sum + Math.max(0, count - cluster.mean), 0);
    cluster.pass(twoMinutes);
    const { mean } = cluster;
    for (const count of cluster.counts)
      expect(count).toBeLessThanOrEqual(Math.max(mean * 1.25, mean + 50));
    const moved = cluster.moved.reduce((sum, count) => sum + count, 0);
    expect(moved).toBeLessThanOrEqual(surplus * 1.05);
    cluster.pass(1_000);
    expect(cluster.moved.slice(twoMinutes).every((count) => count === 0)).toBe(true);
  });

  test("disconnects at most a twentieth of the clients per round", () => {
    const cluster = new Cluster([10_000, 0]);
    cluster.pass(twoMinutes);
    expect(Math.max(...cluster.moved)).toBeLessThanOrEqual(500);
    expect(cluster.moved[0]).toBe(100);
  });

  test("evens out the load while clients connect and disconnect", () => {
    const cluster = new Cluster([7_500, 7_500, 0]);
    cluster.pass(twoMinutes, 50);
    for (const count of cluster.counts) expect(count).toBeLessThan(cluster.mean * 1.25);
  });
});

test("rebalancing disconnects no client if loads are similar or there is only one relay", () => {
  for (const counts of [[1_200, 1_000, 900], [90, 20, 20], [5_000], [0, 0]]) {
    const cluster = new Cluster(counts);
    cluster.pass(100);
    expect(cluster.moved.every((count) => count === 0)).toBe(true);
  }
});

test("rebalancing backs off when the load balancer sends clients back to the same relay", () => {
  const cluster = new Cluster([8_000, 1_000, 1_000], sameAgain);
  cluster.pass(1_000);
  const rounds = cluster.moved.flatMap((count, round) => (count > 0 ? [round] : []));
  expect(Math.max(...cluster.moved)).toBe(80);
  const between = rounds.slice(1, 8).map((round, index) => round - (rounds[index] ?? 0));
  expect(between).toEqual([6, 10, 18, 34, 66, 130, 130]);
});
