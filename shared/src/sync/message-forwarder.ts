/**
 * Forwards ephemeral messages between a device's direct peers, so that they can connect to each
 * other without a relay (docs/protocol.md section 8.5). An addressed message is forwarded one hop
 * only, and only to a connected recipient. Each device forwards a broadcast once, if there is no
 * relay and not all devices are neighbours.
 *
 * The receiver counts a forwarded message against the forwarder's rate limit. So forwarding is
 * limited per neighbour, and one neighbour's flood cannot get this device disconnected.
 */
import { isMalformed } from "../bytes/malformed.ts";
import type { Env } from "../env.ts";
import type { ReplicaId } from "../id/id.ts";
import { parseEphemeral } from "../protocol/ephemeral-intake.ts";
import { Allowance } from "./allowance.ts";
import type { Session } from "./session.ts";

/** The part of a session that forwarding needs. */
type Neighbour = Pick<Session, "proven" | "withRelay" | "sendEphemeral">;

/** A verified message that was not seen before. */
interface NewEphemeralMessage {
  readonly from: ReplicaId;
  readonly publicKey: Uint8Array;
  readonly bytes: Uint8Array;
}

/** Connection setup takes a handful of messages, and gossip an occasional one. */
const addressedRate = { atOnce: 100, perSecond: 20 };
/** A moving cursor sends twenty per second. A dozen neighbours stay below a device's limit. */
const broadcastRate = { atOnce: 100, perSecond: 40 };
/** With this few peers, redundant forwarding costs almost nothing. */
const fewOthers = 3;

export class MessageForwarder {
  readonly #env: Env;
  readonly #self: ReplicaId;
  readonly #allowances = new WeakMap<Neighbour, Allowance>();
  readonly #allowancesForAll = new WeakMap<Neighbour, Allowance>();

  constructor(env: Env, self: ReplicaId) {
    this.#env = env;
    this.#self = self;
  }

  /** Returns whether the message was addressed to another device, even if not forwarded. */
  take(
    sessions: Iterable<Neighbour>,
    source: Neighbour,
    publicKey: Uint8Array,
    ephemeral: Uint8Array,
  ): boolean {
    const parts = parseEphemeral(ephemeral);
    if (isMalformed(parts) || parts.to === undefined || parts.to === this.#self) return false;
    const { from, to } = parts;
    // The recipient checks the signature. Here the neighbour only has to be the stated sender.
    if (!source.proven.has(from)) return true;
    for (const session of sessions) {
      if (session === source || !session.proven.has(to)) continue;
      if (this.#mayForward(source)) session.sendEphemeral(publicKey, ephemeral);
    }
    return true;
  }

  /**
   * Forwards a broadcast.
   * @param hereCount the number of other present devices. A device that is connected to all of many
   * does not forward, because the others probably are too.
   */
  takeForAll(
    sessions: Iterable<Neighbour>,
    source: Neighbour,
    { from, publicKey, bytes }: NewEphemeralMessage,
    hereCount: number,
  ): void {
    const all = [...sessions];
    if (all.some(({ withRelay }) => withRelay)) return;
    if (all.length >= hereCount && hereCount > fewOthers) return;
    const allowance = this.#allowancesForAll.get(source) ?? new Allowance(this.#env, broadcastRate);
    this.#allowancesForAll.set(source, allowance);
    if (allowance.take() === 0) return;
    for (const session of all) {
      if (session !== source && !session.proven.has(from)) session.sendEphemeral(publicKey, bytes);
    }
  }

  #mayForward(source: Neighbour): boolean {
    const allowance = this.#allowances.get(source) ?? new Allowance(this.#env, addressedRate);
    this.#allowances.set(source, allowance);
    return allowance.take() > 0;
  }
}
