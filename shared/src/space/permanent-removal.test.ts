import { expect, it } from "vitest";
import { invite, member, replica, Story } from "./membership-story.contract.ts";
import { removersForGood } from "./permanent-removal.ts";

const [ana, ben, cleo, dan] = [member("a"), member("b"), member("c"), member("d")];
const [anas, bens, cleos, dans] = [replica("a1"), replica("b1"), replica("c1"), replica("d1")];

/** Three owners in order of seniority, and an editor. */
function garden(): Story {
  const story = new Story();
  story.found(anas, ana);
  for (const [log, who, link, role] of [
    [bens, ben, invite("1"), "owner"],
    [cleos, cleo, invite("2"), "owner"],
    [dans, dan, invite("3"), "editor"],
  ] as const) {
    story.invite(anas, link, role);
    story.join(log, who, link);
  }
  return story;
}

it("any owner can permanently remove an editor, but only the most senior can remove other owners", () => {
  const { membership } = garden();
  const removers = [ana, ben, cleo, dan].map((who) => removersForGood(membership, who, true));
  expect(removers).toEqual([[], [ana], [ana], [ana, ben, cleo]]);
});

it("a thief with an owner's keys cannot be removed for good if that owner was the first, or if the space's address does not name its creator", () => {
  const story = garden();
  expect(removersForGood(story.membership, ben, false)).toEqual([]);
  story.appoint(bens, ana, "editor");
  expect(removersForGood(story.membership, ana, true)).toEqual([]);
  expect(removersForGood(story.membership, dan, false)).toEqual([ben, cleo]);
});
