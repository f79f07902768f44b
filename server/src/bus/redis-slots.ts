/** How a Redis Cluster assigns keys and sharded channels to its primaries. */

export const slotCount = 16_384;

/** One row of CLUSTER SLOTS. Both ends are inclusive. */
export interface SlotRange {
  readonly from: number;
  readonly to: number;
  /** The host is empty or null when it is the one that was asked. */
  readonly master: { readonly host: string | null; readonly port: number };
}

/** The CRC-16/XMODEM of the name, or of its hash tag. The client library does not export its own. */
export function slotOf(name: string): number {
  const hashed = /^[^{]*\{([^}]+)\}/.exec(name)?.[1] ?? name;
  let crc = 0;
  for (const byte of Buffer.from(hashed)) {
    crc ^= byte << 8;
    for (let bit = 0; bit < 8; bit++) crc = (crc << 1) ^ (crc & 0x8000 ? 0x1_1021 : 0);
  }
  return crc % slotCount;
}

/** The `host:port` of a range's primary, as reported by the node at `askedHost`. */
export function primaryOf({ master: { host, port } }: SlotRange, askedHost: string): string {
  if (host === "?") throw new Error("a primary has no cluster-announce-hostname");
  return `${host?.includes(":") ? `[${host}]` : host || askedHost}:${port}`;
}
