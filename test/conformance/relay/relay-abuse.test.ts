/**
 * A client with valid keys misuses the protocol. The relay must neither leak state nor do more work
 * than was requested.
 */
import { limits } from "@skein/shared/protocol/limits.ts";
import { describe, expect, it } from "vitest";
import type { Env } from "@skein/shared/env.ts";
import type { SigningPair } from "@skein/shared/crypto/suite.ts";
import { epochId } from "@skein/shared/id/id.ts";
import { chainHashes, labels, zeroHash } from "@skein/shared/log/chain.ts";
import { type Entry, headMessage, lastSeq, type Batch } from "@skein/shared/log/entry.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import {
  accessLabels,
  accessProofMessage,
  replicaProofMessage,
} from "@skein/shared/protocol/access.ts";
import { decodeFrame, encodeFrame, frameOfBatch } from "@skein/shared/protocol/codec.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import type { Frame, Hello } from "@skein/shared/protocol/messages.ts";
import { protocolVersion } from "@skein/shared/protocol/version.ts";
import { newSpace, type NewSpace } from "@skein/shared/space/new-space.ts";
import type { Connection } from "@skein/shared/sync/connection.ts";
import { MemoryBusHub } from "../../../server/src/bus/memory.ts";
import { Relay } from "../../../server/src/sync/relay.ts";
import { MemoryRelayStore } from "../../../server/src/store/memory.ts";
import { toySuite } from "@skein/shared/simulated/toy-suite.ts";

const origin = "http://localhost:8787";
const epoch = epochId(new Uint8Array(8).fill(9));

const nowMs = 1_000_000;
const env: Env = {
  clock: { now: () => nowMs },
  random: {
    bytes: (length) => crypto.getRandomValues(new Uint8Array(length)),
    fraction: () => Math.random(),
  },
};
const suite = toySuite(env.random);

function newRelay(
  store = new MemoryRelayStore(),
  turnToCheck: () => Promise<void> | undefined = () => undefined,
): Relay {
  return new Relay({
    turnToCheck,
    env,
    suite,
    store,
    bus: new MemoryBusHub().connect(),
    explain: (error) => ({ code: codes.unavailable, retryAfterMs: 0, detail: String(error) }),
    maySendEphemeral: () => true,
    onEnded: () => {},
    onBug: (error) => {
      throw error;
    },
  });
}

const settle = async (): Promise<void> => {
  for (let turn = 0; turn < 20; turn++) await new Promise((resolve) => setImmediate(resolve));
};

type Of<Type extends Frame["type"]> = Extract<Frame, { type: Type }>;

/** A client that sends arbitrary frames. */
class Stranger {
  readonly heard: Frame[] = [];
  readonly #connection: Connection;

  constructor(relay: Relay) {
    this.#connection = relay.connect(
      {
        send: (bytes) => {
          const frame = decodeFrame(bytes);
          if ("type" in frame) this.heard.push(frame);
        },
        close: () => {},
      },
      origin,
    );
    this.say({
      type: "greet",
      version: protocolVersion,
      party: "device",
      durable: true,
      nonce: this.#nonce,
      capabilities: 0,
    });
  }

  readonly #nonce = env.random.bytes(16);

  get ended(): boolean {
    return this.#connection.ended;
  }

  say(frame: Frame): void {
    this.#connection.receive(encodeFrame(frame));
  }

  sayBytes(bytes: Uint8Array): void {
    this.#connection.receive(bytes);
  }

  hear<Type extends Frame["type"]>(type: Type): Of<Type>[] {
    return this.heard.filter((frame): frame is Of<Type> => frame.type === type);
  }

  cut(): void {
    this.#connection.wireClosed(1006, "cut");
  }

  tick(): void {
    this.#connection.tick();
  }

  async hello(space: NewSpace, number: number, replicas: SigningPair[] = []): Promise<Hello> {
    const transcript = {
      origin,
      responderNonce: this.hear("greet")[0]?.nonce ?? new Uint8Array(16),
      initiatorNonce: this.#nonce,
      space: space.tag,
    };
    const { secret } = await suite.signingPairFromSeed(space.seeds.write);
    return {
      type: "hello",
      space: number,
      tag: space.tag,
      mode: "write",
      certificates: [space.certificate],
      proof: await suite.sign(secret, accessLabels.access, accessProofMessage(transcript, "write")),
      replicas: await Promise.all(
        replicas.map(async (pair) => ({
          publicKey: pair.publicKey,
          proof: await suite.sign(
            pair.secret,
            accessLabels.replica,
            replicaProofMessage(transcript),
          ),
        })),
      ),
    };
  }
}

