/**
 * What spaces take up, for their quotas. The database keeps no counters, which every writer of a space
 * would have to wait for: it adds up what is there when somebody asks. A relay trusts a sum for some
 * seconds and adds what it writes itself, so that a quota may be passed by what others write meanwhile,
 * and nothing is refused before it was added up again.
 */
import type { Clock } from "@skein/shared/env.ts";
import { bytesOfId, type SpaceTag } from "@skein/shared/id/id.ts";
import { uuids } from "./postgres-values.ts";
import { type Database, type Session, statement } from "./postgres-database.ts";
import {
  blobCost,
  addressedDivisor,
  entryCost,
  mayGrow,
  noBounds,
  registerCost,
  type SpaceBounds,
  type Usage,
} from "./store.ts";
import { addressedPrefix } from "@skein/shared/log/addressed.ts";

const trustedMs = 10_000;
/** Spaces that are added up with one statement. */
const renewedMax = 256;
/** Spaces that are remembered: far more than are written to in that time. */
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

/** Without blobs, which have a room of their own. */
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
 * What the spaces of one transaction may still take up. `expect` everything that may be added, `read`,
 * then let it `grow`; when the transaction is over, `remember` what came of it, or `forget`.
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

  /** By what is known. */
  hasRoomForAll(space: SpaceTag): boolean {
    if (this.#bounds === noBounds) return true;
    const { usage, bytes = 0, registerBytes = 0 } = this.#bySpace.get(space) ?? {};
    return usage !== undefined && mayGrow(this.#bounds, usage, bytes, registerBytes);
  }

  /** Adds up what is not known, or where not all that is expected would fit by what is known. */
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

  /** False, and nothing counted, if the space would grow beyond its bounds. */
  grow(space: SpaceTag, by: Written): boolean {
    const quota = this.#bySpace.get(space);
    if (quota === undefined) throw new Error("a space grows of which nobody expected it");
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
  /** When the transaction began. */
  usage: Written | undefined;
  isRead: boolean;
  /** What is expected at most. */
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
  /** Asked for, and older than is trusted. */
  readonly #old = new Set<SpaceTag>();
  #isLooking = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get(space: SpaceTag): Written | undefined {
    const known = this.#bySpace.get(space);
    if (known !== undefined && known.untilMs < this.#clock.now()) this.#old.add(space);
    return known?.usage;
  }

  /** Adds up anew what is old, beside everything else: nobody who writes waits for it. */
  async renew(database: Database): Promise<void> {
    if (this.#isLooking || this.#old.size === 0) return;
    this.#isLooking = true;
    const spaces = [...this.#old].slice(0, renewedMax);
    try {
      const usages = await usagesOf(database, spaces.map(bytesOfId));
      for (const [index, space] of spaces.entries()) {
        const usage = usages[index];
        this.#old.delete(space);
        if (usage !== undefined) this.set(space, usage);
      }
    } catch {
      // Whatever it is, those who write hear it too; the next of them has it done again.
    } finally {
      this.#isLooking = false;
    }
  }

  /** Just added up. */
  set(space: SpaceTag, usage: Written): void {
    this.#bySpace.delete(space);
    this.#bySpace.set(space, { usage, untilMs: this.#clock.now() + trustedMs });
    for (const oldest of this.#bySpace.keys()) {
      if (this.#bySpace.size <= spacesMax) return;
      this.#bySpace.delete(oldest);
    }
  }

  /** What this relay has written since. */
  grow(space: SpaceTag, by: Written): void {
    const known = this.#bySpace.get(space);
    if (known === undefined) return;
    this.#bySpace.set(space, { usage: sum(known.usage, by), untilMs: known.untilMs });
  }

  /** Something was dropped, or nobody knows. */
  forget(space: SpaceTag): void {
    this.#bySpace.delete(space);
  }
}
