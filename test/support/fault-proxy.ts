/**
 * A TCP proxy that does to connections what networks do: holds bytes back, lets them trickle, swallows
 * them, stops reading, cuts in the middle, and goes quiet without a word. What is set holds for the
 * connections there are and for those that come.
 */
import { once } from "node:events";
import { connect, createServer, type Server, type Socket } from "node:net";

export interface Faults {
  /** Each way. */
  readonly latencyMs: number;
  /** Each way and connection. */
  readonly bytesPerSecond: number;
  /** Bytes that way are taken and go nowhere: the sender notices nothing. */
  readonly swallows: "nothing" | "up" | "down" | "all";
  /** The proxy no longer reads what the server sends: the server's buffers fill up. */
  readonly stallsReader: boolean;
}

const none: Faults = {
  latencyMs: 0,
  bytesPerSecond: Number.POSITIVE_INFINITY,
  swallows: "nothing",
  stallsReader: false,
};

/**
 * Node takes in one connection for each listener and turn of its loop. Where a hundred devices work in the
 * same process a turn is long, and those who all come back at once would wait for each other.
 */
const listeners = process.platform === "linux" ? 8 : 1;

/** On its way through the proxy, each way and connection, before it stops reading. */
const heldBytesMax = 262_144;

export class FaultProxy {
  readonly #servers: readonly Server[];
  readonly #pairs = new Set<Pair>();
  #faults = none;

  /** Listens on `port` of 127.0.0.1 for what goes to `target` there. */
  static async open(target: number, port: number): Promise<FaultProxy> {
    const proxy = new FaultProxy(target);
    for (const server of proxy.#servers) {
      server.listen({ port, host: "127.0.0.1", reusePort: listeners > 1 });
      await once(server, "listening");
    }
    return proxy;
  }

  private constructor(target: number) {
    const takeIn = (client: Socket): void => {
      const pair = new Pair(client, target, this.#faults, () => this.#pairs.delete(pair));
      this.#pairs.add(pair);
    };
    this.#servers = Array.from({ length: listeners }, () =>
      createServer({ allowHalfOpen: true }, takeIn),
    );
  }

  get connectionCount(): number {
    return this.#pairs.size;
  }

