/**
 * Identifies the client of a request: its address for rate limits, the host it asked for, and a
 * request id for the log. `X-Forwarded-*` headers are honoured only from trusted proxies.
 */
import { randomUUID } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { BlockList, isIP } from "node:net";
import { TLSSocket } from "node:tls";
import { addressKey } from "../base/address.ts";
import type { Log } from "../base/log.ts";

export interface Visitor {
  /** The request id, from a trusted proxy or generated here. */
  readonly id: string;
  /** A key for limits; never logged. */
  readonly address: string;
  /** As in a `Host` header. */
  readonly host: string | undefined;
  /** Whether the client used TLS, even if a proxy terminated it. */
  readonly encrypted: boolean;
}

export type VisitorOf = (request: IncomingMessage) => Visitor;

export interface VisitorsOptions {
  /** Addresses of trusted proxies. */
  readonly proxies: BlockList | undefined;
  readonly log: Log;
}

/** The returned function caches its result per request. */
export function visitors({ proxies = new BlockList(), log }: VisitorsOptions): VisitorOf {
  const known = new WeakMap<IncomingMessage, Visitor>();
  let warned = false;
  const find = (request: IncomingMessage): Visitor => {
    const { headers, socket } = request;
    const encrypted = socket instanceof TLSSocket;
    if (isIn(proxies, socket.remoteAddress)) return throughProxy(request, proxies, encrypted);
    if (!warned && headers["x-forwarded-for"] !== undefined) {
      warned = true;
      log.warn(
        "X-Forwarded-For was ignored because it came from an address that is not in SKEIN_PROXIES: " +
          "if that is your proxy, add it, or all its clients will share one rate limit",
      );
    }
    const address = addressKey(socket.remoteAddress);
    return { id: newId(), address, host: headers.host, encrypted };
  };
  return (request) => {
    const visitor = known.get(request) ?? find(request);
    known.set(request, visitor);
    return visitor;
  };
}

function throughProxy(
  { headers, socket }: IncomingMessage,
  proxies: BlockList,
  encrypted: boolean,
): Visitor {
  const id = first(headers["x-request-id"]);
  const scheme = first(headers["x-forwarded-proto"]);
  return {
    id: id !== undefined && /^[\w-]{8,64}$/.test(id) ? id : newId(),
    address: addressKey(clientOf(headers["x-forwarded-for"], proxies) ?? socket.remoteAddress),
    host: first(headers["x-forwarded-host"]) ?? headers.host,
    encrypted: scheme === undefined ? encrypted : /^(https|wss)$/i.test(scheme),
  };
}

/**
 * Each proxy appends its peer's address, so the client is the last entry that is not a trusted
 * proxy. Earlier entries can be forged.
 */
function clientOf(header: string | string[] | undefined, proxies: BlockList): string | undefined {
  const hops = [header ?? []].flat().join(",").split(",").map(bareAddress);
  let nearest: string | undefined;
  for (const hop of hops.toReversed()) {
    if (hop === undefined) return nearest;
    nearest = hop;
    if (!isIn(proxies, hop)) return hop;
  }
  return nearest;
}

/** Some proxies write ports and brackets: `192.0.2.1:4711`, `[2001:db8::1]:4711`. */
function bareAddress(hop: string): string | undefined {
  const text = hop.trim();
  const bare = /^\[(.+)\](:\d+)?$/.exec(text)?.[1] ?? /^([\d.]+):\d+$/.exec(text)?.[1] ?? text;
  return isIP(bare) === 0 ? undefined : bare;
}

export function isIn(list: BlockList, address: string | undefined): boolean {
  if (address === undefined) return false;
  const version = isIP(address);
  return version !== 0 && list.check(address, version === 4 ? "ipv4" : "ipv6");
}

function first(header: string | string[] | undefined): string | undefined {
  const text = [header ?? []].flat()[0]?.split(",")[0]?.trim();
  return text === "" ? undefined : text;
}

/** Flattens the string. Node joins a UUID from twenty parts, which would all stay in memory. */
const newId = (): string => Buffer.from(randomUUID()).toString();
