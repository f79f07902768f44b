/**
 * Manages one space's keys in the leader tab. It accepts new keys from the log and relays, rotates
 * keys held by anyone not entitled to them, and regains access when the relay no longer accepts
 * this device's keys.
 *
 *   connected ──"keys have changed"──▶ locked out ──keys from the log, or with the refusal──▶ connected
 *                                          └──none for this device──▶ requesting keys ──an owner's device replies──▶ …
 *                                          └──the user was removed──▶ ended
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { KeyContent, KeyRequest } from "@skein/shared/gossip/ephemeral-content.ts";
import type { DeviceId, ReplicaId } from "@skein/shared/id/id.ts";
import { closingBy } from "@skein/shared/space/membership-closing.ts";
import { type Epochs, holdingOf } from "@skein/shared/space/epochs.ts";
import { countOfKeys } from "@skein/shared/space/invite-bundle.ts";
import { membershipKinds } from "@skein/shared/space/membership-operation.ts";
import type { Recipient } from "@skein/shared/space/rotation.ts";
import { isSplit } from "@skein/shared/space/writing-key.ts";
import { Allowance } from "@skein/shared/sync/allowance.ts";
import { isDeletedLocally } from "@skein/shared/space/parting.ts";
import type { Invite } from "@skein/shared/space/membership.ts";
import { isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import type { Network } from "../api/sync.ts";
import { changeMember, readEpochs } from "./key-change.ts";
import { hashOf, knownCertificate, shownKeys } from "../core/key-record.ts";
import { keysAside } from "../core/keys-aside.ts";
import { LackingKeys } from "./lacking-keys.ts";
import {
  withdraw,
  withdrawInvites,
  withdrawOverlooked,
  withdrawOwnInvites,
} from "../invites/renewed-invites.ts";
import { renewInvites } from "../invites/stale-invites.ts";
import { SignedEpochs } from "./signed-epochs.ts";
import { DepartedMembers } from "../members/departed-members.ts";
import { handBack } from "./hand-back.ts";
import {
  type LeaderKeysOptions,
  turnMs,
  rotationRateLimit,
  keyRequestMsMax,
  changeAgainMs,
  soonMs,
  never,
} from "./key-options.ts";
import { answerKeyRequest } from "./key-replies.ts";
import { KeyIntake } from "./key-intake.ts";
import { KeyDelivery } from "./key-delivery.ts";
import { RegisterKeys } from "./register-keys.ts";
import { RelayReentry } from "./relay-reentry.ts";
import { RotationShortcut } from "./rotation-shortcut.ts";
import type { RevocationDelivery } from "./revocation-delivery.ts";
import { hasVoidRecipient, isRevocationPending } from "./revocation-plan.ts";
import { backoffMs, type CoalescedTask } from "../../platform/scheduler.ts";
import { overlookedInvites } from "@skein/shared/space/link-endings.ts";

const lookEveryMs = 20;
const closeAgainMsMax = 3_600_000;
/** The retry delay without a relay, when missing entries may take long to arrive. */
const readAgainMs = 15_000;
/**
 * A new member's device is identified within this time. One that is still unknown is not a
 * member's.
 */
const unknownDevicesMs = 60_000;
const tryAgainMs = 3_000;
/**
 * The log normally explains a relay's keys (who made them, and for whom) well within this time.
 * After that long without progress, an owner rotates again, and holders give them to members
 * who ask.
 */
const explainedWithinMs = 30_000;
/**
 * A locked-out owner requests keys at least this often, and any holder of the owner keys replies.
 */
const askedWithinMs = 2 * keyRequestMsMax;

