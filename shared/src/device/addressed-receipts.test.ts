import { beforeEach, describe, expect, it } from "vitest";
import { isMalformed } from "../bytes/malformed.ts";
import type { VersionVector } from "../clock/version-vector.ts";
import { Keyring } from "../crypto/keyring.ts";
import { nobleSuite } from "../crypto/noble-suite.contract.ts";
import type { EntryEncryptor } from "../crypto/entry-cipher.ts";
import { decryptRegister } from "../crypto/encrypted-register.ts";
import {
  documentId,
  type EpochId,
  type MemberId,
  type RegisterName,
  type ReplicaId,
  spaceTag,
} from "../id/id.ts";
import { inboxLimits, isAddressed, isInInbox } from "../log/addressed.ts";
import { parseRegister } from "../log/register.ts";
import { replicaIdOf } from "../log/replica-key.ts";
import type { StoredRegister } from "../log/store.ts";
import { inboxNameOf } from "./addressed-receipts.ts";
import { pageName } from "./inbox-pages.ts";
import { OwnRegisterStore } from "./own-register-store.ts";
import type { ReceiptRoutes } from "./receipt-routes.ts";
import { type RegisterTopic, RegisterValues } from "./register-topics.ts";
import { decodeVectorRegister } from "./register-values.ts";

const random = {
  bytes: (length: number) => crypto.getRandomValues(new Uint8Array(length)),
  fraction: () => 0,
};
const logAt = (at: number): ReplicaId => at.toString(16).padStart(32, "0") as ReplicaId;
const memberOf = (log: ReplicaId): MemberId => log as string as MemberId;
const rowsIn = (from: number, to: number, seq = 5): VersionVector =>
  new Map(Array.from({ length: to - from }, (_, at) => [logAt(from + at), seq]));
const readOf = (at: number): Extract<RegisterTopic, { kind: "read" }> => ({
  kind: "read",
  document: documentId(new Uint8Array(8).fill(at)),
});
const channel = readOf(0);

let nowMs = 0;
let encryptor: EntryEncryptor;
let former: VersionVector;
let combined: Set<EpochId>;
let registerStore: OwnRegisterStore;
/** The newest version of each register. */
let stored: Map<string, StoredRegister>;

beforeEach(async () => {
  const suite = nobleSuite(random);
  const space = spaceTag(new Uint8Array(16));
  const pair = await suite.newSigningPair();
  const keyring = new Keyring(suite, space, random.bytes(32));
  encryptor = { keyring, space, replica: replicaIdOf(suite, pair.publicKey), ...pair };
  former = new Map();
  combined = new Set();
  stored = new Map();
  registerStore = start();
});

const start = (): OwnRegisterStore =>
  new OwnRegisterStore(
    { clock: { now: () => nowMs }, random },
    encryptor,
    undefined,
    () => former,
    (key) => combined.has(key),
  );

function route(changes: Partial<ReceiptRoutes> = {}): void {
  const me = memberOf(encryptor.replica);
  const withoutInbox = new Set<MemberId>();
  registerStore.route({
    me,
    ownReplicas: [],
    isAddressing: true,
    withoutInbox,
    memberOf,
    ...changes,
  });
}

/** Writes until nothing is due. */
async function publish(): Promise<StoredRegister[]> {
  const written: StoredRegister[] = [];
  for (let round = 0; registerStore.isWriting; round++) {
    if (round > 10) throw new Error("the device does not stop writing");
    nowMs += 1_000;
    for (const register of await registerStore.takeDue()) {
      registerStore.holdBack(register);
      await registerStore.takeBack(register);
      stored.set(register.name, register);
      written.push(register);
    }
  }
  return written;
}

const addressed = (): StoredRegister[] => [...stored.values()].filter(isAddressed);

async function broadcast(): Promise<unknown[]> {
  const registers = [...stored.values()].filter((register) => !isAddressed(register));
  const opened = await Promise.all(
    registers.map(({ bytes }) => decryptRegister(encryptor.keyring, bytes)),
  );
  return opened.map((plain) => plain instanceof Uint8Array && decodeVectorRegister(plain));
}

async function inboxOf(log: ReplicaId): Promise<RegisterValues> {
  const name = await inboxNameOf(encryptor.keyring, memberOf(log));
  const board = new RegisterValues(encryptor.keyring);
  for (const register of addressed()) if (isInInbox(name, register)) await board.take(register);
  return board;
}

it("a device that catches up with many authors sends each their own rows, and broadcasts none", async () => {
  route();
  registerStore.clockMoved(rowsIn(0, 70));
  registerStore.markRead(channel, rowsIn(0, 70, 3));
  await publish();
  expect(await broadcast()).toEqual([]);
  for (let at = 0; at < 70; at++) {
    const inbox = await inboxOf(logAt(at));
    expect(inbox.clock(encryptor.replica)).toEqual(rowsIn(at, at + 1));
    expect(inbox.readMark(channel.document, encryptor.replica)).toEqual(rowsIn(at, at + 1, 3));
  }
});

it("marks of many documents fill further pages, of which a receipt rewrites one, also after a restart", async () => {
  const reads = Array.from({ length: 200 }, (_, at) => readOf(at));
  route();
  registerStore.clockMoved(rowsIn(0, 1));
  for (const read of reads) registerStore.markRead(read, rowsIn(0, 1));
  const pages = await publish();
  expect(pages.every(({ bytes }) => bytes.length <= inboxLimits.registerBytesMax)).toBe(true);

  registerStore = start();
  await registerStore.readBackAddressed(pages);
  route();
  expect(await publish()).toEqual([]);
  registerStore.markRead(readOf(100), rowsIn(0, 1, 6));
  expect(await publish()).toMatchObject([{ number: 2 }]);
  expect(await broadcast()).toEqual([]);
  const inbox = await inboxOf(logAt(0));
  expect(reads.map(({ document }) => inbox.readMark(document, encryptor.replica))).toEqual(
    reads.map((_, at) => rowsIn(0, 1, at === 100 ? 6 : 5)),
  );
});

