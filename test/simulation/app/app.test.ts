/** The app workload: seeds that must pass, runs that once failed, and the planted bugs. */
import * as Automerge from "@automerge/automerge";
import { afterAll, expect, it } from "vitest";
import { asText, textIn } from "../../support/recoverable.ts";
import { listSteps } from "./list-steps.ts";
import type { AppOptions, Step } from "./options.ts";
import { plantedBugs } from "./planted.ts";
import { failureOf, shrinkApp } from "./shrink.ts";
import { AppThread } from "./thread.ts";

const thread = new AppThread(true);
afterAll(() => thread.close());

const withSteps = (...steps: Step[]): AppOptions => ({
  seed: 1,
  people: 2,
  diskMsMax: 0,
  cryptoMsMax: 0,
  steps,
});

/** A change to the runtime's timing can move a race to a later seed, so each search covers 300 seeds. */
const findings: Record<string, readonly [seed: number, summary: RegExp]> = {
  "a blocked conversation's note says Only me": [10, /a reader is not named/],
  "an export omits a blocked conversation": [8, /an export silently omits/],
  "a closed guest link is offered": [14, /a link that is offered does not admit/],
  "editors control an announcement channel": [39, /is not what the allowed actions made it/],
  "an old revocation closes a new guest link": [69, /a link has ended for no reason/],
  "the relay drops a note's content": [8, /from the relay alone, text of a note is missing/],
  "the relay forgets an absent member's certificate": [310, /a returning member is locked out/],
  "old keys are not archived": [312, /a new device lacks an old key/],
  "an allowed action is always refused": [3, /an allowed action is refused: setTopic/],
  "a deleted message stays on disk": [18, /deleted text stays on a device/],
  "concurrent moves mix an event's times": [314, /an event is missing/],
  "the original of a note that moved to fewer readers stays": [2, /a deleted .* note is shown/],
  "a deleted note's title stays in the catalog": [6, /a newcomer recovers deleted content/],
};

/** No fixed seed has lists, so these are found in a list of steps. */
const listFindings: Record<string, RegExp> = {
  "a cell hides one of two concurrent values": /a cell value is not shown/,
  "a moved list leaves its rows behind": /a row does not move with its list/,
};

it.each(Object.entries(listFindings))("finds the planted bug: %s", async (planted, summary) => {
  expect(failureOf(await thread.run({ ...listSteps, planted }))).toMatch(summary);
});

const huntedBugs = Object.keys(plantedBugs).filter((name) => !(name in listFindings));

it.each(huntedBugs)("finds the planted bug: %s", async (name) => {
  const [seed, summary] = findings[name]!;
  const found = await thread.hunt(name, seed, 300);
  expect(found && failureOf(found)).toMatch(summary);
});

// In the last one, a device's own snapshot holds a deleted note after it has loaded another's.
it.each([8, 14, 39, 97_700_200])(
  "a simulation of random user actions in the app finds no fault (seed %i)",
  async (seed) => {
    expect((await thread.run({ seed })).violations).toEqual([]);
  },
);