export class LeaderKeys {
  readonly revocations: RevocationDelivery | undefined;
  readonly #options: LeaderKeysOptions;
  readonly #lacking: LackingKeys;
  readonly #registerKeys: RegisterKeys;
  readonly #signed: SignedEpochs;
  readonly #intake: KeyIntake;
  readonly #delivery: KeyDelivery;
  readonly #reentry: RelayReentry;
  readonly #shortcut: RotationShortcut;
  readonly #goneOutside: DepartedMembers;
  readonly #allowance: Allowance;
  readonly #closings: Allowance;
  readonly #look: CoalescedTask;
  readonly #cleanups: (() => void)[];
  #epochs: Promise<Epochs> | undefined;
  /** Serializes the processing of rotations from relays. */
  #taking: Promise<void> = Promise.resolve();
  #running = false;
  #again = false;
  #isAtRelay = false;
  /** The overlooked links (link-endings.ts) that this tab has deleted at the relay. */
  readonly #withdrawn = new Set<string>();
  /** Since when the relay's keys have been missing from the log. */
  #unexplainedSinceMs = never;
  /** The greatest certificate number that the log had reached on its way to those keys. */
  #readTo = 0;
  /** Whether the wait for them had timed out at the last check, so that no further wake-up is needed. */
  #wereKeysOrphaned = false;
  /** Since when an owner action has been due. */
  #dueSinceMs = never;
  /** The retry time after a storage error. */
  #tryAgainAtMs = never;
  /** When this device closes invite links that a removed member may have kept. */
  #closeAtMs = never;
  /** The `close` operations written since none was due. */
  #closeAttempts = 0;
  /** Since when such links have existed. */
  #openSinceMs = never;
  #closed = false;

  constructor(options: LeaderKeysOptions) {
    const { core } = options;
    this.#options = options;
    this.revocations = options.revocations;
    this.#lacking = new LackingKeys(options);
    this.#registerKeys = new RegisterKeys(core);
    this.#signed = new SignedEpochs(core);
    this.#intake = new KeyIntake(core, this.#signed);
    this.#delivery = new KeyDelivery(options, () => this.#isAtRelay);
    this.#reentry = new RelayReentry(options, this.#intake);
    this.#shortcut = new RotationShortcut(options);
    this.#goneOutside = new DepartedMembers(core, options.parent);
    this.#allowance = new Allowance(core.device.env, rotationRateLimit);
    this.#closings = new Allowance(core.device.env, rotationRateLimit);
    const { scheduler } = core.device;
    this.#look = scheduler.coalesce(
      options.soon ?? lookEveryMs,
      () => void scheduler.track("keys", this.#run()),
      "keys",
    );
    const look = () => this.#look.request();
    let contentKeys = countOfKeys(core.record.get());
    let shown = this.#reentry.shown;
    this.#cleanups = [
      core.membership.subscribe(look),
      options.parent?.membership.subscribe(look) ?? (() => {}),
      core.onApplied.on((entries) => this.#onApplied(entries)),
      core.onNewKeys.on(() => this.expectKeys()),
      core.device.platform.page.active.subscribe(() => options.onDue()),
      core.onMissed.on(() => {
        this.#epochs = undefined;
        look();
      }),
      core.record.subscribe(() => {
        // The record of a space that was left has no keys.
        if (isDeletedLocally(core.record.get())) return;
        const [before, count] = [shown, contentKeys];
        shown = this.#reentry.shown;
        contentKeys = countOfKeys(core.record.get());
        if (contentKeys !== count) options.reconsider();
        // Requests that were refused before a new invite must not delay those that present it.
        if (shown !== before && "isAgain" in core.record.get().admission) this.#reentry.restart();
        if (shown !== before) options.onAccess();
        look();
      }),
    ];
    look();
  }

  /** The key request to broadcast while the relay accepts none of this device's keys. */
  get keyRequest(): Uint8Array | undefined {
    // The ordinary request comes first, because only its reply can confirm a removal.
    return this.#reentry.keyRequest ?? this.#shortcut.request;
  }

  /**
   * Takes the space's relay state and returns the one to display. A refusal is hidden at first,
   * since new keys usually arrive quickly.
   */
  seen(network: Network): Network {
    const wasAtRelay = this.#isAtRelay;
    this.#isAtRelay = network.kind === "connected";
    if (this.#isAtRelay && !wasAtRelay) {
      this.#reentry.keyRequests = 0;
      this.#reentry.keyRequest = undefined;
      this.#shortcut.onConnected();
      this.#delivery.retryNow();
      this.#look.request();
    }
    return this.#reentry.seen(network);
  }

  /** The user asked to retry, and may have been readmitted. */
  tryAgain(): void {
    this.#reentry.keyRequests = 0;
  }

