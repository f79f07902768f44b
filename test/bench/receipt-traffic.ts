/**
 * Measures receipt traffic over a virtual hour with all members online. One message per minute is
 * delivered immediately and read two seconds later. One reader runs production code with real
 * encryption, and the others are assumed to send as much. In the baseline, each device publishes
 * its whole clock and read mark on every change, as in small spaces.
 */
import { webSuite } from "@skein/client/engine/crypto/web-suite.ts";
import type { EntrySealer } from "@skein/shared/crypto/seal.ts";
import { ReceiptSender } from "@skein/shared/device/receipt-messages.ts";
import { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import { type RegisterPace, registerPace } from "@skein/shared/device/register-pace.ts";
import { encodeWhisperContent } from "@skein/shared/gossip/whisper-content.ts";
import { Keyring } from "@skein/shared/crypto/keyring.ts";
import { documentId, type MemberId, replicaId, type ReplicaId } from "@skein/shared/id/id.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { encodeFrame } from "@skein/shared/protocol/codec.ts";
import { newSpace } from "@skein/shared/space/new-space.ts";
import { sealWhisper } from "@skein/shared/sync/sealed-whisper.ts";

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
  const sealer = {
    keyring,
    space: space.tag,
    replica: replicaIdOf(suite, pair.publicKey),
    ...pair,
  };
  return {
    now: await hourOf(sealer, count, registerPace),
    wholeClocks: await hourOf(sealer, count, smallAlways),
  };
}

async function hourOf(
  sealer: EntrySealer,
  count: number,
  pace: RegisterPace,
): Promise<ReceiptTraffic> {
  let nowMs = 0;
  const env = { clock: { now: () => nowMs }, random };
  const desk = new OwnRegisterStore(env, sealer, pace);
  const post = new ReceiptSender(env, desk);
  const others = Array.from({ length: count - 1 }, () => replicaId(random.bytes(16)));
  const here = others.map((replica) => ({ replica, incarnation: 1 }));
  const people = {
    here,
    me: sealer.replica as string as MemberId,
    memberOf: (log: ReplicaId) => log as string as MemberId,
  };
  const clock = new Map([sealer.replica, ...others].map((log) => [log, 1_000]));
  const writers = others.slice(0, writersMax);
  const mark = new Map(writers.map((log) => [log, 1_000]));
  const { publicKey } = sealer;
  const nonce = random.bytes(16);
  let counter = 0;
  let [published, whispered] = [0, 0];

  const look = async (): Promise<void> => {
    const due = (await desk.takeDue()).filter((register) => !desk.holdBack(register));
    for (const { bytes: register } of [...due, ...desk.takeHeldBack(false)]) {
      published += encodeFrame({ type: "register", space: 1, publicKey, register }).length;
    }
    for (const { to, parts } of post.take(() => people)) {
      const plain = encodeWhisperContent({ kind: "receipts", parts });
      const whisper = await sealWhisper(sealer, { to, nonce, counter: ++counter, plain });
      whispered += encodeFrame({ type: "whisper", space: 1, publicKey, whisper }).length;
    }
  };
  const pass = async (seconds: number): Promise<void> => {
    for (let second = 0; second < seconds; second++) {
      await look();
      nowMs += 1_000;
    }
  };

  // Start with all existing messages delivered and read.
  desk.clockMoved(clock);
  desk.markRead({ kind: "read", document: channel }, mark);
  nowMs = 24 * 3_600_000;
  await pass(10);
  [published, whispered] = [0, 0];
  for (let message = 0; message < messages; message++) {
    const writer = writers[message % writers.length];
    if (writer === undefined) throw new Error("nobody writes");
    const seq = 1_001 + message;
    desk.clockMoved(new Map([[writer, seq]]));
    await pass(2);
    desk.markRead({ kind: "read", document: channel }, new Map([[writer, seq]]));
    await pass(58);
  }
  // A register goes to every device, and an ephemeral message to only one.
  return {
    sent: (published + whispered) / messages,
    forwarded: ((count - 1) * (published * (count - 1) + whispered)) / messages,
  };
}
