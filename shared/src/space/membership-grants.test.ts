/** A removal spares the grant that made its author an owner, but only if the author needs it. */
import { expect, it } from "vitest";
import { invite, member, replica, Story } from "./membership-story.contract.ts";

const [ana, ben, cleo, dan] = ["a", "b", "c", "d"].map(member);
const [anas, bens, cleos, dans] = ["a1", "b1", "c1", "d1"].map(replica);

function twoOwners() {
  const story = new Story();
  story.found(anas, ana);
  story.invite(anas, invite("Ben"), "owner");
  story.join(bens, ben, invite("Ben"));
  return story;
}

const owners = ({ membership }: Story) =>
  [...membership.members.values()].filter(({ role }) => role === "owner").map(({ id }) => id);

it("a user who joins through a removed owner's backdated invite is not a member, even if they then promote that owner's remover", () => {
  const story = twoOwners();
  story.invite(bens, invite("backdated"), "owner");
  story.join(dans, dan, invite("backdated"));
  story.appoint(dans, cleo, "owner");
  story.invite(anas, invite("Cleo"), "owner");
  story.join(cleos, cleo, invite("Cleo"));
  story.remove(cleos, ben, [{ replica: bens, seq: 1 }]);
  expect(owners(story)).toEqual([ana, cleo]);
  expect(story.membership.members.get(dan).hasLeft).toBe(true);
});

it("an owner can still remove the founder after receiving an invalid promotion from someone they had removed", () => {
  const story = twoOwners();
  story.invite(anas, invite("Cleo"), "owner");
  story.join(cleos, cleo, invite("Cleo"));
  story.remove(bens, cleo);
  story.appoint(cleos, ben, "owner");
  story.remove(bens, ana, []);
  expect(owners(story)).toEqual([ben]);
});
