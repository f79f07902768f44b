/**
 * The keys of one space in the leading tab: takes in what the log and relays have of new ones, sees to it that
 * nobody keeps keys who is not to have them, and gets back in where the old ones open nothing any more.
 *
 *   at the relay ──"keys have changed"──▶ shut out ──keys that came by the log, or with the refusal──▶ at the relay
 *                                             └──none for this device──▶ pleading ──an owner's device answers──▶ …
 *                                             └──this person was removed──▶ over
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { KeyContent, Plea } from "@skein/shared/gossip/whisper-content.ts";
import type { DeviceId, ReplicaId } from "@skein/shared/id/id.ts";
import { closingBy } from "@skein/shared/space/membership-closing.ts";
import { type Epochs, holdingOf } from "@skein/shared/space/epochs.ts";
import { countOfKeys } from "@skein/shared/space/invite-bundle.ts";
import { membershipKinds } from "@skein/shared/space/membership-operation.ts";
import type { Recipient } from "@skein/shared/space/rotation.ts";
import { isSplit } from "@skein/shared/space/writing-key.ts";
import { Allowance } from "@skein/shared/sync/allowance.ts";
import { isLetGo } from "@skein/shared/space/parting.ts";
import { isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import type { Network } from "../api/sync.ts";
import { changeMember, handBack, readEpochs } from "./key-change.ts";
import { hashOf, knownCertificate, shownKeys } from "../core/key-record.ts";
import { keysAside } from "../core/keys-aside.ts";
import { LackingKeys } from "./lacking-keys.ts";
import { Soon } from "../../platform/observable.ts";
import { answerPlea } from "./pleas.ts";
import { renewInvites, withdrawInvites, withdrawOwnInvites } from "../invites/renewed-invites.ts";
import { SignedEpochs } from "./signed-epochs.ts";
import { GoneOutside } from "../conversations/gone-outside.ts";
import {
  type LeaderKeysOptions,
  turnMs,
  changes,
  pleaMsMax,
  changeAgainMs,
  soonMs,
  never,
} from "./key-options.ts";
import { KeyIntake } from "./key-intake.ts";
import { KeyDelivery } from "./key-delivery.ts";
import { RelayReentry } from "./relay-reentry.ts";
import { trackTask, trackWork } from "../core/pending-work.ts";
import type { RevocationDelivery } from "./revocation-delivery.ts";
import { hasVoidRecipient, revocationPlan } from "./revocation-plan.ts";

/** @public */
export type { LeaderKeysOptions } from "./key-options.ts";

const lookEveryMs = 20;
/** Without a relay it may take long until there is anything to read. */
const readAgainMs = 15_000;
/** Whoever has just come in is known by then; a stranger never will be. */
const strangersMs = 60_000;
const tryAgainMs = 3_000;
/** The log tells within moments who has made the keys that a relay gives, and for whom. */
const toldWithinMs = 30_000;
/** An owner who is shut out asks at least so often, and is told by whoever has an owner's keys. */
const askedWithinMs = 2 * pleaMsMax;

export class LeaderKeys {
  readonly revocations: RevocationDelivery | undefined;
  readonly #options: LeaderKeysOptions;
  readonly #lacking: LackingKeys;
  readonly #signed: SignedEpochs;
  readonly #intake: KeyIntake;
  readonly #delivery: KeyDelivery;
  readonly #entry: RelayReentry;
  readonly #goneOutside: GoneOutside;
  readonly #allowance: Allowance;
  readonly #closings: Allowance;
  readonly #look: Soon;
  readonly #undo: (() => void)[];
  #epochs: Promise<Epochs> | undefined;
  /** What relays have told is taken in one after the other. */
  #taking: Promise<void> = Promise.resolve();
  #running = false;
  #again = false;
  #isAtRelay = false;
  /** Since when the log does not tell of the keys that the relay has given. */
  #untoldSinceMs = never;
  /** It had been so for too long at the last look: there is nothing to wake up for any more. */
  #wasNobodys = false;
  /** Since when there is something for an owner to do. */
  #dueSinceMs = never;
  /** After something that could not be stored, or read. */
  #tryAgainAtMs = never;
  /** When this device closes links that somebody may have kept who was removed. */
  #closeAtMs = never;
  /** Since when there are any. */
  #openSinceMs = never;
  #closed = false;