async function newBatch(space: NewSpace, pair: SigningPair, count = 1, bytes = 40): Promise<Batch> {
  const replica = replicaIdOf(suite, pair.publicKey);
  const entries = Array.from({ length: count }, (_, index): Entry => {
    const nonce = env.random.bytes(16);
    return {
      epoch,
      writer: index === 0 ? { kind: "opens", nonce } : { kind: "continues", distance: index },
      body: { kind: "encrypted", encrypted: env.random.bytes(bytes) },
    };
  });
  const batch: Batch = { replica, first: 1, entries, signature: new Uint8Array(64) };
  const last = chainHashes(suite, space.tag, batch, zeroHash).at(-1) ?? zeroHash;
  const message = headMessage(space.tag, replica, lastSeq(batch), last);
  return { ...batch, signature: await suite.sign(pair.secret, labels.head, message) };
}

describe("a relay", () => {
  it("releases every session of a closed connection that opened one space twice", async () => {
    const relay = newRelay();
    const space = await newSpace(suite, env.random);
    const stranger = new Stranger(relay);
    stranger.say(await stranger.hello(space, 1));
    await settle();
    stranger.say(await stranger.hello(space, 2));
    stranger.say(await stranger.hello(space, 3));
    await settle();
    expect(relay.roomCount).toBe(1);
    stranger.cut();
    await settle();
    expect(relay.roomCount).toBe(0);
  });

  it("unloads a space whose last session sent an invalid signature", async () => {
    const relay = newRelay();
    const space = await newSpace(suite, env.random);
    const pair = await suite.newSigningPair();
    const stranger = new Stranger(relay);
    stranger.say(await stranger.hello(space, 1, [pair]));
    await settle();
    const batch = await newBatch(space, pair);
    const { publicKey } = pair;
    stranger.say({ type: "alias", log: 1, space: 1, replica: batch.replica, epoch, publicKey });
    stranger.sayBytes(frameOfBatch(1, epoch, { ...batch, signature: new Uint8Array(64) }));
    await settle();
    expect(stranger.hear("bye")[0]?.code).toBe(codes.entryRefused);
    expect(relay.roomCount).toBe(0);
  });

  it("unloads a space whose last session left before its entries were committed", async () => {
    const relay = newRelay();
    const space = await newSpace(suite, env.random);
    const pair = await suite.newSigningPair();
    const stranger = new Stranger(relay);
    stranger.say(await stranger.hello(space, 1, [pair]));
    await settle();
    const batch = await newBatch(space, pair);
    const { publicKey } = pair;
    stranger.say({ type: "alias", log: 1, space: 1, replica: batch.replica, epoch, publicKey });
    stranger.sayBytes(frameOfBatch(1, epoch, batch));
    stranger.cut();
    await settle();
    expect(relay.roomCount).toBe(0);
  });

  it("enforces the limit on spaces per connection under rapid requests", async () => {
    const relay = newRelay();
    const stranger = new Stranger(relay);
    const first = await newSpace(suite, env.random);
    stranger.say(await stranger.hello(first, 0));
    await settle();
    for (let number = 1; number < limits.spacesMax + 5; number++) {
      const space = await newSpace(suite, env.random);
      const hello = await stranger.hello(space, number);
      stranger.say(hello);
    }
    await settle();
    expect(relay.roomCount).toBe(limits.spacesMax);
  });

  it("limits concurrent store queries when a session sends many requests", async () => {
    let open = 0;
    let most = 0;
    class Counting extends MemoryRelayStore {
      override async hashes(...args: Parameters<MemoryRelayStore["hashes"]>) {
        most = Math.max(most, ++open);
        await new Promise((resolve) => setImmediate(resolve));
        open--;
        return super.hashes(...args);
      }
    }
    const relay = newRelay(new Counting());
    const space = await newSpace(suite, env.random);
    const stranger = new Stranger(relay);
    stranger.say(await stranger.hello(space, 1));
    await settle();
    const { publicKey } = await suite.newSigningPair();
    const replica = replicaIdOf(suite, publicKey);
    for (let count = 0; count < 1_000; count++) {
      stranger.say({ type: "want", space: 1, replica, first: 1, last: 9, form: "hashes" });
    }
    await settle();
    expect(most).toBeLessThanOrEqual(64);
  });

  it("forwards 40 entries that each use a different encryption key, while allocating at most four wire aliases for their log", async () => {
    const relay = newRelay();
    const space = await newSpace(suite, env.random);
    const pair = await suite.newSigningPair();
    const { publicKey } = pair;
    const replica = replicaIdOf(suite, publicKey);
    const [author, reader] = [new Stranger(relay), new Stranger(relay)];
    for (const stranger of [author, reader]) {
      stranger.say(await stranger.hello(space, 1));
      await settle();
      const [welcome] = stranger.hear("welcome");
      const [digest] = stranger.hear("digest");
      if (welcome === undefined || digest === undefined) throw new Error("not let in");
      stranger.say({ ...digest, space: 1 });
    }
    let previous: Uint8Array = zeroHash;
    const epochs = Array.from({ length: 40 }, () => epochId(env.random.bytes(8)));
    for (const [index, own] of epochs.entries()) {
      const first = index + 1;
      const entry: Entry = {
        epoch: own,
        writer: { kind: "opens", nonce: env.random.bytes(16) },
        body: { kind: "encrypted", encrypted: env.random.bytes(40) },
      };
      const batch: Batch = { replica, first, entries: [entry], signature: new Uint8Array(64) };
      previous = chainHashes(suite, space.tag, batch, previous)[0] ?? zeroHash;
      const message = headMessage(space.tag, replica, first, previous);
      const signature = await suite.sign(pair.secret, labels.head, message);
      author.say({ type: "alias", log: first, space: 1, replica, epoch: own, publicKey });
      author.sayBytes(frameOfBatch(first, own, { ...batch, signature }));
    }
    await settle();
    const aliases = new Map(reader.hear("alias").map((alias) => [alias.log, alias.epoch]));
    expect(aliases.size).toBeLessThanOrEqual(4);
    const heard = reader
      .hear("entries")
      .flatMap(({ log, items }) => items.map((item) => item.epoch ?? aliases.get(log)));
    expect(heard).toEqual(epochs);
  });

  it("forwards an entry once, before it has verified the signature", async () => {
    let check = (): void => {};
    const turn = new Promise<void>((resolve) => (check = resolve));
    const relay = newRelay(new MemoryRelayStore(), () => turn);
    const space = await newSpace(suite, env.random);
    const pair = await suite.newSigningPair();
    const author = new Stranger(relay);
    const reader = new Stranger(relay);
    for (const stranger of [author, reader]) {
      stranger.say(await stranger.hello(space, 1, stranger === author ? [pair] : []));
      await settle();
      const [digest] = stranger.hear("digest");
      if (digest === undefined) throw new Error("not let in");
      stranger.say({ ...digest, space: 1 });
    }
    const batch = await newBatch(space, pair);
    const { publicKey } = pair;
    author.say({ type: "alias", log: 1, space: 1, replica: batch.replica, epoch, publicKey });
    author.sayBytes(frameOfBatch(1, epoch, batch));
    await settle();
    expect(reader.hear("entries")).toHaveLength(1);
    check();
    await settle();
    expect(reader.hear("entries")).toHaveLength(1);
  });

  it("disconnects a client that exceeds the flow-control window, even with bodiless entries", async () => {
    class Stalling extends MemoryRelayStore {
      override append(): Promise<never> {
        return new Promise(() => {});
      }
    }
    const relay = newRelay(new Stalling());
    const space = await newSpace(suite, env.random);
    const pair = await suite.newSigningPair();
    const { publicKey } = pair;
    const stranger = new Stranger(relay);
    stranger.say(await stranger.hello(space, 1));
    await settle();
    const batch = await newBatch(space, pair, 1_024, 0);
    stranger.say({ type: "alias", log: 1, space: 1, replica: batch.replica, epoch, publicKey });
    for (let count = 0; count < 100; count++) stranger.sayBytes(frameOfBatch(1, epoch, batch));
    expect(stranger.hear("bye")).toMatchObject([{ code: codes.tooFast }]);
  });
});
