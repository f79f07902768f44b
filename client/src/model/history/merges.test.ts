import { expect, it } from "vitest";
import { type AppliedEdit, mergesIn } from "./merges.ts";

/** Two people type for ten minutes, and their edits cross twice a second. */
const typingTogether = (appliedMs: (writtenMs: number) => number): AppliedEdit[] =>
  Array.from({ length: 1_200 }, (_, lamport) => lamport).flatMap((lamport) =>
    ["Ana", "Ben"].map((by) => {
      const writtenMs = lamport * 500;
      return { by, lamport, writtenMs, appliedMs: appliedMs(writtenMs) };
    }),
  );

const always = async (): Promise<boolean> => true;

it("finds no merge while connected people type at the same time", async () => {
  expect(
    (
      await mergesIn(
        typingTogether((writtenMs) => writtenMs + 200),
        always,
      )
    ).size,
  ).toBe(0);
});

it("finds at most one merge per author in five minutes when that session arrives a day later", async () => {
  expect([
    ...(await mergesIn(
      typingTogether(() => 86_400_000),
      always,
    )),
  ]).toEqual([0, 1, 1_201]);
});

it("finds one merge for a batch of offline edits, even if other entries raised its Lamport times", async () => {
  const ana = { by: "Ana", lamport: 5, writtenMs: 0, appliedMs: 0 };
  const ben = [20, 21, 22].map((lamport) => ({ ...ana, by: "Ben", lamport, appliedMs: 60_000 }));
  expect([...(await mergesIn([ana, ...ben], async () => undefined))]).toEqual([1]);
});

it.each([
  ["within seconds", 5_000, 5_000],
  ["by a clock that is an hour ahead", 3_600_000, 60_000],
  ["a day before they arrived", 0, 86_400_000],
])(
  "asks the logs whether edits were made apart, if they were made %s",
  async (_, writtenMs, appliedMs) => {
    const edits = [
      { by: "Ana", lamport: 5, writtenMs: 0, appliedMs: 0 },
      { by: "Ben", lamport: 20, writtenMs, appliedMs },
    ];
    expect([...(await mergesIn(edits, async () => false))]).toEqual([1]);
    expect([...(await mergesIn(edits, always))]).toEqual([]);
  },
);