  constructor(options: LeaderKeysOptions) {
    const { core } = options;
    this.#options = options;
    this.revocations = options.revocations;
    this.#lacking = new LackingKeys(options);
    this.#signed = new SignedEpochs(core);
    this.#intake = new KeyIntake(core, this.#signed);
    this.#delivery = new KeyDelivery(options, () => this.#isAtRelay);
    this.#entry = new RelayReentry(options);
    this.#goneOutside = new GoneOutside(core, options.parent);
    this.#allowance = new Allowance(core.device.env, changes);
    this.#closings = new Allowance(core.device.env, changes);
    this.#look = new Soon(
      () => void trackWork(core.device, "keys", this.#run()),
      options.soon ?? ((run) => setTimeout(run, lookEveryMs)),
    );
    trackTask(core.device, "keys", this.#look);
    const look = () => this.#look.ask();
    let contentKeys = countOfKeys(core.record.get());
    let shown = this.#entry.shown;
    this.#undo = [
      core.membership.subscribe(look),
      options.parent?.membership.subscribe(look) ?? (() => {}),
      this.revocations?.outdated.subscribe(look) ?? (() => {}),
      core.onApplied.on((entries) => this.#heard(entries)),
      core.onNewKeys.on(() => this.expectKeys()),
      core.onMissed.on(() => {
        this.#epochs = undefined;
        look();
      }),
      core.record.subscribe(() => {
        // Nothing is kept of what was left.
        if (isLetGo(core.record.get())) return;
        const [before, count] = [shown, contentKeys];
        shown = this.#entry.shown;
        contentKeys = countOfKeys(core.record.get());
        if (contentKeys !== count) options.reconsider();
        if (shown !== before) options.onAccess();
        look();
      }),
    ];
    look();
  }

  /** Said to whoever is there while no key opens the space. */
  get plea(): Uint8Array | undefined {
    return this.#entry.plea;
  }

  /** How the space stands with its relay. Answers with how it is to be told: new keys are mostly there in a moment. */
  seen(network: Network): Network {
    const wasAtRelay = this.#isAtRelay;
    this.#isAtRelay = network.kind === "connected";
    if (this.#isAtRelay && !wasAtRelay) {
      this.#entry.pleas = 0;
      this.#entry.plea = undefined;
      this.#delivery.retryNow();
      this.#look.ask();
    }
    return this.#entry.seen(network);
  }

  /** A person asks: somebody may have let them in again. */
  tryAgain(): void {
    this.#entry.pleas = 0;
  }

  /** Somebody lacks keys, and this device may be the one to give them. */
  answer(from: ReplicaId, plea: Plea): void {
    const answered = async (): Promise<void> => {
      const epochs = await this.#epochs;
      if (epochs === undefined || !this.#isAtRelay || !this.#hasReadAll) return;
      if (this.#isTold(epochs) || this.#isNobodys) {
        await answerPlea(this.#options, epochs, from, plea);
      }
    };
    answered().catch((error: unknown) => this.#failed(error));
  }

  /** Somebody cannot read on, or gives what this device needs for it. */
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

  /** What a relay has of a change, for whoever holds the keys of before. */
  take(rotation: Uint8Array): void {
    this.#taking = this.#taking
      .then(() => this.#intake.take(rotation))
      .catch((error: unknown) => this.#failed(error));
  }

  expectKeys(known?: number): void {
    this.#delivery.expectKeys(known);
  }

  beforeLending(): Promise<void> | undefined {
    return this.#delivery.beforeLending();
  }

  wakeAtMs(): number {
    return Math.min(
      this.#entry.wakeAtMs(),
      this.#delivery.wakeAtMs(),
      this.#actAtMs,
      this.#wasNobodys ? never : this.#untoldSinceMs + toldWithinMs,
      this.#tryAgainAtMs,
      this.#isAtRelay ? this.#closeAtMs : never,
      this.#lacking.wakeAtMs(),
      this.#goneOutside.wakeAtMs(),
      this.revocations?.wakeAtMs() ?? never,
    );
  }

  tick(): void {
    const now = this.#now;
    this.revocations?.tick(() => this.#hasReadAll);
    const lacking = async () => this.#lacking.tick(await this.#epochs);
    lacking().catch((error: unknown) => this.#failed(error));
    this.#entry.tick(this.#taking).catch((error: unknown) => this.#failed(error));
    if (now >= this.wakeAtMs()) this.#look.ask();
    this.#goneOutside.tick(now);
  }

  close(): void {
    this.#closed = true;
    this.#delivery.release();
    this.revocations?.close();
    for (const undo of this.#undo) undo();
  }

  get #now(): number {
    return this.#options.core.device.env.clock.now();
  }

  /**
   * Of the newest keys the log will not tell any more. They may be those of somebody whose words do not count, and who
   * would hold them for ever, or were handed back.
   */
  get #isNobodys(): boolean {
    return this.#now >= this.#untoldSinceMs + toldWithinMs;
  }

  get #isRevoked(): boolean {
    const { membership, replica } = this.#options.core;
    return isRevokedLog(membership.get(), replica);
  }

  get #hasReadAll(): boolean {
    return this.#options.isLevel() && this.#lacking.isOver;
  }

  /** Why keys were changed stands beside them in the log: who has not read that may not know who was removed. */
  #isTold(epochs: Epochs): boolean {
    const { core } = this.#options;
    const { certificates } = core.record.get();
    if (certificates.length === 1) return true;
    return epochs.get(hashOf(core.device.suite, certificates.at(-1))) !== undefined;
  }

  /** Whether the newest keys open the space at the relay, and this device knows all whom they are not for. */
  #knowsWhy(epochs: Epochs): boolean {
    const isShown = this.#isAtRelay && this.#options.core.record.get().ahead === undefined;
    return isShown && this.#isTold(epochs) && this.#hasReadAll;
  }

  /** When this device sees to what is due, if nobody else has. */
  get #actAtMs(): number {
    if (this.#dueSinceMs === never) return never;
    return this.#dueSinceMs + turnMs * this.#options.othersFirst(this.#goneOutside.due(this.#now));
  }

  #heard(entries: readonly ReadyEntry[]): void {
    const { membership } = this.#options.core.documents;
    const said = entries.flatMap(({ replica, seq, lamport, document, operations }) =>
      document !== membership
        ? []
        : operations.map((raw, index) => ({ ...raw, id: { replica, seq, index }, lamport })),
    );
    if (!said.some(({ kind }) => kind === membershipKinds.epoch)) return;
    this.#signed.forgetRootless();
    this.#delivery.retryNow();
    this.#epochs = this.#epochs?.then((epochs) => {
      for (const operation of said) epochs.hear(operation);
      return epochs;
    });
    this.#look.ask();
  }

