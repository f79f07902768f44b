/**
 * Runs a server on one core and a load generator on the other. Measures the server's self-reported
 * CPU time, and the latency of repeated probes in one room.
 */
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import type { Crowd, Member, Size } from "./member.ts";
import type { ServerKind, Usage } from "./server.ts";

const canPin = availableParallelism() > 1 && spawnSync("taskset", ["--version"]).status === 0;
const serverCore = "1";

/**
 * Keeps this process off the server's core during the measurement only, because processes that it
 * starts later would inherit the affinity.
 */
export async function makingWay<T>(
  say: (words: string) => void,
  measure: () => Promise<T>,
): Promise<T> {
  const taskset = (...cores: string[]) =>
    spawnSync("taskset", ["-apc", ...cores, String(process.pid)], { encoding: "utf8" });
  const before = canPin ? /list: (\S+)/.exec(taskset().stdout)?.[1] : undefined;
  if (before === undefined || taskset("0").status !== 0) {
    say("server and clients share their processors: nothing here can keep them apart");
    return measure();
  }
  try {
    return await measure();
  } finally {
    taskset(before);
  }
}

export class ServerProcess {
  readonly port: number;
  /** The server's data folder. */
  readonly folder: string;
  readonly #child: ChildProcess;

  /** @param folder An earlier server's data folder to reuse. */
  static async start(
    kind: ServerKind,
    folder = mkdtempSync(join(tmpdir(), "skein-bench-")),
  ): Promise<ServerProcess> {
    const args = ["--expose-gc", join(import.meta.dirname, "server.ts"), kind, folder];
    const [command, before] = canPin
      ? ["taskset", ["-c", serverCore, process.execPath]]
      : [process.execPath, []];
    const child = spawn(command, [...before, ...args], {
      stdio: ["ignore", "ignore", "inherit", "ipc"],
    });
    const [message] = (await once(child, "message")) as [{ port: number }];
    return new ServerProcess(child, folder, message.port);
  }

  private constructor(child: ChildProcess, folder: string, port: number) {
    this.#child = child;
    this.folder = folder;
    this.port = port;
  }

