/**
 * The relays (servers) of the lab, the sync simulator: the production relay.ts, run as processes
 * that can stop and restart. Several form a cluster that shares one store and a message bus.
 */
import type { Suite } from "@skein/shared/crypto/suite.ts";
import type { Env } from "@skein/shared/env.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { Actor } from "@skein/shared/simulated/actor.ts";
import type { Connection, Wire as ConnectionWire } from "@skein/shared/sync/connection.ts";
import type { Bus, Subscription } from "../../../server/src/bus/bus.ts";
import { Relay } from "../../../server/src/sync/relay.ts";
import { MemoryRelayStore } from "../../../server/src/store/memory.ts";
import type { NetworkContext, Line, Wire } from "./line.ts";

export const relayName = "https://relay.lab";
const tickMs = 1_000;
const onBusMs = 5;

export interface RelaysPorts {
  readonly ground: NetworkContext;
  readonly env: Env;
  readonly suite: Suite;
  /** The connection that carries bus messages between two relays. */
  readonly lineBetween: (one: number, two: number) => Line | undefined;
  readonly onBug: (error: unknown) => void;
}

export class LabRelay {
  readonly party: number;
  readonly #ports: RelaysPorts;
  readonly #cluster: LabRelays;
  readonly #wires = new Set<Wire>();
  readonly #connections = new Set<Connection>();
  #relay: Relay | undefined;
  #bus: LabBus | undefined;
  actor: Actor;

  constructor(ports: RelaysPorts, cluster: LabRelays, party: number) {
    this.#ports = ports;
    this.#cluster = cluster;
    this.party = party;
    this.actor = new Actor(ports.ground.schedule);
    this.start();
  }

  get isOn(): boolean {
    return this.#relay !== undefined;
  }

  /** Returns undefined while the relay is off. */
  connect(wire: Wire, toDevice: ConnectionWire): Connection | undefined {
    const connection = this.#relay?.connect(toDevice, relayName);
    if (connection === undefined) return undefined;
    this.#wires.add(wire);
    this.#connections.add(connection);
    return connection;
  }

  start(): void {
    if (this.isOn) return;
    const { ground, env, suite, onBug } = this.#ports;
    const actor = new Actor(ground.schedule);
    this.actor = actor;
    this.#bus = new LabBus(this.#cluster, actor, this.party);
    const relay = new Relay({
      env,
      suite,
      store: this.#cluster.store,
      bus: this.#bus,
      explain: (error) => {
        onBug(error);
        return { code: codes.unavailable, retryAfterMs: 0, detail: "" };
      },
      onEnded: (connection) => this.#connections.delete(connection),
      onBug,
    });
    this.#relay = relay;
    const tick = (): void => {
      for (const connection of this.#connections) connection.tick();
      if (this.#cluster.all.length > 1) relay.lookAround(1);
      actor.after(tickMs, tick);
    };
    actor.after(tickMs, tick);
  }

  /** Simulates a power cut: no client is notified. */
  stop(): void {
    this.actor.dead = true;
    this.#relay = undefined;
    this.#bus?.end();
    this.#connections.clear();
    for (const wire of this.#wires) wire.cut();
    this.#wires.clear();
  }

  /** Reports that this relay may have missed bus messages. */
  missed(): void {
    this.#bus?.missed();
  }

  hear(space: SpaceTag, message: Uint8Array): void {
    this.#bus?.hear(space, message);
  }
}

export class LabRelays {
  readonly all: readonly LabRelay[];
  readonly ports: RelaysPorts;
  #recording = new RecordingStore();
  #backup: number | undefined;

  constructor(ports: RelaysPorts, parties: readonly number[]) {
    this.ports = ports;
    const all: LabRelay[] = [];
    this.all = all;
    for (const party of parties) all.push(new LabRelay(ports, this, party));
  }

  get store(): MemoryRelayStore {
    return this.#recording.store;
  }

  at(party: number): LabRelay | undefined {
    return this.all.find((relay) => relay.party === party);
  }

  get hasBackup(): boolean {
    return this.#backup !== undefined;
  }

  /** Marks the current state as the one that `restore` returns to. */
  backUp(): void {
    this.#backup = this.#recording.changes;
  }

  /** Restarts all relays from the backup, since they share one store. */
  async restore(): Promise<void> {
    for (const relay of this.all) relay.stop();
    this.#recording = await this.#recording.before(this.#backup ?? 0);
    for (const relay of this.all) relay.start();
  }
}

interface Change {
  readonly name: PropertyKey;
  readonly given: readonly unknown[];
}

const mutatingMethods: ReadonlySet<PropertyKey> = new Set([
  "append",
  "begin",
  "split",
  "dropBodies",
  "restoreBodies",
  "putRegisters",
  "dropRegisters",
  "putCertificate",
  "putRotation",
] satisfies (keyof MemoryRelayStore)[]);

/** An in-memory store that records its mutations, so that an earlier state can be replayed. */
class RecordingStore {
  readonly store: MemoryRelayStore;
  readonly #changes: Change[] = [];

  constructor() {
    const store = new MemoryRelayStore();
    this.store = new Proxy(store, {
      get: (_, name) => {
        const method: unknown = Reflect.get(store, name);
        if (typeof method !== "function") return method;
        return (...args: readonly unknown[]): unknown => {
          if (mutatingMethods.has(name)) this.#changes.push({ name, given: args });
          return Reflect.apply(method, store, args);
        };
      },
    });
  }

  get changes(): number {
    return this.#changes.length;
  }

  async before(change: number): Promise<RecordingStore> {
    const earlier = new RecordingStore();
    for (const { name, given: args } of this.#changes.slice(0, change)) {
      const method = Reflect.get(earlier.store, name) as (...args: readonly unknown[]) => unknown;
      await method(...args);
    }
    return earlier;
  }
}

interface Listener {
  readonly receive: (message: Uint8Array) => void;
  readonly lost: () => void;
}

/** One relay's end of the bus. Messages are lost if their simulated connection is cut. */
class LabBus implements Bus {
  readonly health = { state: "up", sinceMs: 0 } as const;
  readonly #cluster: LabRelays;
  readonly #actor: Actor;
  readonly #party: number;
  readonly #listeners = new Map<SpaceTag, Set<Listener>>();

  constructor(cluster: LabRelays, actor: Actor, party: number) {
    this.#cluster = cluster;
    this.#actor = actor;
    this.#party = party;
  }

  publish(space: SpaceTag, message: Uint8Array): void {
    for (const other of this.#cluster.all) {
      if (other.party === this.#party) continue;
      const line = this.#cluster.ports.lineBetween(this.#party, other.party);
      line?.carry(this.#party, onBusMs, true, () => other.hear(space, message));
    }
  }

  subscribe(space: SpaceTag, receive: Listener["receive"], lost: () => void): Subscription {
    const own: Listener = { receive, lost };
    const listeners = this.#listeners.get(space) ?? new Set();
    this.#listeners.set(space, listeners.add(own));
    return { ready: Promise.resolve(), end: () => void listeners.delete(own) };
  }

  hear(space: SpaceTag, message: Uint8Array): void {
    this.#actor.after(0, () => {
      for (const { receive } of this.#listeners.get(space) ?? []) receive(message);
    });
  }

  missed(): void {
    this.#actor.after(0, () => {
      for (const listeners of this.#listeners.values()) for (const { lost } of listeners) lost();
    });
  }

  end(): void {
    this.#listeners.clear();
  }

  async close(): Promise<void> {
    this.end();
  }
}
