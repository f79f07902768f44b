/**
 * Safety numbers: the golden vectors, checked with Node's hash too, and how members verify each
 * other's keys.
 */
import { createHash } from "node:crypto";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import type { Role } from "@skein/shared/crypto/access-keys.ts";
import { nobleSuite } from "@skein/shared/crypto/noble-suite.contract.ts";
import type { MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import { memberListNumber, safetyNumber } from "@skein/shared/space/safety-number.ts";
import { compareLink, comparedWith } from "@skein/client/views/safety/compare-link.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  type Person,
  together,
  untilMembers,
} from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { loadVectors } from "../../support/vectors.ts";

describe("safety numbers", () => {
  const [pair, list] = loadVectors<{
    readonly name: string;
    readonly digits: string;
    readonly keys?: readonly (readonly [signing: string, agreement: string])[];
    readonly space?: SpaceTag;
    readonly members?: readonly (readonly [MemberId, Role])[];
  }>("safety-numbers.json");
  const suite = nobleSuite({ bytes: () => new Uint8Array(0), fraction: () => 0 });

  const hash = (label: string, ...parts: readonly Uint8Array[]) =>
    parts.reduce((h, part) => h.update(part), createHash("sha256").update(`${label}\0`)).digest();
  const digitsOf = (...what: readonly Uint8Array[]): string => {
    let last = Buffer.alloc(0);
    for (let round = 0; round < 5_200; round++) last = hash("skein/safety-number/1", last, ...what);
    return [0, 5, 10, 15, 20, 25]
      .map((at) => String(last.readUIntBE(at, 5) % 100_000).padStart(5, "0"))
      .join("");
  };

  it("match the golden vector for a pair of members, from either side", () => {
    const [ana, ben] = (pair?.keys ?? []).map(([signing, agreement]) => ({
      signing: fromHex(signing),
      agreement: fromHex(agreement),
    }));
    if (ana === undefined || ben === undefined) throw new Error("two members");
    expect(safetyNumber(suite, ana, ben)).toBe(pair?.digits);
    expect(safetyNumber(suite, ben, ana)).toBe(pair?.digits);
    const halves = [ana, ben].map(({ signing, agreement }) => digitsOf(signing, agreement));
    expect(halves.toSorted().join("")).toBe(pair?.digits);
  });

  it("match the golden vector for a list of members, in any order", () => {
    const { space, members = [] } = list ?? {};
    if (space === undefined) throw new Error("a list of members");
    const known = members.map(([id, role]) => ({ id, role }));
    expect(memberListNumber(suite, space, known)).toBe(list?.digits);
    expect(memberListNumber(suite, space, known.toReversed())).toBe(list?.digits);
    const bytes = fromHex(
      `${space}6700869c8ff7480e34a70a708b02870003cbdd10d6485b5b35055e8cc22978291901`,
    );
    expect(digitsOf(hash("skein/member-list/1", bytes))).toBe(list?.digits);
  });
});

describe("people who share a space", () => {
  let world: AppWorld;
  beforeEach(() => {
    world = new AppWorld();
    world.relay();
  });
  afterEach(() => world.end());

  const idOf = ({ tab }: Person): MemberId => {
    const me = tab.app.me.get();
    if (me === undefined) throw new Error("nobody");
    return me.member;
  };
  const seenBy = ({ space }: Person, member: MemberId) =>
    space.members.get().find(({ id }) => id === member);

  it("see the same safety number, verify it by scanning, and stay verified after a reload", async () => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const number = await ana.space.people.safetyNumber(idOf(ben));
    expect(number).toMatch(/^\d{60}$/u);
    expect(await ben.space.people.safetyNumber(idOf(ana))).toBe(number);
    expect(await ana.space.people.safetyNumber(undefined)).toBe(
      await ben.space.people.safetyNumber(undefined),
    );

    const scan = (digits: string, shows = idOf(ana)) =>
      comparedWith(ben.tab.app, compareLink("https://skein.example", shows, digits));
    expect(await scan(number ?? "")).toMatchObject({ kind: "same", member: { name: "Ana" } });
    expect((await scan("0".repeat(60))).kind).toBe("other");
    expect((await scan(number ?? "", "00".repeat(16) as MemberId)).kind).toBe("nobody");
    expect((await scan("12")).kind).toBe("no code");

    await ben.space.people.setVerified(idOf(ana), true);
    await vi.waitFor(() => expect(seenBy(ben, idOf(ana))?.isVerified).toBe(true), eventually);
    ben.tab.close();
    const { app } = await ben.browser.tab();
    const link = compareLink("https://skein.example", idOf(ana), number ?? "");
    expect((await comparedWith(app, link)).kind).toBe("same");
    const back = await another(ben);
    await vi.waitFor(() => expect(seenBy(back, idOf(ana))?.isVerified).toBe(true), eventually);
  });

  it("are warned when someone joins under another member's current or former name", async () => {
    const [ana, ben] = await together(world, "Ana", "Ben");
    const { browser, tab } = await arrive(world, "Another Ben");
    await tab.app.rename("Ben");
    const second = { browser, tab, space: await joined(tab, await inviteFrom(ana.space)) };
    await untilMembers(ana.space, 3);
    const told = () => [ben, second].map((one) => seenBy(ana, idOf(one))?.namesake);
    expect(told()).toEqual([undefined, "here"]);
    await ben.space.core.appendMembership({ kind: "remove", member: idOf(ben), cut: [] });
    await vi.waitFor(() => expect(told()).toEqual([undefined, "gone"]), eventually);
  });
});
