/**
 * Exchanges conversation keys between devices, in the leader tab. A *handover* is a conversation's
 * keys, encrypted to members' devices that have not joined yet, and published in a register of the
 * parent space. This file publishes handovers, and joins the conversations that others hand to this
 * device. Both are derived from stored state, so closing a tab loses nothing, and a member's later
 * devices get the keys like the first.
 */
import { memberOfSeed } from "@skein/shared/crypto/member-seed.ts";
import type { HeldHandovers } from "@skein/shared/device/register-topics.ts";
import type { DeviceId, MemberId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { verifyCertificateChain } from "@skein/shared/protocol/access.ts";
import { type HandedOver, decryptHandover, encryptHandover } from "@skein/shared/space/handover.ts";
import { boxesMax, type Handover } from "@skein/shared/space/handover-format.ts";
import { countOfKeys } from "@skein/shared/space/invite-bundle.ts";
import { isAhead } from "@skein/shared/space/own-space.ts";
import { Allowance } from "@skein/shared/sync/allowance.ts";
import type { Device } from "../../engine/core/device.ts";
import { copySeeds, fits } from "../../engine/invites/invites.ts";
import { hashOf, keysToHand } from "../../engine/core/key-record.ts";
import type { Observable } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { PartingHandover, SpaceRecord } from "../../engine/core/space-records.ts";
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { OpId } from "@skein/shared/crdt/crdt.ts";
import { isRevokedDevice, isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import type { Deferral, Offer } from "../../engine/devices/judge-offer.ts";
import { withOwnKeys } from "../../engine/devices/listed-keys.ts";
import { pendingReadmissions, readmissionId } from "./readmissions.ts";
import { WaitingOffers } from "./waiting-offers.ts";
import { loggedEpochs } from "../../engine/devices/personal-keys.ts";
import { hostsGuests } from "../../engine/core/space-kind.ts";
import type { CoalescedTask, Timer } from "../../platform/scheduler.ts";
import { StorageReport } from "../../engine/core/storage-report.ts";

export interface HandingOverHost {
  readonly device: Device;
  readonly cores: Observable<readonly SpaceCore[]>;
  /**
   * Publishes all of this device's handovers in that space. Returns false if the leader has not
   * started the space yet.
   */
  give(space: SpaceTag, handovers: readonly Handover[]): boolean;
  /** The cached handovers of that space's conversations that are not loaded ("idle"). */
  ofIdle(space: SpaceTag): readonly Handover[];
  /**
   * Called when another member offers this device a conversation. The device may already have
   * joined or left it.
   */
  enter(
    tag: SpaceTag,
    record: Omit<SpaceRecord, "replica">,
    readmission?: string,
  ): Promise<Deferral | void>;
}

interface Encrypted {
  /** A cache key that covers the recipients and the keys. */
  readonly devices: string;
  readonly handover: Handover;
}

const checkEveryMs = 200;
const deletionPollMs = 1_000;

/**
 * The rate limit for reading one member's handover registers. Each read can cost hundreds of key
 * agreements, and a member can write without limit.
 */
const readRateLimit = { atOnce: 10, perSecond: 0.2 };

export class HandingOver {
  readonly #host: HandingOverHost;
  /**
   * Encrypted handovers, keyed by this device's replicas, which change when it rejoins, and by
   * readmitted member.
   */
  readonly #encrypted = new Map<string, Encrypted>();
  readonly #offers = new Map<SpaceCore, WaitingOffers>();
  /** The version of the last register that was processed, keyed by own and sending replica. */
  readonly #seen = new Map<string, number>();
  /** Rate limiters, keyed by space and member. */
  readonly #allowances = new Map<string, Allowance>();
  readonly #given = new WeakMap<SpaceCore, readonly Handover[]>();
  readonly #followed = new Map<SpaceCore, readonly (() => void)[]>();
  readonly #check: CoalescedTask;
  readonly #storage: StorageReport;
  readonly #unfollow: () => void;
  readonly #poll: Timer;
  #closed = false;

  constructor(host: HandingOverHost) {
    this.#check = host.device.scheduler.coalesce(
      checkEveryMs,
      () => this.#run(),
      "conversation keys",
    );
    this.#poll = host.device.scheduler.timer();
    this.#storage = new StorageReport(host.device, "handing over", () => this.look());
    this.#host = host;
    this.#unfollow = host.cores.subscribe(() => this.#follow());
    this.#follow();
  }

  /** Schedules a check. Called when the leader has started a space. */
  look(): void {
    this.#check.request();
  }

  close(): void {
    this.#closed = true;
    this.#storage.close();
    this.#poll.cancel();
    this.#unfollow();
    for (const undo of this.#followed.values()) for (const each of undo) each();
  }

  #follow(): void {
    const ask = () => this.#check.request();
    const reconsider = (): void => {
      for (const offers of this.#offers.values()) offers.invalidate();
      ask();
    };
    for (const core of this.#host.cores.get()) {
      if (this.#followed.has(core)) continue;
      const undo = [core.membership.subscribe(ask), core.registersVersion.subscribe(ask)];
      const { kind } = core.record.get();
      if (kind === "personal") undo.push(core.onApplied.on(reconsider));
      else if (kind !== "shared") undo.push(core.onApplied.on(ask));
      undo.push(core.record.subscribe(reconsider));
      this.#followed.set(core, undo);
    }
    reconsider();
  }

  async #run(): Promise<void> {
    if (this.#closed) return;
    const { cores } = this.#host;
    try {
      const all = cores.get();
      await Promise.all(all.map(({ ready }) => ready));
      for (const core of all) {
        if (this.#closed) return;
        if (core.record.get().kind !== "shared") continue;
        await this.#take(core);
        await this.#give(core, all);
      }
      this.#storage.report();
    } catch (error) {
      this.#storage.report(error);
    }
    // Handle registers that arrived during this run.
    if (this.#hasUnseenHandovers()) this.#check.request();
  }

  #hasUnseenHandovers(): boolean {
    return this.#host.cores
      .get()
      .some((core) => [...core.board.handovers].some((held) => !this.#isSeen(core, ...held)));
  }

  #isSeen(core: SpaceCore, from: ReplicaId, { number }: HeldHandovers): boolean {
    // Join nothing in a space that the user is leaving. The register is not marked as processed,
    // because the user may return.
    if (core.record.get().left !== undefined) return true;
    // Guests cannot start conversations with their host.
    if (hostsGuests(core)) return true;
    // Ignore senders that are not members, until they become members.
    if (from === core.replica || core.memberOf(from) === undefined) return true;
    if (isRevokedLog(core.membership.get(), from)) return true;
    return (this.#seen.get(`${core.replica} ${from}`) ?? -1) >= number;
  }

  async #take(core: SpaceCore): Promise<void> {
    const { suite } = this.#host.device;
    const waiting = getOrInsert(this.#offers, core, () => new WaitingOffers(core));
    for (const [from, held] of [...core.board.handovers]) {
      const by = core.memberOf(from);
      if (by === undefined || this.#isSeen(core, from, held) || !this.#mayRead(core, by)) continue;
      const { device, seed } = core.identity();
      const member =
        seed && held.handovers.length > 0 ? await memberOfSeed(suite, seed) : undefined;
      const offers: Offer[] = [];
      for (const handover of held.handovers) {
        const place = { space: core.tag, from };
        const handed =
          (await decryptHandover(suite, place, device.agreement, handover)) ??
          (member && (await decryptHandover(suite, place, member.agreement, handover)));
        const offer = handed && (await this.#offerOf(core, by, handed));
        if (offer !== undefined) offers.push(offer);
      }
      waiting.replace(from, offers);
      this.#seen.set(`${core.replica} ${from}`, held.number);
    }
    await waiting.settle(async ({ tag, entrance, readmission }) => {
      const { left, relays } = core.record.get();
      if (this.#closed || left !== undefined) return "later";
      await this.#replaceOutdatedKeys(core, tag, entrance);
      return this.#host.enter(tag, { ...entrance, relays }, readmission);
    });
    if (!waiting.awaitsDeletion) return;
    this.#poll.start(deletionPollMs, () => this.look());
  }

  /** A sender who has left or is offline offers keys that the relay may no longer accept. */
  async #replaceOutdatedKeys(
    core: SpaceCore,
    tag: SpaceTag,
    offered: Offer["entrance"],
  ): Promise<void> {
    const isOutdated = (record: SpaceRecord): boolean =>
      record.within === core.tag &&
      record.handedBy !== undefined &&
      (record.entered ?? record.left ?? record.removed) === undefined &&
      isAhead(offered, record);
    const held = this.#host.cores.get().find((each) => each.tag === tag);
    if (held === undefined || !isOutdated(held.record.get())) return;
    await held.changeRecord((record) =>
      isOutdated(record) ? withOwnKeys(record, offered) : record,
    );
  }

  #mayRead({ tag }: SpaceCore, member: MemberId): boolean {
    const key = `${tag} ${member}`;
    const allowance =
      this.#allowances.get(key) ?? new Allowance(this.#host.device.env, readRateLimit);
    this.#allowances.set(key, allowance);
    return allowance.take() === 1;
  }

  async #offerOf(
    core: SpaceCore,
    by: MemberId,
    { kind, keys }: HandedOver,
  ): Promise<Offer | undefined> {
    const { device } = this.#host;
    const chain = await verifyCertificateChain(device.suite, keys.certificates);
    // Reject keys that cannot decrypt the conversation. Every member of a conversation is an owner.
    if (chain.kind === "refused" || !(await fits(device, keys, chain.newest))) return undefined;
    if (keys.seeds.role !== "owner") return undefined;
    const copies = (list: readonly Uint8Array[]) => list.map((bytes) => bytes.slice());
    const entrance: Offer["entrance"] = {
      kind,
      name: "",
      certificates: copies(keys.certificates),
      contentKeys: copies(keys.contentKeys),
      seeds: copySeeds(keys.seeds),
      // Use the parent space's relays, so that the sender cannot direct this device to another
      // server.
      relays: core.record.get().relays,
      admission: { kind: "named" },
      sinceMs: device.env.clock.now(),
      links: [],
      within: core.tag,
      handedBy: by,
    };
    const readmission = keys.inviteSeed.some(Boolean) ? toHex(keys.inviteSeed) : undefined;
    return { tag: chain.space, entrance, readmission };
  }

  async #give(core: SpaceCore, all: readonly SpaceCore[]): Promise<void> {
    const handovers = [...this.#host.ofIdle(core.tag)];
    // Offers to lost devices are never fetched, and must not crowd out members who have no keys at all.
    const urgent: Handover[] = [];
    for (const conversation of all) {
      const { within, left } = conversation.record.get();
      if (within !== core.tag || left !== undefined) continue;
      const handover = await this.handoverOf(core, conversation);
      const { members } = conversation.membership.get();
      const isAwaited = [...members.values()].some(
        (each) => !each.hasLeft && each.replicas.length === 0,
      );
      if (handover !== undefined) (isAwaited ? urgent : handovers).push(handover);
      for (const returning of pendingReadmissions(conversation)) {
        const again = await this.handoverOf(core, conversation, returning);
        if (again !== undefined) urgent.push(again);
      }
    }
    handovers.push(...partingHandovers(core).map(({ handover }) => handover), ...urgent);
    const before = this.#given.get(core);
    const isSame =
      before?.length === handovers.length &&
      handovers.every(({ keys }, at) => equalBytes(keys, before[at]?.keys ?? new Uint8Array()));
    // A conversation that was loaded meanwhile is in neither `ofIdle` nor `all`. Loading it
    // schedules another check.
    if (isSame || this.#closed || all !== this.#host.cores.get()) return;
    // Newest first: if not all fit, those are the ones that members are waiting for.
    if (this.#host.give(core.tag, handovers.toReversed())) this.#given.set(core, handovers);
  }

  /** @param returning encrypts the handover for this readmitted member alone. */
  async handoverOf(
    core: SpaceCore,
    conversation: SpaceCore,
    returning?: readonly [MemberId, OpId],
  ): Promise<Handover | undefined> {
    const { suite } = this.#host.device;
    const [member, admission] = returning ?? [];
    const inviteSeed = readmissionId(admission);
    const key = [core.replica, conversation.replica, member].join();
    const record = conversation.record.get();
    const outside = recipientsOutside(core, conversation, member);
    const membership = conversation.membership.get();
    // The cache key includes the key count, so a rotation produces a new handover.
    const devices = [
      countOfKeys(record),
      toHex(inviteSeed),
      ...[...outside.keys()].toSorted(),
    ].join();
    const before = this.#encrypted.get(key);
    if (outside.size === 0) return undefined;
    if (before?.devices === devices) return before.handover;
    if (record.kind !== "private" && record.kind !== "direct") return undefined;
    // Rotated keys can arrive before the revocation that caused them.
    const epochs = record.certificates.length > 1 ? await loggedEpochs(conversation) : undefined;
    const epoch = epochs?.get(hashOf(suite, record.certificates.at(-1)));
    const isExplained = epochs === undefined || epoch !== undefined;
    if (!isExplained || membership !== conversation.membership.get()) return before?.handover;
    const handover = await encryptKeysOf(core, record, [...outside.values()], inviteSeed);
    this.#encrypted.set(key, { devices, handover });
    return handover;
  }
}

/** The handovers that this device has left behind, while their recipients are still members. */
export function partingHandovers(
  core: SpaceCore,
  record: SpaceRecord = core.record.get(),
): readonly PartingHandover[] {
  const { members } = core.membership.get();
  const isMember = (id: MemberId): boolean => members.get(id)?.hasLeft === false;
  return record.partingHandovers?.filter(({ awaited }) => awaited.some(isMember)) ?? [];
}

/** Encrypts a conversation's keys for a register of `core`, its parent space. */
export function encryptKeysOf(
  { device, tag, replica }: SpaceCore,
  conversation: SpaceRecord,
  recipients: readonly Uint8Array[],
  inviteSeed: Uint8Array,
): Promise<Handover> {
  return encryptHandover(
    device.suite,
    device.env.random,
    { space: tag, from: replica },
    recipients.slice(0, boxesMax),
    {
      kind: conversation.kind === "private" ? "private" : "direct",
      keys: { seeds: conversation.seeds, ...keysToHand(conversation), addresses: [], inviteSeed },
    },
  );
}

/**
 * Returns the key agreement keys of the devices that this device must invite: their members are in
 * the conversation, but they are not. These are followed by the member keys, derived from the
 * recovery words, of members who have not joined on any device. Member keys come last so that
 * `boxesMax` never drops a device for them: a device without the words cannot open such a box.
 */
export function recipientsOutside(
  core: SpaceCore,
  conversation: SpaceCore,
  returning: MemberId | undefined,
): Map<DeviceId | MemberId, Uint8Array> {
  const outside = new Map<DeviceId, Uint8Array>();
  const absent = new Map<MemberId, Uint8Array>();
  const { members } = core.membership.get();
  const inside = conversation.membership.get().members;
  const isFounder = conversation.record.get().admission.kind === "founder";
  for (const { id, hasLeft, namedBy, replicas: known } of inside.values()) {
    if (returning !== undefined && id !== returning) continue;
    // The devices of a member who left have deleted their keys.
    const replicas = id === returning ? [] : known;
    // If the member who added them has left, any member who has written in the conversation takes
    // over. A device never invites others to a conversation that its user took no part in.
    const isLost = namedBy !== undefined && inside.get(namedBy)?.hasLeft === true;
    const isOurs = isFounder || namedBy === core.me || (isLost && conversation.head.get() > 1);
    if (hasLeft || !isOurs) continue;
    const member = members.get(id);
    if (replicas.length === 0 && member?.keys !== undefined && !member.hasLeft) {
      absent.set(id, member.keys.agreement);
    }
    for (const { device, deviceKeys } of member?.replicas ?? []) {
      // The conversation can learn of a revocation before its space does.
      if (isRevokedDevice(conversation.membership.get(), id, device)) continue;
      const isIn = replicas.some((each) => each.device === device);
      const isThis = device === core.identity().deviceId;
      if (!isIn && !isThis) outside.set(device, deviceKeys.agreement);
    }
  }
  return new Map<DeviceId | MemberId, Uint8Array>([...outside, ...absent]);
}
