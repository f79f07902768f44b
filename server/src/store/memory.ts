/** An in-memory implementation of all of a relay's storage, for tests and the simulator. */
import { compareBytes, equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import type { BlobId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { beginsAfter } from "@skein/shared/log/branch.ts";
import { bodyBytes, lastSeq, type Batch } from "@skein/shared/log/entry.ts";
import { MemoryLogStore } from "@skein/shared/log/memory-store.ts";
import { newerRegister } from "@skein/shared/log/register.ts";
import type {
  Appended,
  Begun,
  LogBase,
  LogHead,
  Split,
  SplitOff,
  StoredRegister,
  VerifiedBatch,
} from "@skein/shared/log/store.ts";
import type { ListedBlob, ReclaimScope } from "../blobs/leased-blobs.ts";
import { isFinalCommand } from "./final-command.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { type PutBlob } from "../blobs/blob-bytes.ts";
import { QuotaExceeded, StoreUnavailable } from "../base/store-errors.ts";
import {
  blobCost,
  type DroppedBody,
  entryCost,
  type DueCommand,
  type OrderPlace,
  type FoundInvite,
  type Invite,
  inviteMemoryMs,
  hasRoomForInvite,
  cappedCost,
  mayGrow,
  mayKeepBlob,
  noBounds,
  type PutInvite,
  type RestoredBody,
  restoredBytes,
  type ExpiringBody,
  registerCost,
  type RelayStore,
  rotationBytesPerSpaceMax,
  type SpaceBounds,
  type StoredCertificate,
  type StoredCommand,
  type KeyChange,
  type StoredRotation,
  type Usage,
  type Sponsoring,
} from "./store.ts";
import {
  type InboxFilter,
  inboxLimits,
  isAddressed,
  matchesInbox,
} from "@skein/shared/log/addressed.ts";
import { type RetiredGroup, RetiredReplicas } from "@skein/shared/protocol/retirement.ts";

interface Space {
  certificate: StoredCertificate | undefined;
  bytes: number;
  entries: number;
  registerBytes: number;
  blobBytes: number;
  readonly to: Map<ReplicaId, number>;
  /** By replica and name. */
  readonly registers: Map<string, StoredRegister>;
  readonly blobs: Map<BlobId, KeptBlob>;
  rotations: readonly StoredRotation[];
  readonly markers: Set<string>;
  command: StoredCommand | undefined;
  isCommandDone: boolean;
}

interface KeptBlob {
  /** Undefined if an owner has deleted the blob. */
  readonly bytes: Uint8Array | undefined;
  readonly uploaded: number;
  untilMs: number;
}

interface KeptInvite extends Invite {
  readonly space: SpaceTag;
  readonly used: number;
  readonly revoked: boolean;
}

export class MemoryRelayStore implements RelayStore {
  readonly #logs = new MemoryLogStore();
  readonly #spaces = new Map<SpaceTag, Space>();
  #uploadCount = 0;
  /** By space, log and seq. */
  readonly #expiries = new Map<string, ExpiringBody & { readonly dueMs: number }>();
  /** By code hash in hexadecimal. */
  readonly #invites = new Map<string, KeptInvite>();
  readonly #sponsors = new Map<SpaceTag, SpaceTag>();
  #closed = false;
  /** The latest write. The next one starts after it. */
  #writing: Promise<unknown> = Promise.resolve();
  readonly #bounds: SpaceBounds;

  readonly #rotationBytesMax: number;

  constructor(bounds: SpaceBounds = noBounds, rotationBytesMax = rotationBytesPerSpaceMax) {
    this.#rotationBytesMax = rotationBytesMax;
    this.#bounds = bounds;
  }

  async heads(space: SpaceTag): Promise<readonly LogHead[]> {
    this.#assertOpen();
    return this.#logs.heads(space);
  }

  append(space: SpaceTag, batches: readonly VerifiedBatch[]): Promise<readonly Appended[]> {
    return this.#inOrder(async () => {
      const counters = this.#space(space);
      const outcomes: Appended[] = [];
      for (const batch of batches) {
        const before = counters.to.get(batch.replica) ?? beginsAfter(batch);
        const news = batch.first > before + 1 ? 0 : Math.max(0, lastSeq(batch) - before);
        const fresh = { entries: batch.entries.slice(batch.entries.length - news) };
        const bytes = entryCost(news, bodyBytes(fresh));
        if (!mayGrow(this.#bounds, counters, bytes, 0)) throw new QuotaExceeded();
        for (const outcome of await this.#logs.append(space, [batch])) {
          outcomes.push(outcome);
          if (outcome.kind !== "held" || news === 0) continue;
          counters.to.set(batch.replica, outcome.head.to);
          counters.entries += news;
          counters.bytes += bytes;
        }
      }
      return outcomes;
    });
  }

  begin(space: SpaceTag, bases: readonly LogBase[]): Promise<readonly Begun[]> {
    return this.#inOrder(async () => {
      const counters = this.#space(space);
      const outcomes: Begun[] = [];
      const heads = new Map((await this.#logs.heads(space)).map((head) => [head.replica, head]));
      for (const base of bases) {
        const { entries, bytes } = await this.#heldUpTo(space, base, heads.get(base.replica));
        for (const outcome of await this.#logs.begin(space, [base])) {
          outcomes.push(outcome);
          if (outcome.kind !== "begun" || !outcome.news) continue;
          heads.set(base.replica, outcome.head);
          counters.to.set(base.replica, outcome.head.to);
          counters.entries -= entries;
          counters.bytes -= entryCost(entries, bytes);
        }
      }
      return outcomes;
    });
  }

  split(space: SpaceTag, split: Split): Promise<SplitOff> {
    return this.#inOrder(async () => {
      const before = await this.#cost(space);
      const { proof, ...apart } = split;
      const off = await this.#logs.split(space, apart);
      const outcome = off.kind === "split" ? await this.#withProof(space, off, proof) : off;
      if (outcome.kind === "split") {
        const counters = this.#space(space);
        const after = await this.#cost(space);
        // Recount, since entries that were stored under both log ids now exist only once.
        counters.entries += after.entries - before.entries;
        counters.bytes += after.bytes - before.bytes;
        const { to } = counters;
        to.set(split.into, outcome.branch.to);
        const left = outcome.proven ?? outcome.rest;
        if (left === undefined) to.delete(split.replica);
        else to.set(split.replica, left.to);
      }
      return outcome;
    });
  }

  /** Appends the batch that proves the fork, if it fits the quota. */
  async #withProof(
    space: SpaceTag,
    off: Extract<SplitOff, { kind: "split" }>,
    proof: VerifiedBatch | undefined,
  ): Promise<SplitOff> {
    if (proof === undefined) return off;
    const news = lastSeq(proof) - (off.rest?.to ?? beginsAfter(proof));
    const fresh = { entries: proof.entries.slice(Math.max(0, proof.entries.length - news)) };
    const cost = entryCost(fresh.entries.length, bodyBytes(fresh));
    if (!mayGrow(this.#bounds, this.#space(space), cost, 0)) return off;
    const [kept] = await this.#logs.append(space, [proof]);
    return kept?.kind === "held" ? { ...off, proven: kept.head } : off;
  }

  restoreBodies(space: SpaceTag, log: ReplicaId, bodies: readonly RestoredBody[]): Promise<void> {
    return this.#inOrder(async () => {
      const counters = this.#space(space);
      if (!mayGrow(this.#bounds, counters, restoredBytes(bodies), 0)) throw new QuotaExceeded();
      for (const body of bodies)
        counters.bytes += this.#logs.restoreBody(space, log, body, limits.batchBytesMax);
    });
  }

  dropBodies(space: SpaceTag, log: ReplicaId, bodies: readonly DroppedBody[]): Promise<void> {
    return this.#inOrder(async () => {
      const counters = this.#space(space);
      for (const body of bodies) counters.bytes -= this.#logs.dropBody(space, log, body);
    });
  }

  async putExpiries(
    space: SpaceTag,
    log: ReplicaId,
    bodies: readonly DroppedBody[],
    dueMs: number,
  ): Promise<void> {
    this.#assertOpen();
    for (const body of bodies) {
      const key = `${space} ${log} ${body.seq}`;
      if (!this.#expiries.has(key)) this.#expiries.set(key, { space, log, body, dueMs });
    }
  }

  async eraseExpired(nowMs: number, countMax: number): Promise<number> {
    this.#assertOpen();
    const due = [...this.#expiries].filter(([, { dueMs }]) => dueMs <= nowMs).slice(0, countMax);
    for (const [key, { space, log, body }] of due) {
      await this.dropBodies(space, log, [body]);
      this.#expiries.delete(key);
    }
    return due.length;
  }

  async read(
    space: SpaceTag,
    replica: ReplicaId,
    first: number,
    bytesMax: number,
  ): Promise<Batch | undefined> {
    this.#assertOpen();
    return this.#logs.read(space, replica, first, bytesMax);
  }

  async hashes(
    space: SpaceTag,
    replica: ReplicaId,
    first: number,
    last: number,
  ): Promise<readonly Uint8Array[]> {
    this.#assertOpen();
    return this.#logs.hashes(space, replica, first, last);
  }

  async registers(space: SpaceTag): Promise<readonly StoredRegister[]> {
    this.#assertOpen();
    return this.#logs.registersWhere(space, (register) => !isAddressed(register));
  }

  async addressedRegisters(
    space: SpaceTag,
    filter: InboxFilter,
  ): Promise<readonly StoredRegister[]> {
    this.#assertOpen();
    const found = await this.#logs.registersWhere(space, (each) => matchesInbox(filter, each));
    return found.slice(0, inboxLimits.registersMax);
  }

  putRegisters(space: SpaceTag, registers: readonly StoredRegister[]): Promise<readonly boolean[]> {
    return this.#inOrder(async () => {
      const counters = this.#space(space);
      const outcomes: boolean[] = [];
      for (const register of registers) {
        const key = `${register.replica}/${register.name}`;
        const held = counters.registers.get(key);
        const isNewer = newerRegister(register, held);
        outcomes.push(isNewer);
        if (!isNewer) continue;
        const before = held === undefined ? 0 : registerCost(held.bytes.length);
        const growth = registerCost(register.bytes.length) - before;
        const capped =
          cappedCost(register.name, before + growth) - cappedCost(register.name, before);
        if (!mayGrow(this.#bounds, counters, growth, capped)) throw new QuotaExceeded();
        counters.registers.set(key, register);
        counters.bytes += growth;
        counters.registerBytes += capped;
        await this.#logs.putRegisters(space, [register]);
      }
      return outcomes;
    });
  }

  dropRegisters(space: SpaceTag, groups: readonly RetiredGroup[]): Promise<void> {
    return this.#inOrder(async () => {
      const counters = this.#space(space);
      const retired = new RetiredReplicas(groups);
      for (const [key, register] of counters.registers) {
        if (!retired.covers(register)) continue;
        const cost = registerCost(register.bytes.length);
        counters.registers.delete(key);
        counters.bytes -= cost;
        counters.registerBytes -= cappedCost(register.name, cost);
        this.#logs.deleteRegister(space, register);
      }
    });
  }

  async certificate(space: SpaceTag): Promise<StoredCertificate | undefined> {
    this.#assertOpen();
    return this.#spaces.get(space)?.certificate;
  }

  async putCertificate(
    space: SpaceTag,
    certificate: StoredCertificate,
    before?: Uint8Array,
  ): Promise<StoredCertificate> {
    this.#assertOpen();
    const kept = this.#space(space);
    const held = kept.certificate;
    if (before && held && !equalBytes(held.hash, before)) return held;
    if (kept.certificate === undefined || supersedes(certificate, kept.certificate)) {
      kept.certificate = copyOf(certificate);
    }
    return kept.certificate;
  }

  async usage(space: SpaceTag): Promise<Usage> {
    this.#assertOpen();
    const kept = this.#spaces.get(space);
    const { bytes = 0, entries = 0, registerBytes = 0, blobBytes = 0 } = kept ?? {};
    return { bytes, entries, registerBytes, blobBytes };
  }

  keepBlobs(space: SpaceTag, ids: readonly BlobId[], untilMs: number): Promise<readonly BlobId[]> {
    return this.#inOrder(async () => {
      const blobs = this.#spaces.get(space)?.blobs;
      return ids.filter((id) => !renewed(blobs?.get(id), untilMs));
    });
  }

  async putBlob(space: SpaceTag, id: BlobId, bytes: Uint8Array, untilMs: number): Promise<PutBlob> {
    const own = bytes.slice();
    return this.#inOrder(async () => {
      const kept = this.#space(space);
      const held = kept.blobs.get(id);
      if (renewed(held, untilMs)) return "kept";
      if (held !== undefined) return "dropped";
      const cost = blobCost(own.length);
      if (!mayKeepBlob(this.#bounds, kept.blobBytes, cost)) throw new QuotaExceeded();
      kept.blobs.set(id, { bytes: own, uploaded: ++this.#uploadCount, untilMs });
      kept.blobBytes += cost;
      return "kept";
    });
  }

  async blob(space: SpaceTag, id: BlobId): Promise<Uint8Array | undefined> {
    this.#assertOpen();
    return this.#spaces.get(space)?.blobs.get(id)?.bytes;
  }

  async listBlobs(space: SpaceTag, countMax: number): Promise<readonly ListedBlob[]> {
    this.#assertOpen();
    return [...(this.#spaces.get(space)?.blobs ?? [])]
      .flatMap(([id, { bytes, uploaded }]) => (bytes === undefined ? [] : { id, uploaded }))
      .slice(0, countMax);
  }

  dropBlobs(space: SpaceTag, ids: readonly BlobId[], untilMs: number): Promise<number> {
    return this.#inOrder(async () => {
      const kept = this.#spaces.get(space);
      let count = 0;
      for (const id of ids) {
        const bytes = kept?.blobs.get(id)?.bytes;
        if (kept === undefined || bytes === undefined) continue;
        kept.blobs.set(id, { bytes: undefined, uploaded: 0, untilMs });
        kept.blobBytes -= bytes.length;
        count++;
      }
      return count;
    });
  }

  sweepBlobs(nowMs: number, countMax: number): Promise<number> {
    return this.#sweep("all", nowMs, countMax);
  }

  reclaimBlobs(scope: ReclaimScope, endedByMs: number, countMax: number): Promise<number> {
    return this.#sweep(scope, endedByMs, countMax);
  }

  #sweep(scope: ReclaimScope | "all", nowMs: number, countMax: number): Promise<number> {
    return this.#inOrder(async () => {
      const all = [...this.#spaces.values()].flatMap((space) =>
        [...space.blobs].map(([id, blob]) => ({ space, id, ...blob })),
      );
      const ended = all
        .filter(({ untilMs }) => untilMs <= nowMs)
        .filter(({ space, bytes }) => {
          if (scope !== "released") return scope === "all" || space === this.#spaces.get(scope);
          return (
            bytes === undefined ||
            (space.isCommandDone &&
              space.command !== undefined &&
              isFinalCommand(space.command.bytes))
          );
        })
        .sort((a, b) => a.untilMs - b.untilMs)
        .slice(0, countMax);
      for (const { space, id, bytes } of ended) {
        space.blobs.delete(id);
        space.blobBytes -= blobCost(bytes?.length ?? 0);
      }
      return ended.length;
    });
  }

  async sponsorSpace(space: SpaceTag, sponsor: SpaceTag, countMax: number): Promise<Sponsoring> {
    this.#assertOpen();
    if (this.#sponsors.has(sponsor)) return "not a sponsor";
    if (this.#sponsors.has(space)) return "admitted";
    if ([...this.#sponsors.values()].filter((each) => each === sponsor).length >= countMax)
      return "full";
    this.#sponsors.set(space, sponsor);
    return "admitted";
  }

  async clearSponsor(space: SpaceTag): Promise<void> {
    this.#assertOpen();
    this.#sponsors.delete(space);
  }

  async putRotation(space: SpaceTag, change: KeyChange): Promise<boolean> {
    this.#assertOpen();
    const kept = this.#space(space);
    const { previous, next, bytes, before, certificate } = change;
    if (kept.certificate === undefined || !equalBytes(kept.certificate.hash, before)) return false;
    kept.certificate = copyOf(certificate);
    const others = kept.rotations.filter(
      (each) =>
        !equalBytes(each.previous, previous) ||
        (equalBytes(each.next, next) && !equalBytes(each.bytes, bytes)),
    );
    const own = { previous: previous.slice(), next: next.slice(), bytes: bytes.slice() };
    const all = [...others, own];
    let total = all.reduce((sum, each) => sum + each.bytes.length, 0);
    while (total > this.#rotationBytesMax) total -= all.shift()?.bytes.length ?? total;
    kept.rotations = all;
    return true;
  }

  async rotations(space: SpaceTag, previous: Uint8Array): Promise<readonly Uint8Array[]> {
    this.#assertOpen();
    const { rotations = [], markers } = this.#spaces.get(space) ?? {};
    if (markers?.has(toHex(previous)) === true) return [new Uint8Array()];
    return rotations.flatMap((each) => (equalBytes(each.previous, previous) ? [each.bytes] : []));
  }

  async putMarkers(space: SpaceTag, keys: readonly Uint8Array[]): Promise<void> {
    this.#assertOpen();
    for (const key of keys) this.#space(space).markers.add(toHex(key));
  }

  async putCommand(
    space: SpaceTag,
    { number, bytes, dueMs }: StoredCommand,
  ): Promise<StoredCommand> {
    this.#assertOpen();
    const kept = this.#space(space);
    if (kept.command !== undefined && (!kept.isCommandDone || number <= kept.command.number)) {
      return kept.command;
    }
    kept.command = { number, bytes: bytes.slice(), dueMs };
    kept.isCommandDone = false;
    return kept.command;
  }

  async command(space: SpaceTag): Promise<StoredCommand | undefined> {
    this.#assertOpen();
    return this.#spaces.get(space)?.command;
  }

  async dueCommands(
    nowMs: number,
    countMax: number,
    after?: OrderPlace,
  ): Promise<readonly DueCommand[]> {
    this.#assertOpen();
    const due: { readonly place: OrderPlace; readonly command: StoredCommand }[] = [];
    for (const [space, { command, isCommandDone }] of this.#spaces) {
      if (command === undefined || isCommandDone || command.dueMs > nowMs) continue;
      const place = { space, dueMs: command.dueMs };
      if (after === undefined || comparePlaces(place, after) > 0) due.push({ place, command });
    }
    due.sort((a, b) => comparePlaces(a.place, b.place));
    return due.slice(0, countMax).map(({ place, command }) => ({ space: place.space, command }));
  }

  async commandDone(space: SpaceTag, number: number): Promise<void> {
    this.#assertOpen();
    const kept = this.#spaces.get(space);
    if (kept?.command?.number === number) kept.isCommandDone = true;
  }

  async putInvite(space: SpaceTag, invite: Invite, nowMs: number): Promise<PutInvite> {
    this.#assertOpen();
    for (const [key, { space: owner, expiresMs }] of this.#invites) {
      if (owner === space && expiresMs + inviteMemoryMs <= nowMs) this.#invites.delete(key);
    }
    const key = toHex(invite.codeHash);
    const held = this.#invites.get(key);
    if (held !== undefined && held.space !== space) return "taken";
    if (held?.revoked === true) return "revoked";
    if (held === undefined && !this.#hasRoomForInvite(space)) return "full";
    this.#invites.set(key, {
      codeHash: invite.codeHash.slice(),
      expiresMs: invite.expiresMs,
      uses: invite.uses,
      preview: invite.preview.slice(),
      keys: invite.keys.slice(),
      space,
      used: held?.used ?? 0,
      revoked: false,
    });
    return "kept";
  }

  async revokeInvite(space: SpaceTag, codeHash: Uint8Array): Promise<boolean> {
    this.#assertOpen();
    const key = toHex(codeHash);
    const held = this.#invites.get(key);
    if (held === undefined || held.space !== space) return false;
    const nothing = new Uint8Array();
    this.#invites.set(key, { ...held, preview: nothing, keys: nothing, revoked: true });
    return true;
  }

  async peekInvite(codeHash: Uint8Array, nowMs: number): Promise<FoundInvite> {
    this.#assertOpen();
    const held = this.#invites.get(toHex(codeHash));
    return openInvite(held, nowMs, (invite) => invite.preview);
  }

  async useInvite(codeHash: Uint8Array, nowMs: number): Promise<FoundInvite> {
    this.#assertOpen();
    const key = toHex(codeHash);
    const held = this.#invites.get(key);
    const found = openInvite(held, nowMs, (invite) => invite.keys);
    if (held !== undefined && found.kind === "open") {
      this.#invites.set(key, { ...held, used: held.used + 1 });
    }
    return found;
  }

  async ping(): Promise<void> {
    this.#assertOpen();
  }

  async close(): Promise<void> {
    this.#closed = true;
    await this.#writing;
    await this.#logs.close();
  }

  async #inOrder<T>(write: () => Promise<T>): Promise<T> {
    this.#assertOpen();
    const done = this.#writing.then(write);
    this.#writing = done.catch(() => {});
    return done;
  }

  /** The quota cost of all entries of a space. */
  async #cost(space: SpaceTag): Promise<{ readonly entries: number; readonly bytes: number }> {
    const cost = { entries: 0, bytes: 0 };
    for (const head of await this.#logs.heads(space)) {
      const held = await this.#heldUpTo(space, { ...head, seq: head.to }, head);
      cost.entries += held.entries;
      cost.bytes += entryCost(held.entries, held.bytes);
    }
    return cost;
  }

  /** The entries and body bytes that pruning the log up to `seq` would delete. */
  async #heldUpTo(space: SpaceTag, { replica, seq }: LogBase, head: LogHead | undefined) {
    const last = Math.min(seq, head?.to ?? 0);
    const held = { entries: 0, bytes: 0 };
    for (let next = head?.from ?? 1; next <= last;) {
      const batch = await this.#logs.read(space, replica, next, Number.POSITIVE_INFINITY);
      if (batch === undefined) throw new Error(`${replica}:${next} is stored but cannot be read`);
      const entries = batch.entries.slice(0, last - next + 1);
      held.entries += entries.length;
      held.bytes += bodyBytes({ entries });
      next += entries.length;
    }
    return held;
  }

  #hasRoomForInvite(space: SpaceTag): boolean {
    const all = [...this.#invites.values()].filter((each) => each.space === space);
    const unspent = all.filter(
      ({ revoked, uses, used }) => !revoked && (uses === 0 || used < uses),
    );
    return hasRoomForInvite(unspent.length, all.length);
  }

  #space(tag: SpaceTag): Space {
    const found = this.#spaces.get(tag);
    if (found !== undefined) return found;
    const made: Space = {
      certificate: undefined,
      bytes: 0,
      entries: 0,
      registerBytes: 0,
      blobBytes: 0,
      to: new Map(),
      registers: new Map(),
      blobs: new Map(),
      rotations: [],
      markers: new Set(),
      command: undefined,
      isCommandDone: false,
    };
    this.#spaces.set(tag, made);
    return made;
  }

  #assertOpen(): void {
    if (this.#closed) throw new StoreUnavailable("closed", "the store is closed");
  }
}