  async #run(): Promise<void> {
    this.#again = this.#running;
    const { core } = this.#options;
    if (this.#running || this.#closed || isLetGo(core.record.get())) return;
    this.#running = true;
    this.#tryAgainAtMs = never;
    try {
      await core.ready;
      this.#epochs ??= readEpochs(core);
      const epochs = await this.#epochs;
      await this.#intake.learn(epochs);
      await this.#intake.choose(epochs, this.#isAtRelay);
      await this.#noteRemoval();
      await this.#noteEntrance();
      if (!this.#closed) await this.#delivery.takeOver();
      if (!this.#closed) await this.#delivery.deliver(epochs);
      if (!this.#closed) await this.#seeTo(epochs);
      if (!this.#closed) await this.#closeLinks();
      if (!this.#closed) await this.#seeToInvites(epochs);
      core.device.troubles.storage(`keys ${core.tag}`, undefined);
    } catch (error) {
      this.#epochs = undefined;
      this.#tryAgainAtMs = this.#now + tryAgainMs;
      this.#failed(error);
    } finally {
      this.#running = false;
    }
    if (this.#again) this.#look.ask();
    this.#options.onDue();
  }

  #failed(error: unknown): void {
    const { device, tag } = this.#options.core;
    device.troubles.storage(`keys ${tag}`, error);
  }

  async #noteRemoval(): Promise<void> {
    const { core } = this.#options;
    const me = core.membership.get().members.get(core.me);
    const by = me?.hasLeft === true ? me.removedBy : undefined;
    const { removed } = core.record.get();
    if (removed?.by === by || (by === undefined && !this.#isAtRelay)) return;
    await core.changeRecord((record) => ({ ...record, removed: by && { by } }));
  }

  /** With what the relay let this device in: there it knows the certificates up to that one. */
  async #noteEntrance(): Promise<void> {
    const { core } = this.#options;
    const record = core.record.get();
    const entered = shownKeys(record).certificates.length;
    if (!this.#isAtRelay || record.entered === entered) return;
    await core.changeRecord((each) => ({ ...each, entered }));
  }

  // What is an owner's to do

  /** Under the new keys: with these the session ended in which the relay took them. */
  async #seeToInvites(epochs: Epochs): Promise<void> {
    const { core, request } = this.#options;
    const { ahead, isToWithdraw } = core.record.get();
    if (!this.#isAtRelay || ahead !== undefined) return;
    if (isToWithdraw === true) {
      // Who may only read now takes away nothing.
      if (!core.mayWrite || (await withdrawInvites(core, request))) {
        await core.changeRecord((record) => ({ ...record, isToWithdraw: undefined }));
      } else this.#tryAgainAtMs = this.#now + tryAgainMs;
    }
    if (!core.mayWrite) return;
    if (!(await withdrawOwnInvites(core, request))) this.#tryAgainAtMs = this.#now + tryAgainMs;
    const aside = () => keysAside(core, epochs, true);
    const isRenewed = await renewInvites(core, request, () => this.#knowsWhy(epochs), aside);
    // Nothing says when the last entry has come; that the log tells of the keys does.
    if (!isRenewed && this.#isTold(epochs)) this.#tryAgainAtMs = this.#now + soonMs;
  }

  async #seeTo(epochs: Epochs): Promise<void> {
    const { core } = this.#options;
    // Its devices hold editor keys on purpose, and only the seed rotates it (personal-keys.ts).
    if (core.record.get().kind === "personal") return;
    const { certificates, seeds, removed: isOver, left, ahead } = core.record.get();
    const epoch = epochs.get(hashOf(core.device.suite, certificates.at(-1)));
    const isUntold = epoch === undefined && certificates.length > 1;
    const { gone, above, lacking } = holdingOf(core.membership.get(), epoch);
    const removed = this.#goneOutside.due(this.#now);
    const { needsRotation, excluded } = revocationPlan(core, core.membership.get(), epoch);
    const isVoided = hasVoidRecipient(core.membership.get(), epoch);
    const entitled = lacking.filter(({ device }) => !excluded.has(device));
    const count = gone.length + above.length + entitled.length + removed.length;
    const { n, hash } = knownCertificate(core.device.suite, certificates.at(-1));
    // Those that the relay knows go on; whoever is not there would only run a race with them.
    const isNewest = this.#isAtRelay && ahead === undefined;
    const told = isNewest ? await this.#signed.among(epochs, this.#isAtRelay) : [];
    const isApart = isNewest && isSplit(core.membership.get(), told, { n, hash: toHex(hash) });
    if (!isUntold || !this.#isAtRelay) this.#untoldSinceMs = never;
    else this.#untoldSinceMs = Math.min(this.#untoldSinceMs, this.#now);
    const isNobodys = this.#isNobodys;
    this.#wasNobodys = isNobodys;
    const isDue = isUntold ? isNobodys : count > 0 || isApart || needsRotation || isVoided;
    // Whoever is no owner any more would hold the keys that they make, and make others for it.
    const me = core.membership.get().members.get(core.me);
    const isOwner = seeds.role === "owner" && me?.role === "owner" && !me.hasLeft;
    // Who leaves has handed them on in the log (key-change.ts).
    const mayHandBack =
      isNewest && !isUntold && !isOwner && seeds.role === "owner" && left === undefined;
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
    // The log tells of it in a moment; what is still to do then is tried again.
    this.#dueSinceMs = this.#now + changeAgainMs;
    // Others write under these keys who may have removed them: that stands in what is still to be read.
    const isNew =
      needsRotation || isApart || isNobodys || gone.length + above.length + removed.length > 0;
    if (!isToHandBack && !isNew && !this.#hasReadAll) {
      if (!this.#isAtRelay) this.#dueSinceMs = this.#now + readAgainMs;
      return;
    }
    const [member] = removed;
    if (this.#allowance.take() === 0) return;
    if (isToHandBack) return handBack(core, this.#options.request);
    await changeMember(
      core,
      member && { kind: "remove", member, cut: [] },
      isApart || isNobodys || isVoided,
    );
  }

  /**
   * How long to keep an owner's keys where no owner has any, because those who had them were removed or lowered by
   * somebody of whom they had not heard when they last changed them. For ever if an owner has some, or none is here.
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
    return here.size === owners.length ? 0 : askedWithinMs;
  }

  /** Only who has read everything knows all who came in by them: whom a closing forgets is out. */
  async #closeLinks(): Promise<void> {
    const { core, hasStrangers, othersFirst } = this.#options;
    const membership = core.membership.get();
    const me = membership.members.get(core.me);
    const closing =
      me?.role === "owner" && !me.hasLeft
        ? closingBy(membership, core.me, core.device.env.clock.now())
        : undefined;
    if (closing === undefined || this.#isRevoked) {
      this.#closeAtMs = never;
      return;
    }
    if (this.#closeAtMs === never) {
      this.#openSinceMs = this.#now;
      this.#closeAtMs = this.#now + turnMs * othersFirst([]);
    }
    if (!this.#isAtRelay || this.#now < this.#closeAtMs) return;
    this.#closeAtMs = this.#now + changeAgainMs;
    const knowsAll = !hasStrangers() || this.#now >= this.#openSinceMs + strangersMs;
    if (knowsAll && this.#hasReadAll && this.#closings.take() > 0)
      await core.appendMembership(closing);
  }
}
