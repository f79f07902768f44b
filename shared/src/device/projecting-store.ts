/**
 * Implements `DeviceStore` on any `Kv`: the logs (device-log.ts), how far they are applied, and the
 * rows derived from them (applying.ts). The invariant numbers below refer to store.ts.
 *
 * Only the leader tab changes derived data and the values that the device publishes. Each such
 * transaction checks the leader epoch, a fencing token, so a tab that was frozen while another took
 * over writes nothing (invariant 3).
 */
import { equalBytes } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import { covers } from "../clock/version-vector.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import {
  isSameHead,
  type Split,
  type StoredRegister,
  type LogHead,
  type VerifiedBatch,
} from "../log/store.ts";
import { signerOf } from "../log/branch.ts";
import type { Batch } from "../log/entry.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import {
  appliedStores,
  applyEntries,
  applyDeferred,
  documentsOnly,
  type Projection,
} from "./applying.ts";
import { appendingStores, appendBatches, DeviceLog, putRegister, readHead } from "./device-log.ts";
import { stateForRedelivery } from "./redelivery.ts";
import { beginningWith, partOf } from "./key.ts";
import { type Durability, type Kv, type Reading, writeSoon, type Writing } from "./kv.ts";
import type {
  Application,
  AppliedAppend,
  AppliedState,
  ApplyStep,
  DeviceStore,
  FillOutcome,
  InstallOutcome,
  OwnAppend,
  ReadyEntry,
  SplitOutcome,
  WriterBase,
  WriterNonces,
} from "./store.ts";
import type { Installation } from "./snapshot/installation.ts";
import type { PendingPart } from "./snapshot/pending-rows.ts";
import { dropSpares, putSpare } from "./spares.ts";
import { stores } from "./stores.ts";
import { replaceTail } from "./tail-rows.ts";
import { writerRow, type WriterRow } from "./writer-rows.ts";
import { hashAt, headRow } from "./segment-rows.ts";

const leaderEpochKey = "epoch";

export class ProjectingStore extends DeviceLog implements DeviceStore {
  readonly #kv: Kv;
  readonly #suite: VerifyingSuite;
  readonly #projection: Projection;
  readonly #ofSnapshots: Projection;

  /** @param ofSnapshots replaces `projection` for the contents of installed snapshots. */
  constructor(
    kv: Kv,
    suite: VerifyingSuite,
    projection: Projection = documentsOnly,
    ofSnapshots: Projection = projection,
  ) {
    super(kv, suite);
    this.#kv = kv;
    this.#suite = suite;
    this.#projection = projection;
    this.#ofSnapshots = ofSnapshots;
  }

