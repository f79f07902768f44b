/**
 * Applies an owner's list of retired replicas (shared/protocol/retirement.ts) to a room.
 *
 * Invariants:
 * 1. The room holds and accepts no register that the list covers.
 * 2. A replica with a session has the newest keys, so it is taken off the list. A readmission or an
 *    invalid removal therefore needs no owner, and the device uploads its registers again.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { signerOf } from "@skein/shared/log/branch.ts";
import { type Batch, signatureBytes } from "@skein/shared/log/entry.ts";
import { isRefusal, type Refusal, refused } from "@skein/shared/log/refusal.ts";
import { newerRegister } from "@skein/shared/log/register.ts";
import {
  parseRetirement,
  RetiredReplicas,
  type Retirement,
  retirementLabel,
} from "@skein/shared/protocol/retirement.ts";
import type { StoredRegister } from "@skein/shared/log/store.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { Exchange } from "@skein/shared/sync/exchange.ts";
import type { RegisterView, RetirementRules } from "@skein/shared/sync/retirement-rules.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { DecliningView } from "./declining-view.ts";
import { decodeRetiredList, encodeRetiredList, readRetiredList } from "./retired-list.ts";
import type { CommandContext } from "./commands.ts";

interface RetirementsOptions extends CommandContext {
  readonly tag: SpaceTag;
  readonly retiredList?: StoredRegister | undefined;
  /** Reports a failure of the store to the operator. */
  readonly explain: (error: unknown) => unknown;
}

const nobody = new RetiredReplicas([]);

export class Retirements implements RetirementRules {
  readonly #options: RetirementsOptions;
  readonly #exchange: Exchange;
  readonly #onStored: () => void;
  readonly #views = new WeakMap<Session, DecliningView>();
  #retired = nobody;
  #stored: StoredRegister | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  /** @param onStored tells the other relays to `refresh`. */
  constructor(options: RetirementsOptions, exchange: Exchange, onStored: () => void) {
    this.#options = options;
    this.#exchange = exchange;
    this.#onStored = onStored;
    this.#stored = options.retiredList;
    if (this.#stored !== undefined) this.#apply(decodeRetiredList(this.#stored));
  }

  viewFor(session: Session): RegisterView | undefined {
    if (this.#retired.size === 0) return undefined;
    const view =
      this.#views.get(session) ??
      new DecliningView(this.#exchange.holdings, (row) => this.refuses(row));
    this.#views.set(session, view);
    return view;
  }

  refuses(register: Pick<StoredRegister, "replica" | "name">): boolean {
    return this.#retired.covers(register);
  }

  hasRoomFor(batch: Batch, arriving: Iterable<ReplicaId>): boolean {
    if (this.#retired.has(signerOf(batch))) return true;
    const signers = [...Array.from(this.#exchange.holdings.logs.values(), signerOf), ...arriving];
    return signers.filter((each) => !this.#retired.has(each)).length < limits.logsMax;
  }

  /** Executes a command. Rejects if the store fails. */
  async take(bytes: Uint8Array): Promise<Refusal | undefined> {
    const { store, tag } = this.#options;
    const command = await verifyRetirement(this.#options, bytes);
    if (isRefusal(command)) return command;
    await this.#inTurn(async () => {
      await this.#load();
      const retired = new RetiredReplicas(command.groups).without(this.#present());
      this.#apply(retired);
      // Deleting comes first, because it makes room for the list in a full space. It is repeated
      // for an unchanged list, since a write can have crossed the last deletion.
      await store.dropRegisters(tag, retired.groups);
      await this.#save();
    });
    return undefined;
  }

  /** Call before a session starts, with the replicas that it has proven. */
  reinstate(replicas: ReadonlySet<ReplicaId>): void {
    if (![...replicas].some((each) => this.#retired.has(each))) return;
    this.#retired = this.#retired.without(replicas);
    // After a failure, the device's next session in a new room repeats this.
    this.#inTurn(() => this.#save()).catch(this.#options.explain);
  }

  /** Reads the list, which another relay may have changed. Resolves with whether it has. */
  refresh(): Promise<boolean> {
    return this.#inTurn(() => this.#load());
  }

  async #load(): Promise<boolean> {
    const stored = await readRetiredList(this.#options.store, this.#options.tag);
    if (stored === undefined || !newerRegister(stored, this.#stored)) return false;
    this.#stored = stored;
    this.#apply(decodeRetiredList(stored));
    // The other relay has deleted the registers of devices that are connected here.
    const affected = [...this.#exchange.sessions].filter(({ proven }) =>
      [...proven].some((each) => this.#retired.has(each)),
    );
    this.reinstate(this.#present());
    for (const session of affected) session.compare();
    return true;
  }

  #apply(retired: RetiredReplicas): void {
    const { holdings } = this.#exchange;
    this.#retired = retired;
    for (const register of [...holdings.registers]) {
      if (retired.covers(register)) holdings.removeRegister(register.replica, register.name);
    }
  }

  #unsavedList(): StoredRegister | undefined {
    const stored = this.#stored;
    const list = encodeRetiredList(this.#options.suite, this.#retired, (stored?.number ?? 0) + 1);
    return stored !== undefined && equalBytes(stored.bytes, list.bytes) ? undefined : list;
  }

  async #save(): Promise<void> {
    const list = this.#unsavedList();
    if (list === undefined) return;
    await this.#options.store.putRegisters(this.#options.tag, [list]);
    this.#stored = list;
    this.#onStored();
  }

  #present(): ReadonlySet<ReplicaId> {
    return new Set([...this.#exchange.sessions].flatMap(({ proven }) => [...proven]));
  }

  #inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => undefined);
    return result;
  }
}

async function verifyRetirement(
  { store, suite, tag }: RetirementsOptions,
  bytes: Uint8Array,
): Promise<Retirement | Refusal> {
  const command = parseRetirement(bytes);
  if (isMalformed(command)) return refused(command.fault, command.message);
  if (command.suite !== suite.id) return refused("version", `suite ${command.suite}`);
  if (command.space !== tag) return refused("foreign", "a command for another space");
  const stored = await store.certificate(tag);
  const certificate = stored && parseAccessCertificate(stored.bytes);
  if (certificate === undefined || isMalformed(certificate))
    return refused("foreign", "the relay does not know this space");
  const statement = bytes.subarray(0, -signatureBytes);
  return (await suite.verify(certificate.adminKey, retirementLabel, statement, command.signature))
    ? command
    : refused("forged", "not signed by an owner");
}