  /** @param of With "live", garbage is collected first. */
  async usage(of: "all" | "live" = "all"): Promise<Usage> {
    const answer = once(this.#child, "message");
    this.#child.send(of);
    const [usage] = (await answer) as [Usage];
    return usage;
  }

  async stop(): Promise<void> {
    await this.kill();
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** Kills the server immediately and keeps its data. */
  async kill(): Promise<void> {
    const ended = once(this.#child, "exit");
    this.#child.disconnect();
    await ended;
  }
}

export interface Load extends Size {
  readonly server: ServerKind;
  readonly crowd: Crowd;
  /** The total rate of messages received by all clients. */
  readonly deliveriesPerSecond: number;
  readonly seconds: number;
  /** Sends as fast as the server delivers. `deliveriesPerSecond` only caps the total. */
  readonly saturates?: boolean;
}

export interface Taken {
  /** Server CPU time per delivered message. */
  readonly cpuUs: number;
  readonly deliveriesPerSecond: number;
  /** Share of its core that the load generator used. Near 1, it is the limit. */
  readonly generatorLoad: number;
  /** Share of its core that the server used while the load lasted. */
  readonly serverLoad: number;
  readonly p50Ms: number;
  /** 99 % of messages took no longer, in ms. */
  readonly p99Ms: number;
  /**
   * The fraction of `deliveries` received. Below 1 if a server drops messages or readers, or merges
   * messages.
   */
  readonly arrivedShare: number;
}

/** Connects all clients, then sends messages for the load's duration. */
export async function underLoad(load: Load): Promise<Taken> {
  const server = await ServerProcess.start(load.server);
  try {
    const crowd = await Speakers.enter(server, load);
    await crowd.speak(load.deliveriesPerSecond, warmSeconds, load.saturates);
    const taken = await crowd.speak(load.deliveriesPerSecond, load.seconds, load.saturates);
    crowd.close();
    return taken;
  } finally {
    await server.stop();
  }
}

/** Time for V8 to optimise hot code, on the same core as the server. */
export const warmSeconds = 3;

/** All members of all rooms. */
export class Speakers {
  /** Ordered by seat, then by room. */
  readonly members: readonly Member[];
  readonly #writers: readonly Member[];
  readonly #first: readonly Member[];
  readonly #others: number;
  readonly #server: ServerProcess;
  #next = 0;

  static async enter(
    server: ServerProcess,
    { crowd, rooms, seats, writers }: Pick<Load, "crowd" | "rooms" | "seats" | "writers">,
  ): Promise<Speakers> {
    const members: Member[] = [];
    for (let seat = 0; seat < seats; seat++) {
      for (let room = 0; room < rooms; room += atOnce) {
        const entering = Array.from({ length: Math.min(atOnce, rooms - room) }, (_, index) =>
          crowd.enter(server.port, room + index, seat),
        );
        members.push(...(await Promise.all(entering)));
      }
    }
    await new Promise((resolve) => setTimeout(resolve, settleMs));
    return new Speakers(server, members, rooms, writers);
  }

  private constructor(
    server: ServerProcess,
    members: readonly Member[],
    rooms: number,
    writers: number,
  ) {
    this.#server = server;
    this.members = members;
    this.#writers = members.slice(1, rooms * writers);
    this.#first = members.filter((_, index) => index % rooms === 0);
    this.#others = members.length / rooms - 1;
  }

  get #heard(): number {
    let heard = 0;
    for (const member of this.members) heard += member.heard;
    return heard;
  }

  async speak(deliveriesPerSecond: number, seconds: number, saturates = false): Promise<Taken> {
    const heardBefore = this.#heard;
    const asking = new Asking(this.#first);
    // Tick each member once a second, staggered as real devices are.
    let slice = 0;
    const ticking = setInterval(() => {
      for (let index = slice; index < this.members.length; index += tickSlices) {
        this.members[index]?.tick();
      }
      slice = (slice + 1) % tickSlices;
    }, 1_000 / tickSlices);
    const before = await this.#server.usage();
    const began = performance.now();
    const ownBefore = process.cpuUsage();
    const messagesPerSecond = deliveriesPerSecond / this.#others;
    const said = await (saturates
      ? this.#saturate(asking, messagesPerSecond * seconds, seconds)
      : this.#pace(messagesPerSecond, seconds));
    // `p99Ms` accounts for the delay of messages that are still in flight.
    const tookSeconds = (performance.now() - began) / 1_000;
    const own = process.cpuUsage(ownBefore);
    const { p50Ms, p99Ms, said: asked } = await asking.end();
    const serverLoad =
      ((await this.#server.usage()).cpuMs - before.cpuMs) / (performance.now() - began);
    await this.#quiet();
    // Receivers' counts are unusable: some servers merge messages, and some echo them to authors.
    const deliveries = (said + asked) * this.#others;
    const after = await this.#server.usage();
    clearInterval(ticking);
    const arrivedShare = (this.#heard - heardBefore) / deliveries;
    return {
      cpuUs: ((after.cpuMs - before.cpuMs) * 1_000) / deliveries,
      deliveriesPerSecond: deliveries / tookSeconds,
      generatorLoad: (own.user + own.system) / 1e6 / tookSeconds,
      serverLoad,
      p50Ms,
      p99Ms,
      arrivedShare,
    };
  }

  /** Returns the number of messages sent. */
  async #pace(messagesPerSecond: number, seconds: number): Promise<number> {
    const began = performance.now();
    let said = 0;
    for (;;) {
      const passed = (performance.now() - began) / 1_000;
      if (passed >= seconds) return said;
      for (const due = passed * messagesPerSecond; said < due; said++) {
        this.#writers[this.#next++ % this.#writers.length]?.say();
      }
      await new Promise((resolve) => setTimeout(resolve, 1));
    }
  }

  /**
   * Sends a burst behind each probe, so the server always has work and its backlog stays bounded. Probes
   * pace it because deliveries cannot be counted on a server that merges messages.
   */
  async #saturate(asking: Asking, messagesMax: number, seconds: number): Promise<number> {
    const untilMs = performance.now() + seconds * 1_000;
    const burst = burstPerWriter * this.#writers.length;
    let said = 0;
    for (; performance.now() < untilMs && said + burst <= messagesMax; said += burst) {
      await asking.nextProbe();
      for (let round = 0; round < burstPerWriter; round++) {
        for (const writer of this.#writers) writer.say();
      }
    }
    return said;
  }

  /**
   * Sends `count` messages, no faster than the reader receives and the server acknowledges them.
   */
  async pass(writer: Member, reader: Member, count: number): Promise<void> {
    const before = reader.heard;
    for (let said = 0; said < count; said++) {
      while (
        said - (reader.heard - before) >= passingMax ||
        (writer.unconfirmed ?? 0) >= passingMax
      ) {
        reader.tick();
        await new Promise((resolve) => setTimeout(resolve, 1));
      }
      writer.say();
    }
    while (reader.heard - before < count) {
      reader.tick();
      await new Promise((resolve) => setTimeout(resolve, 1));
    }
  }

  /** Waits for messages in flight, since part of their cost has already been counted. */
  async #quiet(): Promise<void> {
    for (let before = -1; before !== this.#heard;) {
      before = this.#heard;
      await new Promise((resolve) => setTimeout(resolve, quietMs));
    }
  }

  close(): void {
    for (const member of this.members) member.close();
  }
}

export const burstPerWriter = 2;
const tickSlices = 25;
const quietMs = 1_000;
const passingMax = 8;

const atOnce = 25;
/** Time for the work that servers do after a client joins. */
const settleMs = 300;

/**
 * Measures latency. A room's first member sends one long probe message at a time, and its arrival
 * at each other member is timed.
 */
class Asking {
  readonly #room: readonly Member[];
  readonly #tookMs: number[] = [];
  readonly #ended: Promise<void>;
  #isOver = false;
  #said = 0;
  #onProbe: (() => void) | undefined;

  constructor(room: readonly Member[]) {
    this.#room = room;
    this.#ended = this.#ask();
  }

  /** Resolves when the next probe is sent, which then follows the last without a pause. */
  nextProbe(): Promise<void> {
    return new Promise((resolve) => (this.#onProbe = resolve));
  }

  async end(): Promise<Pick<Taken, "p50Ms" | "p99Ms"> & { readonly said: number }> {
    this.#isOver = true;
    await this.#ended;
    for (const member of this.#room) member.onLong = undefined;
    const sorted = this.#tookMs.toSorted((a, b) => a - b);
    const quantile = (share: number): number =>
      sorted[Math.floor(sorted.length * share)] ?? Number.POSITIVE_INFINITY;
    return { p50Ms: quantile(0.5), p99Ms: quantile(0.99), said: this.#said };
  }

  async #ask(): Promise<void> {
    const [author, ...others] = this.#room;
    while (!this.#isOver) {
      const began = performance.now();
      let left = others.length;
      const heard = new Promise<void>((resolve) => {
        for (const other of others) {
          other.onLong = () => {
            this.#tookMs.push(performance.now() - began);
            if (--left === 0) resolve();
          };
        }
      });
      author?.say();
      this.#said++;
      this.#onProbe?.();
      this.#onProbe = undefined;
      const tooLong = new Promise((resolve) => setTimeout(resolve, tooLongMs));
      await Promise.race([heard, tooLong]);
      if (this.#onProbe !== undefined) continue;
      await new Promise((resolve) => setTimeout(resolve, askEveryMs));
    }
  }
}

export const askEveryMs = 10;
/** Latencies above this need not be measured exactly. */
const tooLongMs = 2_000;
