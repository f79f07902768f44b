/**
 * The keys of one space in the leading tab: takes in what the log and relays have of new ones, sees to it that
 * nobody keeps keys who is not to have them, and gets back in where the old ones open nothing any more.
 *
 *   at the relay ──"keys have changed"──▶ shut out ──keys that came by the log, or with the refusal──▶ at the relay
 *                                             └──none for this device──▶ pleading ──an owner's device answers──▶ …
 *                                             └──this person was removed──▶ over
 */
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { numberOfRole } from "@skein/shared/crypto/access-keys.ts";
import type { EpochGrant } from "@skein/shared/crypto/epoch-grant.ts";
import type { Answer, RelayRequest } from "@skein/shared/device/link.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { KeyContent, Plea } from "@skein/shared/gossip/whisper-content.ts";
import type { DeviceId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { isRefusal } from "@skein/shared/log/refusal.ts";
import { checkCertificates, parseAccessCertificate } from "@skein/shared/protocol/access.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { verifyRotation } from "@skein/shared/protocol/rotation.ts";
import { closingFor } from "@skein/shared/space/closing.ts";
import type { Epoch, Epochs } from "@skein/shared/space/epochs.ts";
import { holdingOf, untoldEpochs } from "@skein/shared/space/epochs.ts";
import { countOfKeys } from "@skein/shared/space/invite-bundle.ts";
import { membershipKinds } from "@skein/shared/space/membership-operation.ts";
import {
  contentKeyOf,
  openGrants,
  openOlder,
  openRotation,
  type OwnKeys,
  type Recipient,
  sealRotation,
} from "@skein/shared/space/rotation.ts";
import { isSplit, joinedKeys, writingKey } from "@skein/shared/space/writing-key.ts";
import { Allowance } from "@skein/shared/sync/allowance.ts";
import { isLetGo } from "@skein/shared/space/parting.ts";
import type { Network } from "../api/sync.ts";
import { changeMember, handBack, readEpochs } from "./key-change.ts";
import {
  hashOf,
  knownCertificate,
  shownKeys,
  withDelivered,
  withContentKeys,
  withKeysAhead,
  withKeysOfRelay,
  withKeysToRead,
} from "../core/key-record.ts";
import { keysAside } from "../core/keys-aside.ts";
import { LackingKeys, type LackingKeysOptions } from "./lacking-keys.ts";
import { Soon } from "../../platform/observable.ts";
import { answerPlea, sealPlea, unheardWords } from "./pleas.ts";
import { renewInvites, withdrawInvites, withdrawOwnInvites } from "../invites/renewed-invites.ts";
import { SignedEpochs } from "./signed-epochs.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { GoneOutside } from "../conversations/gone-outside.ts";
import type { SpaceRecord } from "../core/space-records.ts";

export interface LeaderKeysOptions extends LackingKeysOptions {
  /** Of a conversation: the space that it belongs to. */
  readonly parent: SpaceCore | undefined;
  /** Other keys open the space at relays, or there is something to say to who may give some. */
  readonly onAccess: () => void;
  /** What was sealed may be readable now. */
  readonly reconsider: () => void;
  /** Of owners' devices that are here, but for these members', how many see to the keys before this one does. */
  readonly othersFirst: (but: readonly MemberId[]) => number;
  /** Owners of whom a device is here. */
  readonly ownersHere: () => ReadonlySet<MemberId>;
  /** Whether somebody has written of whom this device does not know who they are. */
  readonly hasStrangers: () => boolean;
  readonly request: (request: RelayRequest) => Promise<Answer>;
  /** Whether this device speaks with a relay. */
  readonly hasRelay?: () => boolean;
  /** The space stands otherwise with its relay. */
  readonly onChanged: () => void;
  /** `wakeAtMs` may be sooner. */
  readonly onDue: () => void;
  /** Calls back in a moment, where time is not the browser's. */
  readonly soon?: (run: () => void) => void;
}

/** Whoever is first among the owners' devices has so long before the next one sees to it. */
const turnMs = 4_000;
/** Changes that this device makes by itself: somebody may go on giving reasons. */
const changes = { atOnce: 8, perSecond: 1 / 60 };
const lookEveryMs = 20;
const firstPleaMs = 1_000;
const pleaMsMax = 60_000;
const removedPleasMax = 3;
const deliverAgainMs = 10_000;
const changeAgainMs = 3_000;
/** Without a relay it may take long until there is anything to read. */
const readAgainMs = 15_000;
/** Whoever has just come in is known by then; a stranger never will be. */
const strangersMs = 60_000;
const tryAgainMs = 3_000;
/** The log tells within moments who has made the keys that a relay gives, and for whom. */
const toldWithinMs = 30_000;
/** Whoever has made new keys tells the relay within moments, or may never come back to do so. */
const takeOverMs = 15_000;
const toldAfterMs = 5_000;
/** A relay that has not taken new keys by then may be too old for them. */
const relayFirstMs = 3_000;
/** What this tab has just written comes back by then. */
const soonMs = 500;
/** An owner who is shut out asks at least so often, and is told by whoever has an owner's keys. */
const askedWithinMs = 2 * pleaMsMax;

const never = Number.POSITIVE_INFINITY;

export class LeaderKeys {
  readonly #options: LeaderKeysOptions;
  readonly #lacking: LackingKeys;
  readonly #signed: SignedEpochs;
  readonly #goneOutside: GoneOutside;
  readonly #allowance: Allowance;
  readonly #closings: Allowance;
  readonly #look: Soon;
  readonly #undo: (() => void)[];
  #epochs: Promise<Epochs> | undefined;
  /** Grants that were tried of each epoch, by its hash. */
  readonly #tried = new Map<string, number>();
  /** What relays have told is taken in one after the other. */
  #taking: Promise<void> = Promise.resolve();
  #running = false;
  #again = false;
  #isAtRelay = false;
  #isShutOut = false;
  /** Since when no relay has let this device in. */
  #outSinceMs = never;
  #isUntold = false;
  #pleas = 0;
  #getInAtMs = never;
  /** What the relay was shown when it refused. */
  #refused = "";
  #plea: Uint8Array | undefined;
  #deliverAtMs = 0;
  /** Since when the log does not tell of the keys that the relay has given. */
  #untoldSinceMs = never;
  /** It had been so for too long at the last look: there is nothing to wake up for any more. */
  #wasNobodys = false;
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
    this.#lacking = new LackingKeys(options);
    this.#signed = new SignedEpochs(core);
    this.#goneOutside = new GoneOutside(core, options.parent);
    this.#allowance = new Allowance(core.device.env, changes);
    this.#closings = new Allowance(core.device.env, changes);
    this.#look = new Soon(
      () => void this.#run(),
      options.soon ?? ((run) => setTimeout(run, lookEveryMs)),
    );
    const look = () => this.#look.ask();
    let contentKeys = countOfKeys(core.record.get());
    let shown = this.#shown;
    this.#undo = [
      core.membership.subscribe(look),
      options.parent?.membership.subscribe(look) ?? (() => {}),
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
        shown = this.#shown;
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
    return this.#plea;
  }

  /** How the space stands with its relay. Answers with how it is to be told: new keys are mostly there in a moment. */
  seen(network: Network): Network {
    const wasAtRelay = this.#isAtRelay;
    this.#isAtRelay = network.kind === "connected";
    if (this.#isAtRelay && !wasAtRelay) {
      this.#pleas = 0;
      this.#plea = undefined;
      this.#deliverAtMs = 0;
      this.#look.ask();
    }
    const isShutOut = network.kind === "refused" && network.code === codes.unproven;
    this.#isShutOut = isShutOut;
    if (this.#isShutOut && this.#getInAtMs === never && this.#mayPlead) {
      this.#refused = this.#shown;
      this.#getInAtMs =
        this.#now + (this.#pleas === 0 ? 0 : Math.min(firstPleaMs * 2 ** this.#pleas, pleaMsMax));
      this.#options.onDue();
    }
    if (network.kind === "connected") this.#outSinceMs = never;
    else if (this.#isShutOut) this.#outSinceMs = Math.min(this.#outSinceMs, this.#now);
    this.#isUntold = this.#isShutOut && this.#now < this.#tellAtMs;
    // Also for who leaves: they give up what is unsent as soon as they are told (leaving.ts).
    const { removed } = this.#options.core.record.get();
    const isComing = removed === undefined && this.#now < this.#tellAtMs;
    return isShutOut && isComing ? { kind: "connecting", relay: network.relay } : network;
  }

  /** From when on people are told that this device does not get in. */
  get #tellAtMs(): number {
    return this.#outSinceMs + toldAfterMs;
  }

  /** A person asks: somebody may have let them in again. */
  tryAgain(): void {
    this.#pleas = 0;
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
      .then(() => this.#take(rotation))
      .catch((error: unknown) => this.#failed(error));
  }

  /**
   * The next own entry says that keys change, which somebody could prevent who has an owner's.
   * @param known so many certificates the relay may have without these.
   */
  expectKeys(known = this.#options.core.record.get().certificates.length): void {
    if (this.#options.hasRelay?.() !== true) return;
    clearTimeout(this.#relayFirst?.timer);
    const waiting = this.#relayFirst?.waiting ?? Promise.withResolvers<void>();
    const timer = setTimeout(() => this.#release(), relayFirstMs);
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

  #release(): void {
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

  wakeAtMs(): number {
    const deliverAtMs = this.#isAtRelay && this.#isUndelivered ? this.#deliverAtMs : never;
    const tellAtMs = this.#isUntold ? this.#tellAtMs : never;
    const takeOverAtMs = this.#isAtRelay ? this.#takeOverAtMs : never;
    return Math.min(
      this.#getInAtMs,
      deliverAtMs,
      this.#actAtMs,
      tellAtMs,
      takeOverAtMs,
      this.#wasNobodys ? never : this.#untoldSinceMs + toldWithinMs,
      this.#tryAgainAtMs,
      this.#isAtRelay ? this.#closeAtMs : never,
      this.#lacking.wakeAtMs(),
      this.#goneOutside.wakeAtMs(),
    );
  }

  tick(): void {
    const now = this.#now;
    const lacking = async () => this.#lacking.tick(await this.#epochs);
    lacking().catch((error: unknown) => this.#failed(error));
    if (now >= this.#getInAtMs) {
      this.#getInAtMs = never;
      this.#getIn().catch((error: unknown) => this.#failed(error));
    }
    if (this.#isUntold && now >= this.#tellAtMs) {
      this.#isUntold = false;
      this.#options.onChanged();
    }
    if (now >= this.wakeAtMs()) this.#look.ask();
    this.#goneOutside.tick(now);
  }

  close(): void {
    this.#closed = true;
    this.#release();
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

  /** By which keys the space is opened at relays. */
  get #shown(): string {
    const { core } = this.#options;
    const { certificates, seeds } = shownKeys(core.record.get());
    return `${hashOf(core.device.suite, certificates.at(-1))} ${seeds.role}`;
  }

  /** Who was removed asks, in case it is no longer true, looks for an answer, and is silent then. */
  get #mayPlead(): boolean {
    const record = this.#options.core.record.get();
    const { removed } = record;
    return !isLetGo(record) && (removed === undefined || this.#pleas < removedPleasMax);
  }

  get #isUndelivered(): boolean {
    return this.#options.core.record.get().undelivered !== undefined;
  }

  /** When this device sees to what is due, if nobody else has. */
  get #actAtMs(): number {
    if (this.#dueSinceMs === never) return never;
    return this.#dueSinceMs + turnMs * this.#options.othersFirst(this.#goneOutside.due(this.#now));
  }

  get #own(): OwnKeys {
    const { core } = this.#options;
    const { device, deviceId } = core.identity();
    const [firstKey = new Uint8Array()] = core.record.get().contentKeys;
    return { device: deviceId, agreement: device.agreement, firstKey };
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
    this.#deliverAtMs = 0;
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
      await this.#learn(epochs);
      await this.#choose(epochs);
      await this.#noteRemoval();
      await this.#noteEntrance();
      if (!this.#closed) await this.#takeOver();
      if (!this.#closed) await this.#deliver(epochs);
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

  // What the log hands out

  async #learn(epochs: Epochs): Promise<void> {
    const { core } = this.#options;
    const { suite } = core.device;
    for (const epoch of epochs.all) {
      const { contentKeys, certificates, seeds } = core.record.get();
      const isNewest = epoch.hash === hashOf(suite, certificates.at(-1));
      const given = epoch.held.get(this.#own.device);
      const isMore =
        isNewest && given !== undefined && numberOfRole[given] > numberOfRole[seeds.role];
      const isKnown = contentKeyOf(suite, epoch.certificate, contentKeys) !== undefined;
      const isTried = this.#tried.get(epoch.hash) === epoch.grants.length;
      if (given === undefined || isTried || (isKnown && !isMore && !this.#follows(epoch))) continue;
      this.#tried.set(epoch.hash, epoch.grants.length);
      // Whoever invents keys would have some write under them whom others could not read.
      if ((await this.#signed.isSigned(epochs, epoch)) === false) continue;
      const grant = await this.#open(epoch);
      if (grant === undefined) continue;
      if (isNewest) {
        await core.changeRecord((record) => ({ ...record, seeds: grant.seeds }));
      } else await this.#goOn(epochs, epoch, grant);
    }
  }

  async #open({ certificate, grants }: Epoch): Promise<EpochGrant | undefined> {
    const { device, tag } = this.#options.core;
    const opened = await openGrants(device.suite, tag, this.#own, certificate, grants);
    return typeof opened === "string" ? undefined : opened;
  }

  /** Whether it may go on where this device's certificates end. */
  #follows({ n }: Epoch): boolean {
    const { core } = this.#options;
    return n > knownCertificate(core.device.suite, core.record.get().certificates.at(-1)).n;
  }

  /** Its keys are the newest if its certificate leads on from ours; else they only open what was written. */
  async #goOn(epochs: Epochs, epoch: Epoch, { seeds, contentKey }: EpochGrant): Promise<void> {
    const { core } = this.#options;
    const { suite } = core.device;
    const newest = knownCertificate(suite, core.record.get().certificates.at(-1));
    const certificates: Uint8Array[] = [];
    let at: Epoch | undefined = epoch;
    while (at !== undefined && at.n > newest.n) {
      certificates.unshift(at.certificate);
      at = epochs.get(at.previous);
    }
    const judged = await checkCertificates(suite, core.tag, certificates, newest);
    const isOurs = core.logsOf(core.replica).includes(epoch.since.id.replica);
    await core.changeRecord((record) => {
      if (hashOf(suite, record.certificates.at(-1)) !== hashOf(suite, newest.bytes)) return record;
      const contentKeys = [contentKey];
      return judged.kind === "accepted" && judged.news
        ? withKeysAhead(record, { certificates, seeds, contentKeys }, isOurs)
        : withKeysToRead(record, contentKeys);
    });
  }

  /** Under what this device writes, and others may have written. */
  async #choose(epochs: Epochs): Promise<void> {
    const { core } = this.#options;
    const { suite } = core.device;
    const { certificates, contentKeys } = core.record.get();
    // What came by a relay, and the log has not told of yet, anybody may hold who has gone.
    const told = await this.#signed.among(epochs, this.#isAtRelay);
    const all = [...told, ...untoldEpochs(suite, certificates, told)];
    const membership = core.membership.get();
    const wanted = writingKey(suite, membership, all, contentKeys);
    const joined = joinedKeys(suite, all, contentKeys, undefined, membership);
    const isKnown = (each: Uint8Array) => contentKeys.some((known) => equalBytes(known, each));
    const news = joined.filter((each) => !isKnown(each));
    const last = contentKeys.at(-1);
    if (wanted === undefined || last === undefined) return;
    if (equalBytes(wanted, last) && news.length === 0) return;
    // Newer keys may have come meanwhile: this is looked at again then.
    const isSame = (record: SpaceRecord) =>
      hashOf(suite, record.certificates.at(-1)) === hashOf(suite, certificates.at(-1));
    await core.changeRecord((record) =>
      isSame(record) ? withContentKeys(record, [...news, wanted]) : withKeysToRead(record, news),
    );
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

  /** The maker of the newest keys has told other members, and not the relay: so who was away finds nothing there. */
  async #takeOver(): Promise<void> {
    const { core, othersFirst } = this.#options;
    const { ahead, undelivered, seeds } = core.record.get();
    if (ahead === undefined || undelivered !== undefined || seeds.role !== "owner") {
      this.#takeOverAtMs = never;
    } else if (this.#takeOverAtMs === never) {
      this.#takeOverAtMs = this.#now + takeOverMs + turnMs * othersFirst([]);
    }
    if (!this.#isAtRelay || this.#now < this.#takeOverAtMs) return;
    await core.changeRecord((record) => ({
      ...record,
      undelivered: record.undelivered ?? record.ahead?.certificates,
    }));
  }

  /** Relays hear of new keys from who has made them, and keep them for who comes later. */
  async #deliver(epochs: Epochs): Promise<void> {
    const { core, request } = this.#options;
    const { suite, env } = core.device;
    const { certificates, undelivered, seeds, contentKeys } = core.record.get();
    if (undelivered === undefined || !this.#isAtRelay || this.#now < this.#deliverAtMs) return;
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
    const handed = { grants: epoch.grants, gone, older: [] };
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
      this.#release();
  }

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
    const { certificates, seeds, removed: isOver, left, ahead } = core.record.get();
    const epoch = epochs.get(hashOf(core.device.suite, certificates.at(-1)));
    const isUntold = epoch === undefined && certificates.length > 1;
    const { gone, above, lacking } = holdingOf(core.membership.get(), epoch);
    const removed = this.#goneOutside.due(this.#now);
    const count = gone.length + above.length + lacking.length + removed.length;
    const { n, hash } = knownCertificate(core.device.suite, certificates.at(-1));
    // Those that the relay knows go on; whoever is not there would only run a race with them.
    const isNewest = this.#isAtRelay && ahead === undefined;
    const told = isNewest ? await this.#signed.among(epochs, this.#isAtRelay) : [];
    const isApart = isNewest && isSplit(core.membership.get(), told, { n, hash: toHex(hash) });
    if (!isUntold || !this.#isAtRelay) this.#untoldSinceMs = never;
    else this.#untoldSinceMs = Math.min(this.#untoldSinceMs, this.#now);
    const isNobodys = this.#isNobodys;
    this.#wasNobodys = isNobodys;
    const isDue = isUntold ? isNobodys : count > 0 || isApart;
    // Whoever is no owner any more would hold the keys that they make, and make others for it.
    const me = core.membership.get().members.get(core.me);
    const isOwner = seeds.role === "owner" && me?.role === "owner" && !me.hasLeft;
    // Who leaves has handed them on in the log (key-change.ts).
    const mayHandBack =
      isNewest && !isUntold && !isOwner && seeds.role === "owner" && left === undefined;
    const waitsForOwnersMs = mayHandBack ? this.#waitsForOwnersMs(lacking) : never;
    const isToHandBack = waitsForOwnersMs < never;
    if (!isToHandBack && (!isDue || !isOwner || isOver !== undefined)) {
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
    const isNew = isApart || isNobodys || gone.length + above.length + removed.length > 0;
    if (!isToHandBack && !isNew && !this.#hasReadAll) {
      if (!this.#isAtRelay) this.#dueSinceMs = this.#now + readAgainMs;
      return;
    }
    const [member] = removed;
    if (this.#allowance.take() === 0) return;
    if (isToHandBack) return handBack(core, this.#options.request);
    await changeMember(core, member && { kind: "remove", member, cut: [] }, isApart || isNobodys);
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
    const closing = me?.role === "owner" && !me.hasLeft ? closingFor(membership) : undefined;
    if (closing === undefined) {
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

  // Getting in again

  async #getIn(): Promise<void> {
    const { core, onAccess } = this.#options;
    await this.#taking;
    // Others are on their way to it already.
    if (!this.#isShutOut || !this.#mayPlead || this.#shown !== this.#refused) return;
    // Keys that the log has brought: the relay asks for newer ones now. Of too many it would find none that it knows.
    const { ahead, certificates, entered = 1 } = core.record.get();
    if (ahead !== undefined && certificates.length - entered < limits.certificatesMax) {
      await core.changeRecord((record) => ({ ...record, ahead: undefined }));
      return;
    }
    this.#pleas++;
    this.#plea = await sealPlea(core);
    if (this.#isShutOut) onAccess();
  }

  async #take(bytes: Uint8Array): Promise<void> {
    const { core } = this.#options;
    const { suite } = core.device;
    const rotation = await verifyRotation(suite, core.tag, bytes);
    const record = core.record.get();
    if (isRefusal(rotation)) return;
    const { certificates } = rotation;
    const first = parseAccessCertificate(certificates[0] ?? new Uint8Array());
    if (isMalformed(first)) return;
    const known = record.certificates.map((each) => knownCertificate(suite, each));
    const at = known.findIndex(({ hash }) => equalBytes(hash, first.previous));
    const from = known[at];
    const before = from && contentKeyOf(suite, from.bytes, record.contentKeys);
    const newest = hashOf(suite, certificates.at(-1));
    // What the log has brought already is only to be shown now.
    const isHere = known.some(({ bytes: each }) => hashOf(suite, each) === newest);
    if (from === undefined || before === undefined || isHere) return;
    const judged = await checkCertificates(suite, core.tag, certificates, from);
    const handed = await openRotation(suite, before, rotation);
    if (judged.kind === "refused" || handed === undefined) return;
    const own = this.#own;
    const last = certificates.at(-1) ?? new Uint8Array();
    const grant = await openGrants(suite, core.tag, own, last, handed.grants);
    if (typeof grant === "string") {
      if (!handed.gone.includes(core.me)) return;
      // Whoever made these keys may not have heard what this device has said of them. With the answer to its plea
      // nobody is given any.
      if (handed.grants.length > 0 && (await unheardWords(core)).length > 0) return;
      await core.changeRecord((each) => ({ ...each, removed: each.removed ?? { by: undefined } }));
      return;
    }
    const older = await openOlder(suite, core.tag, own, handed.older);
    const coming = {
      certificates: certificates.map((each) => each.slice()),
      seeds: grant.seeds,
      contentKeys: [...older, grant.contentKey],
    };
    await core.changeRecord((each) => withKeysOfRelay(each, at, coming));
  }
}
