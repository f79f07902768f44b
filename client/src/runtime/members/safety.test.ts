import { expect, it } from "vitest";
import type { MemberId } from "@skein/shared/id/id.ts";
import type { Member } from "@skein/shared/space/membership.ts";
import { namesakes } from "./safety.ts";

const member = (id: string, name: string) => ({ id, name }) as Member & { readonly id: MemberId };

const takenBy = (members: readonly Member[], now: Readonly<Record<string, string>> = {}) =>
  [
    ...namesakes(members, (id) => now[id] ?? members.find((each) => each.id === id)?.name ?? ""),
  ].map(([id, other]) => [id, other.id]);

it("whoever comes under a name that somebody had before is told apart from them", () => {
  const members = [
    member("a", "Ana"),
    member("b", "Ben"),
    member("c", " ben"),
    member("d", "Dora"),
  ];
  expect(takenBy(members)).toEqual([["c", "b"]]);
});

it("who takes somebody's name is not them, though they came before them", () => {
  expect(takenBy([member("a", "Mallory"), member("b", "Ben")], { a: "Ben" })).toEqual([["a", "b"]]);
});

it("whose name nobody knows is like nobody", () => {
  expect(takenBy([member("a", ""), member("b", "")])).toEqual([]);
});
