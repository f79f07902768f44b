/**
 * Measures receipt traffic over a virtual hour with all members online. One message per minute is
 * delivered immediately and read two seconds later. One reader runs production code with real
 * encryption, and the others are assumed to send as much. In the baseline, each device publishes
 * its whole clock and read mark on every change, as in small spaces.
 */
import { webSuite } from "@skein/client/engine/crypto/web-suite.ts";
import type { EntryEncryptor } from "@skein/shared/crypto/entry-cipher.ts";
import { ReceiptSender } from "@skein/shared/device/receipt-messages.ts";
import { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import { type RegisterPace, registerPace } from "@skein/shared/device/register-pace.ts";
import { encodeEphemeralContent } from "@skein/shared/gossip/ephemeral-content.ts";
import { Keyring } from "@skein/shared/crypto/keyring.ts";
import { documentId, type MemberId, replicaId, type ReplicaId } from "@skein/shared/id/id.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { encodeFrame } from "@skein/shared/protocol/codec.ts";
import { newSpace } from "@skein/shared/space/new-space.ts";
import { encryptEphemeral } from "@skein/shared/sync/encrypted-ephemeral.ts";

const random = {
  bytes: (length: number) => crypto.getRandomValues(new Uint8Array(length)),
  fraction: () => Math.random(),
};
const channel = documentId(new Uint8Array(8).fill(1));
/** A read mark lists the channel's writers. */
const writersMax = 20;
const messages = 60;
const smallAlways: RegisterPace = { ...registerPace, smallSpaceLogs: Number.POSITIVE_INFINITY };

/** In bytes for each message. */
export interface ReceiptTraffic {
  /** Bytes sent by each reader. */
  readonly sent: number;
  /** Bytes that the relay forwards to all devices in total. */
  readonly forwarded: number;
}

export async function receiptTraffic(
  count: number,
): Promise<{ readonly now: ReceiptTraffic; readonly wholeClocks: ReceiptTraffic }> {
  const suite = await webSuite();
  const space = await newSpace(suite, random);
  const keyring = new Keyring(suite, space.tag, space.contentKey);
  const pair = await suite.newSigningPair();
  const encryptor = {
    keyring,
    space: space.tag,
    replica: replicaIdOf(suite, pair.publicKey),
    ...pair,
  };
  return {
    now: await hourOf(encryptor, count, registerPace),
    wholeClocks: await hourOf(encryptor, count, smallAlways),
  };
}

async function hourOf(
  encryptor: EntryEncryptor,
  count: number,
  pace: RegisterPace,
): Promise<ReceiptTraffic> {
  let nowMs = 0;
  const env = { clock: { now: () => nowMs }, random };
  const registerStore = new OwnRegisterStore(env, encryptor, pace);
  const post = new ReceiptSender(env, registerStore);
  const others = Array.from({ length: count - 1 }, () => replicaId(random.bytes(16)));
  const here = others.map((replica) => ({ replica, incarnation: 1 }));
  const people = {
    here,
    me: encryptor.replica as string as MemberId,
    memberOf: (log: ReplicaId) => log as string as MemberId,
  };
  const clock = new Map([encryptor.replica, ...others].map((log) => [log, 1_000]));
  const writers = others.slice(0, writersMax);
  const mark = new Map(writers.map((log) => [log, 1_000]));
  const { publicKey } = encryptor;
  const nonce = random.bytes(16);
  let counter = 0;
  let [published, sentEphemerals] = [0, 0];

  const look = async (): Promise<void> => {
    const due = (await registerStore.takeDue()).filter(
      (register) => !registerStore.holdBack(register),
    );
    for (const { bytes: register } of [...due, ...registerStore.takeHeldBack(false)]) {
      published += encodeFrame({ type: "register", space: 1, publicKey, register }).length;
    }
    for (const { to, parts } of post.take(() => people)) {
      const plain = encodeEphemeralContent({ kind: "receipts", parts });
      const ephemeral = await encryptEphemeral(encryptor, { to, nonce, counter: ++counter, plain });
      sentEphemerals += encodeFrame({ type: "ephemeral", space: 1, publicKey, ephemeral }).length;
    }
  };
  const pass = async (seconds: number): Promise<void> => {
    for (let second = 0; second < seconds; second++) {
      await look();
      nowMs += 1_000;
    }
  };

  // Start with all existing messages delivered and read.
  registerStore.clockMoved(clock);
  registerStore.markRead({ kind: "read", document: channel }, mark);
  nowMs = 24 * 3_600_000;
  await pass(10);
  [published, sentEphemerals] = [0, 0];
  for (let message = 0; message < messages; message++) {
    const writer = writers[message % writers.length];
    if (writer === undefined) throw new Error("nobody writes");
    const seq = 1_001 + message;
    registerStore.clockMoved(new Map([[writer, seq]]));
    await pass(2);
    registerStore.markRead({ kind: "read", document: channel }, new Map([[writer, seq]]));
    await pass(58);
  }
  // A register goes to every device, and an ephemeral message to only one.
  return {
    sent: (published + sentEphemerals) / messages,
    forwarded: ((count - 1) * (published * (count - 1) + sentEphemerals)) / messages,
  };
}
