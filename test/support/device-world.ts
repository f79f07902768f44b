/**
 * Devices of one space and relays with real stores, connected in memory. For tests that need the
 * production device and relay code without faults. Tests advance the clock manually.
 */
import { inspect } from "node:util";
import { draftPost } from "@skein/shared/chat/post.ts";
import type { Gate } from "@skein/shared/device/gate.ts";
import { RelayLink } from "@skein/shared/device/link.ts";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { ReadModels } from "@skein/shared/read-models/read-models.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import type { SigningPair } from "@skein/shared/crypto/suite.ts";
import type { Env } from "@skein/shared/env.ts";
import { documentId } from "@skein/shared/id/id.ts";
import { knownDocument } from "@skein/shared/log/known-document.ts";
import type { LogBase } from "@skein/shared/log/store.ts";
import {
  encodePruneCommand,
  type PruneRow,
  pruneLabel,
  pruneStatement,
} from "@skein/shared/log/prune-command.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { newSpace, type NewSpace } from "@skein/shared/space/new-space.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import type { Bus } from "../../server/src/bus/bus.ts";
import { MemoryBusHub } from "../../server/src/bus/memory.ts";
import { Relay } from "../../server/src/sync/relay.ts";
import type { RelayStore } from "../../server/src/store/store.ts";
import { type SnapshotOptions, Tab } from "@skein/shared/simulated/party.ts";
import { toySuite } from "@skein/shared/simulated/toy-suite.ts";

const origin = "http://localhost:8787";
export const retentionMs = 30 * 86_400_000;
/** The maximum posts per entry, leaving room for the entry's time and dependencies. */
const operationsMax = 100;
export const general = documentId(new Uint8Array(8).fill(1));

export class DeviceWorld {
  nowMs = 1_000_000;
  readonly env: Env = {
    clock: { now: () => this.nowMs },
    random: {
      bytes: (length) => crypto.getRandomValues(new Uint8Array(length)),
      fraction: () => Math.random(),
    },
  };
  readonly suite = toySuite(this.env.random);
  readonly bugs: unknown[] = [];
  readonly space: NewSpace;
  readonly hub = new MemoryBusHub();
  readonly #devices = new Set<TestDevice>();

  private constructor(space: (world: DeviceWorld) => NewSpace) {
    this.space = space(this);
  }

  static async begin(): Promise<DeviceWorld> {
    const dice = {
      bytes: (length: number) => crypto.getRandomValues(new Uint8Array(length)),
      fraction: () => Math.random(),
    };
    const space = await newSpace(toySuite(dice), dice);
    return new DeviceWorld(() => space);
  }

  get catalog() {
    return knownDocument(this.suite, this.space.tag, "catalog");
  }

  /** @param hub The bus hub, for a relay that shares its store with others. */
  relay(store: RelayStore, hub: { connect(): Bus } = this.hub): Relay {
    return new Relay({
      env: this.env,
      suite: this.suite,
      store,
      bus: hub.connect(),
      explain: (error) => ({ code: codes.unavailable, retryAfterMs: 0, detail: String(error) }),
      retentionMs,
      onEnded: () => {},
      onBug: (error) => this.bugs.push(error),
    });
  }

  /** Opens a device's leader tab. Pass `disk` to reopen an existing device. */
  async device(options: DeviceOptions = {}): Promise<TestDevice> {
    const pair = options.pair ?? (await this.suite.newSigningPair());
    const device = new TestDevice(this, options, pair);
    this.#devices.add(device);
    await device.tab.lead([{ kind: "clock" }]);
    return device;
  }

  /** Runs all work that is not waiting for a timer, and advances the clock by `ms`. */
  async settle(ms = 0): Promise<void> {
    for (let turn = 0; turn < 40; turn++) await new Promise((resolve) => setTimeout(resolve, 0));
    this.nowMs += ms;
    for (const device of this.#devices) device.tick();
    for (let turn = 0; turn < 20; turn++) await new Promise((resolve) => setTimeout(resolve, 0));
  }

  /** Advances a second at a time until `done` returns true. Fails after 100 seconds. */
  async until(done: () => boolean | Promise<boolean>): Promise<void> {
    for (let second = 0; second < 100; second++) {
      if (await done()) return;
      await this.settle(1_000);
    }
    const told = [...this.#devices].map(({ tab }) => ({
      phase: tab.keeper?.phase,
      troubles: tab.upkeepTroubles,
      applied: tab.replica?.applied.vector,
    }));
    throw new Error(`it did not happen: ${inspect({ bugs: this.bugs, told }, { depth: 4 })}`);
  }

  async command(
    number: number,
    bases: readonly PruneRow[],
    {
      seed = this.space.seeds.admin as Uint8Array,
      space = this.space.tag,
      snapshot = new Uint8Array(32) as Uint8Array,
    } = {},
  ): Promise<Uint8Array> {
    const rows = bases.map(({ publicKey, seq, hash, branch }) => ({
      ...{ publicKey, seq, hash },
      ...(branch && { branch: { seq: branch.seq, hash: branch.hash } }),
    }));
    const statement = { suite: this.suite.id, space, number, snapshot, rows };
    const { secret } = await this.suite.signingPairFromSeed(seed);
    const message = pruneStatement(statement);
    const signature = await this.suite.sign(secret, pruneLabel, message);
    return encodePruneCommand({ ...statement, signature });
  }
}

