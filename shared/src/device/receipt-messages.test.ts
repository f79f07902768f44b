import { beforeEach, describe, expect, it } from "vitest";
import type { VersionVector } from "../clock/version-vector.ts";
import { Keyring } from "../crypto/keyring.ts";
import { nobleSuite } from "../crypto/noble-suite.contract.ts";
import { receiptRowsMax } from "../gossip/receipt-part.ts";
import { encodeEphemeralContent } from "../gossip/ephemeral-content.ts";
import { type DocumentId, type MemberId, type ReplicaId, spaceTag } from "../id/id.ts";
import type { StoredRegister } from "../log/store.ts";
import { replicaIdOf } from "../log/replica-key.ts";
import { type ReceiptMessage, type ReceiptAudience, ReceiptSender } from "./receipt-messages.ts";
import { OwnRegisterStore } from "./own-register-store.ts";
import type { RegisterPace } from "./register-pace.ts";

const replica = (name: string) => name.padEnd(32, "0") as ReplicaId;
const member = (letter: string) => letter.repeat(32) as MemberId;
const [me, ana, ben] = [member("a"), member("b"), member("c")];
const [self, myPhone, anas, anasPhone, bens] = ["a1", "a2", "b1", "b2", "c1"].map(replica) as [
  ReplicaId,
  ReplicaId,
  ReplicaId,
  ReplicaId,
  ReplicaId,
];
const channel = "11".repeat(8) as DocumentId;
const read = { kind: "read", document: channel } as const;
const memberOf = (log: ReplicaId): MemberId | undefined => {
  if (log === self) return undefined;
  return { a: me, b: ana, c: ben }[log.slice(0, 1)];
};
const vector = (...rows: readonly (readonly [ReplicaId, number])[]): VersionVector => new Map(rows);

let nowMs = 0;
const random = {
  bytes: (length: number) => crypto.getRandomValues(new Uint8Array(length)),
  fraction: () => 0,
};
const env = { clock: { now: () => nowMs }, random };

async function newLobbyKeys(pace: RegisterPace): Promise<OwnRegisterStore> {
  const suite = nobleSuite(random);
  const pair = await suite.newSigningPair();
  const space = spaceTag(new Uint8Array(16).fill(1));
  const keyring = new Keyring(suite, space, random.bytes(32));
  const encryptor = { keyring, space, replica: replicaIdOf(suite, pair.publicKey), ...pair };
  return new OwnRegisterStore(env, encryptor, pace);
}

/** Commits the pending registers, and returns those that are sent immediately. */
async function commit(registerStore: OwnRegisterStore): Promise<readonly StoredRegister[]> {
  return (await registerStore.takeDue()).filter((register) => !registerStore.holdBack(register));
}

let registerStore: OwnRegisterStore;
let post: ReceiptSender;
beforeEach(async () => {
  nowMs = 100_000;
  registerStore = await newLobbyKeys({ smallSpaceLogs: 2, renewMs: 30_000 });
  post = new ReceiptSender(env, registerStore);
});

const people = (...here: readonly ReplicaId[]): ReceiptAudience => ({
  here: here.map((each) => ({ replica: each, incarnation: 1 })),
  memberOf,
  me,
});
const tell = (...here: readonly ReplicaId[]): readonly ReceiptMessage[] =>
  post.take(() => people(...here));

