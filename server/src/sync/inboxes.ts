/**
 * Stores addressed registers (a device's signed values for one member, such as receipts) and
 * forwards each to the sessions that asked for it. There can be one for every device and member, so
 * they are not held in memory. A session sends a list of the hashes it has, and gets the rest.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { Env } from "@skein/shared/env.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import {
  type InboxFilter,
  inboxLimits,
  isInInbox,
  matchesInbox,
  shortHashOf,
} from "@skein/shared/log/addressed.ts";
import { isRefusal } from "@skein/shared/log/refusal.ts";
import { newerRegister } from "@skein/shared/log/register.ts";
import { verifyRegister } from "@skein/shared/log/register-signature.ts";
import type { StoredRegister } from "@skein/shared/log/store.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import { codeOfFault, codes } from "@skein/shared/protocol/codes.ts";
import type { Effects } from "@skein/shared/sync/effects.ts";
import type { InboxEnd, InboxFrame } from "@skein/shared/sync/inbox-handler.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { Bus } from "../bus/bus.ts";
import { encodePublication } from "../bus/publication.ts";
import { QuotaExceeded } from "../base/store-errors.ts";
import { type RelayStore } from "../store/store.ts";

/**
 * A single relay stores a register that has reached its member after this time, or when a session
 * ends. After a crash, its sender reconnects and resends it.
 */
const saveAfterMs = 30_000;
const unsavedMax = 1_000;
const retryAfterMs = 10_000;
/** A longer answer is partial, and asks the device to list again. */
const answerBytesMax = 262_144;
/** A session's lists cause at most one read of the store in this time. */
const readEveryMs = 500;
/** Limits routine comparisons to 3 KB an hour, however long the list is. */
const routineMsPerHash = 10_000;

interface InboxesOptions {
  readonly tag: SpaceTag;
  readonly env: Env;
  readonly suite: VerifyingSuite;
  readonly store: RelayStore;
  readonly bus: Bus;
  readonly effects: Effects;
  /** Reports a failure of the store to the operator. */
  readonly explain: (error: unknown) => unknown;
}

interface Unverified extends StoredRegister {
  readonly source: Session;
}

interface Subscriber {
  filter: InboxFilter;
  /** The newest list, until it is answered. */
  hashes: readonly Uint8Array[] | undefined;
  readAtMs: number;
  routineAtMs: number;
}

export class Inboxes implements InboxEnd {
  readonly #options: InboxesOptions;
  readonly #onIdle: () => void;
  readonly #subscribers = new Map<Session, Subscriber>();
  #unsaved = new Map<string, Unverified>();
  #saving: readonly Unverified[] = [];
  #saveAtMs = Infinity;
  #retryAtMs = Infinity;

  constructor(options: InboxesOptions, onIdle: () => void) {
    this.#options = options;
    this.#onIdle = onIdle;
  }

  get isIdle(): boolean {
    return this.#unsaved.size + this.#saving.length === 0;
  }

  onFrame(session: Session, frame: InboxFrame): void {
    if (frame.type !== "inbox") return session.connection.end(codes.outOfTurn, "nobody asked");
    const nowMs = this.#options.env.clock.now();
    const listed = {
      filter: { name: frame.name, senders: frame.senders },
      hashes: frame.hashes.map((hash) => hash.slice()),
      routineAtMs: nowMs + routineMsPerHash * frame.hashes.length,
    };
    const subscriber = this.#subscribers.get(session) ?? { readAtMs: nowMs };
    this.#subscribers.set(session, Object.assign(subscriber, listed));
    this.tick(session, nowMs);
  }

