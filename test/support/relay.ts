/**
 * Relays for tests. They run either in this process, with an in-memory store, small limits and an
 * adjustable clock, or as the real program on a real disk.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import type { Bus } from "@skein/server/bus/bus.ts";
import { MemoryBusHub } from "@skein/server/bus/memory.ts";
import { type RelayLimits, relayLimits } from "@skein/server/limits/limits.ts";
import { openLog } from "@skein/server/base/log.ts";
import type { NewRate } from "@skein/server/limits/rate.ts";
import { type RunningRelay, serve, type ServeOptions } from "@skein/server/serve.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import type { RelayStore } from "@skein/server/store/store.ts";
import { systemEnv } from "@skein/server/base/system-env.ts";
import { MemoryYjsStore } from "@skein/server/yjs/memory-store.contract.ts";
import type { Env } from "@skein/shared/env.ts";
import { programPath } from "../../scripts/test/programs.ts";
import { freePort } from "./free-port.ts";
import { endingWithUs } from "./local-server.ts";

/** A clock that runs in real time with an adjustable offset. */
export class MovableClock {
  #ahead = 0;
  readonly env: Env = {
    clock: { now: () => Date.now() + this.#ahead },
    random: systemEnv.random,
  };

  advance(ms: number): void {
    this.#ahead += ms;
  }
}

export interface RelayStage {
  readonly config?: Partial<ServeOptions["config"]>;
  readonly limits?: Partial<RelayLimits>;
  readonly store?: RelayStore;
  /** The bus, for a relay that shares its store with others. */
  readonly bus?: Bus;
  readonly newRate?: NewRate;
  readonly yjs?: ServeOptions["yjs"];
  readonly app?: ServeOptions["app"];
  readonly registry?: ServeOptions["registry"];
  readonly push?: ServeOptions["push"];
  readonly env?: Env;
  readonly log?: ServeOptions["log"];
}

/** Options for Yjs rooms. By default they are in memory, open to all and unlimited in size. */
export const yjsRooms = (
  options: Partial<NonNullable<ServeOptions["yjs"]>> = {},
): NonNullable<ServeOptions["yjs"]> => ({
  access: { mode: "open" },
  store: new MemoryYjsStore(),
  roomBytesMax: Number.MAX_SAFE_INTEGER,
  bytesMax: Number.MAX_SAFE_INTEGER,
  ...options,
});

export async function startRelay(stage: RelayStage = {}): Promise<RunningRelay> {
  const { config, limits, newRate, yjs, env = systemEnv, log } = stage;
  const { store = new MemoryRelayStore(), bus = new MemoryBusHub().connect() } = stage;
  return serve({
    config: {
      host: "127.0.0.1",
      port: await freePort(),
      origins: undefined,
      otherRelays: [],
      tls: undefined,
      sessionsMax: 1_000,
      ...config,
    },
    store,
    ...(newRate && { newRate }),
    ...(yjs && { yjs }),
    push: stage.push,
    bus,
    app: stage.app,
    ...(stage.registry && { registry: stage.registry }),
    log: log ?? openLog("silent"),
    limits: { ...relayLimits, tickMs: 20, ...limits },
    env,
  });
}

/** The relay program, run as a child process. */
export class RelayProcess {
  readonly child: ChildProcess;
  stdout = "";
  stderr = "";
  readonly exited: Promise<number | string>;

  constructor(environment: Record<string, string>) {
    const main = programPath("relay");
    const { PATH = "", HOME = "", NODE_COMPILE_CACHE = "" } = process.env;
    this.child = spawn(...endingWithUs(process.execPath, [main]), {
      stdio: ["ignore", "pipe", "pipe"],
      env: { PATH, HOME, NODE_COMPILE_CACHE, ...environment },
    });
    this.child.stdout?.setEncoding("utf8").on("data", (text: string) => (this.stdout += text));
    this.child.stderr?.setEncoding("utf8").on("data", (text: string) => (this.stderr += text));
    this.exited = once(this.child, "exit").then(([code, signal]) => (code ?? signal) as number);
  }

  /** Waits for the relay to print its port. Rejects with its output if it exits first. */
  async port(): Promise<number> {
    for (;;) {
      const port = /:(\d+)\n/.exec(this.stdout)?.[1];
      if (port !== undefined) return Number(port);
      const ended = await Promise.race([
        this.exited.then(() => true),
        new Promise<false>((resolve) => setTimeout(resolve, 20, false)),
      ]);
      if (ended) throw new Error(this.stderr);
    }
  }

  kill(signal: NodeJS.Signals): Promise<number | string> {
    this.child.kill(signal);
    return this.exited;
  }
}

/** Starts the relay program on a free port. */
export async function startRelayProcess(
  environment: Record<string, string>,
): Promise<{ relay: RelayProcess; port: number }> {
  const relay = new RelayProcess({ SKEIN_PORT: String(await freePort()), ...environment });
  return { relay, port: await relay.port() };
}
