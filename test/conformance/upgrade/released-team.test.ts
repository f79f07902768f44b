/**
 * Opens the formats that test/upgrade/record-team.ts has recorded for each release.
 *
 * @module-tag slow
 */
import { describe, expect, it, onTestFinished, vi } from "vitest";
import {
  expectConfirmed,
  inFirstSpace,
  innerSpace,
  noteNamed,
  patiently,
  UpgradedWorld,
} from "../../upgrade/upgraded-world.ts";
import * as Y from "yjs";
import { readEpochs } from "@skein/client/engine/keys/key-change.ts";
import { decodeRetiredList, readRetiredList } from "@skein/server/sync/retired-list.ts";
import { SnapshotSource } from "@skein/shared/device/snapshot/source.ts";
import { isRetired } from "@skein/shared/space/epoch-operation.ts";
import { joined, openGeneral, spaceOf, type Talker, textsIn } from "../../support/app-people.ts";
import { idle } from "../../support/chatting.ts";
import { untilReads } from "../../support/note-places.ts";
import { recoverableOnDevice } from "../../support/recoverable.ts";
import { releasesSince } from "../../upgrade/fixture.ts";
import { documentsOf, eagerSnapshots, formerMembers, type TeamFacts } from "../../upgrade/team.ts";
import { ProjectingStore } from "@skein/shared/device/projecting-store.ts";

const factsOf = (old: UpgradedWorld) =>
  JSON.parse(String(old.bytes("team-facts.json"))) as TeamFacts;

async function join(old: UpgradedWorld): Promise<Talker> {
  const browser = await old.browser();
  const tab = await browser.tab();
  await tab.app.introduce("Nina");
  await joined(tab, factsOf(old).invite);
  return inFirstSpace({ browser, tab });
}

/** What every member has. The first messages were written under keys that a checkpoint has retired. */
async function expectTeam(person: Talker, { start }: TeamFacts): Promise<void> {
  const { space, channel } = person;
  await expect.poll(() => channel.messages.get().length, patiently).toBe(formerMembers.length + 1);
  const messages = channel.messages.get();
  expect(messages.slice(0, -1).map(({ authorName, text }) => [authorName, text])).toEqual(
    formerMembers.map((name) => [name, `From ${name}`]),
  );
  await expect
    .poll(
      () =>
        space.members
          .get()
          .flatMap(({ name }) => (name === "Nina" ? [] : name))
          .toSorted(),
      patiently,
    )
    .toEqual(["Ana", "Cleo", "Eve"]);
  await untilReads(person, await noteNamed(space, "Contacts"), "Treasurer 555 0142");

  const { note } = await noteNamed(space, "Choir");
  const events = await space.events();
  await expect
    .poll(async () => (await events.readAll()).get(note), patiently)
    .toMatchObject({
      place: "Hall",
      when: { start, minutes: 90, zone: "UTC" },
      repeat: "FREQ=WEEKLY",
    });
  await expect
    .poll(() => channel.messages.get().at(-1), patiently)
    .toMatchObject({
      text: expect.stringContaining(`[Choir](note:${note})`) as unknown,
      poll: { options: [{ text: "Going" }, { text: "Maybe" }, { text: "Not going" }] },
      reactions: [{ emoji: "1️⃣", names: ["Eve"] }],
    });

  const documents = documentsOf(person);
  expect((await documents.documents()).map(({ name }) => name)).toEqual(["kept", "reused"]);
  const texts = { kept: "First kept", reused: "Second reused", deleted: "" };
  for (const [name, text] of Object.entries(texts)) {
    const provider = documents.connect(name, new Y.Doc());
    await provider.whenLoaded;
    expect(provider.doc.getText().toJSON()).toBe(text);
    provider.doc.destroy();
  }
  const files = await documents.files();
  expect(files).toMatchObject([{ name: "sizes.txt", type: "text/plain" }]);
  expect(await (await documents.getFile(files[0]!.id)).text()).toBe("3 by 4");
}

