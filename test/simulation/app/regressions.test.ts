/** Runs of the app workload that once failed, pinned by their shrunk steps. */
import { afterAll, expect, it } from "vitest";
import type { AppOptions, Step } from "./options.ts";
import { AppThread } from "./thread.ts";

const thread = new AppThread(false);
afterAll(() => thread.close());

interface Regression extends AppOptions {
  /** What the run's log must say, or the steps no longer lead to the situation. */
  readonly story: RegExp;
}

const guestLinks: readonly Step[] = [
  ["createLink", 1, "sync"],
  ["createLink", 2, "sync"],
  ["createLink", 3, "sync"],
];

const cardWithoutRecipient: readonly Step[] = [
  ["setRole", 2191, 100],
  ["addMember", 4367, "sync"],
  ["startDirect", 4367, "sync"],
  ["replaceMember", 4367, 3000],
  ["createDirectEvent", 5220, 0],
  ["answerEvent", 4162, 100],
];

const regressions: Record<string, Regression> = {
  "a cell that is set to its own value yields to a concurrent change": {
    seed: 731_700_063,
    people: 3,
    diskMsMax: 40,
    cryptoMsMax: 0,
    steps: [
      ["editCell", 5090, "sync"],
      ["editListApart", 8294, "sync"],
    ],
    story: /to Open[^]*to Waiting[^]*to Open again/,
  },
  "an owner who is appointed right after a restart gets the owner keys": {
    seed: 731_700_100,
    people: 4,
    diskMsMax: 0,
    cryptoMsMax: 5,
    snapshots: true,
    rotationBytesMax: 14_000,
    steps: [
      ["lockNote", 2716, 0],
      ["assignTask", 8464, 100],
      ["crash", 431, 3],
      ["ruleConcurrently", 2698, 0],
    ],
    story: /Ana.* crashes and restarts\n.* makes Dan owner[^]*Dan.* removes/,
  },
  "a guest link outlasts its host's void removal": {
    seed: 1,
    people: 3,
    diskMsMax: 0,
    cryptoMsMax: 0,
    steps: [...guestLinks, ["ruleConcurrently", 1, 0]],
    story: /Ben.* creates link[^]*makes Cleo reader\n.*Cleo.* removes Ben/,
  },
  "a guest link outlasts its host's void demotion": {
    seed: 1,
    people: 3,
    diskMsMax: 0,
    cryptoMsMax: 0,
    steps: [...guestLinks, ["ruleConcurrently", 2, 0]],
    story: /Ben.* creates link[^]*removes Cleo\n.*Cleo.* makes Ben reader/,
  },
  "a channel that its founder left offline reaches a member who has recovered meanwhile": {
    seed: 62_578,
    people: 2,
    diskMsMax: 0,
    cryptoMsMax: 0,
    steps: [
      ["startPrivateChannel", 9862, "sync"],
      ["goOffline", 5418, 0],
      ["startPrivateChannel", 8484, "sync"],
      ["recoverFromWords", 6830, 20],
      ["startPrivateChannel", 9869, 0],
      ["leaveChannel", 2172, "sync"],
    ],
    story: /Ana.* goes offline[^]*replaced by Ben[^]*Ana.* leaves private 2/,
  },
  "a card in a conversation that everyone else has left has no notice": {
    seed: 66,
    people: 2,
    diskMsMax: 0,
    cryptoMsMax: 0,
    steps: cardWithoutRecipient,
    story: /replaces Cleo with Cleo2(?![^]*confirms)[^]*Ben.* in direct 1\n.*Ben.* posts a card/,
  },
  "a notice in a conversation that everyone else has left is the last word": {
    seed: 66,
    people: 2,
    diskMsMax: 0,
    cryptoMsMax: 0,
    steps: [...cardWithoutRecipient, ["moveEvent", 4162, 100]],
    story: /replaces Cleo with Cleo2(?![^]*confirms)[^]*answers Going.*\n.*Ben.* changes event6x/,
  },
};

it.each(Object.entries(regressions))("%s", async (_, { story, ...options }) => {
  const { violations, lines } = await thread.run(options);
  expect(violations).toEqual([]);
  expect(lines.join("\n")).toMatch(story);
});
