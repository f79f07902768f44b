/**
 * Simulated devices on `/sync` that authenticate, send signed entries and acknowledge once a
 * second. Bodies are random bytes, which a relay cannot distinguish from ciphertext.
 */
import { createPrivateKey, randomBytes, sign } from "node:crypto";
import { webSuite } from "@skein/client/engine/crypto/web-suite.ts";
import { relaySuite } from "@skein/server/base/suite.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { Keyring } from "@skein/shared/crypto/keyring.ts";
import type { EntryEncryptor } from "@skein/shared/crypto/entry-cipher.ts";
import { encryptRegister } from "@skein/shared/crypto/encrypt-register.ts";
import type { SigningPair, Suite } from "@skein/shared/crypto/suite.ts";
import type { Random } from "@skein/shared/env.ts";
import { registerName, type ReplicaId } from "@skein/shared/id/id.ts";
import { chainHashes, labels, zeroHash } from "@skein/shared/log/chain.ts";
import { type Entry, headMessage, type Batch } from "@skein/shared/log/entry.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { labelled } from "@skein/shared/log/suite.ts";
import {
  accessLabels,
  accessProofMessage,
  replicaProofMessage,
} from "@skein/shared/protocol/access.ts";
import { decodeFrame, encodeFrame, frameOfBatch } from "@skein/shared/protocol/codec.ts";
import { layouts } from "@skein/shared/protocol/frames.ts";
import { capabilities, type Frame } from "@skein/shared/protocol/messages.ts";
import { protocolVersion } from "@skein/shared/protocol/version.ts";
import { newSpace, type NewSpace } from "@skein/shared/space/new-space.ts";
import { encryptEphemeral } from "@skein/shared/sync/encrypted-ephemeral.ts";
import { type Crowd, isAsker, longBytes, type Member, messagesOf, type Size } from "./member.ts";
import { frameAt, prepare, type Prepared } from "./prepared.ts";
import { masked, Wire } from "./wire.ts";

/** One or two keystrokes, encrypted and padded. */
const keysBytes = 48;
const cursorBytes = 64;
const clockBytes = 200;

/** PKCS #8 encoding of an Ed25519 key (RFC 8410) up to its seed. */
const privateKeyPrefix = Buffer.from("302e020100300506032b657004220420", "hex");

const random: Random = {
  bytes: (length) => new Uint8Array(randomBytes(length)),
  fraction: () => Math.random(),
};

export interface SyncSpeech {
  /** Whether clients send entries or ephemeral cursor messages. */
  readonly says: "entries" | "ephemerals";
  /** The size of an entry's body. Defaults to one or two keystrokes. */
  readonly bodyBytes?: number;
  /** The number of delivery clocks that each client publishes. */
  readonly clocks?: number;
}

interface Seat {
  readonly pair: SigningPair;
  /** Sent before the first message. */
  readonly alias: Buffer;
  readonly messages: Prepared;
  readonly clocks: readonly Buffer[];
}

interface Space extends NewSpace {
  readonly seats: readonly Seat[];
}

export class SyncCrowd implements Crowd {
  readonly #suite: Suite;
  readonly #spaces: readonly Space[];
  readonly #receipts: boolean;

  static async gather(size: Size, speech: SyncSpeech): Promise<SyncCrowd> {
    const native = relaySuite();
    const suite: Suite = {
      ...(await webSuite()),
      hash: (label, ...parts) => native.hash(label, ...parts),
    };
    const spaces: Space[] = [];
    for (let room = 0; room < size.rooms; room++) {
      const space = await newSpace(suite, random);
      const seats: Seat[] = [];
      for (let seat = 0; seat < size.seats; seat++) {
        const [count, isLong] = [messagesOf(size, room, seat), isAsker(room, seat)];
        seats.push(await newSeat(suite, space, count, isLong ? inLong(speech) : speech));
      }
      spaces.push({ ...space, seats });
    }
    return new SyncCrowd(suite, spaces, false);
  }

  private constructor(suite: Suite, spaces: readonly Space[], receipts: boolean) {
    this.#suite = suite;
    this.#spaces = spaces;
    this.#receipts = receipts;
  }

