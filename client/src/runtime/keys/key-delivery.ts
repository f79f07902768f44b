/** Sends rotated keys to the relay, and holds back own entries until it has them. */
import type { Epochs } from "@skein/shared/space/epochs.ts";
import { contentKeyOf, sealGrants, sealRotation } from "@skein/shared/space/rotation.ts";
import { hashOf, withDelivered } from "../core/key-record.ts";
import { type LeaderKeysOptions, turnMs, soonMs, never } from "./key-options.ts";
import { recoveryRecipients } from "./recovery-grants.ts";

const deliverAgainMs = 10_000;
/** Whoever has made new keys tells the relay within moments, or may never come back to do so. */
const takeOverMs = 15_000;
/** A relay that has not taken new keys by then may be too old for them. */
const relayFirstMs = 3_000;

export class KeyDelivery {
  readonly #options: LeaderKeysOptions;
  readonly #isAtRelay: () => boolean;
  #deliverAtMs = 0;
  /** Resolves when the relay has the keys that this device has made, or has had its time. */
  #relayFirst:
    | {
        readonly waiting: PromiseWithResolvers<void>;
        /** When more certificates than these are there. */
        readonly known: number;
        readonly timer: ReturnType<typeof setTimeout>;
      }
    | undefined;
  /** The newest certificate for which that was so, by its hash. */
  #wasFirst = "";
  /** When this device tells the relay of another owner's keys. */
  #takeOverAtMs = never;

  constructor(options: LeaderKeysOptions, isAtRelay: () => boolean) {
    this.#options = options;
    this.#isAtRelay = isAtRelay;
  }

  wakeAtMs(): number {
    if (!this.#isAtRelay()) return never;
    const isUndelivered = this.#options.core.record.get().undelivered !== undefined;
    return Math.min(isUndelivered ? this.#deliverAtMs : never, this.#takeOverAtMs);
  }

  retryNow(): void {
    this.#deliverAtMs = 0;
  }

  /**
   * The next own entry says that keys change, which somebody could prevent who has an owner's.
   * @param known so many certificates the relay may have without these.
   */
  expectKeys(known = this.#options.core.record.get().certificates.length): void {
    if (this.#options.hasRelay?.() !== true) return;
    clearTimeout(this.#relayFirst?.timer);
    const waiting = this.#relayFirst?.waiting ?? Promise.withResolvers<void>();
    const timer = setTimeout(() => this.release(), relayFirstMs);
    this.#relayFirst = { waiting, known, timer };
  }

  /**
   * Own entries are about to go out. An owner who is removed by one of them could put keys of their own in the place
   * of the new ones at the relay: it hears of these first, and nobody reads why before it has them.
   */
  beforeLending(): Promise<void> | undefined {
    const { core } = this.#options;
    const { undelivered = 0, certificates } = core.record.get();
    // There are two where somebody had an owner's keys who is not to have them any more.
    if (undelivered > 1 && this.#relayFirst === undefined) {
      const newest = hashOf(core.device.suite, certificates.at(-1));
      if (newest !== this.#wasFirst) this.expectKeys(certificates.length - undelivered);
    }
    return this.#relayFirst?.waiting.promise;
  }

  release(): void {
    if (this.#relayFirst === undefined) return;
    const { core, hasRelay } = this.#options;
    const { timer, waiting } = this.#relayFirst;
    this.#relayFirst = undefined;
    clearTimeout(timer);
    // One that went away meanwhile has not had its turn.
    if (hasRelay?.() === true) {
      this.#wasFirst = hashOf(core.device.suite, core.record.get().certificates.at(-1));
    }
    waiting.resolve();
  }

  /** The maker of the newest keys has told other members, and not the relay: so who was away finds nothing there. */
  async takeOver(): Promise<void> {
    const { core, othersFirst } = this.#options;
    const { ahead, undelivered = 0, seeds } = core.record.get();
    // The relay refuses this device's own rotations too while it lacks the one that they follow.
    if (ahead === undefined || undelivered >= ahead.certificates || seeds.role !== "owner") {
      this.#takeOverAtMs = never;
    } else if (this.#takeOverAtMs === never) {
      this.#takeOverAtMs = this.#now + takeOverMs + turnMs * othersFirst([]);
    }
    if (!this.#isAtRelay() || this.#now < this.#takeOverAtMs) return;
    await core.changeRecord((record) => ({
      ...record,
      undelivered: record.ahead?.certificates ?? record.undelivered,
    }));
  }

  /** Relays hear of new keys from who has made them, and keep them for who comes later. */
  async deliver(epochs: Epochs): Promise<void> {
    const { core, request } = this.#options;
    const { suite, env } = core.device;
    const { recoverySuite = suite } = this.#options;
    const { certificates, undelivered, seeds, contentKeys } = core.record.get();
    if (undelivered === undefined || !this.#isAtRelay() || this.#now < this.#deliverAtMs) return;
    this.#deliverAtMs = this.#now + soonMs;
    const coming = certificates.slice(-undelivered);
    const previous = certificates.at(-undelivered - 1);
    const before = previous && contentKeyOf(suite, previous, contentKeys);
    const epoch = epochs.get(hashOf(suite, certificates.at(-1)));
    if (epoch === undefined || seeds.role !== "owner" || before === undefined) return;
    this.#deliverAtMs = this.#now + deliverAgainMs;
    const gone = [...core.membership.get().members.values()].flatMap(({ id, hasLeft }) =>
      hasLeft ? [id] : [],
    );
    const by = { certificates: coming, admin: seeds.admin };
    const contentKey = contentKeyOf(suite, epoch.certificate, contentKeys);
    const members = recoveryRecipients(core.membership.get(), epoch);
    const forRecovery = contentKey
      ? await sealGrants(recoverySuite, core.tag, { seeds, contentKey }, members)
      : [];
    const handed = { grants: [...epoch.grants, ...forRecovery], gone, older: [] };
    for (const order of await sealRotation(suite, env.random, core.tag, before, by, handed)) {
      if ((await request({ type: "truncate", order })).kind !== "refused") continue;
      // It may be back before anybody has said that it was away, and entries wait for it only so long.
      if (this.#options.hasRelay?.() !== true) this.#deliverAtMs = this.#now + soonMs;
      return;
    }
    this.#deliverAtMs = 0;
    await core.changeRecord((record) => ({
      ...withDelivered(record, certificates.length, seeds),
      isToWithdraw: true,
    }));
    // Others may have been announced since.
    if (this.#relayFirst !== undefined && certificates.length > this.#relayFirst.known)
      this.release();
  }

  get #now(): number {
    return this.#options.core.device.env.clock.now();
  }
}
