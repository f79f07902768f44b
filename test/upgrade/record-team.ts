/**
 * Records the `team-` fixtures: a space with many former members, in which the formats that take too
 * long to reach in a browser are in use. Whole apps write it in Node, with lower snapshot thresholds.
 * main.ts runs it with Vitest, which the helpers in test/support need.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { AppWorld } from "../support/app-world.ts";
import * as Y from "yjs";
import {
  dueValue,
  eventReminderKey,
  leadTimeValue,
  messageReminderKey,
} from "@skein/client/model/reminders/reminder-settings.ts";
import { channelPinKey, channelPinValue } from "@skein/client/model/settings/channel-pins.ts";
import { storableCrypto } from "@skein/client/node/value-bytes.ts";
import type { OpenNote } from "@skein/client/runtime/notes/api.ts";
import { readEpochs } from "@skein/client/engine/keys/key-change.ts";
import { readRetiredList } from "@skein/server/sync/retired-list.ts";
import { entriesWithin } from "@skein/shared/clock/version-vector.ts";
import { isRetired } from "@skein/shared/space/epoch-operation.ts";
import { encodeMembershipOperation } from "@skein/shared/space/membership-operation.ts";
import {
  another,
  inviteFrom,
  type Talker,
  talking,
  textsIn,
  untilAlone,
} from "../support/app-people.ts";
import { idle, keyOf, newcomer } from "../support/chatting.ts";
import { openRelayStore } from "../support/filled-store.ts";
import { restart } from "../support/hosting.ts";
import { phoneOf } from "../support/phones.ts";
import { recoverableOnDevice } from "../support/recoverable.ts";
import { type Files, readFiles, zip } from "./fixture.ts";
import { saveStoredDevice } from "./stored-device.ts";
import { documentsOf, eagerSnapshots, formerMembers, type TeamFacts } from "./team.ts";

const target = process.env["SKEIN_TEST_FIXTURES"]!;
const folder = mkdtempSync(join(tmpdir(), "skein-team-"));
const until = <T>(check: () => T | Promise<T>): Promise<T> =>
  vi.waitFor(check, { timeout: 180_000, interval: 200 });

const world = new AppWorld({ crypto: storableCrypto() });
world.advertisesCalls = true;
const store = await openRelayStore({ SKEIN_DATA: folder });
restart(world.relay(), { store });
let ana: Talker, ben: Talker, cleo: Talker, eve: Talker;

test("records the team fixtures", { timeout: 900_000 }, async () => {
  [ana, ben, cleo, eve] = await talking(world, "Ana", "Ben", "Cleo", "Eve");
  await addFormerMembers();
  await addDocuments();
  await restoreErasedNote();
  const start = await addEvent();
  await addPersonalSettings();
  const facts: TeamFacts = { start, invite: await inviteFrom(ana.space) };
  await addSnapshot();
  await closeDuringWork();

  await expect(world.end()).resolves.toBeUndefined();
  await store.close();
  await save("team-sqlite", readFiles(folder));
  writeFileSync(join(target, "team-facts.json"), JSON.stringify(facts));
  rmSync(folder, { recursive: true });
});

/** Enough for retired replicas and a key checkpoint. The renames make the snapshot's members worth compressing. */
async function addFormerMembers(): Promise<void> {
  for (const name of formerMembers) {
    const visitor = await newcomer(world, name, ana);
    await visitor.channel.post(`From ${name}`);
    await idle(ana, visitor);
    visitor.tab.close();
    await ana.space.removeMember(visitor.space.core.me, { endInvites: false });
    await idle(ana, ben, cleo, eve);
  }
  const { core } = ana.space;
  const names = [...Array<string>(200).fill("Garden ".repeat(30).trim()), "Garden"];
  await core.append(core.documents.membership, () =>
    names.map((spaceName) => encodeMembershipOperation({ kind: "name", spaceName })),
  );
  await until(async () => expect(await readRetiredList(store, core.tag)).toBeDefined());
}

async function addDocuments(): Promise<void> {
  const documents = documentsOf(ana);
  const write = async (name: string, text: string): Promise<void> => {
    const provider = documents.connect(name, new Y.Doc());
    await provider.whenSynced;
    provider.doc.getText().insert(0, text);
    await provider.waitFor("sent");
    provider.doc.destroy();
  };
  for (const name of ["kept", "deleted", "reused"]) await write(name, `First ${name}`);
  for (const name of ["deleted", "reused"]) await documents.deleteDocument(name);
  await write("reused", "Second reused");
  await documents.addFile(new File(["3 by 4"], "sizes.txt", { type: "text/plain" }));
  await documents.deleteFile((await documents.addFile(new File(["1 by 2"], "old.txt"))).id);
}

