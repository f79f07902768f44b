/**
 * Whole apps in one process: browsers with their databases, tabs with the real locks and channels of Node,
 * and relays behind sockets that are only objects. Everything above the platform is what ships.
 */
import { webcrypto } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { loadAutomerge } from "@skein/client/node/node-platform.ts";
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import { type Kv, KvFailure } from "@skein/shared/device/kv.ts";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import type { RegisterPace } from "@skein/shared/device/register-pace.ts";
import type { SnapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import type { Env } from "@skein/shared/env.ts";
import { parseMemberProof } from "@skein/shared/protocol/member-proof.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import type { Connection, Wire } from "@skein/shared/sync/connection.ts";
import { type AppOptions, type LiveApp, openApp } from "@skein/client/runtime/compose/app.ts";
// A tab loads it when it leads. Here that means compiling half the app, which no test is to wait for.
import "@skein/client/runtime/compose/leader.ts";
import { Cell } from "@skein/client/platform/observable.ts";
import { realEnv } from "@skein/client/runtime/compose/platform.ts";
import { MemoryBusHub } from "@skein/server/bus/memory.ts";
import { Relay } from "@skein/server/sync/relay.ts";
import { inviteReports } from "@skein/server/http/reports.ts";
import { admitSpace, type Applicant } from "@skein/server/http/space-admission.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { relaySuite } from "@skein/server/base/suite.ts";
import type { RelayStore } from "@skein/server/store/store.ts";
import { NotificationTray } from "./notification-tray.ts";
import type { PeerHub } from "./peer-hub.ts";
import type { Marks } from "@skein/client/platform/ports.ts";
import type { Platform } from "@skein/client/runtime/core/device.ts";

let worlds = 0;

/**
 * With `SKEIN_TEST_STALLS=80`, three writes in ten wait for up to so many milliseconds, and all behind them. It shows
 * within minutes which tests, or which parts of the app, count on a quick disk; else a busy machine does, now and then.
 */
const stallsMsMax = Number(process.env["SKEIN_TEST_STALLS"] ?? 0);

/**
 * Backoff has full jitter: after five short waits, which fit into two seconds about once in a hundred outages, the
 * sixth is up to 16 s, longer than tests wait. Up to this long devices come back by themselves.
 */
const backoffMsMax = 5_000;

async function stall(): Promise<void> {
  if (Math.random() < 0.3) await sleep(Math.random() * stallsMsMax);
}

export class AppWorld {
  /** What `storage.persisted()` answers in every browser. */
  isPersistent = true;
  /** Of browsers that are made from now on. */
  snapshots: SnapshotPolicy | undefined;
  /** Likewise. */
  registers: RegisterPace | undefined;
  /** The origin of a real relay on loopback. Browsers at it use real sockets and HTTP. */
  realRelay: string | undefined;
  /** Where a real relay has Yjs rooms: `ws://host:port`. */
  rooms: string | undefined;
  /** Browsers that are made from now on fetch files before anybody looks, as a headless peer does. */
  keepsFiles = false;
  /** Browsers that are made from now on reach each other directly over it. */
  peers: PeerHub | undefined;
  /** Tabs that are opened from now on gather news for so long. */
  notifyAfterMs = 100;
  /** How far all clocks are ahead of the real time. */
  aheadMs = 0;
  readonly env: Env = {
    ...realEnv(webcrypto as unknown as Crypto),
    clock: { now: () => Date.now() + this.aheadMs },
  };
  readonly bugs: unknown[] = [];
  readonly #number = worlds++;
  readonly #relays = new Map<string, RelayHost>();
  readonly #browsers: Browser[] = [];
  readonly #closing: (() => void)[] = [];

  relay(origin = "http://relay.test"): RelayHost {
    const relay = new RelayHost(this, origin);
    this.#relays.set(origin, relay);
    return relay;
  }

  /** Another one of the same fleet: it shares store and bus, and whoever is led `to` it comes there. */
  relayBeside(relay: RelayHost): RelayHost {
    const beside = new RelayHost(this, relay.origin, relay);
    this.#closing.push(() => beside.stop());
    return beside;
  }

  /** A browser profile at one origin: one device, any number of tabs. */
  browser(name: string, origin = "http://relay.test"): Browser {
    const browser = new Browser(this, `${this.#number}-${name}`, origin);
    this.#browsers.push(browser);
    this.#closing.push(() => browser.closeAll());
    return browser;
  }

  /** A relay is back. Whoever reads that their next try is far off presses *Now*. */
  endLongWaits(): void {
    for (const app of this.#browsers.flatMap(({ apps }) => apps)) {
      const network = app.network.get();
      const waitMs = network.kind === "waiting" ? network.retryAtMs - this.env.clock.now() : 0;
      if (waitMs > backoffMsMax) app.connectNow();
    }
  }

  relayAt(address: string): RelayHost | undefined {
    const { host } = new URL(address);
    for (const [origin, relay] of this.#relays) if (new URL(origin).host === host) return relay;
    return undefined;
  }

  /** Fails if anything reported a bug meanwhile. */
  async end(): Promise<void> {
    for (const close of this.#closing) close();
    await new Promise((done) => setTimeout(done, 20));
    for (const relay of this.#relays.values()) relay.stop();
    if (this.bugs.length > 0) throw new AggregateError(this.bugs, "the app reported bugs");
  }
}

export class Browser {
  /** By the name of the database. */
  readonly disks = new Map<string, MemoryDisk>();
  readonly online = new Cell(true);
  readonly tray = new NotificationTray();
  readonly #world: AppWorld;
  readonly #name: string;
  readonly #origin: string;
  readonly #tabs = new Set<LiveApp>();
  readonly marks = new Map<string, string>();
  #count = 0;
  /** Numbers of tabs whose word reaches no other tab any more, as of one that is about to die. */
  readonly muted = new Set<number>();
  /** Where a load balancer leads it, if not to the relay of the address. */
  ledTo: RelayHost | undefined;
  /** Every write fails while this is set. */
  full = false;
  /** Every write takes so much longer. */
  slowMs = 0;
  /** Transactions begin in the order in which they were asked for, as in a browser. */
  #stall = Promise.resolve();

  constructor(world: AppWorld, name: string, origin: string) {
    this.#world = world;
    this.#name = name;
    this.#origin = origin;
  }

  /** @param options.isUnattended nobody is at it. */
  async tab(
    options: {
      readonly replica?: string;
      readonly isUnattended?: boolean;
      readonly unlock?: AppOptions["unlock"];
      readonly onLocked?: AppOptions["onLocked"];
      readonly onHide?: AppOptions["onHide"];
      readonly first?: AppOptions["first"];
    } = {},
  ): Promise<Tab> {
    const visible = new Cell(true);
    const active = new Cell(options.isUnattended !== true);
    const hiding = new Set<() => void>();
    const leaving = new Set<() => void>();
    const number = this.#count++;
    const prefix = `${this.#name}/`;
    const platform: Platform = {
      origin: this.#origin,
      replica: options.replica,
      env: this.#world.env,
      crypto: webcrypto as unknown as Crypto,
      locks: prefixed(navigator.locks, prefix),
      page: {
        visible,
        active,
        onHide(listener) {
          hiding.add(listener);
          return () => hiding.delete(listener);
        },
        onLeave(listener) {
          leaving.add(listener);
          return () => leaving.delete(listener);
        },
        onNetwork: (listener) => this.online.subscribe(() => listener(this.online.get())),
      },
      openKv: async ({ name }) => ({ kind: "open", kv: this.#kv(name) }),
      newChannel: (name) => {
        const channel = new BroadcastChannel(prefix + name);
        (channel as unknown as { unref(): void }).unref();
        const post = channel.postMessage.bind(channel);
        channel.postMessage = (message) => {
          if (!this.muted.has(number)) post(message);
        };
        return channel;
      },
      newSocket: (address) => {
        if (this.#origin === this.#world.realRelay) return new WebSocket(address);
        const { pathname, search } = new URL(address);
        const { rooms } = this.#world;
        if (pathname.startsWith("/yjs/") && rooms !== undefined) {
          return new WebSocket(`${rooms}${pathname}${search}`);
        }
        const there = this.ledTo ?? this.#world.relayAt(address);
        const relay = this.online.get() ? there : undefined;
        return new ObjectSocket(relay) as never;
      },
      newPeerSocket: this.#world.peers?.newSocket,
      fetch: async (address, init) => {
        if (this.#origin === this.#world.realRelay) return fetch(address, init);
        const relay = this.online.get() ? this.#world.relayAt(address) : undefined;
        if (relay === undefined) throw new TypeError("Failed to fetch");
        return relay.fetch(address, init);
      },
      loadAutomerge,
      keepsFiles: this.#world.keepsFiles,
      storage: {
        estimate: async () => ({ usedBytes: 1, quotaBytes: 2 }),
        persisted: async () => this.#world.isPersistent,
        persist: async () => true,
        isPrivate: async () => false,
      },
      marks: marksIn(this.marks),
      loadNotifications: async () => this.tray,
      notifyAfterMs: this.#world.notifyAfterMs,
      ...(this.#world.snapshots && { snapshots: this.#world.snapshots }),
      ...(this.#world.registers && { registers: this.#world.registers }),
      describe: () => "a test",
    };
    const onBug = (error: unknown) => this.#world.bugs.push(error);
    const app = await openApp({
      ...{ platform, onBug },
      ...(options.unlock && { unlock: options.unlock }),
      ...(options.onHide && { onHide: options.onHide }),
      ...(options.first && { first: options.first }),
      ...(options.onLocked && { onLocked: options.onLocked }),
    });
    this.#tabs.add(app);
    return {
      app,
      number,
      visible,
      active,
      hide: () => hiding.forEach((listener) => listener()),
      close: () => {
        hiding.forEach((listener) => listener());
        leaving.forEach((listener) => listener());
        app.close();
        this.#tabs.delete(app);
      },
      die: () => {
        app.close();
        this.#tabs.delete(app);
      },
    };
  }

  get apps(): readonly LiveApp[] {
    return [...this.#tabs];
  }

  closeAll(): void {
    for (const app of this.#tabs) app.close();
    this.#tabs.clear();
  }

  /** What is on its disks now. The answer puts it back, once no tab is open. */
  async backUp(): Promise<() => void> {
    const copies = new Map<string, MemoryDisk>();
    for (const [name, disk] of this.disks) {
      const copy = new MemoryDisk(deviceStores, { losesPower: true });
      const all = { from: Number.MIN_SAFE_INTEGER, before: ["\uffff"] };
      await disk.open().read(deviceStores, (from) =>
        copy.open().write(deviceStores, "strict", async (to) => {
          for (const store of deviceStores) {
            for (const { key, value } of await from.range(store, all)) to.put(store, key, value);
          }
        }),
      );
      copies.set(name, copy);
    }
    return () => copies.forEach((copy, name) => this.disks.set(name, copy));
  }

  #kv(name: string): Kv {
    const disk = this.disks.get(name) ?? new MemoryDisk(deviceStores, { losesPower: true });
    this.disks.set(name, disk);
    const kv = disk.open();
    return {
      read: (stores, body) =>
        stallsMsMax === 0 ? kv.read(stores, body) : this.#stall.then(() => kv.read(stores, body)),
      write: async (stores, durability, body) => {
        if (stallsMsMax > 0) await (this.#stall = this.#stall.then(stall));
        if (this.slowMs > 0) await new Promise((done) => setTimeout(done, this.slowMs));
        if (this.full) throw new KvFailure("quota", "the disk is full");
        return kv.write(stores, durability, body);
      },
      close: () => (stallsMsMax === 0 ? kv.close() : void this.#stall.then(() => kv.close())),
    };
  }
}

export interface Tab {
  readonly app: LiveApp;
  readonly number: number;
  readonly visible: Cell<boolean>;
  readonly active: Cell<boolean>;
  hide(): void;
  /** As a person closes it. */
  close(): void;
  /** As a crash closes it: nothing is written any more. */
  die(): void;
}

export class RelayHost {
  /** Replace it while the relay is stopped. */
  store: RelayStore;
  /** As it may, when there are too many. */
  losesWhispers = false;
  /** From the next start on, new spaces are for who has it. */
  token: string | undefined;
  memberSpacesMax: number | undefined;
  /** Applies from the next start. */
  helloSignatures: { perSecond: number; burst: number } | undefined;
  /** Relays that it allows its pages to use. */
  otherRelays: string[] = [];
  readonly origin: string;
  readonly #hub: MemoryBusHub;
  readonly #world: AppWorld;
  readonly #sockets = new Set<ObjectSocket>();
  #relay: Relay | undefined;
  #timer: ReturnType<typeof setInterval> | undefined;
  #hurry: ReturnType<typeof setTimeout> | undefined;
  readonly #connections = new Set<Connection>();

  constructor(world: AppWorld, origin: string, beside?: RelayHost) {
    this.#world = world;
    this.origin = origin;
    this.store = beside?.store ?? new MemoryRelayStore();
    this.#hub = beside === undefined ? new MemoryBusHub() : beside.#hub;
    this.start();
  }

  get isUp(): boolean {
    return this.#relay !== undefined;
  }

  get roomCount(): number {
    return this.#relay?.roomCount ?? 0;
  }

  get connectionCount(): number {
    return this.#relay?.connectionCount ?? 0;
  }

  start(): void {
    if (this.#relay !== undefined) return;
    this.#relay = new Relay({
      env: this.#world.env,
      suite: relaySuite(),
      store: this.store,
      bus: this.#hub.connect(),
      explain: (error) => ({ code: codes.unavailable, retryAfterMs: 50, detail: String(error) }),
      mayWhisper: () => !this.losesWhispers,
      takesNewSpaces: this.token === undefined,
      ...(this.helloSignatures && { helloSignatures: this.helloSignatures }),
      onEnded: (connection) => this.#connections.delete(connection),
      onBug: (error) => this.#world.bugs.push(error),
    });
    this.#timer = setInterval(() => {
      for (const connection of this.#connections) connection.tick();
    }, 50);
    // By then a try that was under way has failed, and tabs have heard of it.
    this.#hurry = setTimeout(() => this.#world.endLongWaits(), 500);
  }

  /** As `kill -9` does it: sockets break, what is stored stays. */
  stop(): void {
    const relay = this.#relay;
    this.#relay = undefined;
    clearInterval(this.#timer);
    clearTimeout(this.#hurry);
    for (const socket of [...this.#sockets]) socket.breakOff();
    relay?.close();
  }

  /** The relay's end of a new socket. */
  accept(socket: ObjectSocket): Connection | undefined {
    if (this.#relay === undefined) return undefined;
    this.#sockets.add(socket);
    const wire: Wire = {
      send: (frame) => socket.deliver(frame.slice()),
      close: (code) => socket.closedByRelay(code),
    };
    const connection = this.#relay.connect(wire, this.origin);
    this.#connections.add(connection);
    return connection;
  }

  forget(socket: ObjectSocket): void {
    this.#sockets.delete(socket);
  }

  async fetch(address: string, init: RequestInit): Promise<Response> {
    if (this.#relay === undefined) throw new TypeError("Failed to fetch");
    if (address.endsWith("/spaces")) return this.#takeSpace(init);
    if (address.endsWith("/connection"))
      return Response.json({ problem: null, relays: this.otherRelays });
    const asked = new URL(address).searchParams.get("codes")?.split(",");
    if (asked) return Response.json(await inviteReports(this.store, asked, Date.now()));
    const { method = "GET" } = init;
    const codeHash = fromHex(
      /\/invites\/([0-9a-f]{32})$/.exec(new URL(address).pathname)?.[1] ?? "",
    );
    const found =
      method === "POST"
        ? await this.store.useInvite(codeHash, Date.now())
        : await this.store.peekInvite(codeHash, Date.now());
    switch (found.kind) {
      case "open":
        return new Response(found.sealed.slice());
      case "spent":
        return new Response("", { status: 410 });
      case "unknown":
        return new Response("", { status: 404 });
    }
  }

  async #takeSpace({ headers, body }: RequestInit): Promise<Response> {
    const shown = new Headers(headers).get("authorization") ?? "";
    const proof = parseMemberProof(shown);
    let applicant: Applicant | undefined = proof && { ...proof, origin: this.origin };
    if (this.token === undefined) applicant = "anyone";
    else if (shown === `Bearer ${this.token}`) applicant = "operator";
    if (applicant === undefined) return new Response("", { status: 401 });
    const options = {
      suite: relaySuite(),
      store: this.store,
      memberSpacesMax: this.memberSpacesMax,
    };
    const refusal = await admitSpace(options, applicant, body as Uint8Array);
    return new Response(null, { status: refusal?.status ?? 204 });
  }
}

/** As much of a WebSocket as the transport uses. Frames take a turn of the event loop. */
export class ObjectSocket extends EventTarget {
  readonly OPEN = 1;
  readyState = 0;
  binaryType = "blob";
  readonly #relay: RelayHost | undefined;
  #connection: Connection | undefined;

  constructor(relay: RelayHost | undefined) {
    super();
    this.#relay = relay;
    setImmediate(() => this.#open());
  }

  send(frame: Uint8Array): void {
    const bytes = frame.slice();
    // What was sent before a close arrives before it.
    setImmediate(() => {
      if (this.readyState < 3) this.#connection?.receive(bytes);
    });
  }

  close(): void {
    if (this.readyState >= 2) return;
    this.readyState = 2;
    // After what was sent.
    setImmediate(() => {
      this.#connection?.wireClosed(1000, "");
      this.#closed(1000);
    });
  }

  deliver(frame: Uint8Array<ArrayBuffer>): void {
    setImmediate(() => {
      if (this.readyState !== 1) return;
      this.dispatchEvent(new MessageEvent("message", { data: frame.buffer }));
    });
  }

  closedByRelay(code: number): void {
    setImmediate(() => setImmediate(() => this.#closed(code)));
  }

  breakOff(): void {
    this.#connection?.wireClosed(1006, "");
    this.#closed(1006);
  }

  #open(): void {
    if (this.readyState !== 0) return;
    this.readyState = 1;
    this.#connection = this.#relay?.accept(this);
    if (this.#connection === undefined) this.#closed(1006);
    else this.dispatchEvent(new Event("open"));
  }

  #closed(code: number): void {
    if (this.readyState === 3) return;
    this.readyState = 3;
    this.#relay?.forget(this);
    this.dispatchEvent(Object.assign(new Event("close"), { code, reason: "" }));
  }
}

/** Browsers do not share locks. */
export function prefixed(locks: LockManager, prefix: string): LockManager {
  return {
    request: (name: string, ...rest: readonly unknown[]) =>
      (locks.request as (...all: readonly unknown[]) => Promise<unknown>).call(
        locks,
        prefix + name,
        ...rest,
      ),
    query: async () => {
      const { held = [], pending = [] } = await locks.query();
      const own = (all: readonly LockInfo[]) =>
        all.flatMap(({ name = "", ...lock }) =>
          name.startsWith(prefix) ? [{ ...lock, name: name.slice(prefix.length) }] : [],
        );
      return { held: own(held), pending: own(pending) };
    },
  } as LockManager;
}

const marksIn = (marks: Map<string, string>): Marks => ({
  getItem: (key) => marks.get(key) ?? null,
  setItem: (key, value) => void marks.set(key, value),
  removeItem: (key) => void marks.delete(key),
  key: (at) => [...marks.keys()][at] ?? null,
  get length() {
    return marks.size;
  },
});