  async takeLeadership(): Promise<number> {
    return this.#kv.write([stores.leadership], "strict", async (tx) => {
      const epoch = (await leaderEpochOf(tx)) + 1;
      tx.put(stores.leadership, leaderEpochKey, epoch);
      return epoch;
    });
  }

  async ownLog(space: SpaceTag, replica: ReplicaId): Promise<ReplicaId> {
    return this.#kv.read([stores.writers], async (tx) => {
      let log = replica;
      for (let row = await writerRow(tx, space, log); row?.next !== undefined;) {
        log = row.next;
        row = await writerRow(tx, space, log);
      }
      return log;
    });
  }

  async writerBase(space: SpaceTag, replica: ReplicaId): Promise<WriterBase> {
    return this.#kv.read([stores.heads, stores.writers, stores.applied], async (tx) => {
      const [head, writer, applied] = await Promise.all([
        readHead(tx, space, replica),
        writerRow(tx, space, replica),
        appliedOf(tx, space),
      ]);
      const { lamport = 0, named = new Map<ReplicaId, number>(), next } = writer ?? {};
      return { head, lamport, named, applied, ...(next !== undefined && { next }) };
    });
  }

  async sessionNonces(space: SpaceTag, replica: ReplicaId): Promise<WriterNonces> {
    const rows = await this.#kv.read([stores.sessions], (tx) =>
      tx.range(stores.sessions, beginningWith(space, replica)),
    );
    return new Map(rows.map(({ key, value }) => [partOf<number>(key, 2), value as Uint8Array]));
  }

  async appendOwn(
    space: SpaceTag,
    base: WriterBase,
    batches: readonly VerifiedBatch[],
    lamport: number,
    named: ReadonlyMap<ReplicaId, number>,
    step?: ApplyStep,
  ): Promise<OwnAppend> {
    const [first] = batches;
    if (first === undefined) throw new Error("appendOwn was called without entries");
    const { replica } = first;
    const scope: string[] = [...appendingStores, stores.spares, stores.writers];
    if (step !== undefined) scope.push(...this.#applyingStores);
    if ((step ?? base).leaderEpoch !== undefined) scope.push(stores.leadership);
    let attempted: Extract<OwnAppend, { kind: "appended" }> | undefined;
    return this.#kv.write(scope, "strict", async (tx) => {
      // A retry's first attempt may have committed. "moved" would then write the entries twice.
      if (attempted !== undefined && (await this.#holds(tx, space, attempted.head)))
        return attempted;
      const [writer, head, leaderEpoch, application] = await Promise.all([
        writerRow(tx, space, replica),
        readHead(tx, space, replica),
        base.leaderEpoch && leaderEpochOf(tx),
        step && outcomeOf(tx, space, step),
      ]);
      if (writer?.next !== undefined) return { kind: "branched", into: writer.next };
      if (!isSameHead(head, base.head) || leaderEpoch !== base.leaderEpoch)
        return { kind: "moved" };
      const [outcomes] = await Promise.all([
        appendBatches(tx, this.#suite, space, batches, this.tails),
        step && application === "applied" && this.#project(tx, space, step),
      ]);
      const last = outcomes.at(-1);
      const fit = outcomes.every((outcome) => outcome.kind === "held" && outcome.news);
      if (last?.kind !== "held" || !fit) {
        throw new Error(`an own run from seq ${first.first} does not fit`);
      }
      const row: WriterRow = { lamport, named };
      tx.put(stores.writers, [space, replica], row);
      for (const batch of batches) putSpare(tx, this.#suite, space, signerOf(batch), batch);
      attempted = { kind: "appended", head: last.head, ...(application && { application }) };
      return attempted;
    });
  }

  async appendAndApply(
    space: SpaceTag,
    batches: readonly VerifiedBatch[],
    step: ApplyStep,
  ): Promise<AppliedAppend> {
    const scope = [stores.leadership, ...appendingStores, ...this.#applyingStores];
    return this.#kv.write(scope, "strict", async (tx) => {
      const [outcomes, application] = await Promise.all([
        appendBatches(tx, this.#suite, space, batches, this.tails),
        outcomeOf(tx, space, step),
      ]);
      if (outcomes.some(({ kind }) => kind !== "held")) return { outcomes, application: undefined };
      if (application === "applied") await this.#project(tx, space, step);
      return { outcomes, application };
    });
  }

  get #applyingStores(): readonly string[] {
    return [stores.applied, ...appliedStores(this.#projection)];
  }

  async #project(tx: Writing, space: SpaceTag, step: ApplyStep): Promise<void> {
    assertStep(step.before, step.entries, step.after);
    await applyEntries(this.#projection, tx, space, step.entries);
    tx.put(stores.applied, space, step.after);
  }

  async #holds(tx: Reading, space: SpaceTag, { replica, to, hash }: LogHead): Promise<boolean> {
    const head = await headRow(tx, space, replica);
    if (head === undefined || head.to < to) return false;
    return equalBytes(await hashAt({ tx, suite: this.#suite, space, replica, head }, to), hash);
  }

  async readSpares(
    space: SpaceTag,
    replica: ReplicaId,
    first: number,
    last: number,
  ): Promise<Batch | undefined> {
    const { readSpares } = await loadInstall();
    return this.#kv.read([stores.heads, stores.spares], (tx) =>
      readSpares(tx, this.#suite, space, replica, first, last),
    );
  }

  async dropSpares(space: SpaceTag, signer: ReplicaId, seq: number): Promise<void> {
    await writeSoon(this.#kv, stores.spares, async (tx) => dropSpares(tx, space, signer, seq));
  }

  async publish(
    space: SpaceTag,
    leaderEpoch: number,
    register: StoredRegister,
  ): Promise<Application> {
    return this.#asLeader(leaderEpoch, "strict", [stores.registers], async (tx) =>
      (await putRegister(tx, space, register)) ? "applied" : "moved",
    );
  }

  putReceipts(
    space: SpaceTag,
    leaderEpoch: number,
    take: () => readonly StoredRegister[],
  ): Promise<void> {
    return writeSoon(this.#kv, stores.registers, async (tx) => {
      const receipts = take();
      if ((await leaderEpochOf(tx)) !== leaderEpoch) return;
      await Promise.all(receipts.map((register) => putRegister(tx, space, register)));
    });
  }

  async applied(space: SpaceTag): Promise<AppliedState> {
    return this.#kv.read([stores.applied], (tx) => appliedOf(tx, space));
  }

  async isPartial(space: SpaceTag): Promise<boolean> {
    return this.#kv.read([stores.pending], async (tx) => {
      const rows = await tx.range(stores.pending, { ...beginningWith(space), limit: 1 });
      return rows.length > 0;
    });
  }

  async apply(
    space: SpaceTag,
    leaderEpoch: number,
    before: AppliedState,
    entries: readonly ReadyEntry[],
    after: AppliedState,
  ): Promise<Application> {
    const step: ApplyStep = { leaderEpoch, before, entries, after };
    return this.#kv.write([stores.leadership, ...this.#applyingStores], "relaxed", async (tx) => {
      const application = await outcomeOf(tx, space, step);
      if (application === "applied") await this.#project(tx, space, step);
      return application;
    });
  }

  async replaceTail(
    space: SpaceTag,
    leaderEpoch: number,
    document: DocumentId,
    snapshot: Uint8Array,
    upTo: number,
  ): Promise<Application> {
    const scope = [stores.documents, stores.tails, stores.snapshots, stores.pending];
    return this.#asLeader(leaderEpoch, "relaxed", scope, async (tx) =>
      (await replaceTail(tx, space, document, snapshot, upTo)) ? "applied" : "moved",
    );
  }

  async putCatalog(
    space: SpaceTag,
    leaderEpoch: number,
    upTo: number,
    model: unknown,
  ): Promise<Application> {
    return this.#asLeader(leaderEpoch, "relaxed", [stores.catalogs], async (tx) => {
      const held = (await tx.get(stores.catalogs, space)) as { upTo: number } | undefined;
      if (held !== undefined && held.upTo > upTo) return "moved";
      tx.put(stores.catalogs, space, { upTo, model });
      return "applied";
    });
  }

  async install(
    space: SpaceTag,
    leaderEpoch: number,
    before: AppliedState,
    installation: Installation,
  ): Promise<InstallOutcome> {
    const { prepare, restart } = await loadInstall();
    const prepared = prepare(this.#suite, installation);
    if (isMalformed(prepared)) return "refused";
    const { manifest } = installation;
    if (manifest.space !== space)
      throw new Error(`the manifest is for space ${manifest.space}, not ${space}`);
    return this.#replacing<"applied">(space, leaderEpoch, before, async (tx, applied) => {
      const installed = await restart(this.#ofSnapshots, tx, this.#suite, space, applied, prepared);
      tx.put(stores.applied, space, stateForRedelivery(applied, installed));
      return "applied";
    });
  }

  async takeApart(
    space: SpaceTag,
    leaderEpoch: number,
    before: AppliedState,
    split: Split,
    isOwn: boolean,
    foundation?: Installation,
  ): Promise<SplitOutcome> {
    const { takeApart, prepare } = await loadInstall();
    const prepared = foundation && prepare(this.#suite, foundation);
    if (prepared !== undefined && isMalformed(prepared)) return { kind: "stuck" };
    const outcome = await this.#replacing(space, leaderEpoch, before, (tx, applied) =>
      takeApart(this.#ofSnapshots, tx, this.#suite, space, applied, split, isOwn, prepared),
    );
    if (typeof outcome === "object") return outcome;
    return { kind: outcome === "forked" ? "stuck" : outcome };
  }

  async rewind(
    space: SpaceTag,
    leaderEpoch: number,
    before: AppliedState,
    foundation?: Installation,
  ): Promise<Application | "stuck"> {
    const { holdsAll, prepare, restart } = await loadInstall();
    const prepared = foundation && prepare(this.#suite, foundation);
    if (prepared !== undefined && isMalformed(prepared)) return "stuck";
    const outcome = await this.#replacing(space, leaderEpoch, before, async (tx, applied) => {
      if (prepared === undefined && !(await holdsAll(tx, space))) return "stuck";
      const restarted = await restart(this.#ofSnapshots, tx, this.#suite, space, applied, prepared);
      tx.put(stores.applied, space, restarted);
      return "applied";
    });
    return outcome === "forked" ? "stuck" : outcome;
  }

  /** Runs a transaction that may change the logs, and replace all that `before` had applied. */
  async #replacing<Outcome>(
    space: SpaceTag,
    leaderEpoch: number,
    before: AppliedState,
    body: (tx: Writing, applied: AppliedState) => Promise<Outcome>,
  ): Promise<Outcome | "fenced" | "moved" | "forked"> {
    const { Forked, installedStores } = await loadInstall();
    const scope = [
      stores.applied,
      stores.spares,
      stores.writers,
      ...appendingStores,
      ...installedStores(this.#ofSnapshots),
    ];
    try {
      return await this.#asLeader(leaderEpoch, "strict", scope, async (tx) => {
        const applied = await appliedOf(tx, space);
        return applied.version === before.version ? body(tx, applied) : "moved";
      });
    } catch (error) {
      if (error instanceof Forked) return "forked";
      throw error;
    }
  }

  async fill(
    space: SpaceTag,
    leaderEpoch: number,
    part: Pick<PendingPart, "document" | "name">,
    bytes: Uint8Array,
    appliedAtMs: number,
  ): Promise<FillOutcome> {
    const { fill, installedStores } = await loadInstall();
    const scope = [stores.applied, ...installedStores(this.#ofSnapshots)];
    return this.#asLeader(leaderEpoch, "relaxed", scope, async (tx) => {
      const replicas = [...(await appliedOf(tx, space)).vector.keys()];
      return fill(this.#ofSnapshots, tx, this.#suite, space, part, bytes, replicas, appliedAtMs);
    });
  }

  async replayDeferred(space: SpaceTag, leaderEpoch: number): Promise<Application> {
    const scope = [stores.sessions, ...appliedStores(this.#projection)];
    return this.#asLeader<Application>(leaderEpoch, "relaxed", scope, async (tx) => {
      await applyDeferred(this.#projection, tx, space);
      return "applied";
    });
  }

  /** Runs `body` only if `epoch` is still the leader's. Derived data uses relaxed durability. */
  async #asLeader<Outcome>(
    epoch: number,
    durability: Durability,
    scope: readonly string[],
    body: (tx: Writing) => Promise<Outcome>,
  ): Promise<Outcome | "fenced"> {
    return this.#kv.write([stores.leadership, ...scope], durability, async (tx) =>
      epoch > 0 && (await leaderEpochOf(tx)) === epoch ? body(tx) : "fenced",
    );
  }
}