  /** Handles another device's key request, if this device is able to. */
  answer(from: ReplicaId, keyRequest: KeyRequest): void {
    if (this.#options.core.record.get().seeds.role !== "owner") return;
    const answered = async (): Promise<void> => {
      if (this.#closed) return;
      const epochs = await this.#epochs;
      if (epochs === undefined || !this.#isAtRelay || !this.#hasReadAll) return;
      if (this.#isExplained(epochs) || this.#areKeysOrphaned) {
        await answerKeyRequest(this.#options, epochs, from, keyRequest);
      }
    };
    answered().catch((error: unknown) => this.#failed(error));
  }

  /** Handles a request for missing content keys, or a reply to this device's request. */
  hear(from: ReplicaId, content: KeyContent): void {
    const heard = async (): Promise<void> => {
      if (content.kind === "keys") return this.#lacking.take(content);
      const epochs = await this.#epochs;
      if (epochs === undefined) return;
      await this.#lacking.answer(
        from,
        content,
        epochs,
        await this.#signed.among(epochs, this.#isAtRelay),
      );
    };
    heard().catch((error: unknown) => this.#failed(error));
  }

  /** Processes a rotation record from a relay, which holders of the previous keys can decrypt. */
  take(rotation: Uint8Array): void {
    this.#taking = this.#taking
      .then(() => this.#shortcut.beforeTaking(rotation))
      .then(() => this.#intake.take(rotation))
      .catch((error: unknown) => this.#failed(error));
  }

  /** Call this after a received register was read. */
  onRegister(): void {
    if (this.#options.core.board.missingKeys.size > 0) this.#look.request();
  }

  expectKeys(known?: number): void {
    this.#delivery.expectKeys(known);
  }

  beforeLending(): Promise<void> | undefined {
    return this.#delivery.beforeLending();
  }

  wakeAtMs(): number {
    return Math.min(
      this.#reentry.wakeAtMs(),
      this.#shortcut.wakeAtMs(),
      // A run in progress reports the next time when it ends. Until then this would be overdue.
      this.#running ? never : this.#runAtMs,
      this.#lacking.wakeAtMs(),
      this.#goneOutside.wakeAtMs(),
      this.revocations?.wakeAtMs() ?? never,
    );
  }

  get #runAtMs(): number {
    return Math.min(
      this.#delivery.wakeAtMs(),
      this.#actAtMs,
      this.#wereKeysOrphaned ? never : this.#unexplainedSinceMs + explainedWithinMs,
      this.#tryAgainAtMs,
      this.#isAtRelay ? this.#closeAtMs : never,
    );
  }

  tick(): void {
    const now = this.#now;
    const { mayWrite } = this.#options.core;
    this.revocations?.tick(() => (mayWrite ? this.#hasReadAll : this.#lacking.isOver));
    const lacking = async () => this.#lacking.tick(await this.#epochs);
    lacking().catch((error: unknown) => this.#failed(error));
    this.#shortcut.tick(now);
    this.#reentry.tick(this.#taking).catch((error: unknown) => this.#failed(error));
    if (now >= this.wakeAtMs()) this.#look.request();
    this.#goneOutside.tick(now);
  }

  close(): void {
    this.#closed = true;
    this.#delivery.release();
    this.revocations?.close();
    for (const cleanup of this.#cleanups) cleanup();
  }

  get #now(): number {
    return this.#options.core.device.env.clock.now();
  }

  /**
   * Whether the log is no longer expected to record who made the relay's newest keys. They may come
   * from a device whose entries are ignored and that would hold them forever, or from a former
   * owner (`handBack`).
   */
  get #areKeysOrphaned(): boolean {
    return this.#now >= this.#unexplainedSinceMs + explainedWithinMs;
  }

  /**
   * Whether this device has read further through rotations long before certificate `n`. It does not
   * know the members yet then. Each number counts once, so forged rotations cannot prolong this.
   */
  #hasComeCloser(epochs: Epochs, n: number): boolean {
    const before = this.#readTo;
    this.#readTo = Math.max(before, epochs.all.findLast((each) => each.n < n)?.n ?? 0);
    // One rotation has up to two certificates.
    return this.#readTo > before && this.#readTo < n - 2;
  }

  get #isRevoked(): boolean {
    const { membership, replica } = this.#options.core;
    return isRevokedLog(membership.get(), replica);
  }

  get #hasReadAll(): boolean {
    return this.#options.isLevel() && this.#lacking.isOver;
  }

  /**
   * Whether the newest rotation is in the log. A device that has not read it may not know who was
   * removed.
   */
  #isExplained(epochs: Epochs): boolean {
    const { core } = this.#options;
    const { certificates } = core.record.get();
    if (certificates.length === 1) return true;
    return epochs.get(hashOf(core.device.suite, certificates.at(-1))) !== undefined;
  }

  /**
   * Whether the relay accepts the newest keys (none are `ahead` of it), and this device knows
   * everyone whom they exclude.
   */
  #knowsWhy(epochs: Epochs): boolean {
    const isShown = this.#isAtRelay && this.#options.core.record.get().ahead === undefined;
    return isShown && this.#isExplained(epochs) && this.#hasReadAll;
  }

  /** When this device performs the due action, unless another owner has. */
  get #actAtMs(): number {
    if (this.#dueSinceMs === never) return never;
    return this.#dueSinceMs + turnMs * this.#options.othersFirst(this.#goneOutside.due(this.#now));
  }

  #onApplied(entries: readonly ReadyEntry[]): void {
    const { membership } = this.#options.core.documents;
    const membershipOperations = entries.flatMap(
      ({ replica, seq, lamport, document, operations }) =>
        document !== membership
          ? []
          : operations.map((raw, index) => ({ ...raw, id: { replica, seq, index }, lamport })),
    );
    if (!membershipOperations.some(({ kind }) => kind === membershipKinds.epoch)) return;
    this.#signed.forgetRootless();
    this.#delivery.retryNow();
    this.#epochs = this.#epochs?.then((epochs) => {
      for (const operation of membershipOperations) epochs.hear(operation);
      return epochs;
    });
    this.#look.request();
  }

  async #run(): Promise<void> {
    this.#again = this.#running;
    const { core } = this.#options;
    if (this.#running || this.#closed || isDeletedLocally(core.record.get())) return;
    this.#running = true;
    this.#tryAgainAtMs = never;
    try {
      await core.ready;
      this.#epochs ??= readEpochs(core);
      const epochs = await this.#epochs;
      await this.#intake.learn(epochs);
      await this.#intake.choose(epochs, this.#isAtRelay);
      if (this.#isExplained(epochs)) await this.#registerKeys.derive(epochs);
      await this.#noteRemoval();
      await this.#noteEntrance();
      if (!this.#closed) await this.#delivery.takeOver();
      if (!this.#closed) await this.#delivery.deliver(epochs);
      if (!this.#closed) await this.#withdrawOverlooked();
      if (!this.#closed) await this.#rotateIfNeeded(epochs);
      if (!this.#closed) await this.#closeLinks(epochs);
      if (!this.#closed) await this.#maintainInvites(epochs);
      if (!this.#closed && this.#delivery.areSkipsDue) {
        if (this.#knowsWhy(epochs)) await this.#delivery.leaveSkips(epochs);
        else this.#tryAgainAtMs = this.#now + soonMs;
      }
      core.device.troubles.storage(`keys ${core.tag}`, undefined);
    } catch (error) {
      this.#epochs = undefined;
      this.#failed(error);
    } finally {
      this.#running = false;
    }
    if (this.#again) this.#look.request();
    this.#options.onDue();
  }

  #failed(error: unknown): void {
    const { device, tag, record } = this.#options.core;
    // Leaving a space deletes its keys, and nothing would clear a warning afterwards.
    if (this.#closed || isDeletedLocally(record.get())) return;
    device.troubles.storage(`keys ${tag}`, error);
    // Only a run ends the warning, and a device that is locked out has no other reason for one.
    this.#tryAgainAtMs = Math.min(this.#tryAgainAtMs, this.#now + tryAgainMs);
    this.#options.onDue();
  }

  async #noteRemoval(): Promise<void> {
    const { core } = this.#options;
    const { members, memberByReplica } = core.membership.get();
    const { removed, admission } = core.record.get();
    // A device with keys from a link must still write its join. That either readmits a removed
    // member, or tells the owners to rotate the keys.
    const isJoining =
      admission.kind === "joiner" && (admission.isAgain || !memberByReplica.has(core.replica));
    const me = isJoining ? undefined : members.get(core.me);
    const by = me?.hasLeft === true ? me.removedBy : undefined;
    if (removed?.by === by || (by === undefined && !this.#isAtRelay)) return;
    await core.changeRecord((record) => ({ ...record, removed: by && { by } }));
  }

  /**
   * Records in `entered` how many certificates the relay accepted this device with, and therefore
   * knows.
   */
  async #noteEntrance(): Promise<void> {
    const { core } = this.#options;
    const record = core.record.get();
    const entered = shownKeys(record).certificates.length;
    if (!this.#isAtRelay || record.entered === entered) return;
    await core.changeRecord((each) => ({ ...each, entered }));
  }

  // Owner duties

  async #withdrawOverlooked(): Promise<void> {
    const { core, request } = this.#options;
    if (!this.#isAtRelay || !core.mayWrite) return;
    if (!(await withdrawOverlooked(core, request, this.#withdrawn)))
      this.#tryAgainAtMs = this.#now + tryAgainMs;
  }

  /**
   * Deletes exposed invites at the relay (`isToWithdraw`), and renews the others with the new keys.
   * It waits for a session with those keys, because delivering them ended the previous one.
   */
  async #maintainInvites(epochs: Epochs): Promise<void> {
    const { core, request } = this.#options;
    const { ahead, isToWithdraw } = core.record.get();
    if (!this.#isAtRelay || ahead !== undefined) return;
    if (isToWithdraw === true) {
      // A device that is now read-only cannot withdraw invites.
      if (!core.mayWrite || (await withdrawInvites(core, request))) {
        await core.changeRecord((record) => ({ ...record, isToWithdraw: undefined }));
      } else this.#tryAgainAtMs = this.#now + tryAgainMs;
    }
    if (!core.mayWrite) return;
    if (!(await withdrawOwnInvites(core, request))) this.#tryAgainAtMs = this.#now + tryAgainMs;
    if (core.record.get().links.length === 0) return;
    const aside = () => keysAside(core, epochs, true);
    const isRenewed = await renewInvites(core, request, () => this.#knowsWhy(epochs), aside);
    // No event signals that all entries have arrived, so poll. A rotation reaching the log triggers
    // a run by itself.
    if (!isRenewed && this.#isExplained(epochs)) this.#tryAgainAtMs = this.#now + soonMs;
  }

  async #rotateIfNeeded(epochs: Epochs): Promise<void> {
    const { core } = this.#options;
    // The personal space, with the user's settings, is rotated only with their recovery seed
    // (personal-keys.ts). Its devices hold editor keys on purpose.
    if (core.record.get().kind === "personal") return;
    const { certificates, seeds, removed: isOver, left, ahead } = core.record.get();
    const epoch = epochs.get(hashOf(core.device.suite, certificates.at(-1)));
    const isUnexplained = epoch === undefined && certificates.length > 1;
    const { gone, above, lacking } = holdingOf(core.membership.get(), epoch);
    const removed = this.#goneOutside.due(this.#now);
    const needsRotation = isRevocationPending(core.membership.get(), epoch);
    const isVoided = hasVoidRecipient(core.membership.get(), epoch);
    const count = gone.length + above.length + lacking.length + removed.length;
    const { n, hash } = knownCertificate(core.device.suite, certificates.at(-1));
    // Rotate only from keys that the relay has. A disconnected device would just create a competing
    // rotation.
    const isNewest = this.#isAtRelay && ahead === undefined;
    const told = isNewest ? await this.#signed.among(epochs, this.#isAtRelay) : [];
    const isKeySplit = isNewest && isSplit(core.membership.get(), told, { n, hash: toHex(hash) });
    if (isUnexplained && this.#hasComeCloser(epochs, n)) this.#unexplainedSinceMs = never;
    if (!isUnexplained || !this.#isAtRelay) this.#unexplainedSinceMs = never;
    else this.#unexplainedSinceMs = Math.min(this.#unexplainedSinceMs, this.#now);
    const areKeysOrphaned = this.#areKeysOrphaned;
    this.#wereKeysOrphaned = areKeysOrphaned;
    const isDue = isUnexplained
      ? areKeysOrphaned
      : count > 0 || isKeySplit || needsRotation || isVoided;
    // A former owner must not rotate: it would hold the new keys, and so need to rotate again.
    const me = core.membership.get().members.get(core.me);
    const isOwner = seeds.role === "owner" && me?.role === "owner" && !me.hasLeft;
    // A departing owner has already passed the keys on in the log (key-change.ts).
    const mayHandBack =
      isNewest && !isUnexplained && !isOwner && seeds.role === "owner" && left === undefined;
    const waitsForOwnersMs = mayHandBack ? this.#waitsForOwnersMs(lacking) : never;
    const isToHandBack = waitsForOwnersMs < never;
    if (this.#isRevoked || (!isToHandBack && (!isDue || !isOwner || isOver !== undefined))) {
      this.#dueSinceMs = never;
      return;
    }
    if (this.#dueSinceMs === never) {
      this.#dueSinceMs = this.#now + (isToHandBack ? waitsForOwnersMs : 0);
    }
    if (this.#now < this.#actAtMs) return;
    // The change reaches the log shortly. Any remaining work is retried then.
    this.#dueSinceMs = this.#now + changeAgainMs;
    // Grant existing keys only after reading everything, since an unread entry may remove the
    // recipient.
    const isNew =
      needsRotation ||
      isKeySplit ||
      areKeysOrphaned ||
      gone.length + above.length + removed.length > 0;
    if (!isToHandBack && !isNew && !this.#hasReadAll) {
      if (!this.#isAtRelay) this.#dueSinceMs = this.#now + readAgainMs;
      return;
    }
    const [member] = removed;
    if (this.#allowance.take() === 0) return;
    if (isToHandBack) return handBack(core, this.#options.request);
    await changeMember(
      core,
      member && { kind: "remove", member, cut: [], cause: this.#goneOutside.causeOf(member) },
      isKeySplit || areKeysOrphaned || isVoided,
    );
  }

  /**
   * How long a former owner waits before rotating the keys for the others (`handBack`) when no
   * current owner has owner keys. That happens if their holders were removed or demoted
   * concurrently with their last rotation. Infinite if an owner has the keys, if none is online, or
   * until this device has read all entries.
   */
  #waitsForOwnersMs(lacking: readonly Recipient[]): number {
    const { core, ownersHere } = this.#options;
    const { members } = core.membership.get();
    const owners = [...members.values()].filter(
      ({ role, hasLeft }) => role === "owner" && !hasLeft,
    );
    const devices = owners.flatMap(({ replicas }) => replicas.map(({ device }) => device));
    const isLacking = (device: DeviceId) => lacking.some(({ device: each }) => each === device);
    const here = ownersHere();
    if (here.size === 0 || !this.#hasReadAll || !devices.every(isLacking)) return never;
    // Act at once if all owners are at the relay. An absent one may still ask for the keys.
    return here.size === owners.length ? 0 : askedWithinMs;
  }

  /**
   * Closes exposed invite links. This needs all entries and introductions, because a joiner whom
   * the closing omits loses membership.
   */
  async #closeLinks(epochs: Epochs): Promise<void> {
    const { core, hasStrangers, othersFirst } = this.#options;
    const membership = core.membership.get();
    const me = membership.members.get(core.me);
    const closing =
      me?.role === "owner" && !me.hasLeft
        ? closingBy(membership, core.me, core.device.env.clock.now())
        : undefined;
    if (closing === undefined || this.#isRevoked) {
      this.#closeAtMs = never;
      this.#closeAttempts = 0;
      return;
    }
    if (this.#closeAtMs === never) {
      this.#openSinceMs = this.#now;
      this.#closeAtMs = this.#now + turnMs * othersFirst([]);
    }
    if (!this.#isAtRelay || this.#now < this.#closeAtMs) return;
    this.#closeAtMs = this.#now + changeAgainMs;
    const knowsAll = !hasStrangers() || this.#now >= this.#openSinceMs + unknownDevicesMs;
    if (!knowsAll || !this.#hasReadAll) return;
    const isClosed = ({ invite }: Invite): boolean =>
      closing.kind === "close" && closing.invites.includes(invite);
    // An overlooked link holds the current keys if its author had them before reading the removal.
    const overlooked = overlookedInvites(membership.invites, this.#now).filter(isClosed);
    const areDeleted = overlooked.every(({ invite }) => this.#withdrawn.has(invite));
    if (overlooked.length > 0 && !(areDeleted && this.#knowsWhy(epochs))) return;
    if (
      this.#closings.take() > 0 &&
      (overlooked.length === 0 || (await changeMember(core, undefined, true)))
    ) {
      // This device's rulings may not count, and repeating one would then grow the log forever.
      const delays = { first: changeAgainMs, max: closeAgainMsMax };
      this.#closeAtMs = this.#now + backoffMs(delays, this.#closeAttempts++);
      await core.appendMembership(closing);
      // If the keys have not changed since, nothing else deletes these links at the relay.
      if (!(await withdraw(membership.invites.filter(isClosed), this.#options.request)))
        await core.changeRecord((record) => ({ ...record, isToWithdraw: true }));
    }
  }
}