  /** Returns clients that also publish delivery clocks once a second, as receiving devices do. */
  withReceipts(): SyncCrowd {
    return new SyncCrowd(this.#suite, this.#spaces, true);
  }

  async enter(port: number, room: number, number: number): Promise<Member> {
    const space = this.#spaces[room];
    const seat = space?.seats[number];
    if (space === undefined || seat === undefined) throw new Error("nobody has that seat");
    const { wire } = await enterSpace(this.#suite, port, space, seat.pair);
    return new SyncMember(wire, this.#receipts ? seat : { ...seat, clocks: [] });
  }
}

/**
 * Connects a device to an empty space. Also returns the replicas that the relay lists as online.
 */
export async function enterSpace(
  suite: Suite,
  port: number,
  space: NewSpace,
  { publicKey, secret }: SigningPair,
): Promise<{ readonly wire: Wire; readonly present: readonly ReplicaId[] }> {
  const wire = await Wire.open(port, "/sync");
  const heard: Frame[] = [];
  let wake = (): void => {};
  wire.onMessage = (bytes, begin, end) => {
    const frame = decodeFrame(new Uint8Array(bytes.subarray(begin, end)));
    if (isMalformed(frame)) throw frame;
    heard.push(frame);
    wake();
  };
  const next = async <T extends Frame["type"]>(type: T): Promise<Extract<Frame, { type: T }>> => {
    for (;;) {
      const frame = heard.shift();
      if (frame?.type === type) return frame as Extract<Frame, { type: T }>;
      if (frame?.type === "leave" || frame?.type === "bye") throw new Error(frame.detail);
      if (frame === undefined) await new Promise<void>((resolve) => (wake = resolve));
    }
  };
  const nonce = random.bytes(16);
  const say = (frame: Frame): void => wire.write(masked(encodeFrame(frame)));
  say({
    type: "greet",
    version: protocolVersion,
    party: "device",
    durable: true,
    nonce,
    capabilities: capabilities.beats,
  });
  const transcript = {
    origin: `http://127.0.0.1:${port}`,
    responderNonce: (await next("greet")).nonce,
    initiatorNonce: nonce,
    space: space.tag,
  };
  const write = await suite.signingPairFromSeed(space.seeds.write);
  const proof = accessProofMessage(transcript, "write");
  const keyProof = replicaProofMessage(transcript);
  say({
    type: "hello",
    space: 0,
    tag: space.tag,
    mode: "write",
    certificates: [space.certificate],
    proof: await suite.sign(write.secret, accessLabels.access, proof),
    replicas: [{ publicKey, proof: await suite.sign(secret, accessLabels.replica, keyProof) }],
  });
  const { present } = await next("welcome");
  // The space is empty, so the client's digest equals the relay's.
  const digest = await next("digest");
  say({ ...digest, space: 0 });
  return { wire, present };
}

const inLong = (speech: SyncSpeech): SyncSpeech => ({ bodyBytes: longBytes, ...speech });

async function newSeat(
  suite: Suite,
  space: NewSpace,
  count: number,
  { says, bodyBytes = keysBytes, clocks = 0 }: SyncSpeech,
): Promise<Seat> {
  const seed = random.bytes(32);
  const pair = await suite.signingPairFromSeed(seed);
  // Signing a million entries through WebCrypto would take longer than the measurement.
  const key = createPrivateKey({
    key: Buffer.concat([privateKeyPrefix, seed]),
    format: "der",
    type: "pkcs8",
  });
  const { publicKey, secret } = pair;
  const replica = replicaIdOf(suite, publicKey);
  const keyring = new Keyring(suite, space.tag, space.contentKey);
  const encryptor: EntryEncryptor = { keyring, space: space.tag, replica, publicKey, secret };
  const nonce = random.bytes(16);
  const epoch = keyring.current;
  const alias = { type: "alias", log: 0, space: 0, replica, epoch, publicKey } as const;

  const messages: Buffer[] = [];
  let previous: Uint8Array = zeroHash;
  for (let seq = 1; seq <= count; seq++) {
    if (says === "ephemerals") {
      const plain = random.bytes(Math.max(cursorBytes, bodyBytes));
      const ephemeral = await encryptEphemeral(encryptor, {
        to: undefined,
        nonce,
        counter: seq,
        plain,
      });
      messages.push(masked(encodeFrame({ type: "ephemeral", space: 0, publicKey, ephemeral })));
      continue;
    }
    const entry: Entry = {
      epoch,
      writer: seq === 1 ? { kind: "opens", nonce } : { kind: "continues", distance: seq - 1 },
      body: { kind: "encrypted", encrypted: random.bytes(bodyBytes) },
    };
    const batch: Batch = { replica, first: seq, entries: [entry], signature: zeroHash };
    previous = chainHashes(suite, space.tag, batch, previous)[0] ?? zeroHash;
    const message = headMessage(space.tag, replica, seq, previous);
    const signature = sign(null, labelled(labels.head, message), key);
    messages.push(masked(frameOfBatch(0, epoch, { ...batch, signature })));
  }
  const published: Promise<Buffer>[] = [];
  for (let number = 1; number <= clocks; number++) {
    const name = registerName(new Uint8Array(16).fill(1));
    const draft = { name, number, nonce: random.bytes(12), plain: random.bytes(clockBytes) };
    published.push(
      encryptRegister(encryptor, draft).then(({ bytes }) =>
        masked(encodeFrame({ type: "register", space: 0, publicKey, register: bytes })),
      ),
    );
  }
  return {
    pair,
    alias: masked(encodeFrame(alias)),
    messages: prepare(messages),
    clocks: await Promise.all(published),
  };
}

class SyncMember implements Member {
  heard = 0;
  onLong: (() => void) | undefined;
  /** Own entries that the relay has confirmed. */
  stored = 0;
  readonly #wire: Wire;
  readonly #seat: Seat;
  #said = 0;
  #clocks = 0;
  /** For each log, the received position that has not been acknowledged yet. */
  readonly #came = new Map<number, number>();

  constructor(wire: Wire, seat: Seat) {
    this.#wire = wire;
    this.#seat = seat;
    wire.onMessage = (bytes, begin, end) => this.#hear(bytes, begin, end);
  }

  get said(): number {
    return this.#said;
  }

  get unconfirmed(): number {
    return this.#said - this.stored;
  }

  say(): void {
    const message = frameAt(this.#seat.messages, this.#said);
    if (this.#said === 0) this.#wire.write(this.#seat.alias);
    this.#said++;
    this.#wire.write(message);
  }

  tick(): void {
    if (this.#came.size > 0) {
      const logs = [...this.#came].map(([yourLog, seq]) => ({ yourLog, seq }));
      this.#came.clear();
      this.#wire.write(masked(encodeFrame({ type: "stored", logs })));
    }
    const clock = this.#seat.clocks[this.#clocks++];
    if (clock !== undefined) this.#wire.write(clock);
  }

  stall(): void {
    this.#wire.pause();
  }

  close(): void {
    this.#wire.close();
  }

  #hear(bytes: Buffer, begin: number, end: number): void {
    const type = bytes[begin];
    if (type === layouts.entry.number) {
      // Read the log and seq without the decoder, because this runs for every delivery.
      let at = begin + 1;
      const read = (): number => {
        let value = 0;
        for (let scale = 1; ; scale *= 0x80) {
          const byte = bytes[at++] ?? 0;
          value += (byte & 0x7f) * scale;
          if (byte < 0x80) return value;
        }
      };
      this.#came.set(read(), read());
    } else if (type === layouts.entries.number) {
      const frame = decodeFrame(new Uint8Array(bytes.subarray(begin, end)));
      if (isMalformed(frame) || frame.type !== "entries") throw new Error("no entries");
      this.#came.set(frame.log, frame.first + frame.items.length - 1);
      this.heard += frame.items.length - 1;
    } else if (type === layouts.stored.number) {
      const frame = decodeFrame(new Uint8Array(bytes.subarray(begin, end)));
      if (isMalformed(frame) || frame.type !== "stored") throw new Error("no confirmation");
      this.stored = Math.max(this.stored, ...frame.logs.map(({ seq }) => seq));
      return;
    } else if (type !== layouts.ephemeral.number) return;
    this.heard++;
    if (end - begin >= longBytes) this.onLong?.();
  }
}
