/**
 * The general path for appending batches of entries to many logs in one transaction. It
 * handles new logs, duplicates, overlaps and conflicts (forks). It locks and reads the logs, checks
 * each batch in call order, and then writes the new entries together.
 */
import { bytesOfId, type ReplicaId, type SpaceTag } from "@skein/shared/id/id.ts";
import type { Appended } from "@skein/shared/log/store.ts";
import { hashAtEnd, hashIn, judgeBatch } from "../held-log.ts";
import { headIn, type HeadRow, type BatchRow } from "../packing.ts";
import type { GivenBatch } from "./continue.ts";
import { type Session, statement } from "./database.ts";
import { insertLogs, lockLogs, type NewLog } from "./log-rows.ts";
import type { Quotas } from "./usage.ts";
import { bigints, byteas, uuids } from "./values.ts";
import { entryCost } from "../store.ts";

interface PendingLog {
  readonly id: ReplicaId;
  readonly space: Uint8Array;
  readonly replica: Uint8Array;
  /** The log's head, including this transaction's appends. */
  log: HeadRow | undefined;
  isStored: boolean;
  readonly added: BatchRow[];
  /** The stored hashes that batches are compared with, by seq. */
  readonly hashes: Map<number, Uint8Array>;
}

const readHashes = statement<readonly [index: number, seq: number, hash: Uint8Array]>(`
  SELECT wanted.index, wanted.seq, substring(hashes FROM (1 + 32 * (seq - first))::int FOR 32)
  FROM unnest($1::uuid[], $2::uuid[], $3::bigint[], $4::bigint[])
    AS wanted (space, replica, seq, index),
  LATERAL (
    SELECT first, hashes FROM runs
    WHERE runs.space = wanted.space AND runs.replica = wanted.replica AND last >= seq
    ORDER BY last LIMIT 1
  ) AS run`);

const insertBatches = statement(`
  INSERT INTO runs (space, replica, first, last, body_bytes, items, hashes, signature)
  SELECT * FROM unnest($1::uuid[], $2::uuid[], $3::bigint[], $4::bigint[], $5::bigint[],
    $6::bytea[], $7::bytea[], $8::bytea[])`);

const updateLogs = statement(`
  UPDATE logs SET last = longer.last, hash = longer.hash, body_bytes = body_bytes + longer.bytes
  FROM unnest($1::uuid[], $2::uuid[], $3::bigint[], $4::bytea[], $5::bigint[])
    AS longer (space, replica, last, hash, bytes)
  WHERE logs.space = longer.space AND logs.replica = longer.replica`);

export class LogAppendBatch {
  readonly #quotas: Quotas;
  readonly #logs = new Map<string, PendingLog>();
  readonly #expected: { readonly hand: PendingLog; readonly batch: BatchRow }[] = [];

  constructor(quotas: Quotas) {
    this.#quotas = quotas;
  }

  /** Registers a batch. After `lock` and `readHashes`, call the returned function to append it. */
  expect({ space, replica, row }: GivenBatch): () => Appended | undefined {
    const pending = this.#pendingLog(space, replica, row);
    this.#expected.push({ hand: pending, batch: row });
    this.#quotas.expect(space, costOf(row), 0);
    return () => this.#append(space, pending, row);
  }

  async lock(session: Session): Promise<void> {
    if (this.#logs.size === 0) return;
    const sorted = this.#sorted();
    const spaces = sorted.map(({ space }) => space);
    const replicas = sorted.map(({ replica }) => replica);
    for (const [index, log] of (await lockLogs(session, spaces, replicas)).entries()) {
      const pending = sorted[index];
      if (pending === undefined || log === undefined) continue;
      pending.log = log;
      pending.isStored = true;
    }
  }

  /** Reads the hashes needed to check resent batches that end inside a stored log. These are rare. */
  async readHashes(session: Session): Promise<void> {
    const compared = this.#expected.filter(
      ({ hand: { log }, batch: { last } }) =>
        log !== undefined && last >= log.from && last < log.to,
    );
    if (compared.length === 0) return;
    const found = await session.query(
      readHashes,
      uuids(compared.map(({ hand: pending }) => pending.space)),
      uuids(compared.map(({ hand: pending }) => pending.replica)),
      bigints(compared.map(({ batch }) => batch.last)),
      bigints(compared.map((_, index) => index)),
    );
    for (const [index, seq, hash] of found) compared[index]?.hand.hashes.set(seq, hash);
  }

