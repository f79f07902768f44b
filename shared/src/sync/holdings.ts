/**
 * An in-memory index of what is committed locally for one space: the head (last entry) of every log
 * and the newest version of every register (a signed value outside logs), with their digests.
 */
import { SparseMap } from "../bytes/sparse.ts";
import type { RegisterName, ReplicaId } from "../id/id.ts";
import { digestedHead, LogDigest, RegisterDigest } from "../log/digest.ts";
import { signerOf } from "../log/branch.ts";
import type { Batch } from "../log/entry.ts";
import type { LogHead, StoredRegister } from "../log/store.ts";
import { isAddressed } from "../log/addressed.ts";

export class Holdings {
  readonly #logs = new Map<ReplicaId, LogHead>();
  /** By signer, the logs that split off where it wrote conflicting entries. */
  readonly #branches = new SparseMap<ReplicaId, Set<ReplicaId>>();
  readonly #registers = new Map<string, StoredRegister>();
  /** Receipts for single members. Every peer has different ones, so the digest omits them. */
  readonly #addressed = new Map<string, StoredRegister>();
  readonly #registersOf = new SparseMap<ReplicaId, number>();
  readonly #logDigest = new LogDigest();
  readonly #registerDigest = new RegisterDigest();

  constructor(heads: readonly LogHead[], registers: readonly StoredRegister[]) {
    for (const head of heads) this.setHead(head);
    for (const register of registers) this.setRegister(register);
  }

  get logs(): ReadonlyMap<ReplicaId, LogHead> {
    return this.#logs;
  }

  get registers(): IterableIterator<StoredRegister> {
    return this.#registers.values();
  }

  get addressed(): IterableIterator<StoredRegister> {
    return this.#addressed.values();
  }

  get registerCount(): number {
    return this.#registers.size;
  }

  registersOf(replica: ReplicaId): number {
    return this.#registersOf.get(replica) ?? 0;
  }

  head(replica: ReplicaId): LogHead | undefined {
    return this.#logs.get(replica);
  }

  /** The last stored sequence number of a log, or 0 if it is absent. */
  to(replica: ReplicaId): number {
    return this.#logs.get(replica)?.to ?? 0;
  }

  register(replica: ReplicaId, name: RegisterName): StoredRegister | undefined {
    return (isAddressed({ name }) ? this.#addressed : this.#registers).get(`${replica}/${name}`);
  }

  /** Returns the other logs signed by the same key, in time linear in their number. */
  kinOf(log: Pick<Batch, "replica" | "branch">): LogHead[] {
    const signer = signerOf(log);
    const branches = this.#branches.get(signer);
    if (branches === undefined && log.branch === undefined) return [];
    return [signer, ...(branches ?? [])].flatMap((replica) =>
      replica === log.replica ? [] : (this.head(replica) ?? []),
    );
  }

  setHead(head: LogHead): void {
    if (head.branch !== undefined) {
      const { signer } = head.branch;
      const known = this.#branches.get(signer) ?? new Set();
      this.#branches.set(signer, known.add(head.replica));
    }
    const before = this.#logs.get(head.replica);
    this.#logDigest.replace(before && digestedHead(before), digestedHead(head));
    this.#logs.set(head.replica, head);
  }

  removeLog(replica: ReplicaId): void {
    const held = this.#logs.get(replica);
    if (held === undefined) return;
    this.#logDigest.remove(digestedHead(held));
    if (held.branch !== undefined) this.#branches.get(held.branch.signer)?.delete(replica);
    this.#logs.delete(replica);
  }

  setRegister(register: StoredRegister): void {
    const key = `${register.replica}/${register.name}`;
    if (isAddressed(register)) return void this.#addressed.set(key, register);
    const before = this.#registers.get(key);
    this.#registerDigest.replace(before?.bodyHash, register.bodyHash);
    if (before === undefined) {
      this.#registersOf.set(register.replica, this.registersOf(register.replica) + 1);
    }
    this.#registers.set(key, register);
  }

  /** Stops offering the register to peers. The store retains it until a newer version arrives. */
  removeRegister(replica: ReplicaId, name: RegisterName): void {
    const register = this.register(replica, name);
    if (register === undefined) return;
    this.#registerDigest.remove(register.bodyHash);
    this.#registersOf.set(replica, this.registersOf(replica) - 1);
    this.#registers.delete(`${replica}/${name}`);
  }

  /** Returns a copy of the XOR of the first 16 bytes of every head's hash. */
  logDigest(): Uint8Array {
    return this.#logDigest.value();
  }

  registerDigest(): Uint8Array {
    return this.#registerDigest.value();
  }
}
