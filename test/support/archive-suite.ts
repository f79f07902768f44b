/** Tests of a relay's long-term storage, shared by all durable stores. */
import { expect, it, vi } from "vitest";
import * as Y from "yjs";
import type { Space } from "@skein/client/engine/space.ts";
import { NoteFiles } from "@skein/client/runtime/files/note-files.ts";
import { openStore, type StoreAddress, withStore } from "@skein/server/admin/context.ts";
import { idleExpiry } from "@skein/server/admin/idle-expiry.ts";
import { blobs, type TableRow } from "@skein/server/admin/tables.ts";
import { readConfig } from "@skein/server/base/config.ts";
import { openLog } from "@skein/server/base/log.ts";
import type { CopyName } from "@skein/server/blobs/blob-bytes.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { SnapshotCoordinator } from "@skein/shared/device/snapshot/coordinator.ts";
import { type BlobId, blobId, type DocumentId } from "@skein/shared/id/id.ts";
import { admin, type Settings } from "./admin.ts";
import {
  another,
  openGeneral,
  spaceOf,
  type Talker,
  talking,
  textsIn,
  untilNewKeys,
} from "./app-people.ts";
import {
  ArchiveWorld,
  contentOfFile,
  deleteMessage,
  eagerSnapshots,
  onlyConfirming,
  patiently,
  sendFile,
  untilSpace,
  upload,
} from "./archive-world.ts";
import { passkeyOf } from "./passkeys.ts";

export function archiveSuite(newStore: () => Promise<Settings> | Settings): void {
  it("restores three years of messages, notes and files from the recovery words alone", async () => {
    const settings = await newStore();
    const world = await ArchiveWorld.start(settings);
    world.snapshots = onlyConfirming;
    let [ana, ben] = await talking(world, "Ana", "Ben");
    const cem = await world.join("Cem", ana.space);
    const { tag } = ana.space;
    const words = await ben.tab.app.account.recoveryWords();
    const texts = ["by-cem.txt"];

    await sendFile(cem, "by-cem.txt");
    const deleted = await sendFile(ana, "deleted.txt");
    const abandoned = await upload(ana.space, "abandoned.txt");
    const [diary, trashed] = [
      await ana.space.catalog.createNote("Diary"),
      await ana.space.catalog.createNote("Old"),
    ];
    await append(ana.space, trashed, "In the trash");
    const inNote = await upload(ana.space, "in-note.txt");
    await new NoteFiles(ana.space.core, trashed).attach([inNote]);
    await append(ana.space, trashed, ` ${nameOfObject(inNote.object)}`);
    await ana.space.catalog.trashNote(trashed, true);
    const direct = spaceOf(
      ana.tab,
      await ana.tab.app.conversations.start(tag, { kind: "direct", others: [ben.space.core.me] }),
    );
    await sendFile({ space: direct, channel: await openGeneral(direct) }, "direct.txt");
    await world.settle(
      ana.space,
      ben.space,
      cem.space,
      direct,
      await untilSpace(ben.tab, direct.tag),
    );
    const garbage = await copiesOf(settings, [
      ...deleted.object.chunks,
      ...abandoned.object.chunks,
    ]);
    expect(await storedCount(settings, garbage)).toBe(4);
    await deleteMessage(ana.space, "deleted.txt");
    await world.settle(ana.space);

    const roots: BlobId[] = [];
    for (const [round, days] of [45, 400, 205].entries()) {
      await world.idle(days);
      ben = await another(ben);
      await world.untilReclaimed(ben.space);
      world.snapshots = eagerSnapshots;
      ana = await another(ana);
      world.snapshots = onlyConfirming;
      await world.settle(ana.space);
      if (round === 1) {
        await ana.space.removeMember(cem.space.core.me);
        for (const { space } of [ana, ben]) await untilNewKeys(space, 2);
      }
      await append(ana.space, diary, `Round ${round}. `);
      texts.push((await sendFile(ana, `round-${round}.txt`)).name);
      texts.push(...(await chatUntilPruneCommand(world, ana, `Round ${round}`)));
      await world.settle(ana.space, ben.space);
      roots.push(
        ...(ana.space.core.board.notices.get(ana.space.core.replica)?.published?.root.chunks ?? []),
      );
    }
    await world.idle(45);
    // This device knows the files only from a snapshot.
    await world.untilReclaimed(await untilSpace(await world.recover(words), tag));
    world.eraseDevices();
    await world.idle(400);

    expect(await storedCount(settings, garbage)).toBe(0);
    expect(roots).toHaveLength(3);
    expect(await world.lacking(tag, roots)).toEqual(expect.arrayContaining(roots.slice(0, 2)));
    const pruned = (await world.store.heads(tag)).reduce((sum, { from }) => sum + from - 1, 0);
    expect(pruned).toBeGreaterThan(60);

    const tab = await world.recover(words);
    const [space, conversation] = [await untilSpace(tab, tag), await untilSpace(tab, direct.tag)];
    await world.settle(space, conversation);
    expect(await allTexts(space)).toEqual(texts);
    expect(await allTexts(conversation)).toEqual(["direct.txt"]);
    expect(await noteText(space, diary)).toBe("Round 0. Round 1. Round 2. ");
    expect(await noteText(space, trashed)).toBe(`In the trash ${nameOfObject(inNote.object)}`);
    expect(await intactFiles(space)).toEqual([
      "by-cem.txt",
      "in-note.txt",
      "round-0.txt",
      "round-1.txt",
      "round-2.txt",
    ]);
    expect(await intactFiles(conversation)).toEqual(["direct.txt"]);
    const history = await space.history.open(diary);
    await expect.poll(() => history.versions.get().length, patiently).toBeGreaterThanOrEqual(3);
  }, 300_000);

  it("the relay deletes a space only after the configured idle period, and a returning member can upload it again", async () => {
    const settings = await newStore();
    const world = await ArchiveWorld.start(settings);
    const [[ana], [ben], [cem]] = [
      await talking(world, "Ana"),
      await talking(world, "Ben"),
      await talking(world, "Cem"),
    ];
    const { chunks } = (await sendFile(ana, "idle.txt")).object;
    await world.settle(ana.space, ben.space, cem.space);
    const passkey = passkeyOf(1);
    expect(await (await ana.tab.app.devices.passkeys()).add(passkey)).toBe(true);
    const copies = await copiesOf(settings, chunks);
    const options = {
      days: 90,
      address: await addressOf(settings),
      clock: world.env.clock,
      log: openLog("silent"),
    };
    const expireAfter = async (days: number): Promise<number[]> => {
      await world.idle(days);
      await idleExpiry({ ...options, registry: world.store.registry }).slice(1);
      return Promise.all(
        [ana, ben].map(async ({ space }) => (await world.store.heads(space.tag)).length),
      );
    };
    // The period starts when the limit is set.
    expect(await expireAfter(400)).toEqual([1, 1]);
    await admin(settings, "delete", cem.space.tag, "--yes");
    expect(await expireAfter(89)).toEqual([1, 1]);
    await world.settle((await another(ben)).space);
    expect(await storedCount(settings, copies)).toBe(2);
    expect(await expireAfter(2)).toEqual([0, 1]);
    expect(await storedCount(settings, copies)).toBe(0);

    await expireAfter(0);
    expect(await world.store.registry.blockedSpaces()).toEqual([cem.space.tag]);
    // A passkey outlasts the spaces, so that its member can rejoin as the same person.
    const { app } = await world.browser("Ana again").tab();
    expect(await app.devices.recoverWithPasskey(passkey.secret)).toBe("restored");
    await world.settle((await another(ana)).space);
    await expect.poll(() => world.lacking(ana.space.tag, chunks), patiently).toEqual([]);
  }, 300_000);
}