  /** Sends the new rows without waiting. Errors surface at the commit. */
  write(session: Session): void {
    const longer: ChangedLog[] = [];
    const begun: ChangedLog[] = [];
    for (const { space, log, isStored, added } of this.#sorted()) {
      if (log === undefined || added.length === 0) continue;
      let bodyBytes = 0;
      for (const batch of added) bodyBytes += batch.bodyBytes;
      (isStored ? longer : begun).push({ space, log, bodyBytes, added });
    }
    if (begun.length > 0) insertLogs(session, begun);
    if (longer.length > 0) {
      session.send(
        updateLogs,
        uuids(longer.map(({ space }) => space)),
        uuids(longer.map(({ log }) => log.replica)),
        bigints(longer.map(({ log }) => log.to)),
        byteas(longer.map(({ log }) => log.hash)),
        bigints(longer.map(({ bodyBytes }) => bodyBytes)),
      );
    }
    const batches = [...begun, ...longer].flatMap(({ space, added }) =>
      added.map((batch) => ({ space, batch })),
    );
    if (batches.length === 0) return;
    session.send(
      insertBatches,
      uuids(batches.map(({ space }) => space)),
      uuids(batches.map(({ batch }) => batch.replica)),
      bigints(batches.map(({ batch }) => batch.first)),
      bigints(batches.map(({ batch }) => batch.last)),
      bigints(batches.map(({ batch }) => batch.bodyBytes)),
      byteas(batches.map(({ batch }) => batch.items)),
      byteas(batches.map(({ batch }) => batch.hashes)),
      byteas(batches.map(({ batch }) => batch.signature)),
    );
  }

  /** Returns undefined and writes nothing if the batch would exceed the quota. */
  #append(space: SpaceTag, pending: PendingLog, batch: BatchRow): Appended | undefined {
    const judged = judgeBatch(pending.log, batch, (log, seq) => hashAt(pending, log, seq));
    switch (judged.kind) {
      case "gap":
        return judged;
      case "fork":
        return { kind: "fork", head: headIn(pending.id, judged.log) };
      case "held":
        return { kind: "held", head: headIn(pending.id, judged.log), news: false };
      case "news":
        break;
    }
    const { fresh } = judged;
    const entries = fresh.last - fresh.first + 1;
    const bytes = costOf(fresh);
    if (!this.#quotas.grow(space, { bytes, entries, registerBytes: 0 })) return undefined;
    const { replica, publicKey, branch } = pending.log ?? batch;
    // Keep the previous head's hash, which `readHashes` did not fetch.
    if (pending.log !== undefined) pending.hashes.set(pending.log.to, pending.log.hash);
    pending.log = { replica, publicKey, ...judged.log, branch };
    pending.added.push(fresh);
    return { kind: "held", head: headIn(pending.id, pending.log), news: true };
  }

  /** Lock order. Hexadecimal ids sort in the same order as their uuids. */
  #sorted(): PendingLog[] {
    return [...this.#logs].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, pending]) => pending);
  }

  #pendingLog(space: SpaceTag, id: ReplicaId, { replica }: BatchRow): PendingLog {
    const key = space + id;
    const known = this.#logs.get(key);
    if (known !== undefined) return known;
    const pending = {
      id,
      space: bytesOfId(space),
      replica,
      log: undefined,
      isStored: false,
      added: [],
      hashes: new Map<number, Uint8Array>(),
    };
    this.#logs.set(key, pending);
    return pending;
  }
}

export const costOf = ({ first, last, bodyBytes }: BatchRow): number =>
  entryCost(last - first + 1, bodyBytes);

interface ChangedLog extends NewLog {
  readonly added: readonly BatchRow[];
}

function hashAt({ hashes, added }: PendingLog, log: HeadRow, seq: number): Uint8Array {
  const known = hashAtEnd(log, seq) ?? hashes.get(seq);
  if (known !== undefined) return known;
  const batch = added.find(({ first, last }) => first <= seq && seq <= last);
  if (batch === undefined) throw new Error(`the hash at seq ${seq} was not read`);
  return hashIn(batch.hashes, seq - batch.first);
}
