/**
 * Addresses of relays. A relay is named by its origin with the scheme `http` or `https`, as access
 * proofs name it (docs/protocol.md section 7); sockets and invites hang below it.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";

declare const brand: unique symbol;
/** `http://host[:port]` or `https://host[:port]`, as the WHATWG URL origin writes it. */
export type RelayOrigin = string & { readonly [brand]: "RelayOrigin" };

/** From any address below a relay, whatever its path; undefined if it is no such address. */
export function relayOrigin(address: string): RelayOrigin | undefined {
  let url: URL;
  try {
    url = new URL(address);
  } catch {
    return undefined;
  }
  const scheme = schemes.get(url.protocol);
  if (scheme === undefined || url.host === "") return undefined;
  // The ports that the two schemes of a pair leave out are the same.
  return `${scheme}//${url.host}` as RelayOrigin;
}

const schemes = new Map([
  ["http:", "http:"],
  ["https:", "https:"],
  ["ws:", "http:"],
  ["wss:", "https:"],
]);

/**
 * With a hint for load balancers, by which devices that share spaces meet at one relay of a fleet: two
 * bytes of the least tag among `shared` (min-wise hashing: the more two devices share, the likelier
 * that is the same one). Whoever reads a balancer's log learns one group of 65,536.
 */
export function socketAddress(origin: RelayOrigin, shared: readonly SpaceTag[]): string {
  const least = shared.toSorted()[0];
  const hint = least === undefined ? "" : `?near=${least.slice(0, 4)}`;
  return `ws${origin.slice(4)}/sync${hint}`;
}

/**
 * Of a connection beside one whose relay has fallen silent: a balancer that leads it to that relay again
 * should soon try another. Where spaces are shared is not said, for that would lead there for certain.
 */
export const besideAddress = (origin: RelayOrigin): string => `ws${origin.slice(4)}/sync?beside`;

/** Below it are rooms for any Yjs editor; asked over HTTP, it says whether there are any. */
export const roomServer = (origin: RelayOrigin): string => `ws${origin.slice(4)}/yjs`;
export const roomOfferAddress = (origin: RelayOrigin): string => `${origin}/yjs`;

export const inviteAddress = (origin: RelayOrigin, codeHash: string): string =>
  `${origin}/invites/${codeHash}`;

/** Which servers help devices of different networks to find a direct way. */
export const stunAddress = (origin: RelayOrigin): string => `${origin}/stun`;

export const spacesAddress = (origin: RelayOrigin): string => `${origin}/spaces`;

/** As people say it: without the scheme. */
export const relayName = (origin: RelayOrigin): string => origin.replace(/^https?:\/\//, "");