it("a page's name is its inbox's name with the page number XORed into the last two bytes", () => {
  const inbox = "736b65696e2d746f26056f3d38d5cf70" as RegisterName;
  expect([0, 1, 0xcf00].map((page) => pageName(inbox, page))).toEqual([
    "736b65696e2d746f26056f3d38d5cf70",
    "736b65696e2d746f26056f3d38d5cf71",
    "736b65696e2d746f26056f3d38d50070",
  ]);
});

it("turning read receipts off removes the marks from every page", async () => {
  const reads = Array.from({ length: 50 }, (_, at) => readOf(at));
  route();
  registerStore.clockMoved(rowsIn(0, 1));
  for (const read of reads) registerStore.markRead(read, rowsIn(0, 1));
  await publish();
  registerStore.setSharing({ shares: false, since: 1 });
  await publish();
  const inbox = await inboxOf(logAt(0));
  expect(reads.filter(({ document }) => inbox.readers(document).size > 0)).toEqual([]);
  expect(inbox.clock(encryptor.replica)).toEqual(rowsIn(0, 1));
});

it("a mark's rows about former members go to the user's own inbox", async () => {
  former = rowsIn(1, 150);
  route();
  registerStore.markRead(channel, rowsIn(0, 150));
  await publish();
  const markIn = async (log: ReplicaId): Promise<VersionVector> =>
    (await inboxOf(log)).readMark(channel.document, encryptor.replica);
  expect(await markIn(encryptor.replica)).toEqual(former);
  expect((await markIn(logAt(1))).size).toBe(0);
});

it("only the rows of a member without an inbox are broadcast", async () => {
  route({ withoutInbox: new Set([memberOf(logAt(3))]) });
  registerStore.clockMoved(rowsIn(0, 20));
  await publish();
  expect(await broadcast()).toEqual([rowsIn(3, 4)]);
  await registerStore.withdrawBroadcasts(addressed());
  expect(await publish()).toEqual([]);
});

it("marks are broadcast whole if another device of the user has no inbox", async () => {
  route({ withoutInbox: new Set([memberOf(encryptor.replica)]) });
  registerStore.markRead(channel, rowsIn(0, 20));
  await publish();
  expect(await broadcast()).toEqual([rowsIn(0, 20)]);
});

it("a row that arrives while a broadcast is prepared is published in the next round", async () => {
  route({ withoutInbox: new Set([memberOf(logAt(0))]) });
  registerStore.clockMoved(rowsIn(0, 1));
  const round = registerStore.takeDue();
  registerStore.clockMoved(rowsIn(0, 1, 6));
  await round;
  await publish();
  expect(await broadcast()).toEqual([rowsIn(0, 1, 6)]);
});

it("the clock is not broadcast while read receipts are being turned off", async () => {
  route();
  registerStore.holdReads();
  registerStore.clockMoved(rowsIn(0, 2));
  expect(await publish()).toEqual([]);
  registerStore.setSharing({ shares: false, since: 1 });
  await publish();
  expect((await inboxOf(logAt(1))).clock(encryptor.replica)).toEqual(rowsIn(1, 2));
});

it("a receipt under a combined key is encrypted again when the write key changes", async () => {
  const { keyring } = encryptor;
  combined.add(keyring.current);
  route();
  registerStore.clockMoved(rowsIn(0, 1));
  await publish();
  keyring.use(keyring.add(random.bytes(32)));
  await publish();
  const headers = addressed().map(({ bytes }) => parseRegister(bytes));
  expect(headers.map((each) => !isMalformed(each) && each.epoch)).toEqual([keyring.current]);
});

it("a clock from when the space was small is emptied, although inboxes omit its first entries", async () => {
  registerStore.clockMoved(new Map([...rowsIn(0, 2), ...rowsIn(2, 3, 1)]));
  await publish();
  route();
  registerStore.clockMoved(rowsIn(3, 20));
  await publish();
  await registerStore.withdrawBroadcasts(addressed());
  await publish();
  expect(await broadcast()).toEqual([new Map()]);
});

describe("a whole clock and mark that were broadcast before a restart", () => {
  const whole = [rowsIn(0, 20), rowsIn(0, 20, 3)] as const;
  beforeEach(async () => {
    registerStore.clockMoved(whole[0]);
    registerStore.markRead(channel, whole[1]);
    const written = await publish();
    registerStore = start();
    for (const [at, register] of written.entries())
      await registerStore.readBack(at === 0 ? { kind: "clock" } : channel, register);
  });

  it("are emptied only when a relay holds every row in inboxes", async () => {
    route();
    await publish();
    await registerStore.withdrawBroadcasts(addressed().slice(1));
    await publish();
    expect(await broadcast()).toEqual(whole);
    await registerStore.withdrawBroadcasts(addressed());
    await publish();
    expect(await broadcast()).toEqual([new Map(), new Map()]);
    expect(registerStore.readMark(channel)).toEqual(whole[1]);
  });

  it("keep the rows of a member without an inbox", async () => {
    route({ withoutInbox: new Set([memberOf(logAt(3))]) });
    await publish();
    await registerStore.withdrawBroadcasts(addressed());
    await publish();
    expect(await broadcast()).toEqual([rowsIn(3, 4), rowsIn(3, 4, 3)]);
  });

  it("stay if they show that the member was readmitted", async () => {
    route({ isReadmitted: true });
    await publish();
    await registerStore.withdrawBroadcasts(addressed());
    expect(await publish()).toEqual([]);
  });
});