/** Copies a disk, to simulate a copied profile or a backup. */
export async function copyOf(disk: MemoryDisk): Promise<MemoryDisk> {
  const [from, copy] = [disk.open(), new MemoryDisk(deviceStores)];
  const to = copy.open();
  for (const store of deviceStores) {
    await to.write([store], "strict", async (tx) => {
      // Covers string keys, and array keys that begin with an id.
      for (const range of [
        { from: "", before: [] },
        { from: [], before: ["~"] },
      ]) {
        const rows = await from.read([store], (reading) => reading.range(store, range));
        for (const { key, value } of rows) tx.put(store, key, value);
      }
    });
  }
  return copy;
}

export interface DeviceOptions {
  readonly disk?: MemoryDisk;
  /** The key pair, when reopening an existing device. */
  readonly pair?: SigningPair;
  readonly snapshots?: SnapshotOptions;
  /** Decides which writers are admitted. By default, all are. */
  readonly gate?: Gate;
}

export class TestDevice {
  readonly tab: Tab;
  readonly models: ReadModels;
  readonly disk: MemoryDisk;
  readonly pair: SigningPair;
  /** Bytes that relays have sent it. */
  received = 0;
  sent = 0;
  link: RelayLink | undefined;
  readonly #world: DeviceWorld;
  #theirs: { tick(): void } | undefined;
  #cut = (): void => {};

  constructor(world: DeviceWorld, { disk, snapshots, gate }: DeviceOptions, pair: SigningPair) {
    this.#world = world;
    this.pair = pair;
    this.disk = disk ?? new MemoryDisk(deviceStores);
    const kv = this.disk.open();
    this.models = new ReadModels(kv);
    const { env, suite, space } = world;
    this.tab = new Tab({
      env,
      suite,
      kv,
      space,
      pair,
      lock: (body) => body(),
      ...(snapshots && { snapshots }),
      ...(gate && { gate }),
      onBug: (error) => world.bugs.push(error),
    });
    this.tab.onPruneCommand = async (number, snapshot, rows) => {
      const command = await world.command(number, rows, { snapshot });
      const answer = await this.link?.request(space.tag, { type: "command", command });
      return answer?.kind === "done";
    };
  }

  get replica() {
    const { replica } = this.tab;
    if (replica === undefined) throw new Error("it does not lead");
    return replica;
  }

  async connect(relay: Relay): Promise<void> {
    this.cut();
    const { env, suite, space } = this.#world;
    const writeKey = (await suite.signingPairFromSeed(space.seeds.write)).secret;
    const ends: { up?: (frame: Uint8Array) => void; down?: (frame: Uint8Array) => void } = {};
    const link = new RelayLink({
      env,
      suite,
      origin,
      durable: true,
      effects: new Effects((error) => this.#world.bugs.push(error)),
      host: { onGreeted: () => {}, onEnded: () => {}, onSpaceState: () => {}, onPresent: () => {} },
      wire: { send: (frame) => queueMicrotask(() => ends.up?.(frame)), close: () => {} },
    });
    const theirs = relay.connect(
      { send: (frame) => queueMicrotask(() => ends.down?.(frame)), close: () => {} },
      origin,
    );
    ends.up = (frame) => {
      this.sent += frame.length;
      theirs.receive(frame);
    };
    ends.down = (frame) => {
      this.received += frame.length;
      link.connection.receive(frame);
    };
    link.add(this.tab.access(writeKey));
    this.link = link;
    this.#theirs = theirs;
    this.#cut = () => {
      ends.up = () => {};
      ends.down = () => {};
      link.connection.wireClosed(1006, "cut");
      theirs.wireClosed(1006, "cut");
    };
    await this.#world.settle();
  }

  cut(): void {
    this.#cut();
    this.#cut = () => {};
    this.link = undefined;
    this.#theirs = undefined;
  }

  get session() {
    const session = this.link?.session(this.#world.space.tag);
    if (session === undefined) throw new Error("no session");
    return session;
  }

  async post(...texts: readonly string[]): Promise<void> {
    for (const text of texts) {
      const draft = draftPost(text, this.#world.nowMs);
      if (draft.kind === "refused") throw new Error(draft.reason);
      await this.tab.writer.append(general, () => [draft.operation]);
    }
  }

  /** Posts the texts in as few entries as possible. */
  async postAtOnce(...texts: readonly string[]): Promise<void> {
    for (let at = 0; at < texts.length; at += operationsMax) {
      const drafts = texts.slice(at, at + operationsMax).map((text) => {
        const draft = draftPost(text, this.#world.nowMs);
        if (draft.kind === "refused") throw new Error(draft.reason);
        return draft.operation;
      });
      await this.tab.writer.append(general, () => drafts);
    }
  }

  /** The texts of the channel's newest locally available messages. */
  async texts(limit = 10_000): Promise<readonly string[]> {
    const { tag } = this.#world.space;
    const { messages } = await this.models.messagesBefore(tag, general, undefined, limit);
    return messages.map(({ text }) => text);
  }

  /** The current head of the device's own log. */
  async base(): Promise<LogBase> {
    const { head } = await this.tab.store.writerBase(this.#world.space.tag, this.tab.replicaId);
    if (head === undefined) throw new Error("nothing was written");
    const { replica, publicKey, to: seq, hash } = head;
    return { replica, publicKey, seq, hash };
  }

  tick(): void {
    this.link?.tick();
    this.#theirs?.tick();
    this.tab.replica?.tick();
    this.tab.keeper?.tick();
  }
}
