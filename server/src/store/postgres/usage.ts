/**
 * Tracks storage usage for quotas in PostgreSQL. Usage is summed on demand, because all writers of
 * a space would contend for a counter. A relay caches a sum for some seconds and adds its own
 * writes, so other relays' writes can overshoot a quota. A write is refused only after a fresh sum.
 */
import type { Clock } from "@skein/shared/env.ts";
import { bytesOfId, type SpaceTag } from "@skein/shared/id/id.ts";
import { uuids } from "./values.ts";
import { type Database, type Session, statement } from "./database.ts";
import {
  blobCost,
  addressedDivisor,
  entryCost,
  mayGrow,
  noBounds,
  registerCost,
  type SpaceBounds,
  type Usage,
} from "../store.ts";
import { addressedPrefix } from "@skein/shared/log/addressed.ts";

const trustedMs = 10_000;
/** The most spaces summed in one statement. */
const renewedMax = 256;
/** The cache size, far above the number of spaces written within `trustedMs`. */
const spacesMax = 16_384;

type UsageRow = readonly [
  entries: number,
  bodyBytes: number,
  registerTotal: number,
  registerBytes: number,
];

export const isAddressedSql = `(name BETWEEN '${addressedPrefix.padEnd(32, "0")}' AND '${addressedPrefix.padEnd(32, "f")}')`;
const cost = `octet_length(bytes) + ${registerCost(0)}`;

const addUp = statement<UsageRow>(`
  SELECT logs.entries, logs.bytes, registers.bytes, registers.capped
  FROM unnest($1::uuid[]) WITH ORDINALITY AS wanted (space, n),
  LATERAL (
    SELECT coalesce(sum(last - first + 1), 0)::bigint AS entries,
      coalesce(sum(body_bytes), 0)::bigint AS bytes
    FROM logs WHERE space = wanted.space
  ) AS logs,
  LATERAL (
    SELECT coalesce(sum(${cost}), 0)::bigint AS bytes,
      coalesce(sum((${cost}) / CASE WHEN ${isAddressedSql} THEN ${addressedDivisor} ELSE 1 END), 0)::bigint
        AS capped
    FROM registers WHERE space = wanted.space
  ) AS registers
  ORDER BY n`);

const addUpBlobs = statement<readonly [count: number, bytes: number]>(`
  SELECT count(*), coalesce(sum(size), 0)::bigint FROM blobs WHERE space = $1::uuid`);

/** Usage without blobs, which have a separate quota. */
export type Written = Omit<Usage, "blobBytes">;

/** In the order of `spaces`. */
async function usagesOf(
  session: Session | Database,
  spaces: readonly Uint8Array[],
): Promise<Written[]> {
  const rows = await session.query(addUp, uuids(spaces));
  return rows.map(([entries, bodyBytes, registerTotal, registerBytes]) => ({
    entries,
    registerBytes,
    bytes: entryCost(entries, bodyBytes) + registerTotal,
  }));
}

export async function readUsage(database: Database, space: SpaceTag): Promise<Usage> {
  const [written = none] = await usagesOf(database, [bytesOfId(space)]);
  return { ...written, blobBytes: await blobBytesOf(database, space) };
}

export async function blobBytesOf(session: Session | Database, space: SpaceTag): Promise<number> {
  const [[count, bytes] = [0, 0]] = await session.query(addUpBlobs, bytesOfId(space));
  return bytes + count * blobCost(0);
}

/**
 * Checks the quotas of one transaction's spaces. Call `expect` for each possible write, then
 * `read`, then `grow`. Afterwards call `remember` on success or `forget` on failure.
 */
export class Quotas {
  readonly #bounds: SpaceBounds;
  readonly #known: KnownUsages;
  readonly #bySpace = new Map<SpaceTag, SpaceQuota>();

  constructor(bounds: SpaceBounds, known: KnownUsages) {
    this.#bounds = bounds;
    this.#known = known;
  }

  expect(space: SpaceTag, bytes: number, registerBytes: number): void {
    const quota = this.#bySpace.get(space);
    if (quota === undefined) {
      const usage = this.#known.get(space);
      this.#bySpace.set(space, { usage, isRead: false, bytes, registerBytes, grown: none });
    } else {
      quota.bytes += bytes;
      quota.registerBytes += registerBytes;
    }
  }