  /** Whether an open connection has lost a chunk from its client that contains `text`. */
  hasSwallowed(text: string): boolean {
    return [...this.#pairs].some((pair) => pair.swallowed.includes(text));
  }

  /** What is left out is healed. */
  set(faults: Partial<Faults>): void {
    this.#faults = { ...none, ...faults };
    for (const pair of this.#pairs) pair.set(this.#faults);
  }

  /** Both sides are told at once that there is nobody (RST). */
  reset(): void {
    for (const pair of this.#pairs) pair.reset();
  }

  /** The server is told that the client has gone; the client is told nothing, ever. */
  halfOpen(): void {
    for (const pair of this.#pairs) pair.halfOpen();
  }

  /** Lets each connection have so many bytes more of the server's, and then cuts it: in mid-frame, mostly. */
  cutAfter(bytes: number): void {
    for (const pair of this.#pairs) pair.cutAfter(bytes);
  }

  async close(): Promise<void> {
    this.reset();
    for (const server of this.#servers) {
      server.close();
      await once(server, "close");
    }
  }
}

/** A connection of a client, and ours to the server for it. */
class Pair {
  readonly #up: Line;
  readonly #down: Line;
  readonly #sockets: readonly [client: Socket, server: Socket];
  readonly #onEnded: () => void;
  #isOver = false;

  constructor(client: Socket, target: number, faults: Faults, onEnded: () => void) {
    const server = connect({ port: target, host: "127.0.0.1", allowHalfOpen: true });
    this.#sockets = [client, server];
    this.#onEnded = onEnded;
    this.#up = new Line(client, server, () => this.reset());
    this.#down = new Line(server, client, () => this.reset());
    this.set(faults);
    for (const socket of this.#sockets) {
      socket.setNoDelay(true);
      socket.on("error", () => this.reset());
      socket.on("close", () => {
        if (client.destroyed && server.destroyed) this.#over();
      });
    }
  }

  get swallowed(): string {
    return this.#up.swallowed;
  }

  set(faults: Faults): void {
    const { swallows, stallsReader } = faults;
    this.#up.set(faults, swallows === "up" || swallows === "all", false);
    this.#down.set(faults, swallows === "down" || swallows === "all", stallsReader);
  }

  reset(): void {
    this.#over();
    for (const socket of this.#sockets) if (!socket.destroyed) socket.resetAndDestroy();
  }

  halfOpen(): void {
    this.#up.quit();
    this.#down.quit();
    this.#sockets[1].destroy();
  }

  cutAfter(bytes: number): void {
    this.#down.leftBytes = bytes;
  }

  #over(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#up.quit();
    this.#down.quit();
    this.#onEnded();
  }
}

interface Held {
  /** Undefined: the sender has said its last. */
  readonly chunk: Buffer | undefined;
  dueMs: number;
}

/** One way of a connection. What it holds back keeps its order, whatever is set meanwhile. */
class Line {
  /** After so many bytes more it is cut. */
  leftBytes = Number.POSITIVE_INFINITY;
  /** The last of what was swallowed. */
  swallowed = "";
  readonly #from: Socket;
  readonly #to: Socket;
  readonly #cut: () => void;
  readonly #held: Held[] = [];
  #heldBytes = 0;
  #faults = none;
  #swallows = false;
  #stalls = false;
  /** When the last byte so far is through, at the rate there is. */
  #freeAtMs = 0;
  #timer: NodeJS.Timeout | undefined;
  #isFull = false;
  #isOver = false;

  constructor(from: Socket, to: Socket, cut: () => void) {
    this.#from = from;
    this.#to = to;
    this.#cut = cut;
    from.on("data", (chunk: Buffer) => this.#hold(chunk));
    from.on("end", () => this.#hold(undefined));
    to.on("drain", () => {
      this.#isFull = false;
      this.#pass();
    });
  }

  set(faults: Faults, swallows: boolean, stalls: boolean): void {
    this.#faults = faults;
    this.#swallows = swallows;
    this.#stalls = stalls;
    // What is on its way goes on at the rate that there is now.
    this.#freeAtMs = 0;
    for (const held of this.#held) held.dueMs = this.#dueMs(held.chunk);
    this.#pass();
  }

  quit(): void {
    this.#isOver = true;
    clearTimeout(this.#timer);
    // Whoever goes on sending notices nothing.
    this.#from.resume();
  }

  #hold(chunk: Buffer | undefined): void {
    if (this.#swallows && chunk)
      this.swallowed = this.swallowed.slice(-4_096) + chunk.toString("latin1");
    if (this.#isOver || this.#swallows) return;
    this.#held.push({ chunk, dueMs: this.#dueMs(chunk) });
    this.#heldBytes += chunk?.length ?? 0;
    this.#pass();
  }

  /** When it is through, behind all that is held. */
  #dueMs(chunk: Buffer | undefined): number {
    const { latencyMs, bytesPerSecond } = this.#faults;
    const takesMs = ((chunk?.length ?? 0) / bytesPerSecond) * 1_000;
    this.#freeAtMs = Math.max(this.#freeAtMs, performance.now()) + takesMs;
    return this.#freeAtMs + latencyMs;
  }

  /** Hands on what is due, and sleeps until the next is. */
  #pass(): void {
    clearTimeout(this.#timer);
    while (!this.#isOver && !this.#isFull) {
      const next = this.#held[0];
      if (next === undefined) break;
      const waitMs = next.dueMs - performance.now();
      if (waitMs >= 1) {
        this.#timer = setTimeout(() => this.#pass(), waitMs);
        break;
      }
      this.#held.shift();
      this.#write(next.chunk);
    }
    if (this.#isOver) return;
    if (this.#stalls || this.#heldBytes >= heldBytesMax) this.#from.pause();
    else this.#from.resume();
  }

  #write(chunk: Buffer | undefined): void {
    if (chunk === undefined) return void this.#to.end();
    this.#heldBytes -= chunk.length;
    if (chunk.length >= this.leftBytes) {
      this.#isOver = true;
      this.#to.write(chunk.subarray(0, this.leftBytes), this.#cut);
      return;
    }
    this.leftBytes -= chunk.length;
    this.#isFull = !this.#to.write(chunk);
  }
}
