import { expect, it } from "vitest";
import type { MemberId } from "@skein/shared/id/id.ts";
import type { Member } from "@skein/shared/space/membership.ts";
import { namesakes } from "./safety.ts";

const member = (id: string, name: string) => ({ id, name }) as Member & { readonly id: MemberId };

const takenBy = (members: readonly Member[], now: Readonly<Record<string, string>> = {}) =>
  [
    ...namesakes(members, (id) => now[id] ?? members.find((each) => each.id === id)?.name ?? ""),
  ].map(([id, other]) => [id, other.id]);

it("flags a new member who uses a name that another member had before", () => {
  const members = [
    member("a", "Ana"),
    member("b", "Ben"),
    member("c", " ben"),
    member("d", "Dora"),
  ];
  expect(takenBy(members)).toEqual([["c", "b"]]);
});

it("flags a member who renames to another's name, even if they joined first", () => {
  expect(takenBy([member("a", "Mallory"), member("b", "Ben")], { a: "Ben" })).toEqual([["a", "b"]]);
});

it("does not treat members with unknown names as having the same name", () => {
  expect(takenBy([member("a", ""), member("b", "")])).toEqual([]);
});
