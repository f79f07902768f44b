/**
 * Sends a space's rotated keys to the relay. If the rotation takes someone's owner keys away, this
 * device's log entries are held back until the relay has it. In the space's record, `ahead` counts
 * the certificates that the relay lacks, and `undelivered` those that this device must send.
 */
import { rotationCertificatesMax } from "@skein/shared/protocol/rotation.ts";
import type { Epochs } from "@skein/shared/space/epochs.ts";
import { contentKeyOf, encryptGrants, encryptRotation } from "@skein/shared/space/rotation.ts";
import { hashOf, knownCertificate, withDelivered } from "../core/key-record.ts";
import { nextDeliveryStep } from "./delivery-step.ts";
import { type LeaderKeysOptions, turnMs, soonMs, never, skipCertificates } from "./key-options.ts";
import { recoveryRecipients } from "./recovery-grants.ts";
import { leaveSkipCommands } from "./skip-commands.ts";
import { recentlyGone } from "./recently-gone.ts";
import type { Cancel } from "../../platform/scheduler.ts";

const deliverAgainMs = 10_000;
/** The author of new keys delivers them within seconds, or may never reconnect to do so. */
const takeOverMs = 15_000;
/** How long entries wait for a relay that does not accept the new keys. */
const relayFirstMs = 3_000;

export class KeyDelivery {
  readonly #options: LeaderKeysOptions;
  readonly #isAtRelay: () => boolean;
  #deliverAtMs = 0;
  /** Resolves when the relay has this device's new keys, or on timeout. */
  #relayFirst:
    | {
        readonly waiting: PromiseWithResolvers<void>;
        /** The wait ends when the relay has more certificates than this. */
        readonly known: number;
        readonly cancel: Cancel;
      }
    | undefined;
  /** The hash of the newest certificate that has already been waited for. */
  #wasFirst = "";
  /** When this device delivers another owner's keys to the relay. */
  #takeOverAtMs = never;
  /** The relay's certificate number before the deliveries for which skip commands are due. */
  #skipsAfter: number | undefined;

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
   * Holds back this device's entries, because the next one announces a rotation that a holder of
   * the owner keys could preempt.
   * @param known the number of certificates before that rotation.
   */
  expectKeys(known = this.#options.core.record.get().certificates.length): void {
    if (this.#options.hasRelay?.() !== true) return;
    this.#relayFirst?.cancel();
    const waiting = this.#relayFirst?.waiting ?? Promise.withResolvers<void>();
    const { device } = this.#options.core;
    const cancel = device.scheduler.deadline(relayFirstMs, () => this.release());
    this.#relayFirst = { waiting, known, cancel };
  }

  /**
   * Called before this device's entries are sent. An owner whom they remove could submit competing
   * keys to the relay. So the relay must get the new keys before anyone can read the removal.
   */
  beforeLending(): Promise<void> | undefined {
    const { core } = this.#options;
    const { undelivered = 0, certificates } = core.record.get();
    // A rotation has two certificates when it revokes someone's owner keys.
    if (undelivered > 1 && this.#relayFirst === undefined) {
      const newest = hashOf(core.device.suite, certificates.at(-1));
      if (newest !== this.#wasFirst) this.expectKeys(certificates.length - undelivered);
    }
    return this.#relayFirst?.waiting.promise;
  }

  release(): void {
    if (this.#relayFirst === undefined) return;
    const { core, hasRelay } = this.#options;
    const { cancel, waiting } = this.#relayFirst;
    this.#relayFirst = undefined;
    cancel();
    // If the relay disconnected, it has not had its chance, so wait again next time.
    if (hasRelay?.() === true) {
      this.#wasFirst = hashOf(core.device.suite, core.record.get().certificates.at(-1));
    }
    waiting.resolve();
  }

  /**
   * Takes over delivery if the author of the newest keys reached other members but not the relay,
   * where offline devices look for them.
   */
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

  /** Delivers new keys to the relay, which stores them for devices that connect later. */
  async deliver(epochs: Epochs): Promise<void> {
    const { core, request } = this.#options;
    const { suite, env } = core.device;
    const { recoverySuite = suite } = this.#options;
    const held = core.record.get();
    const { undelivered, contentKeys } = held;
    if (undelivered === undefined || !this.#isAtRelay() || this.#now < this.#deliverAtMs) return;
    this.#deliverAtMs = this.#now + soonMs;
    const step =
      undelivered > rotationCertificatesMax ? await nextDeliveryStep(core, held, epochs) : held;
    if (step === undefined) return;
    const { certificates, seeds } = step;
    const delivered = held.certificates.length - undelivered;
    const coming = certificates.slice(delivered);
    const previous = certificates[delivered - 1];
    const before = previous && contentKeyOf(suite, previous, contentKeys);
    const epoch = epochs.get(hashOf(suite, certificates.at(-1)));
    if (epoch === undefined || seeds.role !== "owner" || before === undefined) return;
    this.#deliverAtMs = this.#now + deliverAgainMs;
    const gone = recentlyGone(core.membership.get());
    const by = { certificates: coming, admin: seeds.admin };
    const contentKey = contentKeyOf(suite, epoch.certificate, contentKeys);
    const members = recoveryRecipients(core.membership.get(), epoch);
    const forRecovery = contentKey
      ? await encryptGrants(recoverySuite, core.tag, { seeds, contentKey }, members)
      : [];
    const handed = { grants: [...epoch.grants, ...forRecovery], gone, older: [] };
    for (const command of await encryptRotation(suite, env.random, core.tag, before, by, handed)) {
      if ((await request({ type: "command", command })).kind !== "refused") continue;
      // Retry soon: the relay may reconnect before its absence is reported, and entries are held
      // back only briefly.
      if (this.#options.hasRelay?.() !== true) this.#deliverAtMs = this.#now + soonMs;
      return;
    }
    this.#deliverAtMs = 0;
    const { n } = knownCertificate(suite, previous);
    if (held.kind !== "personal" && n < epoch.n - (epoch.n % skipCertificates))
      this.#skipsAfter ??= n;
    await core.changeRecord((record) => ({
      ...withDelivered(record, certificates.length, seeds),
      isToWithdraw: true,
    }));
    if (step !== held) return;
    // Another rotation may have been announced since.
    if (this.#relayFirst !== undefined && certificates.length > this.#relayFirst.known)
      this.release();
  }

  get areSkipsDue(): boolean {
    return this.#skipsAfter !== undefined && this.#isAtRelay();
  }

  /** Call it only when caught up, and the relay has the newest keys. */
  async leaveSkips(epochs: Epochs): Promise<void> {
    const after = this.#skipsAfter ?? never;
    this.#skipsAfter = undefined;
    await leaveSkipCommands(this.#options, epochs, after);
  }

  get #now(): number {
    return this.#options.core.device.env.clock.now();
  }
}