describe("receipts in a large space", () => {
  beforeEach(() => registerStore.clockMoved(vector([self, 5], [anas, 7], [bens, 3])));

  it("stop reporting what the user has read while read receipts are off, and resume when they are turned on", async () => {
    await commit(registerStore);
    registerStore.takeHeldBack(true);
    tell(anas);
    registerStore.markRead(read, vector([anas, 6]));
    await commit(registerStore);
    registerStore.markRead(read, vector([anas, 7]));
    registerStore.holdReads();
    nowMs += 60_000;
    expect([tell(anas), await commit(registerStore), registerStore.takeHeldBack(true)]).toEqual([
      [],
      [],
      [],
    ]);
    expect(registerStore.wakeAtMs()).toBe(Number.POSITIVE_INFINITY);
    registerStore.setSharing({ shares: true, since: 0 });
    expect(await commit(registerStore)).toHaveLength(1);
  });

  it("go out immediately, and only to the devices of the person whose messages they confirm", () => {
    const parts = (log: ReplicaId, seq: number) => [
      { document: undefined, vector: vector([log, seq]) },
    ];
    expect(tell(myPhone, anas, anasPhone, bens)).toEqual([
      { to: anas, parts: parts(anas, 7) },
      { to: anasPhone, parts: parts(anas, 7) },
      { to: bens, parts: parts(bens, 3) },
    ]);
    expect(post.wakeAtMs()).toBe(Number.POSITIVE_INFINITY);
  });

  it("are batched, and sent to each device at most once a second", () => {
    tell(anas, bens);
    registerStore.clockMoved(vector([anas, 8]));
    nowMs += 400;
    expect(tell(anas, bens)).toEqual([]);
    registerStore.clockMoved(vector([anas, 9]));
    registerStore.markRead(read, vector([anas, 8]));
    expect(post.wakeAtMs()).toBe(101_000);
    nowMs = 101_000;
    expect(tell(anas, bens)).toEqual([
      {
        to: anas,
        parts: [
          { document: undefined, vector: vector([anas, 9]) },
          { document: channel, vector: vector([anas, 8]) },
        ],
      },
    ]);
  });

  it("report all read markers to the user's other devices", () => {
    registerStore.markRead(read, vector([anas, 7], [bens, 3]));
    expect(tell(myPhone)).toEqual([
      { to: myPhone, parts: [{ document: channel, vector: vector([anas, 7], [bens, 3]) }] },
    ]);
  });

  it("are sent to a device that connects later, reconnects, restarts or may have missed them", () => {
    tell(bens);
    const comes = (...here: readonly ReplicaId[]): readonly ReplicaId[] => {
      nowMs += 1_000;
      post.look();
      return tell(...here).map(({ to }) => to);
    };
    expect(comes(anas, bens)).toEqual([anas]);
    expect(comes(anas, bens)).toEqual([]);
    expect(comes(bens)).toEqual([]);
    expect(comes(anas, bens)).toEqual([anas]);
    post.tellAgain([bens]);
    expect(comes(anas, bens)).toEqual([bens]);
    nowMs += 1_000;
    post.look();
    const here = [
      { replica: anas, incarnation: 2 },
      { replica: bens, incarnation: 1 },
    ];
    expect(post.take(() => ({ here, memberOf, me })).map(({ to }) => to)).toEqual([anas]);
  });

  it("are not sent to individual authors once a receipt for the same messages has been published to everyone", async () => {
    nowMs += 30_000;
    expect(await commit(registerStore)).toHaveLength(1);
    expect(tell(anas, bens)).toEqual([]);
  });

  it("are split into several messages, a second apart, if they do not fit into one", () => {
    const logs = Array.from({ length: receiptRowsMax + 5 }, (_, index) => {
      const id = `b${index.toString(16).padStart(31, "0")}` as ReplicaId;
      return [id, 2 ** 48] as const;
    });
    registerStore.markRead(read, vector(...logs));
    const first = tell(myPhone);
    const rows = (letters: readonly ReceiptMessage[]) =>
      letters.flatMap(({ parts }) => parts.flatMap((part) => [...part.vector.keys()]));
    expect(rows(first)).toHaveLength(receiptRowsMax);
    const parts = first[0]?.parts ?? [];
    expect(() => encodeEphemeralContent({ kind: "receipts", parts })).not.toThrow();
    nowMs += 1_000;
    expect(new Set([...rows(first), ...rows(tell(myPhone))]).size).toBe(logs.length);
  });
});

describe("full delivery receipts (version vectors)", () => {
  it("are published to everyone immediately in a small space, with no separate receipt to each author", async () => {
    registerStore.clockMoved(vector([anas, 7], [bens, 3]));
    expect(tell(anas, bens)).toEqual([]);
    expect(await commit(registerStore)).toHaveLength(1);
    nowMs += 1_000;
    registerStore.clockMoved(vector([anas, 8]));
    expect(await commit(registerStore)).toHaveLength(1);
  });

  it("are held back for 30 seconds in a large space, after which only the newest is sent", async () => {
    registerStore.clockMoved(vector([self, 5], [anas, 7], [bens, 3]));
    expect(await commit(registerStore)).toEqual([]);
    nowMs += 1_000;
    registerStore.clockMoved(vector([anas, 8]));
    expect(await commit(registerStore)).toEqual([]);
    expect(registerStore.takeHeldBack(false)).toEqual([]);
    expect(registerStore.wakeAtMs()).toBe(130_000);
    nowMs = 130_000;
    expect(registerStore.takeHeldBack(false).map(({ number }) => number)).toEqual([2]);
    expect(registerStore.takeHeldBack(false)).toEqual([]);
  });

  it("are sent before the device disconnects, but not on every tab switch", async () => {
    registerStore.clockMoved(vector([self, 5], [anas, 7], [bens, 3]));
    await commit(registerStore);
    expect(registerStore.takeHeldBack(true)).toHaveLength(1);
    nowMs += 1_000;
    registerStore.clockMoved(vector([anas, 8]));
    await commit(registerStore);
    expect(registerStore.takeHeldBack(true)).toEqual([]);
    nowMs += 2_000;
    expect(registerStore.takeHeldBack(true)).toHaveLength(1);
  });

  it("never delay the publishing of names or snapshot announcements", async () => {
    registerStore.clockMoved(vector([self, 5], [anas, 7], [bens, 3]));
    registerStore.setProfile("Ana");
    expect(await commit(registerStore)).toHaveLength(1);
  });
});
