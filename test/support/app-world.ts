/**
 * Whole apps in one process: browsers with their databases and tabs, and relays behind sockets that are only
 * objects. Everything above the platform is what ships. It runs on real or virtual time (virtual/time.ts).
 */
import "./virtual/time.ts";
// A tab loads it when it leads. Here that means compiling half the app, which no test is to wait for.
import "@skein/client/runtime/compose/leader.ts";
import type { RegisterPace } from "@skein/shared/device/register-pace.ts";
import type { SnapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import type { Env } from "@skein/shared/env.ts";
import { realEnv } from "@skein/client/runtime/compose/platform.ts";
import type { PeerHub } from "./peer-hub.ts";
import { Browser } from "./app-browser.ts";
import { RelayHost } from "./relay-host.ts";

export type { Browser, Tab } from "./app-browser.ts";
export type { RelayHost } from "./relay-host.ts";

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
  /** In browsers that are made from now on, three writes in ten wait for up to this long. */
  stallsMsMax = stallsMsMax;
  /** How often relays that are started from now on check their connections' deadlines. */
  relayTickMs = 50;
  readonly env: Env;
  readonly crypto: Crypto;
  readonly bugs: unknown[] = [];
  readonly #number = worlds++;
  readonly #relays = new Map<string, RelayHost>();
  readonly #browsers: Browser[] = [];
  readonly #closing: (() => void)[] = [];

  constructor(options: { readonly env?: Env; readonly crypto?: Crypto } = {}) {
    this.crypto = options.crypto ?? crypto;
    const { clock, random } = options.env ?? { ...realEnv(this.crypto), clock: Date };
    this.env = { random, clock: { now: () => clock.now() + this.aheadMs } };
  }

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
