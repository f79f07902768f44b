/**
 * Members of one space that gossip presence through a running relay, with production code in real
 * time. Their messages are well-formed but neither encrypted nor signed, which a relay cannot
 * detect.
 */
import { webSuite } from "@skein/client/engine/crypto/web-suite.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type {
  PresenceUpdate,
  PresenceUpdateContent,
} from "@skein/shared/gossip/presence-update.ts";
import {
  decodeEphemeralContent,
  encodeEphemeralContent,
} from "@skein/shared/gossip/ephemeral-content.ts";
import { documentId, epochId, idBytes, type ReplicaId } from "@skein/shared/id/id.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { Gossiper } from "@skein/shared/presence/gossiper.ts";
import { decodeFrame, encodeFrame } from "@skein/shared/protocol/codec.ts";
import { layouts } from "@skein/shared/protocol/frames.ts";
import { encodeEphemeral } from "@skein/shared/protocol/ephemeral.ts";
import { parseEphemeral } from "@skein/shared/protocol/ephemeral-intake.ts";
import { newSpace, type NewSpace } from "@skein/shared/space/new-space.ts";
import { enterSpace } from "./sync-crowd.ts";
import { masked, type Wire } from "./wire.ts";

const random = {
  bytes: (length: number) => crypto.getRandomValues(new Uint8Array(length)),
  fraction: () => Math.random(),
};
const tagBytes = 16;
const noEpoch = epochId(new Uint8Array(idBytes.epoch));
/** The interval at which members' timers are checked. */
const tickMs = 20;
const atOnce = 25;
/** The number of half-second waits before an undelivered message counts as lost. */
const waitsMax = 20;

export interface Traffic {
  /** The number of gossip messages sent and received. */
  sent: number;
  received: number;
  sentBytes: number;
  receivedBytes: number;
}

interface Seat {
  readonly replica: ReplicaId;
  readonly publicKey: Uint8Array;
  readonly gossiper: Gossiper;
  readonly wire: Wire;
  counter: number;
}

export class GossipCrowd {
  readonly traffic: Traffic = { sent: 0, received: 0, sentBytes: 0, receivedBytes: 0 };
  readonly #space: NewSpace;
  readonly #seats: Seat[] = [];
  readonly #nonce = random.bytes(16);
  #ticking: ReturnType<typeof setInterval> | undefined;

  /** Starts in the steady state, with all members connected and known to each other. */
  static async gather(port: number, count: number): Promise<GossipCrowd> {
    const suite = await webSuite();
    const crowd = new GossipCrowd(await newSpace(suite, random));
    const presenceUpdates: PresenceUpdate[] = [];
    for (let first = 0; first < count; first += atOnce) {
      const entering = Array.from({ length: Math.min(atOnce, count - first) }, async () => {
        const pair = await suite.newSigningPair();
        const { wire } = await enterSpace(suite, port, crowd.#space, pair);
        const replica = replicaIdOf(suite, pair.publicKey);
        const gossiper = new Gossiper({
          self: replica,
          incarnation: Date.now(),
          replicasMax: 3_000,
          random,
        });
        const said = gossiper.due(Date.now());
        if (said !== undefined) {
          gossiper.said(signed(said));
          presenceUpdates.push(signed(said));
        }
        const seat: Seat = { replica, publicKey: pair.publicKey, gossiper, wire, counter: 0 };
        wire.onMessage = (bytes, begin, end) =>
          crowd.#hear(seat, Buffer.from(bytes.subarray(begin, end)));
        crowd.#seats.push(seat);
      });
      await Promise.all(entering);
    }
    const gossip = { prints: [0], whole: [], mentions: [], presenceUpdates };
    for (const [index, { gossiper }] of crowd.#seats.entries()) {
      const teller = crowd.#seats[(index + 1) % count];
      if (teller === undefined) continue;
      const answer = { kind: "answer", number: 0, gossip } as const;
      gossiper.hear(teller.replica, answer, presenceUpdates, false, Date.now());
      gossiper.take();
    }
    return crowd;
  }

  private constructor(space: NewSpace) {
    this.#space = space;
  }

  /** Runs for `seconds` at this total change rate, then waits for messages in flight. */
  async live(seconds: number, changesPerSecond: number): Promise<Traffic> {
    const before = { ...this.traffic };
    this.#ticking ??= setInterval(() => this.#tick(), tickMs);
    for (let change = 0; change < seconds * changesPerSecond; change++) {
      await new Promise((resolve) => setTimeout(resolve, 1_000 / changesPerSecond));
      const seat = this.#seats[Math.floor(Math.random() * this.#seats.length)];
      const where = documentId(random.bytes(idBytes.document));
      seat?.gossiper.set({ status: "online", where, typing: false });
    }
    clearInterval(this.#ticking);
    this.#ticking = undefined;
    const { traffic } = this;
    for (let waits = 0; waits < waitsMax && traffic.received < traffic.sent; waits++) {
      await new Promise((resolve) => setTimeout(resolve, 500));
    }
    return {
      sent: traffic.sent - before.sent,
      received: traffic.received - before.received,
      sentBytes: traffic.sentBytes - before.sentBytes,
      receivedBytes: traffic.receivedBytes - before.receivedBytes,
    };
  }

  close(): void {
    clearInterval(this.#ticking);
    for (const { wire } of this.#seats) wire.close();
  }

  #tick(): void {
    const now = Date.now();
    for (const seat of this.#seats) if (seat.gossiper.wakeAtMs <= now) this.#look(seat, now);
  }

  #look(seat: Seat, now: number): void {
    const said = seat.gossiper.due(now);
    if (said !== undefined) seat.gossiper.said(signed(said));
    seat.gossiper.tick(now);
    for (const { to, content } of seat.gossiper.take()) {
      const plain = encodeEphemeralContent(content);
      const body = new Uint8Array(plain.length + tagBytes);
      body.set(plain);
      const ephemeral = encodeEphemeral({
        ...{ suite: 1, space: this.#space.tag, from: seat.replica, to, body },
        ...{ epoch: noEpoch, nonce: this.#nonce, counter: ++seat.counter },
        ...{ bodyHash: new Uint8Array(32), signature },
      });
      const { publicKey } = seat;
      const frame = encodeFrame({ type: "ephemeral", space: 0, publicKey, ephemeral });
      this.traffic.sent += to === undefined ? this.#seats.length - 1 : 1;
      this.traffic.sentBytes += frame.length;
      seat.wire.write(masked(frame));
    }
  }

  #hear(seat: Seat, bytes: Buffer): void {
    if (bytes[0] !== layouts.ephemeral.number) return;
    this.traffic.received++;
    this.traffic.receivedBytes += bytes.length;
    // After the run has ended, messages are only counted.
    if (this.#ticking === undefined) return;
    const frame = decodeFrame(new Uint8Array(bytes));
    if (isMalformed(frame) || frame.type !== "ephemeral") throw new Error("no ephemeral message");
    const ephemeral = parseEphemeral(frame.ephemeral);
    if (isMalformed(ephemeral)) throw ephemeral;
    const { from, to, body } = ephemeral;
    const content = decodeEphemeralContent(body.subarray(0, body.length - tagBytes));
    if (isMalformed(content)) throw content;
    if (content.kind !== "presence" && !("gossip" in content)) return;
    const now = Date.now();
    const genuine = seat.gossiper.toCheck(from, content);
    seat.gossiper.hear(from, content, genuine, to === undefined, now);
    this.#look(seat, now);
  }
}

const signature = new Uint8Array(64);
const signed = (content: PresenceUpdateContent): PresenceUpdate => ({ ...content, signature });
