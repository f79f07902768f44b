/**
 * The environment for session fuzzing: the production relay, leader tabs with the production core,
 * in-memory connections and a manual clock. It is recreated from the same seed for every input, so
 * recorded frames, including their proofs, stay valid.
 */
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import { RelayLink } from "@skein/shared/device/link.ts";
import type { Env } from "@skein/shared/env.ts";
import { type DocumentId, documentId } from "@skein/shared/id/id.ts";
import type { SigningKey, SigningPair, Suite } from "@skein/shared/crypto/suite.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { newSpace, type NewSpace } from "@skein/shared/space/new-space.ts";
import type { Connection, Ending } from "@skein/shared/sync/connection.ts";
import { Effects } from "@skein/shared/sync/effects.ts";
import { MemoryBusHub } from "../../server/src/bus/memory.ts";
import { Relay } from "../../server/src/sync/relay.ts";
import { MemoryRelayStore } from "../../server/src/store/memory.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { Tab } from "@skein/shared/simulated/party.ts";
import { toySuite } from "@skein/shared/simulated/toy-suite.ts";
import { Broken } from "./target.ts";

export const origin = "http://relay.example";
export const channel: DocumentId = documentId(new Uint8Array(8).fill(1));

/** The fixtures that all batches share. */
export interface Grounds {
  readonly space: NewSpace;
  readonly writeKey: SigningKey;
  readonly ana: SigningPair;
  readonly ben: SigningPair;
}

export async function newGrounds(): Promise<Grounds> {
  const suite = toySuite(new Prng(7));
  const space = await newSpace(suite, new Prng(8));
  const { secret: writeKey } = await suite.signingPairFromSeed(space.seeds.write);
  return { space, writeKey, ana: await suite.newSigningPair(), ben: await suite.newSigningPair() };
}

export interface Station {
  readonly relay: Relay;
  readonly store: MemoryRelayStore;
  readonly endings: Map<Connection, Ending>;
}

/** Observes frames in both directions. */
export interface Listener {
  readonly up?: (frame: Uint8Array) => void;
  readonly down?: (frame: Uint8Array) => void;
}

export class World {
  readonly grounds: Grounds;
  readonly suite: Suite;
  readonly bugs: unknown[] = [];
  readonly #ticks = new Set<() => void>();
  #nowMs = 1_763_662_500_000;

  constructor(grounds: Grounds) {
    this.grounds = grounds;
    this.suite = toySuite(new Prng(9));
  }

  env(seed: number): Env {
    return { clock: { now: () => this.#nowMs }, random: new Prng(seed) };
  }

  bug(error: unknown): void {
    this.bugs.push(error);
  }

  station(seed: number): Station {
    const endings = new Map<Connection, Ending>();
    const store = new MemoryRelayStore();
    const relay = new Relay({
      env: this.env(seed),
      suite: this.suite,
      store,
      bus: new MemoryBusHub().connect(),
      explain: (error) => {
        this.bug(error);
        return { code: codes.unavailable, retryAfterMs: 0, detail: "" };
      },
      onEnded: (connection, end) => endings.set(connection, end),
      onBug: (error) => this.bug(error),
    });
    return { relay, store, endings };
  }

  async device(pair: SigningPair, seed: number): Promise<Tab> {
    const tab = new Tab({
      env: this.env(seed),
      suite: this.suite,
      kv: new MemoryDisk(deviceStores).open(),
      space: this.grounds.space,
      pair,
      lock: (body) => body(),
      onBug: (error) => this.bug(error),
    });
    await tab.lead([{ kind: "clock" }, { kind: "read", document: channel }, { kind: "profile" }]);
    return tab;
  }

  /** A device's end of a connection. `send` receives its outgoing frames. */
  link(
    tab: Tab,
    seed: number,
    send: (frame: Uint8Array) => void,
    ended: (end: Ending) => void = () => {},
  ): RelayLink {
    const link = new RelayLink({
      env: this.env(seed),
      suite: this.suite,
      origin,
      durable: true,
      effects: new Effects((error) => this.bug(error)),
      host: {
        onGreeted: () => {},
        onEnded: (_link, end) => ended(end),
        onSpaceState: () => {},
        onPresent: () => {},
      },
      wire: { send, close: () => {} },
    });
    link.add(tab.access(this.grounds.writeKey));
    this.#ticks.add(() => {
      link.tick();
      tab.replica?.tick();
    });
    return link;
  }

  /** A connection of a device to a relay, with frames in order. */
  connect(
    tab: Tab,
    { relay }: Station,
    seed: number,
    listener: Listener = {},
  ): { link: RelayLink; theirs: Connection } {
    const ends: { link?: RelayLink } = {};
    const theirs = relay.connect(
      {
        send: (frame) => {
          listener.down?.(frame);
          this.later(() => ends.link?.connection.receive(frame));
        },
        close: () => {},
      },
      origin,
    );
    const up = (frame: Uint8Array): void => {
      listener.up?.(frame);
      this.later(() => theirs.receive(frame));
    };
    const link = this.link(tab, seed, up);
    ends.link = link;
    this.tickWith(theirs);
    return { link, theirs };
  }

  tickWith(connection: Connection): void {
    this.#ticks.add(() => connection.tick());
  }

  /** Delivers in a microtask, so that handlers are never re-entered. */
  later(batch: () => void): void {
    queueMicrotask(() => {
      try {
        batch();
      } catch (error) {
        this.bug(error);
      }
    });
  }

  /** Resolves when all work that is not waiting for a timer has run. */
  settle(): Promise<void> {
    return allPromises();
  }

  async advance(ms: number): Promise<void> {
    this.#nowMs += ms;
    for (const tick of this.#ticks) tick();
    await allPromises();
  }
}

/** See shared/src/simulated/schedule.ts: Node runs a tick only when no promise has a reaction left. */
const allPromises = (): Promise<void> => new Promise((resolve) => process.nextTick(resolve));

/** Checks that no backlog exceeds its limit, whatever the peer sends. */
export function checkBacklog(connection: Connection): void {
  for (const session of connection.sessions) {
    const { sentBytes, receivedBytes, wants, logs } = session.backlog;
    const isBounded =
      sentBytes <= limits.windowBytes + limits.batchBytesMax + 64 * limits.batchEntriesMax &&
      receivedBytes <= 3 * limits.windowBytes &&
      wants <= limits.wantsMax &&
      logs <= limits.logsEverMax + limits.logsMax + limits.rowsMax;
    if (isBounded) continue;
    throw new Broken(
      `backlog: ${sentBytes} bytes sent, ${receivedBytes} received, ${wants} questions, ${logs} logs`,
    );
  }
}

export function checkBugs(world: World): void {
  const [bug] = world.bugs;
  if (bug === undefined) return;
  throw bug instanceof Error ? bug : new Broken("bug: something was thrown that is no error");
}

const documented: ReadonlySet<number> = new Set(Object.values(codes));

export function checkEnding({ code, detail, by }: Ending): void {
  if (!documented.has(code)) throw new Broken(`undocumented code: ${code}`);
  // An error detail that is too long for a frame would cause a second failure while closing.
  if (by === "us" && Buffer.byteLength(detail) > limits.detailBytesMax) {
    throw new Broken(`detail: ${detail.length} letters`);
  }
}