it("replays a seed exactly from its printed options", async () => {
  const first = await thread.run({ seed: 10 });
  expect(
    (await thread.run(JSON.parse(JSON.stringify(first.options)) as AppOptions)).traceHash,
  ).toBe(first.traceHash);
  expect((await thread.run({ ...first.options, seed: 11 })).traceHash).not.toBe(first.traceHash);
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

it("reads a deleted value in a compressed Automerge document inside a row", () => {
  const title = "Dismissal of the treasurer ".repeat(20);
  const doc = Automerge.from<{ title?: object }>({ title: new Automerge.ImmutableString(title) });
  const saved = Automerge.save(Automerge.change(doc, (root) => delete root.title));
  const bytes = Uint8Array.of(1, ...saved, 2);
  expect(asText(bytes)).not.toContain("treasurer");
  expect(textIn({ bytes })).toContain(title);
});

const pinned: Record<string, AppOptions> = {
  "closes the tab of a member who was removed while typing": {
    ...withSteps(["type", 1398, 20], ["removeMember", 4614, "sync"]),
    seed: 75,
    people: 3,
    diskMsMax: 40,
    cryptoMsMax: 1,
  },
  "delivers a conversation to a blocked member after its founder has left": {
    ...withSteps(
      ["goOffline", 1363, 20],
      ["setRole", 5326, 3000],
      ["goOffline", 5497, 100],
      ["setBlocked", 6920, "sync"],
      ["leaveWorkspace", 7170, 700],
    ),
    seed: 414547,
    people: 3,
    diskMsMax: 40,
    cryptoMsMax: 1,
  },
  "clears a full-disk warning that was raised while the note list was saved": withSteps([
    "fillDisk",
    1,
    0,
  ]),
  "becomes idle with a message that was saved after its author became a reader": {
    ...withSteps(["fillDisk", 3572, 3000], ["setRole", 7579, 3000]),
    seed: 200260,
    diskMsMax: 40,
  },
  "reports no storage failure when a reader's device resumes a deletion": {
    ...withSteps(
      ["postFile", 4672, 0],
      ["post", 8933, "sync"],
      ["deleteMessage", 8933, 20],
      ["deleteMessage", 7435, 100],
      ["setRole", 3193, 700],
      ["crash", 7145, 0],
    ),
    seed: 72000109,
    cryptoMsMax: 5,
  },
  "moves the later part of a series with the whole": {
    ...withSteps(
      ["importCalendar", 7524, 100],
      ["openTab", 569, "sync"],
      ["closeTab", 569, 20],
      ["setBlocked", 3356, 3],
      ["renameSpace", 4146, 0],
      ["moveEvent", 3540, 3000],
      ["recoverFromWords", 8745, 3],
      ["chooseEventTime", 6788, "sync"],
      ["moveEvent", 1328, 0],
    ),
    seed: 72000383,
    diskMsMax: 5,
  },
  "undoes an edit that a full disk delayed until after its author's demotion": {
    ...withSteps(
      ["call", 2144, 20],
      ["fillDisk", 3961, "sync"],
      ["goOffline", 367, "sync"],
      ["setRole", 9264, "sync"],
      ["setRole", 3953, "sync"],
    ),
    seed: 72000314,
    people: 3,
    diskMsMax: 5,
    cryptoMsMax: 5,
  },
  "repeats a search for crossed edits that a full disk interrupted": {
    ...withSteps(
      ["chooseEventTime", 7310, 700],
      ["setRole", 8602, 700],
      ["post", 9637, 0],
      ["setRole", 3309, "sync"],
      ["setAnnouncementOnly", 6389, 20],
      ["post", 6556, 700],
      ["setAnnouncementOnly", 4216, 700],
      ["crash", 2788, 3000],
      ["post", 6635, 700],
      ["renameSpace", 1661, 0],
      ["deleteMessage", 3426, "sync"],
      ["fillDisk", 4308, 0],
    ),
    seed: 72000751,
    people: 3,
    cryptoMsMax: 1,
  },
  "keeps the private notes of a member who leaves": withSteps(
    ["openPrivateNotes", 1, "sync"],
    ["createNote", 1, "sync"],
    ["leaveWorkspace", 1, "sync"],
  ),
  "raises no warning when a departure ends while the space is starting": {
    ...withSteps(["leaveWorkspace", 2903, 100], ["crash", 9480, 700]),
    seed: 200276,
    cryptoMsMax: 1,
  },
  "completes a departure after a crash that held the key lock": {
    ...withSteps(["leaveWorkspace", 4787, 0], ["crash", 827, 100]),
    seed: 300058,
  },
  "tells a demoted member that their channel does not count": {
    ...withSteps(["goOffline", 4902, 20], ["createChannel", 144, 100], ["setRole", 217, 100]),
    seed: 300289,
    diskMsMax: 40,
  },
  "tells a demoted member that the note they wrote offline cannot be sent": {
    ...withSteps(["goOffline", 3218, 3], ["setRole", 8091, "sync"], ["attachToNote", 283, "sync"]),
    seed: 400204,
  },
  "tells a demoted member that trashing a note offline cannot be sent": {
    ...withSteps(
      ["stopRelay", 1658, 3000],
      ["goOffline", 2090, 3],
      ["setRole", 3441, 0],
      ["recover", 2093, "sync"],
      ["deleteNote", 1354, 0],
    ),
    seed: 412550,
    cryptoMsMax: 5,
  },
  "undoes a demoted member's late changes on another demoted member's device": {
    ...withSteps(
      ["stopRelay", 387, 0],
      ["createLink", 4372, 0],
      ["postFile", 9601, 0],
      ["setRole", 4029, 0],
      ["setRole", 6056, 0],
    ),
    seed: 303130,
    people: 3,
    cryptoMsMax: 1,
  },
  "undoes a removed member's late message on a reader's device": {
    ...withSteps(
      ["setRole", 4633, 3000],
      ["goOffline", 1484, 3],
      ["setRole", 3436, 700],
      ["removeMember", 850, "sync"],
      ["linkDevice", 7163, 3000],
      ["post", 6434, 3],
      ["setAnnouncementOnly", 726, 100],
    ),
    seed: 414533,
    people: 3,
    cryptoMsMax: 1,
  },
  "undoes a demoted member's late channel on their other device": {
    ...withSteps(
      ["setRole", 5959, 100],
      ["linkDevice", 1315, 0],
      ["setRole", 4642, 0],
      ["createChannel", 6699, 3],
    ),
    seed: 414707,
    diskMsMax: 40,
  },
  "closes a revoked guest link without waiting for its host's lost device": {
    ...withSteps(
      ["revokeDevice", 2616, 0],
      ["goOffline", 9702, 0],
      ["postFile", 8841, 20],
      ["openTab", 96, "sync"],
      ["setAnnouncementOnly", 4092, "sync"],
      ["setRole", 5317, 0],
      ["revokeLink", 6567, 100],
      ["visit", 5536, "sync"],
      ["pinMessage", 3128, 20],
      ["pasteFile", 7281, 3000],
      ["createLink", 4783, 20],
      ["setAnnouncementOnly", 3256, "sync"],
      ["recoverFromWords", 8786, "sync"],
    ),
    seed: 700161,
    diskMsMax: 40,
    cryptoMsMax: 5,
  },
  "is in sync on a reader's restored device that holds an entry it cannot send": {
    ...withSteps(
      ["setAnnouncementOnly", 5564, 100],
      ["moveNote", 4640, "sync"],
      ["moveChannel", 6986, "sync"],
      ["recoverFromWords", 5340, 3],
      ["moveNote", 769, 0],
      ["setRole", 6151, 20],
      ["post", 4773, "sync"],
      ["restoreBackup", 2897, "sync"],
    ),
    seed: 800232,
    people: 3,
    diskMsMax: 40,
  },
  "exports a mention as written on a device that does not know the member's name": {
    ...withSteps(
      ["leaveChannel", 9884, "sync"],
      ["setAnnouncementOnly", 1265, "sync"],
      ["startDirect", 1811, 20],
      ["post", 3989, "sync"],
      ["removeMember", 7267, 3000],
      ["recoverFromWords", 1738, 3000],
      ["revokeDevice", 1681, 0],
      ["deleteNote", 6961, 700],
      ["startDirect", 2795, 3],
      ["startPrivateChannel", 9315, 0],
      ["setAnnouncementOnly", 3878, "sync"],
      ["moveNote", 3464, 100],
      ["deleteMessage", 973, 20],
      ["assignTask", 180, 100],
    ),
    seed: 801003,
    diskMsMax: 5,
  },
  "does not type in a new note that opens after its author became a reader": {
    ...withSteps(
      ["closePoll", 2301, 20],
      ["setRole", 1076, 0],
      ["type", 8244, 0],
      ["vote", 4097, 0],
      ["type", 5012, 20],
      ["closeTab", 7146, "sync"],
      ["createNote", 6154, 100],
      ["pinMessage", 7853, 700],
      ["startDirect", 7318, 20],
      ["startDirect", 7203, 3000],
      ["restoreNote", 8365, 100],
      ["vote", 3695, 3],
    ),
    seed: 803780,
    diskMsMax: 40,
  },
  "keeps an owner's topic while another owner opens the channel": {
    ...withSteps(
      ["attachToNote", 3586, 3],
      ["setRole", 2939, 100],
      ["setAnnouncementOnly", 3128, 100],
      ["recoverFromWords", 3556, "sync"],
      ["setTopic", 8892, 0],
      ["setAnnouncementOnly", 9001, 3000],
    ),
    seed: 412897,
    diskMsMax: 40,
    cryptoMsMax: 1,
  },
  "clears a full-disk warning that was raised while files were renewed": {
    ...withSteps(
      ["visit", 6200, 20],
      ["setTopic", 1042, "sync"],
      ["recoverFromWords", 8425, 0],
      ["pinMessage", 6894, "sync"],
      ["visit", 2882, "sync"],
      ["editMessage", 2564, 700],
      ["visit", 5004, 20],
      ["fillDisk", 9028, "sync"],
      ["deleteNote", 6676, 0],
      ["recover", 6047, "sync"],
    ),
    seed: 301617,
    cryptoMsMax: 5,
  },
  "keeps a new guest link open while the host's other device repeats an old revocation": {
    ...withSteps(
      ["post", 1964, "sync"],
      ["moveChannel", 1443, "sync"],
      ["pinMessage", 8209, 0],
      ["vote", 1741, 3000],
      ["revokeDevice", 2649, 0],
      ["visit", 8239, "sync"],
      ["typeAsGuest", 8239, "sync"],
      ["post", 20, 100],
      ["linkDevice", 438, 3],
      ["post", 1245, "sync"],
      ["deleteMessage", 2713, 3],
      ["revokeLink", 4432, 100],
      ["setSpacePicture", 3587, "sync"],
      ["createLink", 1668, 3000],
    ),
    seed: 930000972,
    diskMsMax: 5,
  },
  "takes a missing key from a new device whose introduction needs that key": {
    ...withSteps(
      ["goOffline", 8320, 3000],
      ["revokeLink", 3411, 3],
      ["recover", 2688, 3000],
      ["crash", 4087, 100],
      ["revokeDevice", 899, 100],
      ["crash", 9727, 3],
      ["moveNote", 846, 3000],
      ["recoverFromWords", 3715, 100],
    ),
    seed: 930002303,
    cryptoMsMax: 5,
  },
  "revokes an invite that was created a moment ago": {
    ...withSteps(["visit", 9050, "sync"], ["createInvite", 5450, 3], ["revokeInvite", 1382, 0]),
    seed: 935000019,
    people: 3,
    diskMsMax: 0,
    cryptoMsMax: 5,
  },
  "shows each side of a call to a member whom the caller has blocked": {
    ...withSteps(
      ["call", 6349, "sync"],
      ["crash", 6871, "sync"],
      ["setBlocked", 8482, "sync"],
      ["setBlocked", 7262, 20],
      ["closePoll", 4348, "sync"],
      ["call", 1452, 3000],
    ),
    seed: 94000062,
    people: 3,
    diskMsMax: 5,
  },
  "shows a call that nobody answered as cancelled to its caller, and as missed to the other": {
    ...withSteps(["setBlocked", 8188, 0], ["call", 2004, 0]),
    seed: 94000303,
  },
  "clears the full-disk warning of a member who was removed meanwhile": {
    ...withSteps(
      ["fillDisk", 9645, "sync"],
      ["removeMember", 4115, 3],
      ["removeMember", 4350, "sync"],
      ["removeMember", 1073, "sync"],
      ["revokeDevice", 7559, "sync"],
      ["missRotations", 956, 100],
    ),
    seed: 94000010,
    people: 6,
    cryptoMsMax: 5,
    rotationBytesMax: 14_000,
    peers: true,
  },
  "refills a relay although a removed member has the keys of a rotation that lost": {
    ...withSteps(["ruleConcurrently", 1692, 0]),
    seed: 94000481,
    people: 3,
    diskMsMax: 5,
    outlivesRelay: true,
  },
  "offers only the unsaved line of a member who was removed while typing": {
    ...withSteps(
      ["type", 9747, 100],
      ["readmit", 5597, 0],
      ["labelNote", 7900, "sync"],
      ["deleteNote", 7900, 20],
    ),
    seed: 97200270,
    people: 3,
  },
  "corrects a notice whose successor an owner has deleted": withSteps(
    ["answerEvent", 5441, "sync"],
    ["cancelEvent", 2, "sync"],
    ["restoreEvent", 13, "sync"],
    ["deleteMessagesOf", 8340, "sync"],
  ),
  "keeps a guests' copy when its host revokes another of their devices": {
    ...withSteps(
      ["post", 2874, "sync"],
      ["deleteMessage", 2874, 3],
      ["labelNote", 2155, "sync"],
      ["deleteNote", 2155, "sync"],
      ["deleteNote", 7442, "sync"],
      ["call", 443, 20],
      ["export", 2311, "sync"],
      ["linkDevice", 818, 0],
      ["deleteNote", 8366, "sync"],
      ["deleteNote", 6777, 700],
      ["revokeDevice", 4150, 20],
    ),
    seed: 97700102,
    diskMsMax: 5,
    cryptoMsMax: 1,
  },
  "marks a notice as not sent that crossed its author's demotion": {
    ...withSteps(
      ["linkDevice", 1038, 0],
      ["linkDevice", 443, 3],
      ["openTab", 7679, "sync"],
      ["closeTab", 7679, "sync"],
      ["inviteToEvent", 5209, "sync"],
      ["inviteToEvent", 4548, 0],
      ["setRole", 7127, 0],
      ["moveEvent", 5182, 0],
    ),
    seed: 97700407,
  },
  "erases an expired message that crossed its author's demotion": {
    ...withSteps(["setRole", 6465, 0], ["postDisappearing", 4528, "sync"], ["pruneLogs", 8870, 0]),
    seed: 110000370,
    people: 6,
  },
  "keeps an event when two members choose different times at once": withSteps([
    "chooseEventTime",
    1,
    0,
  ]),
};

it.each(Object.entries(pinned))("the app %s", async (_name, options) => {
  expect((await thread.run(options)).violations).toEqual([]);
});
