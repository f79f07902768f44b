import { expect, it } from "vitest";
import type { MemberId } from "@skein/shared/id/id.ts";
import type { MembershipEvent } from "@skein/shared/space/membership-events.ts";
import type { Member } from "@skein/shared/space/membership.ts";
import { recentlyGone } from "./recently-gone.ts";

it("the list of recently departed members holds the last 256 to leave, regardless of when they joined", () => {
  const ids = Array.from({ length: 4_000 }, (_, at) => `member ${at}` as MemberId);
  const members = new Map(ids.map((id, at) => [id, { id, hasLeft: at > 0 } as Member]));
  const departed = ids.slice(1).reverse();
  const events = departed.map((member) => ({ kind: "left", member }) as MembershipEvent);
  expect(recentlyGone({ members, events })).toEqual(departed.slice(-256));
});
