/**
 * A conversation has connections of its own. Where no relay passes its signals on, the direct connections of its
 * space carry them, to devices of its members and to nobody else (docs/protocol.md section 8.5).
 *
 * Nobody knows under which replica a device stands in a conversation that it has not come into. So a device that
 * misses another one *calls* whoever is there, and each learns from what it is carried which way leads back.
 */
import type { DeviceId, ReplicaId } from "@skein/shared/id/id.ts";
import { attemptBytes, type Signal } from "@skein/shared/protocol/signal.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import type { HandCode } from "@skein/shared/sync/hand-code.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { Sleeper } from "../../transport/alarm.ts";
import { openCode, sealCode } from "../peers/hand-codes.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** The other device may get the keys of a new conversation a moment later; each time it takes twice as long. */
const callAfterMs = 500;
const callAfterMsMax = 60_000;

/** The space that the conversation belongs to. Its replicas are *carriers*. */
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
  /** Of each carrier its replica in the conversation. */
  readonly #behind = new Map<ReplicaId, ReplicaId>();
  /** Of those that are missed. */
  #calls = new Map<ReplicaId, { readonly atMs: number; readonly afterMs: number }>();

  constructor(options: CarriedSignalsOptions) {
    this.#options = options;
    this.#effects = new Effects(options.core.device.onBug);
  }

  /** Replicas in the conversation to which signals can be carried now. */
  reachable(): readonly ReplicaId[] {
    return this.#ways().map(([, replica]) => replica);
  }

  /** False if it has to go as any other whisper. */
  send(to: ReplicaId, signal: Signal): boolean {
    const [carrier] = this.#ways().find(([, replica]) => replica === to) ?? [];
    if (carrier !== undefined) this.#carry(carrier, to, signal);
    return carrier !== undefined;
  }

  hear(carrier: ReplicaId, code: HandCode): void {
    this.#effects.start(openCode(this.#options.core, code), (opened) => {
      if (typeof opened === "string" || !this.#speaksFor(carrier, opened.from)) return;
      this.#behind.set(carrier, opened.from);
      this.#options.onSignal(opened.from, opened.signal);
    });
  }

  /** A signal of theirs has come by the conversation's own ways. */
  forget(replica: ReplicaId): void {
    for (const [carrier, behind] of this.#behind)
      if (behind === replica) this.#behind.delete(carrier);
  }

  wakeAtMs(): number {
    const times = this.#missed().map(
      (each) => this.#calls.get(each)?.atMs ?? Number.NEGATIVE_INFINITY,
    );
    return Math.min(...times);
  }

  tick(): void {
    const { clock, random } = this.#options.core.device.env;
    const nowMs = clock.now();
    const calls = this.#missed().map((carrier) => {
      const before = this.#calls.get(carrier);
      if (before !== undefined && nowMs < before.atMs) return [carrier, before] as const;
      // The first pause is the relay's, which may be about to let this device in.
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
    this.#effects.start(sealCode(core, to, signal), (code) => outer()?.carry(carrier, code));
  }

  #ways(): readonly (readonly [carrier: ReplicaId, replica: ReplicaId])[] {
    return [...this.#behind].filter(([carrier, replica]) => this.#speaksFor(carrier, replica));
  }

  /** Whoever was ever in the conversation can bring anybody's old signals, or seal new ones. */
  #speaksFor(carrier: ReplicaId, replica: ReplicaId): boolean {
    const { core, outer } = this.#options;
    const space = outer()?.core;
    if (space === undefined || !this.#carriers().includes(carrier)) return false;
    // Of whom nothing is known here may have come in since: the connection tells.
    const member = space.memberOf(carrier);
    if (member === undefined || core.membership.get().members.get(member)?.hasLeft === true)
      return false;
    const device = deviceOf(core, replica);
    return device === undefined || device === deviceOf(space, carrier);
  }

  #carriers(): readonly ReplicaId[] {
    return directIn(this.#options.outer()?.sessions() ?? []);
  }

  /** While there is no relay: devices of members that are connected with this one in the space, and have not been heard of here. */
  #missed(): readonly ReplicaId[] {
    const { core, outer, sessions } = this.#options;
    const space = outer()?.core;
    if (space === undefined || [...sessions()].some(({ withRelay }) => withRelay)) return [];
    const direct = directIn(sessions());
    const here = new Set(direct.map((replica) => deviceOf(core, replica)));
    return this.#carriers().filter((carrier) => {
      const member = space.memberOf(carrier);
      const isMember = member && core.membership.get().members.get(member)?.hasLeft === false;
      return isMember && !this.#behind.has(carrier) && !here.has(deviceOf(space, carrier));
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