/** Posts messages, and waits until a snapshot of them all is confirmed. Returns their texts. */
export async function chatUntilPruneCommand(
  world: ArchiveWorld,
  { space, channel }: Talker,
  prefix: string,
): Promise<string[]> {
  const ordered = async (): Promise<number> => (await world.store.command(space.tag))?.number ?? 0;
  const before = await ordered();
  const texts = Array.from({ length: 25 }, (_, at) => `${prefix}, message ${at}`);
  // On a slow machine, a snapshot would otherwise be published before the last message.
  const busy = vi.spyOn(SnapshotCoordinator.prototype, "isIdle", "get").mockReturnValue(false);
  try {
    for (const text of texts) await channel.post(text);
    await world.settle(space);
  } finally {
    busy.mockRestore();
  }
  await expect.poll(ordered, patiently).toBeGreaterThan(before);
  return texts;
}

export async function append(space: Space, id: DocumentId, text: string): Promise<void> {
  const note = await space.notes.open(id);
  note.doc.getXmlFragment(note.fragment).push([new Y.XmlText(text)]);
  await note.close();
}

export async function noteText(space: Space, id: DocumentId): Promise<string> {
  const note = await space.notes.open(id);
  return note.doc.getXmlFragment(note.fragment).toJSON();
}

export async function allTexts(space: Space): Promise<string[]> {
  const channel = await openGeneral(space);
  await channel.loadOlder();
  return textsIn(channel).filter((text) => text !== "");
}

/** Downloads every file, and returns the sorted names of those with the right content. */
export async function intactFiles(space: Space): Promise<string[]> {
  const files = await space.files();
  const listed = await files.missing();
  for (const { file } of listed) files.fetch(file.object);
  await vi.waitFor(async () => expect(await files.missing()).toHaveLength(0), patiently);
  const names: string[] = [];
  for (const { file } of listed) {
    const blob = await files.open(file.object, "");
    if ((await blob?.text()) === contentOfFile(file.name)) names.push(file.name);
  }
  return names.toSorted();
}

async function addressOf(settings: Settings): Promise<StoreAddress> {
  const verdict = readConfig(settings);
  if (verdict.kind === "refused") throw new Error(verdict.problems.join());
  const { dataFolder, databaseUrl, s3 } = verdict.config;
  const bucket = s3 && new (await import("@skein/server/blobs/s3-bucket.ts")).S3Bucket(s3);
  return { dataFolder, databaseUrl, bucket };
}

/** The names under which the bytes of these blobs are stored. */
const copiesOf = async (settings: Settings, ids: readonly BlobId[]): Promise<CopyName[]> =>
  withStore(openStore(await addressOf(settings), "read"), async (store) => {
    const rows: TableRow[] = [];
    for await (const batch of store.read(blobs)) rows.push(...batch);
    return rows
      .filter((row) => ids.includes(blobId(row[1] as Uint8Array)))
      .map((row) => row[4] as CopyName);
  });

const storedCount = async (settings: Settings, copies: readonly CopyName[]): Promise<number> =>
  withStore(
    openStore(await addressOf(settings), "read"),
    async ({ blobBytes }) =>
      (await Promise.all(copies.map((copy) => blobBytes.get(copy)))).filter(Boolean).length,
  );