const copyOf = ({ n, bytes, hash }: StoredCertificate): StoredCertificate => ({
  n,
  bytes: bytes.slice(),
  hash: hash.slice(),
});

function supersedes(certificate: StoredCertificate, held: StoredCertificate): boolean {
  if (certificate.n !== held.n) return certificate.n > held.n;
  return compareBytes(certificate.hash, held.hash) < 0;
}

/** By time, then by tag. */
function comparePlaces(one: OrderPlace, other: OrderPlace): number {
  if (one.dueMs !== other.dueMs) return one.dueMs - other.dueMs;
  return Number(one.space > other.space) - Number(one.space < other.space);
}

/** Returns whether the blob exists. If so, extends its lease to at least `untilMs`. */
function renewed(blob: KeptBlob | undefined, untilMs: number): boolean {
  if (blob?.bytes === undefined) return false;
  blob.untilMs = Math.max(blob.untilMs, untilMs);
  return true;
}

function openInvite(
  held: KeptInvite | undefined,
  nowMs: number,
  part: (invite: KeptInvite) => Uint8Array,
): FoundInvite {
  if (held === undefined || held.revoked) return { kind: "unknown" };
  const usedUp = held.uses > 0 && held.used >= held.uses;
  if (held.expiresMs <= nowMs || usedUp) return { kind: "spent" };
  return { kind: "open", encrypted: part(held) };
}
