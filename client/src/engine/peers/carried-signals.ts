/**
 * Forwards a conversation's WebRTC signalling when there is no relay. A conversation has its own
 * connections. Without a relay, its signals travel over the parent space's direct connections, only
 * to devices of the conversation's members (docs/protocol.md section 8.5).
 *
 * A device cannot know which replica id another device uses in a conversation that it has not
 * joined yet. So it sends a *call* to each missing device, and both sides learn the return route
 * from the signals that they receive.
 */
import type { DeviceId, ReplicaId } from "@skein/shared/id/id.ts";
import { attemptBytes, type Signal } from "@skein/shared/protocol/signal.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import type { HandCode } from "@skein/shared/sync/hand-code.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { Sleeper } from "../../transport/alarm.ts";
import { decryptCode, encryptCode } from "./hand-codes.ts";
import type { SpaceCore } from "../core/space-core.ts";

/**
 * The first delay between calls, which doubles each time. The other device may get a new
 * conversation's keys a moment later.
 */
const callAfterMs = 500;
const callAfterMsMax = 60_000;

/** The conversation's parent space. Its replicas are called *carriers* here. */
export interface OuterSpace {
  readonly core: SpaceCore;
  sessions(): Iterable<Session>;
  carry(to: ReplicaId, code: Uint8Array): void;
}

export interface CarriedSignalsOptions {
  readonly core: SpaceCore;
  readonly sessions: () => Iterable<Session>;
  readonly outer: () => OuterSpace | undefined;
  readonly onSignal: (from: ReplicaId, signal: Signal) => void;
}

export class CarriedSignals implements Sleeper {
  readonly #options: CarriedSignalsOptions;
  readonly #effects: Effects;
  /** Maps each carrier to the same device's replica in the conversation. */
  readonly #replicaByCarrier = new Map<ReplicaId, ReplicaId>();
  /** When to call each missing carrier next. */
  #calls = new Map<ReplicaId, { readonly atMs: number; readonly afterMs: number }>();

  constructor(options: CarriedSignalsOptions) {
    this.#options = options;
    this.#effects = new Effects(options.core.device.onBug);
  }

  /** The conversation's replicas to which signals can be forwarded now. */
  reachable(): readonly ReplicaId[] {
    return this.#routes().map(([, replica]) => replica);
  }

  /**
   * Returns false if there is no route, so the signal must be sent as an ordinary ephemeral
   * message.
   */
  send(to: ReplicaId, signal: Signal): boolean {
    const [carrier] = this.#routes().find(([, replica]) => replica === to) ?? [];
    if (carrier !== undefined) this.#carry(carrier, to, signal);
    return carrier !== undefined;
  }

  hear(carrier: ReplicaId, code: HandCode): void {
    this.#effects.start(decryptCode(this.#options.core, code), (opened) => {
      if (typeof opened === "string" || !this.#speaksFor(carrier, opened.from)) return;
      this.#replicaByCarrier.set(carrier, opened.from);
      this.#options.onSignal(opened.from, opened.signal);
    });
  }

  /**
   * Drops the route to a replica after one of its signals arrived over the conversation's own
   * connections.
   */
  forget(replica: ReplicaId): void {
    for (const [carrier, behind] of this.#replicaByCarrier)
      if (behind === replica) this.#replicaByCarrier.delete(carrier);
  }

  wakeAtMs(): number {
    const times = this.#missingCarriers().map(
      (each) => this.#calls.get(each)?.atMs ?? Number.NEGATIVE_INFINITY,
    );
    return Math.min(...times);
  }

  tick(): void {
    const { clock, random } = this.#options.core.device.env;
    const nowMs = clock.now();
    const calls = this.#missingCarriers().map((carrier) => {
      const before = this.#calls.get(carrier);
      if (before !== undefined && nowMs < before.atMs) return [carrier, before] as const;
      // Wait once before the first call, because the relay may be about to admit this device.
      if (before !== undefined) {
        this.#carry(carrier, undefined, { kind: "call", attempt: random.bytes(attemptBytes) });
      }
      const afterMs = Math.min(callAfterMsMax, before ? 2 * before.afterMs : callAfterMs);
      return [carrier, { atMs: nowMs + afterMs, afterMs }] as const;
    });
    this.#calls = new Map(calls);
  }

  close(): void {
    this.#effects.close();
  }

  #carry(carrier: ReplicaId, to: ReplicaId | undefined, signal: Signal): void {
    const { core, outer } = this.#options;
    this.#effects.start(encryptCode(core, to, signal), (code) => outer()?.carry(carrier, code));
  }

  #routes(): readonly (readonly [carrier: ReplicaId, replica: ReplicaId])[] {
    return [...this.#replicaByCarrier].filter(([carrier, replica]) =>
      this.#speaksFor(carrier, replica),
    );
  }

  /**
   * Whether the carrier may send signals as that replica. Any former member could replay or forge
   * signals.
   */
  #speaksFor(carrier: ReplicaId, replica: ReplicaId): boolean {
    const { core, outer } = this.#options;
    const space = outer()?.core;
    if (space === undefined || !this.#carriers().includes(carrier)) return false;
    // Accept an unknown member, who may have joined since. The connection's handshake verifies
    // them.
    const member = space.memberOf(carrier);
    if (member === undefined || core.membership.get().members.get(member)?.hasLeft === true)
      return false;
    const device = deviceOf(core, replica);
    return device === undefined || device === deviceOf(space, carrier);
  }

  #carriers(): readonly ReplicaId[] {
    return directIn(this.#options.outer()?.sessions() ?? []);
  }

  /**
   * While there is no relay: the devices of members that are connected in the parent space, but
   * have not been seen in the conversation.
   */
  #missingCarriers(): readonly ReplicaId[] {
    const { core, outer, sessions } = this.#options;
    const space = outer()?.core;
    if (space === undefined || [...sessions()].some(({ withRelay }) => withRelay)) return [];
    const direct = directIn(sessions());
    const here = new Set(direct.map((replica) => deviceOf(core, replica)));
    return this.#carriers().filter((carrier) => {
      const member = space.memberOf(carrier);
      const isMember = member && core.membership.get().members.get(member)?.hasLeft === false;
      return (
        isMember && !this.#replicaByCarrier.has(carrier) && !here.has(deviceOf(space, carrier))
      );
    });
  }
}

const directIn = (sessions: Iterable<Session>): readonly ReplicaId[] =>
  [...sessions].flatMap(({ withRelay, proven }) => (withRelay ? [] : [...proven]));

function deviceOf(core: SpaceCore, replica: ReplicaId): DeviceId | undefined {
  const member = core.memberOf(replica);
  const replicas = member && core.membership.get().members.get(member)?.replicas;
  return replicas?.find((each) => each.replica === replica)?.device;
}
