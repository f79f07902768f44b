/**
 * A relay client that is not one of the simulated devices, and sends arbitrary frames over an
 * ordered connection. Subclasses handle the replies.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { Keyring } from "@skein/shared/crypto/keyring.ts";
import type { SigningPair } from "@skein/shared/crypto/suite.ts";
import type { EpochId, ReplicaId } from "@skein/shared/id/id.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import {
  accessLabels,
  accessProofMessage,
  replicaProofMessage,
} from "@skein/shared/protocol/access.ts";
import { decodeFrame, encodeFrame } from "@skein/shared/protocol/codec.ts";
import type { Frame, Mode } from "@skein/shared/protocol/messages.ts";
import { protocolVersion } from "@skein/shared/protocol/version.ts";
import type { Connection, Ending } from "@skein/shared/sync/connection.ts";
import type { Ground } from "./ground.ts";
import type { SimRelay } from "./sim-relay.ts";

export abstract class Stranger {
  readonly relay: SimRelay;
  readonly pair: SigningPair;
  readonly replica: ReplicaId;
  readonly epoch: EpochId;
  protected readonly ground: Ground;
  readonly #nonce: Uint8Array;
  readonly #connection: Connection;
  readonly #process: SimRelay["process"];
  #theirNonce: Uint8Array = new Uint8Array(16);
  #upAtMs = 0;

  /** The relay must be running. */
  constructor(ground: Ground, relay: SimRelay, pair: SigningPair) {
    this.ground = ground;
    this.relay = relay;
    this.pair = pair;
    this.replica = replicaIdOf(ground.suite, pair.publicKey);
    this.epoch = new Keyring(ground.suite, ground.space.tag, ground.space.contentKey).current;
    this.#nonce = ground.dice.bytes(16);
    this.#process = relay.process;
    const connection = relay.connect({
      send: (frame) => this.after(() => this.#hear(frame)),
      close: () => {},
    });
    if (connection === undefined) throw new Error("a relay that runs takes connections");
    this.#connection = connection;
    relay.hostile.set(connection, (end) => {
      relay.hostile.delete(connection);
      this.ended(end);
    });
    this.say({
      type: "greet",
      version: protocolVersion,
      party: "device",
      durable: true,
      nonce: this.#nonce,
      capabilities: 0,
    });
  }

  protected abstract hear(frame: Frame): void;
  protected abstract ended(end: Ending): void;

  get dice(): Ground["dice"] {
    return this.ground.dice;
  }

  get space(): Ground["space"] {
    return this.ground.space;
  }

  get isRelayDead(): boolean {
    return this.#process.dead;
  }

  bytes(length: number): Uint8Array<ArrayBuffer> {
    return this.dice.bytes(length);
  }

  /** Frames arrive in order. */
  send(frame: Uint8Array): void {
    const { nowMs } = this.ground;
    this.#upAtMs = Math.max(this.#upAtMs, nowMs + this.ground.latency());
    this.#process.after(this.#upAtMs - nowMs, () => {
      if (!this.#connection.ended) this.#connection.receive(frame);
    });
  }

  say(frame: Frame): void {
    this.send(encodeFrame(frame));
  }

  hello(mode: Mode, proof: Uint8Array, replicaProof?: Uint8Array): void {
    const { publicKey } = this.pair;
    this.say({
      type: "hello",
      space: 0,
      tag: this.space.tag,
      mode,
      certificates: [this.space.certificate],
      proof,
      replicas: replicaProof === undefined ? [] : [{ publicKey, proof: replicaProof }],
    });
  }

  /** Opens the space with valid access and replica proofs. Call it after the relay's greeting. */
  enter(mode: Mode): void {
    this.#enter(mode).catch((error: unknown) => this.ground.bug(error));
  }

  announce(log: number, replica: ReplicaId, publicKey: Uint8Array): void {
    this.say({ type: "alias", log, space: 0, replica, epoch: this.epoch, publicKey });
  }

  /** Runs a callback after one network delay. */
  protected after(batch: () => void): void {
    this.#process.after(this.ground.latency(), batch);
  }

  #hear(bytes: Uint8Array): void {
    const frame = decodeFrame(bytes);
    if (isMalformed(frame)) return this.ground.violated(`a relay sent ${frame.message}`);
    if (frame.type === "greet") this.#theirNonce = frame.nonce.slice();
    this.hear(frame);
  }

  async #enter(mode: Mode): Promise<void> {
    const { suite, space } = this.ground;
    const seed = mode === "write" ? space.seeds.write : space.seeds.read;
    const { secret: key } = await suite.signingPairFromSeed(seed);
    const transcript = {
      origin: this.relay.name,
      responderNonce: this.#theirNonce,
      initiatorNonce: this.#nonce,
      space: space.tag,
    };
    this.hello(
      mode,
      await suite.sign(key, accessLabels.access, accessProofMessage(transcript, mode)),
      await suite.sign(this.pair.secret, accessLabels.replica, replicaProofMessage(transcript)),
    );
  }
}