/**
 * Snapshot installation and repair are rarely needed, so they load lazily to keep startup fast. If
 * the module is already loaded, as in the simulator, this waits only for promises.
 */
const loadInstall = () => import("./snapshot/installation.ts");

/** 0 if no tab has been leader yet. */
const leaderEpochOf = async (tx: Reading): Promise<number> =>
  ((await tx.get(stores.leadership, leaderEpochKey)) as number | undefined) ?? 0;

const nothingApplied: AppliedState = { version: 0, vector: new Map(), frontier: [], lamport: 0 };

const appliedOf = async (tx: Reading, space: SpaceTag): Promise<AppliedState> =>
  ((await tx.get(stores.applied, space)) as AppliedState | undefined) ?? nothingApplied;

/** Invariants 2 and 3: whether the step may be applied. */
async function outcomeOf(tx: Reading, space: SpaceTag, step: ApplyStep): Promise<Application> {
  const [epoch, { version }] = await Promise.all([leaderEpochOf(tx), appliedOf(tx, space)]);
  if (epoch === 0 || epoch !== step.leaderEpoch) return "fenced";
  return version === step.before.version ? "applied" : "moved";
}

/** Invariants 2 and 4: `after` adds exactly these entries, each after its dependencies. */
function assertStep(
  before: AppliedState,
  entries: readonly ReadyEntry[],
  after: AppliedState,
): void {
  if (after.version <= before.version) {
    throw new Error(`applied version ${after.version} must exceed ${before.version}`);
  }
  const vector = new Map(before.vector);
  for (const { replica, seq, deps, branch } of entries) {
    const applied = vector.get(replica) ?? (branch === undefined ? 0 : branch.seq - 1);
    if (seq !== applied + 1) throw new Error(`${replica}:${seq} cannot follow ${applied}`);
    for (const dep of deps) {
      if (covers(vector, dep.replica, dep.seq)) continue;
      throw new Error(
        `${replica}:${seq} depends on ${dep.replica}:${dep.seq}, which is not applied`,
      );
    }
    vector.set(replica, seq);
  }
  const isExact =
    after.vector.size === vector.size &&
    [...vector].every(([replica, seq]) => after.vector.get(replica) === seq);
  if (!isExact) throw new Error("the new vector does not match the applied entries");
}
