/**
 * Ages a club on a real relay with SQLite. Each year is generated into the founder's database.
 * Their app then applies and uploads it, and maintains keys and snapshots by itself.
 */
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { SpaceCore } from "@skein/client/engine/core/space-core.ts";
import { spaceRecords } from "@skein/client/engine/core/space-records.ts";
import { relaySuite } from "@skein/server/base/suite.ts";
import { SqliteStore } from "@skein/server/store/sqlite/store.ts";
import { takeRotation } from "@skein/server/sync/rotations.ts";
import { entriesWithin } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { isRefusal } from "@skein/shared/log/refusal.ts";
import type { StoredRegister } from "@skein/shared/log/store.ts";
import { appStore } from "@skein/shared/read-models/device-store.ts";
import { parseKeyCheckpoint } from "@skein/shared/space/key-checkpoint.ts";
import { closingBy } from "@skein/shared/space/membership-closing.ts";
import { freePort } from "../../support/free-port.ts";
import { spaceOf } from "../chat/history.ts";
import { Chatter } from "../group/chatter.ts";
import { messagesPerNote, writeNotes } from "../group/notes.ts";
import { withRelay } from "../newcomer/space.ts";
import { ClubDevice, invite, post, until, untilCaughtUp } from "./club-device.ts";
import { ClubYear, type People, required } from "./club-history.ts";

export interface ClubSize {
  readonly members: number;
  readonly years: number;
  /** Each year. As many members join. */
  readonly departures: number;
}

/** Its folder has the relay's data, and the devices `founder` and `away`. */
export interface Club {
  readonly folder: string;
  readonly port: number;
  readonly tag: SpaceTag;
  readonly link: string;
}

export const newestText = "This is the newest message.";
const messagesPerYear = 2_000;
const notesPerYear = messagesPerYear / messagesPerNote;

export async function buildClub(
  folder: string,
  size: ClubSize,
  say: (text: string) => void,
): Promise<Club> {
  const port = await freePort();
  await using founder = new ClubDevice(folder, "founder", port);
  const online = <T>(work: () => Promise<T>): Promise<T> =>
    withRelay(folder, port, () => work().finally(() => founder.stop()));
  const events: DocumentId[] = [];
  let core = await online(async () => {
    const app = await founder.start();
    await app.introduce("Founder");
    const space = spaceOf(app, await app.createSpace("Club"));
    events.push(...(await writeNotes(space, notesPerYear)));
    await invite(space, "owner");
    return space.core;
  });
  const { tag } = core;
  const kv = founder.disk.open();
  const store = appStore(kv, core.device.suite);
  const people: People = { current: [], former: [] };

  for (let number = 1; number <= size.years; number++) {
    say(`year ${number} with ${size.departures} departures`);
    const { applied } = await store.writerBase(tag, core.log);
    const year = new ClubYear(core, people, applied.lamport);
    if (number === 1) {
      const seed = required(core.record.get().links[0]?.seed);
      await year.admit(await core.device.suite.signingPairFromSeed(seed));
      while (people.current.length < size.members) await year.admit();
    }
    const chatter = new Chatter(number, events);
    for (let turn = 0; turn < messagesPerYear; turn++) {
      await chatter.say(year.author(turn), { number: turn, timeMs: Date.now() });
      if ((turn + 1) % (messagesPerYear / size.departures) !== 0) continue;
      await year.remove();
      await year.admit();
    }
    await store.append(tag, year.batches);
    await store.putRegisters(tag, await year.profiles());
    await spaceRecords(kv).update(tag, () => year.record);
    await deliver(folder, tag, year.rotations);

    core = await online(async () => {
      const space = await founder.open(tag);
      // This only shortens the build: the members are evaluated once, not after every removal.
      await space.core.gate.examine(year.entries);
      const entries = entriesWithin(applied.vector) + year.batches.length;
      await until(() => entriesWithin(space.core.vector.get()) >= entries);
      await untilCaughtUp(space);
      await until(() => closingBy(space.core.membership.get(), core.me, Date.now()) === undefined);
      const needed =
        size.departures > 0 ? await entriesAtCheckpoint(space.core, applied.lamport) : entries;
      await until(() => (ownOffer(space.core)?.entries ?? 0) >= needed);
      if (number < size.years) events.push(...(await writeNotes(space, notesPerYear)));
      if (number === Math.floor(size.years / 2)) {
        await using away = new ClubDevice(folder, "away", port);
        const { me } = (await away.join(await invite(space, "editor"))).core;
        await until(() => space.core.membership.get().members.has(me));
      }
      await untilCaughtUp(space);
      return space.core;
    });
    const registers = await year.confirm(required(ownOffer(core)).digest, number);
    await store.putRegisters(tag, registers);
    await deliver(folder, tag, [], [registers]);
    if (number === size.years) await deliver(folder, tag, [], year.receipts());
  }

  const link = await online(async () => {
    const space = await founder.open(tag);
    await post(space, newestText);
    const url = await invite(space, "editor");
    // Registers have no acknowledgement to wait for.
    await sleep(3_000);
    return url;
  });
  return { folder, port, tag, link };
}

const ownOffer = ({ board, replica }: SpaceCore) => board.notices.get(replica)?.published;

/** Waits for a new key checkpoint, and counts the entries up to it. Only this device is writing. */
async function entriesAtCheckpoint(core: SpaceCore, afterLamport: number): Promise<number> {
  const { device, tag, documents } = core;
  for (;;) {
    const seen = core.vector.get();
    const operations = await device.models.operations(tag, documents.membership);
    const newest = operations.findLast((each) => parseKeyCheckpoint(device.suite, each));
    if (newest !== undefined && newest.lamport > afterLamport)
      return entriesWithin(new Map(seen).set(core.log, newest.id.seq));
    await until(() => core.vector.get() !== seen);
  }
}

/** The relay is stopped, so its own handler writes to its database from here. */
async function deliver(
  folder: string,
  tag: SpaceTag,
  commands: readonly Uint8Array[],
  batches: AsyncIterable<StoredRegister[]> | StoredRegister[][] = [],
): Promise<void> {
  const store = await SqliteStore.open({ folder: join(folder, "relay"), onDied: () => {} });
  if (!(store instanceof SqliteStore)) throw new Error("the relay's database cannot be opened");
  for (const command of commands) {
    const outcome = await takeRotation({ store, suite: relaySuite() }, tag, command);
    if (isRefusal(outcome)) throw new Error(outcome.words);
  }
  for await (const registers of batches) await store.putRegisters(tag, registers);
  await store.close();
}
