/**
 * Accepts or refuses WebSocket upgrades, and enforces the limits that span all connections.
 * `net/limited-socket.ts` enforces those of one connection. A connection carries either the sync protocol
 * (`sync/relay.ts`) or the Yjs protocol (`yjs/rooms.ts`).
 */
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { setImmediate as nextTurn } from "node:timers/promises";
import { type WebSocket, WebSocketServer } from "ws";
import type { Env } from "@skein/shared/env.ts";
import { decodeFrame } from "@skein/shared/protocol/codec.ts";
import { type Code, codes } from "@skein/shared/protocol/codes.ts";
import { layouts } from "@skein/shared/protocol/frames.ts";
import { limits as protocolLimits } from "@skein/shared/protocol/limits.ts";
import type { Connection, Ending, Wire } from "@skein/shared/sync/connection.ts";
import { HeartbeatSender, type HeartbeatTarget } from "../net/beats.ts";
import type { RelayLimits } from "../limits/limits.ts";
import {
  LimitedSocket,
  type SocketRates,
  socketRates,
  type ProtocolHandler,
} from "../net/limited-socket.ts";
import type { Log } from "../base/log.ts";
import type { Meter, UpgradeRefusal } from "../base/meter.ts";
import { STATUS_CODES } from "../net/node-http.ts";
import { originRefusal } from "../net/cross-origin.ts";
import type { Origins } from "../net/origins.ts";
import { Outgoing, paces } from "../net/outgoing.ts";
import { proxyWarnings, type WarnOfProxy } from "../net/proxy-warnings.ts";
import type { NewRate, Rate } from "../limits/rate.ts";
import type { Visitor, VisitorOf } from "../net/visitor.ts";
import type { YjsRooms } from "../yjs/rooms.ts";

export interface SocketsOptions {
  readonly env: Env;
  readonly limits: RelayLimits;
  readonly newRate: NewRate;
  readonly visitorOf: VisitorOf;
  readonly origins: Origins;
  readonly sessionsMax: number;
  readonly meter: Meter;
  readonly log: Log;
  readonly isDraining: () => boolean;
  /** Starts the sync protocol on a connection: `relay.connect`. */
  readonly connect: (wire: Wire, origin: string) => Connection;
  /** Undefined if Yjs rooms are off. */
  readonly yjs: YjsRooms | undefined;
  readonly onBug: (error: unknown) => void;
}

/** The HTTP response to a refused upgrade. `words` is its body. */
interface Refusal {
  readonly reason: UpgradeRefusal;
  readonly status: number;
  readonly words: string;
  readonly retryAfterMs?: number;
}

/** An accepted upgrade. */
interface AcceptedUpgrade {
  readonly server: WebSocketServer;
  readonly outBytesMax: number;
  /** Creates the protocol handler for the new connection. */
  readonly speak: (line: LimitedSocket, id: string) => ProtocolHandler;
}

export class Sockets {
  readonly #options: SocketsOptions;
  readonly #server: WebSocketServer;
  readonly #yjsServer: WebSocketServer;
  readonly #outgoing = new Outgoing();
  readonly #heartbeats = new HeartbeatSender();
  readonly #rates: SocketRates;
  readonly #open = new Set<LimitedSocket>();
  /** Each connection's id in the log. */
  readonly #ids = new Map<Connection, string>();
  /** Pending handshakes count toward the limit, or many could pass the check at once. */
  #opening = 0;
  readonly #countByAddress = new Map<string, number>();
  readonly #upgrades: Rate;
  readonly #messages: Rate;
  readonly #bytes: Rate;
  readonly #ticking: NodeJS.Timeout;
  readonly #warn: WarnOfProxy;
  #round = 0;

