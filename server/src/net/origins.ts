/**
 * Determines the relay's own origins, against which `Origin` and `Host` headers are checked. Pages
 * from other origins are refused unless the operator lists them. Access proofs are valid only for
 * the relay's own origins, so they cannot be replayed at another relay (docs/protocol/access.md).
 */
import { hostname, networkInterfaces } from "node:os";
import { isLoopback } from "../base/address.ts";
import type { Visitor } from "./visitor.ts";

export interface OriginsOptions {
  /** The configured origins. Undefined means the machine's own addresses. */
  readonly listed: readonly string[] | undefined;
  /** Other sites whose pages may use the relay. They never count as its own address. */
  readonly apps?: readonly string[] | undefined;
  /** The address that the relay listens on. */
  readonly host: string;
  readonly port: number;
  readonly encrypted: boolean;
}

/**
 * Interface addresses can change, but reading them costs half a millisecond, so they are cached.
 */
const rememberMs = 5_000;

export class Origins {
  readonly #options: OriginsOptions;
  #own: readonly string[] = [];
  #askedAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: OriginsOptions) {
    this.#options = options;
  }

  /** The origin that a request was sent to, or undefined if it is not one of the relay's. */
  reachedAt(visitor: Pick<Visitor, "host" | "encrypted">, nowMs: number): string | undefined {
    if (visitor.host === undefined) return undefined;
    const wanted = visitor.host.toLowerCase();
    const found = this.all(nowMs).filter((origin) => hostOf(origin) === wanted);
    // An untrusted proxy that terminates TLS hides the scheme, so fall back to the configured one.
    const scheme = visitor.encrypted ? "https:" : "http:";
    return found.find((origin) => origin.startsWith(scheme)) ?? found[0];
  }

  /** Whether pages of this origin may connect. A request without one is no page's, and may. */
  admits(origin: string | undefined, nowMs: number): boolean {
    const { apps = [] } = this.#options;
    return origin === undefined || apps.includes(origin) || this.all(nowMs).includes(origin);
  }

  all(nowMs: number): readonly string[] {
    const { listed } = this.#options;
    if (listed !== undefined) return listed;
    if (Math.abs(nowMs - this.#askedAtMs) > rememberMs) {
      this.#askedAtMs = nowMs;
      this.#own = ownOrigins(this.#options);
    }
    return this.#own;
  }

  /** The origin to print at startup. */
  shown(nowMs: number): string {
    const all = this.all(nowMs);
    const { host, encrypted, listed } = this.#options;
    // Without TLS the app works only on loopback, so show that address.
    const prefersOwnName = listed === undefined && isUnspecified(host) && encrypted;
    const outside = all.find((origin) => !isLoopback(hostnameOf(origin)));
    return (prefersOwnName ? outside : undefined) ?? all[0] ?? "";
  }
}

const loopbackNames = ["localhost", "127.0.0.1", "[::1]"];

const isUnspecified = (host: string): boolean => host === "0.0.0.0" || host === "::";

function ownOrigins({ host, port, encrypted }: OriginsOptions): string[] {
  const names = isUnspecified(host)
    ? [...loopbackNames, ...machineNames()]
    : isLoopback(host)
      ? [...loopbackNames, bracketed(host)]
      : [bracketed(host)];
  const origins = names.map((name) => originOf(name, port, encrypted));
  return [...new Set(origins.filter((origin) => origin !== undefined))];
}

function machineNames(): string[] {
  const addresses = Object.values(networkInterfaces())
    .flatMap((rows) => rows ?? [])
    // Link-local addresses need an interface name, which browsers do not send.
    .filter(({ address }) => !address.toLowerCase().startsWith("fe80:"))
    .map(({ address }) => bracketed(address));
  const name = hostname();
  return [...addresses, name, ...(name.includes(".") ? [] : [`${name}.local`])];
}

const bracketed = (host: string): string =>
  host.includes(":") && !host.startsWith("[") ? `[${host}]` : host;

function originOf(host: string, port: number, encrypted: boolean): string | undefined {
  return URL.parse(`${encrypted ? "https" : "http"}://${host}:${port}`)?.origin;
}

const hostOf = (origin: string): string | undefined => URL.parse(origin)?.host;
const hostnameOf = (origin: string): string => URL.parse(origin)?.hostname ?? "";
