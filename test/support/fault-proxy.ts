/**
 * A TCP proxy that injects network faults: latency, limited bandwidth, dropped bytes, stalled
 * reads, cuts and half-open connections. Settings apply to both existing and new connections.
 */
import { once } from "node:events";
import { connect, createServer, type Server, type Socket } from "node:net";

export interface Faults {
  /** Per direction. */
  readonly latencyMs: number;
  /** Per direction and connection. */
  readonly bytesPerSecond: number;
  /** The direction in which bytes are discarded without the sender noticing. */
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
 * Node accepts one connection per listener and event loop iteration. Iterations are slow with 100
 * devices in the process, so simultaneous reconnects would queue up behind a single listener.
 */
const listeners = process.platform === "linux" ? 8 : 1;

/** The bytes buffered per direction and connection before the proxy stops reading. */
const heldBytesMax = 262_144;

export class FaultProxy {
  readonly #servers: readonly Server[];
  readonly #pairs = new Set<Pair>();
  #faults = none;

  /** Forwards `port` to `target`, both on 127.0.0.1. */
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

  /** Replaces the current faults. Omitted faults are cleared. */
  set(faults: Partial<Faults>): void {
    this.#faults = { ...none, ...faults };
    for (const pair of this.#pairs) pair.set(this.#faults);
  }

  /** Resets both sides of every connection (RST). */
  reset(): void {
    for (const pair of this.#pairs) pair.reset();
  }

  /** Closes the server's side of every connection without ever notifying the client. */
  halfOpen(): void {
    for (const pair of this.#pairs) pair.halfOpen();
  }

  /** Cuts each connection after `bytes` more bytes from the server, usually in mid-frame. */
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

/** A client's connection and the matching connection to the server. */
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
  /** Undefined marks the end of the stream. */
  readonly chunk: Buffer | undefined;
  dueMs: number;
}

/** One direction of a connection. Buffered chunks stay in order when the faults change. */
class Line {
  /** The bytes remaining until the connection is cut. */
  leftBytes = Number.POSITIVE_INFINITY;
  /** The most recently discarded data. */
  swallowed = "";
  readonly #from: Socket;
  readonly #to: Socket;
  readonly #cut: () => void;
  readonly #held: Held[] = [];
  #heldBytes = 0;
  #faults = none;
  #swallows = false;
  #stalls = false;
  /** When the last buffered byte will have been sent at the current rate. */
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
    // Reschedule buffered chunks at the new rate.
    this.#freeAtMs = 0;
    for (const held of this.#held) held.dueMs = this.#dueMs(held.chunk);
    this.#pass();
  }

  quit(): void {
    this.#isOver = true;
    clearTimeout(this.#timer);
    // Keep reading, so that the sender notices nothing.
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

  /** The chunk's delivery time, after all buffered chunks. */
  #dueMs(chunk: Buffer | undefined): number {
    const { latencyMs, bytesPerSecond } = this.#faults;
    const takesMs = ((chunk?.length ?? 0) / bytesPerSecond) * 1_000;
    this.#freeAtMs = Math.max(this.#freeAtMs, performance.now()) + takesMs;
    return this.#freeAtMs + latencyMs;
  }

  /** Forwards the chunks that are due, and sets a timer for the next one. */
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
