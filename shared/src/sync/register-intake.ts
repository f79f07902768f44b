/**
 * Verifies received registers (signed values that devices publish outside their logs), stores them
 * in batches and passes them on to the space's other sync sessions.
 */
import { isRefusal } from "../log/refusal.ts";
import { newerRegister, parseRegister } from "../log/register.ts";
import { verifyRegister } from "../log/register-signature.ts";
import type { StoredRegister } from "../log/store.ts";
import { isMalformed } from "../bytes/malformed.ts";
import { codeOfFault, codes } from "../protocol/codes.ts";
import { limits } from "../protocol/limits.ts";
import type { Session } from "./session.ts";
import { isAddressed } from "../log/addressed.ts";
import type { Exchange, ExchangeOptions } from "./exchange.ts";

type RegisterVersion = Pick<StoredRegister, "replica" | "name" | "number" | "bodyHash">;

export class RegisterIntake {
  readonly #exchange: Exchange;
  readonly #options: ExchangeOptions;
  #registerBatch: { register: StoredRegister; source: Session }[] = [];
  #puttingRegisters = false;

  constructor(exchange: Exchange, options: ExchangeOptions) {
    this.#exchange = exchange;
    this.#options = options;
  }

  get busy(): boolean {
    return this.#puttingRegisters;
  }

  /** Called when a register was committed locally, not through a session. */
  ownRegister(register: StoredRegister): void {
    if (this.#exchange.retirement?.refuses?.(register)) return;
    if (!newerRegister(register, this.#exchange.holdings.register(register.replica, register.name)))
      return;
    this.#exchange.holdings.setRegister(register);
    if (isAddressed(register)) return void this.#exchange.inbox?.send(register);
    for (const session of this.#exchange.sessions) {
      if (session.hearsRegisters) session.sendRegister(register);
    }
  }

  onRegister(session: Session, publicKey: Uint8Array, bytes: Uint8Array): void {
    const { suite, tag, effects } = this.#options;
    const parts = parseRegister(bytes);
    if (isMalformed(parts)) return session.connection.end(codeOfFault(parts.fault), parts.message);
    if (isAddressed(parts) && !session.withRelay) {
      const { replica, name, number, bodyHash } = parts;
      if (!session.proven.has(replica)) return;
      const copies = {
        publicKey: publicKey.slice(),
        bodyHash: bodyHash.slice(),
        bytes: bytes.slice(),
      };
      return this.#exchange.inbox?.onRegister?.(session, { replica, name, number, ...copies });
    }
    // A relay accepts only a read-only member's own registers, so it cannot invent replicas.
    if (this.#options.forwards === "verified" && !session.mayBring(parts.replica)) return;
    if (!this.#isNewRegister(parts, session) && !this.#isRivalReceipt(parts)) return;
    if (!isAddressed(parts) && !this.#exchange.isReplicaKey(parts.replica, publicKey)) {
      return session.connection.end(codes.entryRefused, "register is not of its replica's key");
    }
    effects.start(verifyRegister(suite, tag, publicKey, bytes), (verdict) => {
      if (isRefusal(verdict)) {
        // A relay forwards inbox ("addressed") registers unverified, so this is not its fault.
        if (isAddressed(parts)) return;
        return session.connection.end(codeOfFault(verdict.fault), verdict.words);
      }
      if (this.#isRivalReceipt(verdict)) return this.#options.host.onRegister(verdict);
      if (!this.#isNewRegister(verdict, session)) return;
      const before = this.#exchange.holdings.register(verdict.replica, verdict.name);
      if (
        before === undefined &&
        this.#exchange.holdings.registersOf(verdict.replica) >= limits.registersMax
      ) {
        return session.leave(codes.tooLarge, 0, "too many registers of one replica");
      }
      this.#registerBatch.push({ register: verdict, source: session });
      this.#flushRegisters();
    });
  }

  /**
   * Whether a relay's addressed register loses to the stored one. Its receipts can still be later:
   * if the relay lost the stored version, a restored sender never learns of that version's number.
   * The relay sends it in every session until the sender's numbers have caught up.
   */
  #isRivalReceipt(register: RegisterVersion): boolean {
    if (!isAddressed(register) || this.#exchange.retirement?.refuses?.(register)) return false;
    // An own one is read back and answered with a new version, which would never end.
    if (this.#exchange.isOwn(register.replica)) return false;
    const held = this.#exchange.holdings.register(register.replica, register.name);
    return held !== undefined && newerRegister(held, register);
  }

  /** Also notifies `source` if it sent the version that is already stored. */
  #isNewRegister(register: RegisterVersion, source: Session): boolean {
    if (this.#exchange.retirement?.refuses?.(register)) return false;
    const held = this.#exchange.holdings.register(register.replica, register.name);
    if (held === undefined || newerRegister(register, held)) return true;
    if (!newerRegister(held, register)) source.registerRepeated(held);
    return false;
  }

  #registerHeld(register: StoredRegister, source: Session): void {
    this.#exchange.holdings.setRegister(register);
    this.#options.host.onRegister(register);
    if (isAddressed(register)) return;
    for (const session of this.#exchange.sessions) {
      if (session === source) continue;
      if (this.#options.forwards === "held") session.renewed(register);
      else if (session.hearsRegisters) session.sendRegister(register);
    }
  }

  #flushRegisters(): void {
    if (this.#puttingRegisters || this.#registerBatch.length === 0) return;
    this.#puttingRegisters = true;
    const turn = this.#options.turnToStore?.();
    if (turn === undefined) this.#putRegisters();
    else this.#exchange.effects.start(turn, () => this.#putRegisters());
  }

  #putRegisters(): void {
    const batch = this.#registerBatch;
    this.#registerBatch = [];
    this.#exchange.effects.start(
      this.#options.store.putRegisters(batch.map(({ register }) => register)),
      (wereNew) => {
        this.#puttingRegisters = false;
        // If the store did not report a register as new, another tab or relay already wrote it or a
        // newer version. It is stored either way, and may still be new to this exchange.
        for (const [index, { register, source }] of batch.entries()) {
          if (this.#isNewRegister(register, source)) this.#registerHeld(register, source);
          else if (wereNew[index]) this.#options.host.onRegisterReadEarly?.(register);
        }
        this.#flushRegisters();
        this.#exchange.onIdle();
      },
      (error) => {
        for (const { source } of [...batch, ...this.#registerBatch]) source.registerLost();
        this.#puttingRegisters = false;
        this.#registerBatch = [];
        this.#options.host.onStoreFailed(error);
        this.#exchange.onIdle();
      },
    );
  }
}
