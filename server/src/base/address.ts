/**
 * Classifies IP addresses. For rate limits, one IPv4 address counts as one client, and so does an
 * IPv6 /64, the smallest range that a household gets.
 */

/** A key for limits; never logged. */
export function addressKey(address: string | undefined): string {
  if (address === undefined) return "unknown";
  const bare = (address.split("%")[0] ?? address).toLowerCase();
  const mapped = /^::ffff:(\d+\.\d+\.\d+\.\d+)$/.exec(bare);
  if (mapped?.[1] !== undefined) return mapped[1];
  return bare.includes(":") ? `${firstGroups(bare, 4).join(":")}::/64` : bare;
}

/** The first groups of an IPv6 address, expanded: `2001:db8::1` → 2001, db8, 0, 0. */
function firstGroups(address: string, count: number): string[] {
  const [head = "", tail] = address.split("::");
  const before = head === "" ? [] : head.split(":");
  const after = tail === undefined || tail === "" ? [] : tail.split(":");
  const missing = tail === undefined ? 0 : 8 - before.length - after.length;
  const zeros = Array.from({ length: Math.max(0, missing) }, () => "0");
  return [...before, ...zeros, ...after].slice(0, count);
}

/** Whether the host is reachable only from this machine. */
export const isLoopback = (host: string): boolean =>
  ["localhost", "::1", "[::1]"].includes(host) || /^127(\.\d+){3}$/.test(host);
