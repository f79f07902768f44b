/**
 * A device without a user interface, running the production log, outbox, replica and transport on
 * an in-memory disk. It records what a user would notice: the time and length of each outage, and
 * every warning from the sync indicator.
 */
import { draftPost } from "@skein/shared/chat/post.ts";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { ReadModels } from "@skein/shared/read-models/read-models.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import { documentId } from "@skein/shared/id/id.ts";
import type { Suite } from "@skein/shared/crypto/suite.ts";
import type { Env } from "@skein/shared/env.ts";
import type { NewSpace } from "@skein/shared/space/new-space.ts";
import { pillState, pillText } from "@skein/client/views/sync/pill-state.ts";
import { relayOrigin } from "@skein/client/transport/address.ts";
import { Alarm } from "@skein/client/transport/alarm.ts";
import { RelayTransport } from "@skein/client/transport/relay-transport.ts";
import { WebSocket } from "ws";
import { Tab } from "@skein/shared/simulated/party.ts";

const channel = documentId(new Uint8Array(8).fill(1));

export interface Written {
  readonly text: string;
  readonly seq: number;
}

/** The period from a disconnection to the next accepted connection, in `performance.now()` time. */
export interface Outage {
  readonly fromMs: number;
  readonly toMs: number;
  /** The reason for each retry delay. */
  readonly reasons: readonly string[];
}

export interface CrowdDeviceOptions {
  readonly name: string;
  readonly env: Env;
  readonly suite: Suite;
  readonly space: NewSpace;
  /** The relay's address. */
  readonly address: string;
  /** A separate source address for each device, because relays limit rates by address. */
  readonly localAddress: string;
}

export class CrowdDevice {
  readonly name: string;
  readonly written: Written[] = [];
  readonly outages: Outage[] = [];
  /** Failures: exceptions, entries applied twice or out of order, and sync indicator warnings. */
  readonly complaints: string[] = [];
  /** The last seq of this device's log that a relay has acknowledged. */
  storedTo = 0;
  readonly #env: Env;
  readonly #space: NewSpace;
  readonly #tab: Tab;
  readonly #models: ReadModels;
  readonly #transport: RelayTransport;
  readonly #alarm: Alarm;
  #lostAtMs: number | undefined;
  #reasons: string[] = [];
  #count = 0;
  #hasConnected = false;

  static async join(options: CrowdDeviceOptions): Promise<CrowdDevice> {
    const { suite, space, address } = options;
    const pair = await suite.newSigningPair();
    const device = new CrowdDevice(options, pair);
    const origin = relayOrigin(address);
    if (origin === undefined) throw new Error(`${address} is no address of a relay`);
    const replica = await device.#tab.lead();
    const writeKey = (await suite.signingPairFromSeed(space.seeds.write)).secret;
    device.#alarm.add(replica);
    device.#alarm.add(device.#transport);
    device.#transport.add(device.#tab.access(writeKey), [origin]);
    return device;
  }

  private constructor(
    { name, env, suite, space, localAddress }: CrowdDeviceOptions,
    pair: Awaited<ReturnType<Suite["newSigningPair"]>>,
  ) {
    this.name = name;
    this.#env = env;
    this.#space = space;
    const onBug = (error: unknown): void => {
      this.complaints.push(`${name}: ${error instanceof Error ? error.stack : String(error)}`);
    };
    const kv = new MemoryDisk(deviceStores).open();
    this.#models = new ReadModels(kv);
    this.#alarm = new Alarm(env.clock);
    this.#tab = new Tab({ env, suite, kv, space, pair, lock: (body) => body(), onBug });
    this.#tab.onChange = () => this.#alarm.look();
    this.#tab.onStoredBy = (_session, seq) => (this.storedTo = Math.max(this.storedTo, seq));
    this.#tab.onApply = (entries, before) => {
      const vector = new Map(before);
      for (const { replica, seq } of entries) {
        const last = vector.get(replica) ?? 0;
        if (seq !== last + 1) {
          this.complaints.push(`${name}: applied ${replica} ${seq} after ${last}`);
        }
        vector.set(replica, seq);
      }
    };
    this.#transport = new RelayTransport({
      env,
      suite,
      newSocket: (to) => socketFrom(localAddress, to),
      fetch: (to, init) => fetch(to, init),
      durable: true,
      on: true,
      sharedAt: () => [space.tag],
      host: { onChanged: () => this.#changed(), onPresent: () => {} },
      onBug,
    });
  }

  get isConnected(): boolean {
    return this.#transport.stateOf(this.#space.tag).kind === "connected";
  }

  /** Everything it wrote is in a relay's store. */
  get isStored(): boolean {
    return this.storedTo >= (this.written.at(-1)?.seq ?? 0);
  }

  async write(): Promise<void> {
    const text = `${this.name} ${++this.#count}`;
    const draft = draftPost(text, Date.now());
    if (draft.kind === "refused") throw new Error(draft.reason);
    const { head } = await this.#tab.writer.append(channel, () => [draft.operation]);
    this.written.push({ text, seq: head.to });
  }

  /** What a person sees in the channel. */
  async texts(): Promise<readonly string[]> {
    const { messages } = await this.#models.messagesBefore(
      this.#space.tag,
      channel,
      undefined,
      Number.MAX_SAFE_INTEGER,
    );
    return messages.map(({ text }) => text);
  }

  /**
   * Diagnostics that distinguish a dead connection, missing data at the relay and a missing
   * notification.
   */
  describe(): string {
    const { kind } = this.#transport.stateOf(this.#space.tag);
    const session = this.#transport.session(this.#space.tag);
    const wrote = `has written ${this.written.at(-1)?.seq ?? 0} and ${this.storedTo} is stored`;
    if (session === undefined) {
      const past = this.#hasConnected ? "was connected before" : "never connected";
      return `${this.name} is ${kind}, ${past} (${this.#reasons.join("; ")}), ${wrote}`;
    }
    const silentMs = Math.round(this.#env.clock.now() - session.connection.heardAtMs);
    const sync = `${session.isFollowing ? "follows" : "compares"}, knows of ${session.missing} to come`;
    return `${this.name} is ${kind}, heard its relay ${silentMs} ms ago, ${sync}, ${wrote}`;
  }

  /** Simulates losing the device and its disk. */
  lose(): void {
    this.#alarm.close();
    this.#transport.close();
    this.#tab.close();
  }

  #changed(): void {
    this.#alarm.look();
    const network = this.#transport.stateOf(this.#space.tag);
    const now = performance.now();
    if (network.kind === "waiting" && network.reason !== this.#reasons.at(-1)) {
      this.#reasons.push(network.reason);
    }
    this.#hasConnected ||= network.kind === "connected";
    if (network.kind !== "connected") this.#lostAtMs ??= now;
    else if (this.#lostAtMs !== undefined) {
      this.outages.push({ fromMs: this.#lostAtMs, toMs: now, reasons: this.#reasons });
      this.#lostAtMs = undefined;
      this.#reasons = [];
    }
    const present = { devicesOnline: 1, devicesDirect: 0 };
    const facts = { network, waiting: 0, missing: 0, equal: true, coming: 0, ...present };
    const pill = pillState(facts, [], true);
    if (pill.kind === "trouble") this.complaints.push(`${this.name}: "${pillText(pill, now)}"`);
  }
}

/** Uses `ws`, because a browser WebSocket cannot choose its source address. */
function socketFrom(localAddress: string, to: string): globalThis.WebSocket {
  const socket = new WebSocket(to, { localAddress });
  // The close event follows and reports the failure.
  socket.on("error", () => {});
  return socket as unknown as globalThis.WebSocket;
}