  /** Whether all expected writes fit, according to the cached usage. */
  hasRoomForAll(space: SpaceTag): boolean {
    if (this.#bounds === noBounds) return true;
    const { usage, bytes = 0, registerBytes = 0 } = this.#bySpace.get(space) ?? {};
    return usage !== undefined && mayGrow(this.#bounds, usage, bytes, registerBytes);
  }

  /** Sums the usage of spaces that are not cached, or whose expected writes do not seem to fit. */
  async read(session: Session): Promise<void> {
    if (this.#bounds === noBounds) return;
    const asked = [...this.#bySpace].filter(
      ([, { usage, bytes, registerBytes }]) =>
        usage === undefined || !mayGrow(this.#bounds, usage, bytes, registerBytes),
    );
    if (asked.length === 0) return;
    const usages = await usagesOf(
      session,
      asked.map(([space]) => bytesOfId(space)),
    );
    for (const [index, [, quota]] of asked.entries()) {
      quota.usage = usages[index];
      quota.isRead = true;
    }
  }

  /** Counts a write. Returns false and counts nothing if it would exceed the quota. */
  grow(space: SpaceTag, by: Written): boolean {
    const quota = this.#bySpace.get(space);
    if (quota === undefined) throw new Error("grow was called for a space without expect");
    const { usage = none, grown } = quota;
    if (!mayGrow(this.#bounds, sum(usage, grown), by.bytes, by.registerBytes)) return false;
    quota.grown = sum(grown, by);
    return true;
  }

  remember(): void {
    for (const [space, { usage, isRead, grown }] of this.#bySpace) {
      if (isRead && usage !== undefined) this.#known.set(space, usage);
      this.#known.grow(space, grown);
    }
  }

  forget(): void {
    for (const space of this.#bySpace.keys()) this.#known.forget(space);
  }
}

interface SpaceQuota {
  /** The usage when the transaction began. */
  usage: Written | undefined;
  isRead: boolean;
  /** The maximum expected growth. */
  bytes: number;
  registerBytes: number;
  grown: Written;
}

const none: Written = { bytes: 0, entries: 0, registerBytes: 0 };

const sum = (one: Written, other: Written): Written => ({
  bytes: one.bytes + other.bytes,
  entries: one.entries + other.entries,
  registerBytes: one.registerBytes + other.registerBytes,
});

export class KnownUsages {
  readonly #clock: Clock;
  /** The oldest first. */
  readonly #bySpace = new Map<SpaceTag, { readonly usage: Written; readonly untilMs: number }>();
  /** Spaces whose cached usage was read after it went stale. */
  readonly #stale = new Set<SpaceTag>();
  #isRenewing = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get(space: SpaceTag): Written | undefined {
    const known = this.#bySpace.get(space);
    if (known !== undefined && known.untilMs < this.#clock.now()) this.#stale.add(space);
    return known?.usage;
  }

  /** Refreshes stale sums in the background. Writers do not wait for it. */
  async renew(database: Database): Promise<void> {
    if (this.#isRenewing || this.#stale.size === 0) return;
    this.#isRenewing = true;
    const spaces = [...this.#stale].slice(0, renewedMax);
    try {
      const usages = await usagesOf(database, spaces.map(bytesOfId));
      for (const [index, space] of spaces.entries()) {
        const usage = usages[index];
        this.#stale.delete(space);
        if (usage !== undefined) this.set(space, usage);
      }
    } catch {
      // Writers will report the same failure, and the next write triggers another refresh.
    } finally {
      this.#isRenewing = false;
    }
  }

  /** Caches a fresh sum. */
  set(space: SpaceTag, usage: Written): void {
    this.#bySpace.delete(space);
    this.#bySpace.set(space, { usage, untilMs: this.#clock.now() + trustedMs });
    for (const oldest of this.#bySpace.keys()) {
      if (this.#bySpace.size <= spacesMax) return;
      this.#bySpace.delete(oldest);
    }
  }

  /** Adds this relay's own writes to the cached sum. */
  grow(space: SpaceTag, by: Written): void {
    const known = this.#bySpace.get(space);
    if (known === undefined) return;
    this.#bySpace.set(space, { usage: sum(known.usage, by), untilMs: known.untilMs });
  }

  /** Invalidates the sum after a deletion, or after a write with an unknown outcome. */
  forget(space: SpaceTag): void {
    this.#bySpace.delete(space);
  }
}
