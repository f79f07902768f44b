import { expect, it } from "vitest";
import { KvFailure } from "@skein/shared/device/kv.ts";
import { NewerRecord } from "@skein/shared/device/records.ts";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { Troubles } from "./problems.ts";

const space = "aa".repeat(16) as SpaceTag;
const setUp = () => {
  const clock = { ms: 5, now: () => clock.ms++ };
  const troubles = new Troubles(clock);
  return { troubles, kinds: () => troubles.all.get().map(({ kind }) => kind) };
};

it("storage failures in several components are one problem, which clears when all recover", () => {
  const { troubles, kinds } = setUp();
  const full = new KvFailure("quota", "full");
  troubles.storage("a", full);
  const [first] = troubles.all.get();
  troubles.storage("b", full);
  expect(troubles.all.get()).toEqual([first]);
  troubles.storage("a", undefined);
  expect(kinds()).toEqual(["storage full"]);
  troubles.storage("b", new KvFailure("failed", "broken"));
  expect(kinds()).toEqual(["storage failed"]);
  troubles.storage("b", undefined);
  expect(kinds()).toEqual([]);
});

it("stored data from a newer app version is reported as “update needed”", () => {
  const { troubles } = setUp();
  expect(troubles.troubleOf(new NewerRecord("x"))?.kind).toBe("update needed");
});

it("“database closed” errors do not replace the “update needed” warning, and a failed write is still shown as unsaved", () => {
  const { troubles, kinds } = setUp();
  const closed = new KvFailure("closed", "the database is closed");
  troubles.raise({ kind: "update needed", atMs: 1 });
  troubles.storage("unread", closed);
  expect(troubles.unsaved.get()).toBe(false);
  troubles.writing("log", closed);
  expect(kinds()).toEqual(["update needed"]);
  expect(troubles.unsaved.get()).toBe(true);
});

it("an erased database stays the only problem, whenever its interrupted writes fail", () => {
  const { troubles, kinds } = setUp();
  troubles.writing("log", new KvFailure("failed", "AbortError"));
  troubles.databaseEnded({ kind: "storage evicted", atMs: 1 });
  troubles.writing("drafts", new Error("the row is missing"));
  expect(kinds()).toEqual(["storage evicted"]);
  expect(troubles.unsaved.get()).toBe(true);
});

it("after a full-disk error, changes are shown as unsaved until every component that failed has written successfully", () => {
  const { troubles, kinds } = setUp();
  troubles.writing("log", new KvFailure("quota", "full"));
  troubles.writing("drafts", new KvFailure("quota", "full"));
  troubles.writing("log", undefined);
  expect(troubles.unsaved.get()).toBe(true);
  troubles.writing("drafts", undefined);
  expect(troubles.unsaved.get()).toBe(false);
  expect(kinds()).toEqual([]);
});

it("a repeated warning about corrupted data updates the number of damaged changes, but keeps the time of the first warning", () => {
  const { troubles } = setUp();
  const replica = "cc".repeat(16) as ReplicaId;
  const damaged = {
    kind: "damaged",
    space,
    replica,
    author: "Ben",
    shown: true,
    sent: true,
  } as const;
  troubles.raise({ ...damaged, atMs: 1, changes: 9 });
  troubles.raise({ kind: "update needed", atMs: 2 });
  troubles.raise({ ...damaged, atMs: 3, changes: 4 });
  expect(troubles.all.get()).toMatchObject([{ changes: 4, atMs: 1 }, { kind: "update needed" }]);
});

it("the “access ended” warning appears once per space, and is cleared for each space separately", () => {
  const { troubles, kinds } = setUp();
  const ended = { kind: "access ended", atMs: 1, code: 4401, detail: "no" } as const;
  troubles.raise({ ...ended, space });
  troubles.raise({ ...ended, space, atMs: 2 });
  troubles.raise({ ...ended, space: "bb".repeat(16) as SpaceTag });
  expect(kinds()).toHaveLength(2);
  troubles.over((trouble) => trouble.kind === "access ended" && trouble.space === space);
  expect(kinds()).toHaveLength(1);
});

it.each([
  "Failed to fetch dynamically imported module: /assets/news.js",
  "error loading dynamically imported module: /assets/news.js",
  "Importing a module script failed.",
])("reports “%s” as code that did not load, until its source recovers", (message) => {
  const { troubles, kinds } = setUp();
  troubles.storage("unread", new TypeError(message));
  troubles.opening(space, new TypeError(message));
  expect(kinds()).toEqual(["not loaded"]);
  troubles.storage("unread", undefined);
  expect(kinds()).toEqual(["not loaded"]);
  troubles.opening(space, undefined);
  expect(kinds()).toEqual([]);
});
