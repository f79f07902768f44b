/**
 * Maps each call to the SQLite worker to the function that runs its SQL.
 *
 * The caller opens and commits the transaction. Nothing is cached, so a rollback leaves no trace.
 */
import type { DatabaseSync } from "node:sqlite";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { CopyName } from "../../blobs/blob-bytes.ts";
import type { Copy, Naming, SweptBlobs } from "../../blobs/leased-blobs.ts";
import type { HeadRow, BatchRow } from "../packing.ts";
import type { StateKey } from "../registry.ts";
import type { LeasedPush, Replaced, Schedule } from "../scheduled-pushes.ts";
import {
  copiesOfSpace,
  copyOfBlob,
  dropBlobs,
  keepBlobs,
  loseCopies,
  nameBlob,
  namedCopies,
  reclaimBlobs,
  sweepBlobs,
} from "./blobs.ts";
import { readCertificate, putCertificate, rotateCertificate } from "./certificates.ts";
import {
  type BaseRow,
  type SplitRow,
  type SplitOffRow,
  type BegunRow,
  beginLogs,
  splitLog,
  dropBodies,
} from "./cuts.ts";
import { eraseExpired, putExpiries } from "./expiries.ts";
import { putInvite, peekInvite, redeemInvite, revokeInvite } from "./invites.ts";
import {
  type AppendedRow,
  type ReadRow,
  readHeads,
  appendBatches,
  readBatch,
  readHashes,
} from "./logs.ts";
import {
  type DueRow,
  dueCommands,
  type OrderPlaceRow,
  commandDone,
  putCommand,
  readCommand,
} from "./commands.ts";
import {
  changeSubscriptions,
  ensurePushKeys,
  type PushChange,
  readSubscription,
} from "./push-tables.ts";
import { type RegisterRow, dropRegisters, readRegisters, putRegisters } from "./registers.ts";
import { blockedSpaces, initState, readState, recordActivity, setState } from "./registry.ts";
import { putMarkers, rotationsAfter } from "./rotations.ts";
import { integer, Rows } from "./rows.ts";
import {
  changeScheduled,
  leaseScheduled,
  nextScheduledMs,
  replaceScheduled,
  type ScheduledChange,
} from "./scheduled-pushes.ts";
import { usageOf, type OverQuota } from "./spaces.ts";
import { clearSponsor, sponsorSpace } from "./sponsors.ts";
import { appendToRooms, compactRoom, readRoom, totalOfRooms } from "./yjs.ts";
import type {
  BodyChange,
  DroppedBody,
  FoundInvite,
  Invite,
  PutInvite,
  SpaceBounds,
  StoredCertificate,
  StoredCommand,
  KeyChange,
  Usage,
  Sponsoring,
} from "../store.ts";
import type { StoredRoom, StoredSnapshot, YjsBatch } from "../yjs-store.ts";
import type { InboxFilter } from "@skein/shared/log/addressed.ts";
import type { RetiredGroup } from "@skein/shared/protocol/retirement.ts";

export type { RegisterRow } from "./registers.ts";
export { overQuota } from "./spaces.ts";

export class Tables {
  readonly #database: DatabaseSync;
  readonly #bounds: SpaceBounds;
  readonly #rows: Rows;

  constructor(database: DatabaseSync, bounds: SpaceBounds) {
    this.#database = database;
    this.#bounds = bounds;
    this.#rows = new Rows(database);
  }

  // Logs