/** Ben erases a note after Ana has removed him offline. Cleo is saved before Ana restores it. */
async function restoreErasedNote(): Promise<void> {
  const note = await cleo.space.catalog.createNote("Contacts");
  const open = await cleo.space.notes.open(note);
  addParagraph(open, "Treasurer 555 0142");
  await open.close();
  await ana.space.setRole(ben.space.core.me, "owner");
  await until(() => expect(ben.space.core.record.get().seeds.role).toBe("owner"));
  await idle(ana, ben, cleo, eve);
  await ana.tab.app.setOffline(true);
  await untilAlone(ana);
  await ana.space.removeMember(ben.space.core.me, { endInvites: false });
  await ben.space.catalog.trashNote(note, true);
  await ben.space.deletion.request([note]);
  for (const { space } of [ben, cleo, eve])
    await until(async () =>
      expect(await recoverableOnDevice(space.core)).not.toContain("Treasurer"),
    );
  await idle(ben, cleo, eve);
  for (const { tab } of [ben, cleo]) tab.close();
  await saveDevice("team-erased", cleo);
  await ana.tab.app.setOffline(false);
  await until(async () => expect(await recoverableOnDevice(eve.space.core)).toContain("Treasurer"));
}

/** Resolves with its first start, in UTC. */
async function addEvent(): Promise<string> {
  const day = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10);
  const when = { start: `${day}T19:00`, minutes: 90, zone: "UTC" };
  const events = await ana.space.events();
  const note = await events.create({ title: "Choir", place: "Hall", when, repeat: "FREQ=WEEKLY" });
  expect(await events.invite(note, day, ana.channel.id)).toBe(true);
  await idle(ana, eve);
  await eve.channel.react(eve.channel.messages.get().at(-1)!.key, "1️⃣", true);
  await ana.tab.app.setSetting(eventReminderKey(ana.space, note), leadTimeValue("60"));
  return when.start;
}

/** A personal pin, a reply that is read ahead, and a reminder that is due before the tests' clock starts. */
async function addPersonalSettings(): Promise<void> {
  const { tag } = ana.space;
  const id = await ana.space.catalog.createChannel("seeds");
  await ana.tab.app.setSetting(channelPinKey(tag, id), channelPinValue(true));
  const anas = { ...ana, channel: await ana.space.chat.open(id) };
  await anas.channel.post("Who has beans?");
  const message = anas.channel.nameOf(await keyOf(anas, "Who has beans?"))!;
  await idle(ana, eve);
  const eves = await eve.space.chat.open(id);
  await eves.post("Unrelated");
  await idle(ana, eve);
  await eves.post("I do", eves.messages.get()[0]!.key);
  await idle(ana, eve);
  const thread = (await ana.space.chat.openThread(id, message))!;
  thread.markRead!(
    await until(() => thread.messages.get().find(({ text }) => text === "I do")!.key),
  );
  await until(() => expect(ana.tab.app.setting(`read-ahead/${tag}/${id}`).get()).toMatch(/^1 /));
  const reminder = messageReminderKey({ space: tag, channel: id, message });
  await ana.tab.app.setSetting(reminder, dueValue(Date.now() + 1_800_000));
  await idle(ana, eve);
}

/** Ana writes a key checkpoint and publishes a snapshot, which Eve confirms. */
async function addSnapshot(): Promise<void> {
  const reopen = (person: Talker): Promise<Talker> => {
    person.tab.close();
    return another(person);
  };
  world.snapshots = eagerSnapshots;
  eve = await reopen(eve);
  world.snapshots = {
    ...eagerSnapshots,
    retireBytes: 1_000,
    publishEntries: 1,
    pruneEntries: 1,
  };
  ana = await reopen(ana);
  const { core } = ana.space;
  await until(async () => {
    expect((await readEpochs(core)).all.filter(isRetired)).not.toEqual([]);
    expect(core.board.notices.get(core.replica)?.published?.entries).toBe(
      entriesWithin(core.vector.get()),
    );
    expect(await store.command(core.tag)).toBeDefined();
  });
  await idle(ana, eve);
  world.snapshots = undefined;
  ana = await reopen(ana);
}

/** Ana's page ends while a call rings and a note's last edit is unsaved. */
async function closeDuringWork(): Promise<void> {
  const open = await ana.space.notes.open(await ana.space.catalog.createNote("Draft"));
  addParagraph(open, "Saved");
  const direct = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "direct",
    others: [eve.space.core.me],
  });
  const [caller, callee] = [await phoneOf(ana, direct), await phoneOf(eve, direct)];
  await idle(ana, eve);
  caller.start();
  await until(() => expect(callee.caller()).toBe("Ana"));
  callee.controls.decline(callee.place);
  await until(() => expect(textsIn(callee.channel)).toEqual(["📞 Voice call · Declined"]));
  await idle(ana, eve);
  caller.start(true);
  const stored = (): string => [...ana.browser.marks.values()].join();
  await until(() => expect(stored()).toContain(" 0400"));
  await until(() => expect(textsIn(callee.channel)).toHaveLength(2));
  ana.browser.full = true;
  addParagraph(open, "Unsaved");
  ana.tab.close();
  expect(stored()).toMatch(/ 0400.*"edits"/s);
  await saveDevice("team-owner", ana);
}

function addParagraph({ doc, fragment }: OpenNote, text: string): void {
  const paragraph = new Y.XmlElement("paragraph");
  paragraph.insert(0, [new Y.XmlText(text)]);
  doc.getXmlFragment(fragment).push([paragraph]);
}

async function saveDevice(name: string, { browser }: Talker): Promise<void> {
  await save(name, { "browser.json": Buffer.from(await saveStoredDevice(browser)) });
}

async function save(name: string, files: Files): Promise<void> {
  writeFileSync(join(target, `${name}.zip`), await zip(files));
}
