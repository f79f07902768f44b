/** Tests the app workload itself: its checks find each planted bug, and it shrinks a failure. */
import { afterAll, expect, it } from "vitest";
import type { AppOptions, Step } from "./options.ts";
import { plantedBugs } from "./planted.ts";
import { failureOf, shrinkApp } from "./shrink.ts";
import { AppThread } from "./thread.ts";
import { withSteps } from "./with-steps.ts";

const thread = new AppThread(true);
afterAll(() => thread.close());

/** A change to the runtime's timing can move a race, so the same steps run with other timings too. */
const timingsMax = 20;

interface Finding {
  readonly failure: RegExp;
  /** Steps that show the bug. `--mutants` searches for others. */
  readonly run: AppOptions;
}

const findings: Readonly<Record<string, Finding>> = {
  "a blocked conversation's note says Only me": {
    failure: /a reader is not named/,
    run: {
      ...withSteps(["setBlocked", 4306, 20], ["setBlocked", 5950, 20]),
      seed: 10,
      cryptoMsMax: 1,
    },
  },
  "an export omits a blocked conversation": {
    failure: /an export silently omits/,
    run: withSteps(["startDirect", 1, 0], ["setBlocked", 2, 0]),
  },
  "a closed guest link is offered": {
    failure: /a link that is offered does not admit/,
    run: {
      ...withSteps(["visit", 7868, 700], ["revokeDevice", 7178, "sync"]),
      seed: 14,
      diskMsMax: 40,
      cryptoMsMax: 5,
    },
  },
  "editors control an announcement channel": {
    failure: /is not what the allowed actions made it/,
    run: {
      ...withSteps(
        ["setAnnouncementOnly", 1164, "sync"],
        ["post", 9775, "sync"],
        ["setTopic", 3544, "sync"],
      ),
      seed: 39,
      diskMsMax: 5,
    },
  },
  "an old revocation closes a new guest link": {
    failure: /a link has ended for no reason/,
    run: {
      ...withSteps(
        ["goOffline", 91, "sync"],
        ["revokeDevice", 7302, 0],
        ["recover", 8637, "sync"],
        ["revokeDevice", 5919, "sync"],
        ["recover", 2175, 0],
        ["goOffline", 8884, 700],
        ["recover", 2065, "sync"],
        ["goOffline", 1619, "sync"],
      ),
      seed: 69,
      diskMsMax: 40,
    },
  },
  "the relay drops a note's content": {
    failure: /from the relay alone, text of a note is missing/,
    run: {
      ...withSteps(
        ["fillDisk", 2172, 0],
        ["crash", 3185, 0],
        ["revokeInvite", 510, "sync"],
        ["pinMessage", 8962, "sync"],
        ["recover", 5803, 700],
        ["createChannel", 8668, 20],
        ["recoverFromWords", 5800, "sync"],
        ["recover", 943, 3],
        ["setBlocked", 1906, 3000],
        ["createNote", 2027, 100],
        ["crash", 89, "sync"],
        ["setBlocked", 7489, 0],
        ["crash", 2037, 3000],
        ["crash", 8571, "sync"],
        ["post", 2563, "sync"],
        ["crash", 62, "sync"],
      ),
      seed: 8,
      cryptoMsMax: 1,
    },
  },
  "the relay forgets an absent member's certificate": {
    failure: /a returning member is locked out/,
    run: {
      ...withSteps(["missRotations", 3075, 0], ["missRotations", 1685, "sync"]),
      seed: 310,
      people: 3,
      diskMsMax: 40,
      cryptoMsMax: 5,
      rotationBytesMax: 14_000,
      isLargeSpace: true,
    },
  },
  "old keys are not archived": {
    failure: /a new device lacks an old key/,
    run: { ...withSteps(), seed: 312, diskMsMax: 40, outlivesRelay: true },
  },
  "an allowed action is always refused": {
    failure: /an allowed action is refused: setTopic/,
    run: { ...withSteps(["setTopic", 301, "sync"], ["setTopic", 921, 20]), seed: 3 },
  },
  "a deleted message stays on disk": {
    failure: /deleted text stays on a device/,
    run: {
      ...withSteps(
        ["fillDisk", 3161, 3],
        ["fillDisk", 2895, 20],
        ["deleteMessage", 9361, 0],
        ["deleteMessage", 1746, 100],
        ["fillDisk", 1042, 0],
        ["deleteMessage", 3810, 3],
        ["deleteMessage", 4529, "sync"],
        ["fillDisk", 1875, 700],
        ["deleteMessage", 1417, 20],
      ),
      seed: 18,
    },
  },
  "concurrent moves mix an event's times": {
    failure: /an event is missing/,
    run: { ...withSteps(["chooseEventTime", 2001, 3]), seed: 314 },
  },
  "the original of a note that moved to fewer readers stays": {
    failure: /a deleted .* note is shown/,
    run: {
      ...withSteps(
        ["startDirect", 9811, "sync"],
        ["startDirect", 9459, 3],
        ["startDirect", 6111, "sync"],
        ["moveNote", 195, "sync"],
        ["startDirect", 5622, "sync"],
        ["moveNote", 860, 700],
        ["startDirect", 1870, 700],
        ["moveNote", 3208, 3000],
        ["startDirect", 8614, "sync"],
      ),
      seed: 2,
      people: 3,
      cryptoMsMax: 1,
    },
  },
  "a demoted member's version of a note is not kept": {
    failure: /text that crossed a change of rights is lost/,
    run: withSteps(["goOffline", 3218, 3], ["type", 283, 0], ["setRole", 8091, "sync"]),
  },
  "a deleted note's title stays in the catalog": {
    failure: /a newcomer recovers deleted content/,
    run: { ...withSteps(["deleteNote", 4069, "sync"]), seed: 6, diskMsMax: 5, cryptoMsMax: 1 },
  },
  "a cell hides one of two concurrent values": {
    failure: /a cell value is not shown/,
    run: {
      ...withSteps(["createList", 1, "sync"], ["editCellApart", 6, "sync"]),
      people: 3,
      diskMsMax: 5,
      cryptoMsMax: 1,
    },
  },
  "a moved list leaves its rows behind": {
    failure: /a row does not move with its list/,
    run: {
      ...withSteps(
        ["createList", 1, "sync"],
        ["openPrivateNotes", 8, 0],
        ["startDirect", 8, 0],
        ["startPrivateChannel", 8, "sync"],
        ["moveList", 8, "sync"],
      ),
      people: 3,
      diskMsMax: 5,
      cryptoMsMax: 1,
    },
  },
};

it.each(Object.keys(plantedBugs))("finds the planted bug: %s", async (planted) => {
  const { failure, run } = findings[planted]!;
  const found = await thread.hunt({ ...run, planted }, timingsMax);
  expect(found && failureOf(found)).toMatch(failure);
});

it("shrinks a failure to the steps that cause it", async () => {
  const steps: Step[] = [
    ["post", 1, 0],
    ["startDirect", 1, 0],
    ["setBlocked", 2, 0],
  ];
  const planted = "an export omits a blocked conversation";
  const failed = await thread.run({ ...withSteps(...steps), planted });
  expect(failureOf(failed)).toMatch(/an export silently omits/);
  const { outcome } = await shrinkApp(thread, failed);
  expect(outcome.options.steps.map(([name]) => name)).not.toContain("post");
  expect(failureOf(outcome)).toBe(failureOf(failed));
});