  heads(space: Uint8Array): HeadRow[] {
    return readHeads(this.#rows, space);
  }

  append(space: Uint8Array, batches: readonly BatchRow[]): AppendedRow[] | OverQuota {
    return appendBatches(this.#rows, this.#bounds, space, batches);
  }

  begin(space: Uint8Array, bases: readonly BaseRow[]): BegunRow[] {
    return beginLogs(this.#rows, space, bases);
  }

  split(space: Uint8Array, split: SplitRow): SplitOffRow {
    return splitLog(this.#rows, this.#bounds, space, split);
  }

  dropBodies(space: Uint8Array, replica: Uint8Array, bodies: readonly BodyChange[]): void {
    dropBodies(this.#rows, space, replica, bodies);
  }

  putExpiries(
    space: Uint8Array,
    replica: Uint8Array,
    bodies: readonly DroppedBody[],
    dueMs: number,
  ): void {
    putExpiries(this.#rows, space, replica, bodies, dueMs);
  }

  eraseExpired(nowMs: number, countMax: number): number {
    return eraseExpired(this.#rows, nowMs, countMax);
  }

  read(
    space: Uint8Array,
    replica: Uint8Array,
    first: number,
    bytesMax: number,
  ): ReadRow | undefined {
    return readBatch(this.#rows, space, replica, first, bytesMax);
  }

  hashes(space: Uint8Array, replica: Uint8Array, first: number, last: number): Uint8Array {
    return readHashes(this.#rows, space, replica, first, last);
  }

  // Registers

  registers(space: Uint8Array, filter?: InboxFilter): RegisterRow[] {
    return readRegisters(this.#rows, space, filter);
  }

  putRegisters(space: Uint8Array, registers: readonly RegisterRow[]): boolean[] | OverQuota {
    return putRegisters(this.#rows, this.#bounds, space, registers);
  }

  // Certificates and counters

  certificate(space: Uint8Array): StoredCertificate | undefined {
    return readCertificate(this.#rows, space);
  }

  putCertificate(
    space: Uint8Array,
    certificate: StoredCertificate,
    before?: Uint8Array,
  ): StoredCertificate {
    return putCertificate(this.#rows, space, certificate, before);
  }

  usage(space: Uint8Array): Usage {
    return usageOf(this.#rows, space);
  }

  // Blobs

  keepBlobs(space: Uint8Array, ids: readonly Uint8Array[], untilMs: number): Uint8Array[] {
    return keepBlobs(this.#rows, space, ids, untilMs);
  }

  nameBlob(space: Uint8Array, id: Uint8Array, copy: Copy, untilMs: number): Naming {
    return nameBlob(this.#rows, this.#bounds, space, id, copy, untilMs);
  }

  copyOfBlob(space: Uint8Array, id: Uint8Array): CopyName | undefined {
    return copyOfBlob(this.#rows, space, id);
  }

  copiesOfSpace(space: Uint8Array, countMax: number): CopyName[] {
    return copiesOfSpace(this.#rows, space, countMax);
  }

  dropBlobs(space: Uint8Array, ids: readonly Uint8Array[], untilMs: number): CopyName[] {
    return dropBlobs(this.#rows, space, ids, untilMs);
  }

  sweepBlobs(nowMs: number, countMax: number): SweptBlobs {
    return sweepBlobs(this.#rows, nowMs, countMax);
  }

  reclaimBlobs(scope: Uint8Array | "released", endedByMs: number, countMax: number): SweptBlobs {
    return reclaimBlobs(this.#rows, scope, endedByMs, countMax);
  }

  loseCopies(copies: readonly CopyName[]): number {
    return loseCopies(this.#rows, copies);
  }

  namedCopies(countMax: number, after: CopyName | undefined): CopyName[] {
    return namedCopies(this.#rows, countMax, after);
  }

  // Sponsors and key rotations

  sponsorSpace(
    space: Uint8Array,
    sponsor: Uint8Array,
    countMax: number,
    activeSinceMs = 0,
  ): Sponsoring {
    return sponsorSpace(this.#rows, space, sponsor, countMax, activeSinceMs);
  }

  clearSponsor(space: Uint8Array): void {
    clearSponsor(this.#rows, space);
  }

  putRotation(space: Uint8Array, change: KeyChange): boolean {
    return rotateCertificate(this.#rows, space, change);
  }

  rotations(space: Uint8Array, previous: Uint8Array): Uint8Array[] {
    return rotationsAfter(this.#rows, space, previous);
  }

  dropRegisters(space: Uint8Array, groups: readonly RetiredGroup[]): void {
    dropRegisters(this.#rows, space, groups);
  }

  putMarkers(space: Uint8Array, keys: readonly Uint8Array[]): void {
    putMarkers(this.#rows, space, keys);
  }

  // Orders (signed commands to prune logs)

  putCommand(space: Uint8Array, command: StoredCommand): StoredCommand {
    return putCommand(this.#rows, space, command);
  }

  command(space: Uint8Array): StoredCommand | undefined {
    return readCommand(this.#rows, space);
  }

  dueCommands(nowMs: number, countMax: number, after: OrderPlaceRow | undefined): DueRow[] {
    return dueCommands(this.#rows, nowMs, countMax, after);
  }

  commandDone(space: Uint8Array, number: number): void {
    commandDone(this.#rows, space, number);
  }

  // Registry

  blockedSpaces(): Uint8Array[] {
    return blockedSpaces(this.#rows);
  }

  recordActivity(spaces: readonly Uint8Array[], nowMs: number): void {
    recordActivity(this.#rows, spaces, nowMs);
  }

  state(name: StateKey): string | undefined {
    return readState(this.#rows, name);
  }

  initState(name: StateKey, value: string): string {
    return initState(this.#rows, name, value);
  }

  setState(name: StateKey, value: string): void {
    setState(this.#rows, name, value);
  }

  // Web Push

  ensurePushKeys(candidate: string): string {
    return ensurePushKeys(this.#rows, candidate);
  }

  readSubscription(space: SpaceTag, id: string): string | undefined {
    return readSubscription(this.#rows, space, id);
  }

  changeSubscriptions(change: PushChange): number {
    return changeSubscriptions(this.#rows, change);
  }

  replaceScheduled(schedule: Schedule, spaceRowsMax: number): Replaced {
    return replaceScheduled(this.#rows, schedule, spaceRowsMax);
  }

  changeScheduled(change: ScheduledChange): void {
    changeScheduled(this.#rows, change);
  }

  nextScheduledMs(): number | undefined {
    return nextScheduledMs(this.#rows);
  }

  leaseScheduled(nowMs: number, untilMs: number, countMax: number): LeasedPush[] {
    return leaseScheduled(this.#rows, nowMs, untilMs, countMax);
  }

  // Yjs rooms

  readRoom(name: string, after: number): StoredRoom {
    return readRoom(this.#rows, name, after);
  }

  appendToRooms(batches: readonly YjsBatch[], bytesMax: number): (number | "full")[] {
    return appendToRooms(this.#rows, batches, bytesMax);
  }

  compactRoom(name: string, snapshot: StoredSnapshot, base: number): boolean {
    return compactRoom(this.#rows, name, snapshot, base);
  }

  totalOfRooms(): number {
    return totalOfRooms(this.#rows);
  }

  // Invites

  putInvite(space: Uint8Array, invite: Invite, nowMs: number): PutInvite {
    return putInvite(this.#rows, space, invite, nowMs);
  }

  revokeInvite(space: Uint8Array, codeHash: Uint8Array): boolean {
    return revokeInvite(this.#rows, space, codeHash);
  }

  peekInvite(codeHash: Uint8Array, nowMs: number): FoundInvite {
    return peekInvite(this.#rows, codeHash, nowMs);
  }

  useInvite(codeHash: Uint8Array, nowMs: number): FoundInvite {
    return redeemInvite(this.#rows, codeHash, nowMs);
  }

  /**
   * Reads from the database. With `write`, also writes a page to see whether the disk has
   * recovered.
   */
  ping(write: boolean): void {
    const row = this.#rows.get(`PRAGMA user_version`);
    if (row === undefined) throw new Error("the database does not answer");
    if (write) this.#database.exec(`PRAGMA user_version = ${integer(row, "user_version")}`);
  }
}