  /** Recipients verify the signature themselves, so only the version that is stored is verified here. */
  onRegister(source: Session, register: StoredRegister): void {
    if (register.bytes.length > inboxLimits.registerBytesMax) {
      return source.leave(codes.tooLarge, 0, "the addressed register is too large");
    }
    // The store is not keeping up. The next list recovers what is dropped.
    if (this.#unsaved.size >= 2 * unsavedMax) return this.#retryLater();
    const key = keyOf(register);
    if (!newerRegister(register, this.#unsaved.get(key))) return;
    this.#unsaved.set(key, { ...register, source });
    // Other relays answer lists from the store alone.
    const mayWait = this.send(register, source) && this.#options.bus.isAlone === true;
    this.#saveWithin(mayWait && this.#unsaved.size < unsavedMax ? saveAfterMs : 0);
  }

  /** Returns whether a device of the addressed member got it. */
  send(register: StoredRegister, source?: Session): boolean {
    let isDelivered = false;
    for (const [session, { filter }] of this.#subscribers) {
      if (session === source || !matchesInbox(filter, register)) continue;
      sendTo(session, register);
      isDelivered ||= isInInbox(filter.name, register);
    }
    return isDelivered;
  }

  tick(session: Session, nowMs: number): void {
    const subscriber = this.#subscribers.get(session);
    if (subscriber !== undefined && nowMs >= subscriber.readAtMs) this.#answer(session, subscriber);
    if (nowMs >= this.#saveAtMs) this.#saveWithin(0);
    if (nowMs < this.#retryAtMs) return;
    this.#retryAtMs = Infinity;
    this.askForLists(false);
  }

  /** Registers may have been lost, on the bus or on their way to the store. */
  askForLists(isRoutine: boolean): void {
    const nowMs = this.#options.env.clock.now();
    for (const [{ connection, mySpace: space }, { routineAtMs }] of this.#subscribers) {
      if (isRoutine && nowMs < routineAtMs) continue;
      connection.send({ type: "missing", space, hashes: [], listAgain: true });
    }
  }

  /** A sender that has left cannot resend anything. */
  onSessionClosed(): void {
    for (const session of this.#subscribers.keys()) {
      if (session.isClosed) this.#subscribers.delete(session);
    }
    this.#saveWithin(0);
  }

  #saveWithin(delayMs: number): void {
    if (this.#unsaved.size === 0) return;
    const { env, effects } = this.#options;
    const nowMs = env.clock.now();
    this.#saveAtMs = Math.min(this.#saveAtMs, nowMs + delayMs);
    if (nowMs < this.#saveAtMs || this.#saving.length > 0) return;
    this.#saving = [...this.#unsaved.values()];
    this.#unsaved = new Map();
    this.#saveAtMs = Infinity;
    const finish = (): void => {
      this.#saving = [];
      this.#saveWithin(saveAfterMs);
      this.#onIdle();
    };
    effects.start(this.#save(this.#saving), finish, (error) => {
      this.#failed(error);
      finish();
    });
  }

  async #save(batch: readonly Unverified[]): Promise<void> {
    const { suite, tag, bus } = this.#options;
    const verifying = batch.map(async ({ publicKey, bytes, source }) => {
      const verdict = await verifyRegister(suite, tag, publicKey, bytes);
      if (!isRefusal(verdict)) return [verdict];
      source.connection.end(codeOfFault(verdict.fault), verdict.words);
      return [];
    });
    const verified = (await Promise.all(verifying)).flat();
    try {
      await this.#putWhatFits(verified);
    } finally {
      // A failed write may have stored some of them.
      for (const register of bus.isAlone === true ? [] : verified) {
        bus.publish(tag, encodePublication({ kind: "register", register }));
      }
    }
  }

  /**
   * A store stops at the first register beyond the quota, but later ones may need no room, such as
   * withdrawn read marks. The rest wait for a routine comparison, since a quick retry would fail too.
   */
  async #putWhatFits(registers: readonly StoredRegister[]): Promise<void> {
    try {
      await this.#options.store.putRegisters(this.#options.tag, registers);
    } catch (error) {
      if (!(error instanceof QuotaExceeded)) throw error;
      if (registers.length > 1) for (const each of registers) await this.#putWhatFits([each]);
    }
  }

  #answer(session: Session, subscriber: Subscriber): void {
    const { store, tag, effects, env } = this.#options;
    const { filter, hashes } = subscriber;
    if (hashes === undefined) return;
    subscriber.hashes = undefined;
    subscriber.readAtMs = Infinity;
    // Taken before the read, which may or may not see them.
    const recent = [...this.#saving, ...this.#unsaved.values()].filter((register) =>
      matchesInbox(filter, register),
    );
    const reading = store.addressedRegisters(tag, filter).finally(() => {
      subscriber.readAtMs = env.clock.now() + readEveryMs;
    });
    effects.start(
      reading,
      (stored) => sendDifference(session, newestOf([...stored, ...recent]), hashes),
      (error) => this.#failed(error),
    );
  }

  #failed(error: unknown): void {
    this.#options.explain(error);
    this.#retryLater();
  }

  #retryLater(): void {
    this.#retryAtMs = Math.min(this.#retryAtMs, this.#options.env.clock.now() + retryAfterMs);
  }
}

const keyOf = ({ replica, name }: StoredRegister): string => replica + name;

function newestOf(registers: readonly StoredRegister[]): Iterable<StoredRegister> {
  const newest = new Map<string, StoredRegister>();
  for (const each of registers) {
    if (newerRegister(each, newest.get(keyOf(each)))) newest.set(keyOf(each), each);
  }
  return newest.values();
}

function sendTo(session: Session, { publicKey, bytes: register }: StoredRegister): void {
  session.connection.send({ type: "register", space: session.mySpace, publicKey, register });
}

function sendDifference(
  session: Session,
  held: Iterable<StoredRegister>,
  listed: readonly Uint8Array[],
): void {
  if (session.isClosed) return;
  const missing = new Map(listed.map((hash) => [toHex(hash), hash]));
  let bytes = 0;
  for (const register of held) {
    if (missing.delete(shortHashOf(register))) continue;
    bytes += register.bytes.length;
    if (bytes <= answerBytesMax) sendTo(session, register);
  }
  // A full list cannot grow, so asking again would never end.
  const listAgain = bytes > answerBytesMax && listed.length < inboxLimits.registersMax;
  const hashes = [...missing.values()];
  session.connection.send({ type: "missing", space: session.mySpace, hashes, listAgain });
}