describe.each(releasesSince("0.5.0"))(
  "given a team's data from release %s,",
  (version, release) => {
    const upgraded = () => new UpgradedWorld(release, "http://relay.test");

    it("an owner's device opens whole, and stores the grants of only the newest keys", async () => {
      const old = upgraded();
      const ana = await old.open("team-owner");
      await expectTeam(ana, factsOf(old));
      const { all } = await readEpochs(ana.space.core);
      expect(all.filter((epoch) => !isRetired(epoch)).map(({ n }) => n)).toEqual([15, 16, 17]);
    });

    it("a note's unsaved edit and a call's unfinished outcome are saved from localStorage", async () => {
      const ana = await upgraded().open("team-owner");
      await untilReads(ana, await noteNamed(ana.space, "Draft"), "Saved", "Unsaved");
      await ana.tab.app.calls();
      const direct = spaceOf(ana.tab, await innerSpace(ana.space, "conversation"));
      const channel = await openGeneral(direct);
      await expect
        .poll(() => textsIn(channel), patiently)
        .toEqual(
          // Release 0.5.0 stored the lines as text.
          version === "0.5.0"
            ? ["📞 Voice call · declined", "📞 Video call · missed"]
            : ["📞 Voice call · Declined", "📞 Video call · Cancelled"],
        );
    });

    it("a channel stays pinned, and a reply that was read in its thread stays read", async () => {
      const { space } = await upgraded().open("team-owner");
      const seeds = () => space.chat.channels.get().find(({ name }) => name === "seeds");
      await expect.poll(seeds, patiently).toMatchObject({ isPinnedForMe: true, unread: 1 });
      expect(textsIn(await space.chat.open(seeds()!.id))).toEqual([
        "Who has beans?",
        "Unrelated",
        "I do",
      ]);
    });

    it("a reminder that came due while the app was closed is shown, and later an event's", async () => {
      const old = upgraded();
      const expectNotice = async (text: string): Promise<void> => {
        const browser = await old.browser("team-owner");
        const tab = await browser.tab();
        const { state } = await tab.app.reminders();
        await expect
          .poll(
            () =>
              state
                .get()
                .notices.map((each) => each.text)
                .join(),
            patiently,
          )
          .toContain(text);
        tab.close();
      };
      await expectNotice("Who has beans?");
      old.world.aheadMs = Date.parse(`${factsOf(old).start}Z`) - 1_800_000 - Date.now();
      await expectNotice("Choir");
    });

    it("a device that had erased a note gets it back from the relay", async () => {
      const old = upgraded();
      const cleo = await old.open("team-erased");
      expect(await recoverableOnDevice(cleo.space.core)).not.toContain("Treasurer");
      await old.serve("team-sqlite");
      await expectTeam(cleo, factsOf(old));
    });

    it("the relay refuses former members' registers from a device that still has them", async () => {
      const old = upgraded();
      await old.serve("team-sqlite");
      const cleo = await old.open("team-erased");
      const { tag, core } = cleo.space;
      const retired = decodeRetiredList((await readRetiredList(old.relay.store, tag))!);
      expect(retired.size).toBe(formerMembers.length + 1);
      expect((await core.device.store.registers(tag)).some((each) => retired.covers(each))).toBe(
        true,
      );
      await noteNamed(cleo.space, "Choir");
      await idle(cleo);
      expect((await old.relay.store.registers(tag)).filter((each) => retired.covers(each))).toEqual(
        [],
      );
    });

    it("a member who replays the logs computes the same snapshot", async () => {
      const old = upgraded();
      await old.serve("team-sqlite");
      old.world.snapshots = eagerSnapshots;
      await expectConfirmed(await old.open("team-erased"));
    });

    it("a member who learns of a restored note while verifying the snapshot does not reject it", async () => {
      const old = upgraded();
      await old.serve("team-sqlite");
      old.world.snapshots = eagerSnapshots;
      // The entries apply between the start of the verification and the manifest's arrival.
      const [requested, applied] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
      const applying = vi.spyOn(ProjectingStore.prototype, "apply");
      applying.mockImplementationOnce(async function (this: ProjectingStore, ...parts) {
        await requested.promise;
        return this.apply(...parts);
      });
      const loading = vi.spyOn(SnapshotSource.prototype, "manifest");
      loading.mockImplementationOnce(async function (this: SnapshotSource, ...parts) {
        requested.resolve();
        await applied.promise;
        return this.manifest(...parts);
      });
      onTestFinished(() => void vi.restoreAllMocks());
      const cleo = await old.open("team-erased");
      await noteNamed(cleo.space, "Choir");
      await expect.poll(() => cleo.space.core.catchUp.isInSync.get(), patiently).toBe(true);
      applied.resolve();
      await expectConfirmed(cleo);
    });

    it("a new member loads the snapshot of a pruned relay", async () => {
      const old = upgraded();
      await old.serve("team-sqlite");
      await old.prune();
      await expectTeam(await join(old), factsOf(old));
    });
  },
);