  constructor(options: SocketsOptions) {
    this.#options = options;
    const { limits, newRate } = options;
    const settings = {
      noServer: true,
      clientTracking: false,
      perMessageDeflate: false,
      maxPayload: protocolLimits.frameBytesMax,
      maxFragments: limits.fragmentsMax,
      closeTimeout: limits.closeMs,
    };
    this.#warn = proxyWarnings(options.log, () => options.env.clock.now());
    this.#rates = socketRates(limits);
    this.#server = new WebSocketServer(settings);
    this.#yjsServer = new WebSocketServer({
      ...settings,
      maxPayload: limits.yjsMessageBytesMax,
      // The same number of fragments per byte. Chromium sends at most 128 KiB in each.
      maxFragments:
        limits.fragmentsMax * Math.ceil(limits.yjsMessageBytesMax / settings.maxPayload),
    });
    this.#upgrades = newRate("upgrades", limits.upgradesPerMinute);
    this.#messages = newRate("messages", limits.addressMessagesPerMinute);
    this.#bytes = newRate("bytes", limits.addressBytesPerMinute);
    this.#ticking = setInterval(() => this.#tick(), limits.tickMs);
    this.#ticking.unref();
  }

  get size(): number {
    return this.#open.size;
  }

  /** The number of connections that are not closing. */
  get stayingCount(): number {
    let count = 0;
    for (const line of this.#open) if (!line.ended) count++;
    return count;
  }

  /** The number of connections that are paused by rate limits. */
  get pausedCount(): number {
    let count = 0;
    for (const line of this.#open) if (line.isPaused) count++;
    return count;
  }

  /** The total of outgoing bytes that clients have not read yet. */
  get waitingBytes(): number {
    let bytes = 0;
    for (const line of this.#open) bytes += line.waitingBytes;
    return bytes;
  }

  /** For the server's `upgrade` event. */
  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    // Until `ws` takes over, a reset here would end the process.
    const ignore = (): void => {
      socket.destroy();
    };
    socket.on("error", ignore);
    const visitor = this.#options.visitorOf(request);
    const admitted = hasLeft(socket).then((isGone) =>
      isGone ? undefined : this.#admit(request, visitor),
    );
    admitted.then(
      (verdict) => {
        if (verdict === undefined) {
          socket.destroy();
          return undefined;
        }
        if ("reason" in verdict) {
          const { reason } = verdict;
          this.#options.meter.upgradesRefused.add(reason);
          this.#options.log.info({ connection: visitor.id, reason }, "refused");
          return refuse(socket, visitor, verdict);
        }
        if (socket.destroyed) return undefined;
        socket.off("error", ignore);
        this.#opening++;
        // Calls back at once, or not at all after refusing a malformed handshake itself.
        verdict.server.handleUpgrade(request, socket, head, (ws) => {
          this.#opened(ws, socket, verdict, visitor);
        });
        this.#opening--;
        return undefined;
      },
      (error: unknown) => {
        this.#options.onBug(error);
        socket.destroy();
      },
    );
  }

  /** Records the end of a connection, whichever side ended it. */
  ended(connection: Connection, end: Ending): void {
    // The close reason may be the client's own text, so it is not logged.
    this.#options.meter.ended.add(end.by, `${end.code}`);
    const { by, code } = end;
    this.#options.log.info({ connection: this.#ids.get(connection), by, code }, "ended");
    this.#ids.delete(connection);
  }

  /** Disconnects `count` clients, oldest first, and tells each when to reconnect (0 is now). */
  sendAway(count: number, retryAfterMs: () => number): void {
    let disconnected = 0;
    for (const line of this.#open) {
      if (disconnected >= count) return;
      if (line.restart(retryAfterMs())) disconnected++;
    }
  }

  /** Terminates all remaining connections. */
  close(): void {
    clearInterval(this.#ticking);
    for (const line of this.#open) line.cut();
    this.#server.close();
    this.#yjsServer.close();
  }

  async #admit(request: IncomingMessage, visitor: Visitor): Promise<AcceptedUpgrade | Refusal> {
    const { limits, env, isDraining, yjs } = this.#options;
    const { address } = visitor;
    const retryAfterMs = await this.#upgrades.take(address, 1);
    if (retryAfterMs > 0) {
      const words = "Too many connections from this address.";
      return { reason: "too_often", status: 429, words, retryAfterMs };
    }
    const { url = "" } = request;
    const [path] = url.split("?", 1);
    const isHocuspocus = path === "/yjs";
    const isYjs = yjs !== undefined && (isHocuspocus || url.startsWith("/yjs/"));
    if (!isYjs && path !== "/sync") {
      return {
        reason: "wrong_path",
        status: 404,
        words: "There is no WebSocket endpoint at this path.",
      };
    }
    // Yjs rooms accept any origin. They need a token, which browsers never send automatically.
    const sync = isYjs ? undefined : this.#admitToSync(request, visitor);
    if (sync !== undefined && "reason" in sync) return sync;
    const laterMs = limits.fullRetryMs * (1 + env.random.fraction());
    if (isDraining()) {
      const words = "The relay is restarting.";
      return { reason: "draining", status: 503, words, retryAfterMs: laterMs };
    }
    if (this.#open.size + this.#opening >= this.#options.sessionsMax) {
      const words = "The relay is full.";
      return { reason: "full", status: 503, words, retryAfterMs: laterMs };
    }
    if ((this.#countByAddress.get(address) ?? 0) >= limits.connectionsPerAddressMax) {
      const words = "Too many connections from this address.";
      return { reason: "too_many", status: 429, words, retryAfterMs: laterMs };
    }
    if (sync !== undefined) return sync;
    this.#opening++;
    const speak = await yjs?.admit(url).finally(() => this.#opening--);
    if (typeof speak === "function") {
      // A Hocuspocus socket is sent many documents at once.
      const outBytesMax = isHocuspocus ? limits.outBytesMax : limits.yjsOutBytesMax;
      return { server: this.#yjsServer, outBytesMax, speak };
    }
    const reason = speak ?? "no_store";
    const words = {
      no_store: "The store is unavailable. Try again.",
      yjs_full: "Too many Yjs rooms are open on this relay. Try again.",
    }[reason];
    return { reason, status: 503, words, retryAfterMs: laterMs };
  }

  #admitToSync(request: IncomingMessage, visitor: Visitor): AcceptedUpgrade | Refusal {
    const { origins, env, limits, meter, connect } = this.#options;
    const now = env.clock.now();
    const origin = origins.reachedAt(visitor, now);
    if (origin === undefined) {
      const words = "This relay is not configured for this address. See SKEIN_ORIGIN.";
      this.#warn("host");
      return { reason: "foreign_host", status: 403, words };
    }
    if (!origins.admits(request.headers.origin, now)) {
      this.#warn("origin");
      return { reason: "foreign_origin", status: 403, words: originRefusal };
    }
    const isFromProgram = request.headers.origin === undefined;
    const speak = (line: LimitedSocket, id: string): ProtocolHandler => {
      const talk = (wire: Wire) => connect(wire, origin);
      const handler = new SyncHandler(line, meter, this.#heartbeats, isFromProgram, talk);
      this.#ids.set(handler.connection, id);
      return handler;
    };
    return { server: this.#server, outBytesMax: limits.outBytesMax, speak };
  }

  #opened(
    ws: WebSocket,
    socket: Duplex,
    { speak, outBytesMax }: AcceptedUpgrade,
    { id, address }: Visitor,
  ): void {
    this.#countByAddress.set(address, (this.#countByAddress.get(address) ?? 0) + 1);
    const { env, limits, meter, log, onBug } = this.#options;
    const line = new LimitedSocket({
      id,
      ws,
      socket,
      outgoing: this.#outgoing,
      rates: this.#rates,
      outBytesMax,
      env,
      limits,
      meter,
      log,
      onBug,
      charge: (messages, bytes) => this.#charge(address, messages, bytes),
      onClosed: () => {
        this.#open.delete(line);
        const left = (this.#countByAddress.get(address) ?? 1) - 1;
        if (left === 0) this.#countByAddress.delete(address);
        else this.#countByAddress.set(address, left);
      },
    });
    this.#open.add(line);
    line.open(speak(line, id));
  }

  /** Charges traffic to an address. Returns the ms until it may send again, or 0. */
  async #charge(address: string, messages: number, bytes: number): Promise<number> {
    const waits = await Promise.all([
      this.#messages.take(address, messages),
      this.#bytes.take(address, bytes),
    ]);
    return Math.max(...waits);
  }

  #tick(): void {
    const now = this.#options.env.clock.now();
    // There may be ten thousand idle connections, so each tick checks only a fraction.
    this.#round++;
    let index = 0;
    for (const line of this.#open) {
      const isTurn = (this.#round + index++) % quietTicks === 0;
      if (isTurn || line.isBusy) line.tick(now);
    }
    const { outTotalBytesMax } = this.#options.limits;
    let total = this.waitingBytes;
    if (total <= outTotalBytesMax) return;
    const slowest = [...this.#open].sort((a, b) => b.waitingBytes - a.waitingBytes);
    for (const line of slowest) {
      if (total <= outTotalBytesMax) return;
      total -= line.waitingBytes;
      line.tooSlow();
    }
  }
}

/**
 * An idle connection's deadlines are seconds long, so it is checked only once in this many ticks.
 */
const quietTicks = 8;

/** Adapts a WebSocket connection to the sync protocol's `Wire`. */
class SyncHandler implements ProtocolHandler, Wire, HeartbeatTarget {
  readonly connection: Connection;
  readonly isFromProgram: boolean;
  readonly #line: LimitedSocket;
  readonly #meter: Meter;
  readonly #heartbeats: HeartbeatSender;

  constructor(
    line: LimitedSocket,
    meter: Meter,
    heartbeats: HeartbeatSender,
    isFromProgram: boolean,
    connect: (wire: Wire) => Connection,
  ) {
    this.#line = line;
    this.#meter = meter;
    this.#heartbeats = heartbeats;
    this.isFromProgram = isFromProgram;
    this.connection = connect(this);
  }

  // Wire

  send(frame: Uint8Array): void {
    const type = frame[0] ?? 0;
    if (type === layouts.ephemeral.number) return this.#line.send(frame, paces.lossy);
    if (isOfEntries(type)) this.#extendHeartbeats();
    else if (mayRefuse.has(type)) this.#countRefusal(frame);
    this.#line.send(frame, isNews(type) ? paces.news : paces.answer);
  }

  close(code: Code): void {
    this.#line.close(code);
  }

  // `HeartbeatTarget`

  get spokenAtMs(): number {
    return this.#line.spokenAtMs;
  }

  // `ProtocolHandler`

  get ended(): boolean {
    return this.connection.ended;
  }

  onMessage(bytes: Uint8Array, isBinary: boolean): void {
    if (isOfEntries(bytes[0])) this.#extendHeartbeats();
    if (isBinary) this.connection.receive(bytes);
    else this.connection.end(codes.malformed, "a text message; frames are binary");
  }

  onTooFast(waitMs: number, words: string): void {
    this.connection.end(codes.tooFast, words, waitMs);
  }

  /** The client may reconnect and resume. */
  onTooSlow(): void {
    this.connection.end(codes.slowReader, "too much waits to be read");
  }

  onRestart(retryAfterMs: number): void {
    this.connection.end(codes.restart, "the relay restarts", retryAfterMs);
  }

  onTick(): void {
    this.connection.tick();
  }

  onClosed(code: number): void {
    this.connection.wireClosed(code, "");
  }

  #extendHeartbeats(): void {
    if (this.connection.sendsHeartbeats) this.#heartbeats.stir(this);
  }

  #countRefusal(bytes: Uint8Array): void {
    const frame = decodeFrame(bytes);
    if (!("code" in frame) || frame.code === 0) return;
    this.#meter.refused.add(frame.type, `${frame.code}`);
  }
}

const isOfEntries = (type: number | undefined): boolean =>
  type === layouts.entry.number || type === layouts.entries.number;

/** Frame types that are sent in bulk while people write, and may be batched. */
const isNews = (type: number): boolean =>
  isOfEntries(type) ||
  type === layouts.alias.number ||
  type === layouts.stored.number ||
  type === layouts.register.number;

/** Frame types that can carry a refusal code. They are counted here so that none is missed. */
const mayRefuse: ReadonlySet<number> = new Set(
  [layouts.leave, layouts.done, layouts.kept].map(({ number }) => number),
);

/**
 * Whether the client has already disconnected. Clients that gave up while this relay was stalled
 * must not count against their address's rate limit. Their close is read one or two event loop
 * turns after their request.
 */
async function hasLeft(socket: Duplex): Promise<boolean> {
  await nextTurn();
  await nextTurn();
  return !socket.readable;
}

function refuse(socket: Duplex, { id }: Visitor, { status, words, retryAfterMs }: Refusal): void {
  const body = `${words}\n`;
  const lines = [
    `HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ""}`,
    "Connection: close",
    `X-Request-Id: ${id}`,
    "Content-Type: text/plain; charset=utf-8",
    `Content-Length: ${Buffer.byteLength(body)}`,
    ...(retryAfterMs === undefined ? [] : [`Retry-After: ${Math.ceil(retryAfterMs / 1_000)}`]),
    "",
    body,
  ];
  socket.once("finish", () => socket.destroy());
  socket.end(lines.join("\r\n"));
}
