/**
 * Computes delivery receipts and per-member details for a channel's messages, lazily for each
 * requested message.
 */
import { type AttachedFile, objectsOf } from "@skein/shared/chat/file.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import type { Message as StoredMessage } from "@skein/shared/crdt/op/channel.ts";
import { type OrderKey, orderKey } from "@skein/shared/crdt/order-key.ts";
import type { OpId } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import {
  deriveMessageInfo,
  deriveReceipt,
  type DeviceInfo,
  type Inquiry,
  type ProgressCache,
} from "@skein/shared/receipt/receipt.ts";
import { membersAt } from "@skein/shared/space/member.ts";
import type { MessageInfo, Receipt } from "./api.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";
import { outlineMembersMin } from "../../engine/core/space-preview.ts";
import { storeTicks, type Ticks } from "./last-ticks.ts";
import type { SendingFaults } from "../outbox/sending-faults.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { awaitingPush } from "../../engine/receipts/awaiting-push.ts";
import { isBeyondCut } from "../../engine/core/cut-off.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { isDeserted } from "../../engine/receipts/deserted.ts";

export interface ChannelReceiptsOptions {
  readonly core: SpaceCore;
  readonly channel: DocumentId;
  readonly faults: Observable<SendingFaults>;
  /** Changes when messages arrive or are committed. */
  readonly rows: Observable<unknown>;
  /** Looks up a committed message by key. */
  readonly message: (key: string) => StoredMessage | undefined;
  readonly files: (message: StoredMessage) => readonly AttachedFile[];
  /** The author's later edits or deletion of the message. */
  readonly changes: (message: StoredMessage) => readonly OpId[];
  /** Notifies when `changes` may return something else. */
  readonly changed: Observable<unknown>;
  /** Set if the channel opens before the space's members load. Shown until they have. */
  readonly lastTicks?: Ticks | undefined;
}

const storeTicksAfterMs = 500;

export class ChannelReceipts {
  readonly #options: ChannelReceiptsOptions;
  readonly #sources: readonly Observable<unknown>[];
  /** Shared by the messages of each log, and emptied whenever their receipts may change. */
  readonly #progress: Observable<Map<ReplicaId, ProgressCache>>;
  readonly #receipts = new Map<string, Observable<Receipt>>();
  readonly #infos = new Map<string, Observable<MessageInfo>>();
  readonly #unstored = new Map<OrderKey, Receipt>();
  readonly #storeTicks: CoalescedTask;

  constructor(options: ChannelReceiptsOptions) {
    this.#options = options;
    const { core, changed, faults } = options;
    const sharing = core.device.privacy.sharing(core.tag);
    const known = [core.record, core.membership, core.registersVersion, core.sent, core.outgoing];
    this.#sources = [changed, ...known, faults, sharing, awaitingPush(core)];
    this.#progress = derived(this.#sources, () => new Map<ReplicaId, ProgressCache>());
    this.#storeTicks = core.device.scheduler.coalesce(storeTicksAfterMs, () =>
      // A failure only delays the ticks at the next start.
      storeTicks(core, options.channel, this.#unstored).catch(() => {}),
    );
  }

  /** Evicts all cached observables except these. Existing subscribers keep theirs. */
  keep(keys: ReadonlySet<string>): void {
    for (const asked of [this.#receipts, this.#infos]) {
      for (const key of asked.keys()) if (!keys.has(key)) asked.delete(key);
    }
  }

  receipt(message: string): Observable<Receipt> {
    return getOrInsert(this.#receipts, message, () =>
      derived(this.#sourcesOf(message), () => this.#tick(message), sameValue),
    );
  }

  info(message: string): Observable<MessageInfo> {
    return getOrInsert(this.#infos, message, () =>
      derived(this.#sourcesOf(message), () => this.#info(message), sameValue),
    );
  }

  /**
   * Depends on this message only. Otherwise each new message would recompute every visible receipt.
   */
  #sourcesOf(key: string): readonly Observable<unknown>[] {
    const { rows, message } = this.#options;
    return [derived([rows], () => message(key)), ...this.#sources];
  }

  /** A user who does not share read receipts does not see those of others. */
  get #seesReads(): boolean {
    const { device, tag } = this.#options.core;
    return device.privacy.sharing(tag).get()?.shares === true;
  }

  #inquiry(message: StoredMessage): Inquiry {
    const { core, channel } = this.#options;
    const { replica, seq } = message.id;
    const audience = membersAt(core.membership.get(), message);
    return { document: channel, author: replica, seq, durable: true, audience };
  }

  /** Whether one of the message's files is not fully uploaded yet. */
  #isOutgoing(message: StoredMessage): boolean {
    const { core, files } = this.#options;
    const outgoing = core.outgoing.get();
    return (
      outgoing.size > 0 &&
      files(message)
        .flatMap(objectsOf)
        .some((object) => outgoing.has(nameOfObject(object)))
    );
  }

  /** Whether an edit or deletion of the message is undelivered. */
  #isChanged(message: StoredMessage): boolean {
    const { core, changes } = this.#options;
    return changes(message).some(({ replica: author, seq }) => {
      if (!core.mayWrite && isBeyondCut(core, { replica: author, seq })) return true;
      // Bypass the cache of `core.ledger`, the record of deliveries: this uses the message's
      // recipients, and earlier entries may have more.
      const inquiry = { ...this.#inquiry(message), author, seq };
      return deriveReceipt(core.ledger, core.roster, inquiry).level === "waiting";
    });
  }

  #tick(key: string): Receipt {
    const { core, message, changes, lastTicks } = this.#options;
    const stored = message(key);
    if (core.preview?.outline !== undefined) {
      const last = stored && lastTicks?.get(orderKey(stored));
      // Since then, the user may have edited the message offline, or turned read receipts off.
      const holds = last && changes(stored).length === 0 && (!last.read || this.#seesReads);
      return holds ? last : unknown;
    }
    const receipt = this.#receipt(stored);
    if (stored && (lastTicks || core.membership.get().members.size >= outlineMembersMin)) {
      this.#unstored.set(orderKey(stored), receipt);
      this.#storeTicks.request();
    }
    return receipt;
  }

  #receipt(stored: StoredMessage | undefined): Receipt {
    const { core, faults } = this.#options;
    if (stored === undefined) {
      const of = Math.max(0, core.membership.get().members.size - 1);
      return { level: "saving", delivered: 0, read: 0, of, sharing: 0, reason: undefined };
    }
    const cache = getOrInsert(this.#progress.get(), stored.id.replica, () => new Map());
    const receipt = core.ledger.receipt(core.roster, this.#inquiry(stored), cache);
    const { level, delivered, read, of, sharing } = receipt;
    const counts = { delivered, of, ...(this.#seesReads ? { read, sharing } : unseen) };
    if (core.rules.isRefused(this.#options.channel, stored)) {
      const reason = { kind: "announcements only" } as const;
      return { level: "failed", ...unseen, delivered: 0, of, reason };
    }
    if (
      level !== "waiting" &&
      stored.id.replica === core.log &&
      awaitingPush(core).get().includes(stored.id.seq)
    ) {
      return { level: "waiting", ...counts, reason: undefined };
    }
    if (level === "waiting") {
      const { refused, damagedFrom } = faults.get();
      const reason = stored.id.seq >= damagedFrom ? ({ kind: "damaged" } as const) : refused;
      if (reason !== undefined) return { level: "failed", ...counts, reason };
    }
    // A removed member can send nothing more, whether or not this device has the cut or is online.
    const isStranded =
      core.record.get().removed && (level === "waiting" || this.#isOutgoing(stored));
    if (isStranded || (!core.mayWrite && isBeyondCut(core, stored.id))) {
      const reason = {
        kind: "does not count",
        ...(!core.mayOnlyRead && { isRemoved: true }),
      } as const;
      return { level: "failed", ...counts, reason };
    }
    if (delivered === 0 && isDeserted(core)) {
      return { level: "failed", ...counts, reason: { kind: "no recipient" } };
    }
    if (this.#isOutgoing(stored)) {
      const nobody = { delivered: 0, read: 0 };
      return { level: "waiting", ...counts, ...nobody, reason: undefined, waitsFor: "file" };
    }
    const shown = level === "read" && !this.#seesReads ? "delivered" : level;
    const isBehind = level !== "waiting" && this.#isChanged(stored);
    return { level: shown, ...counts, reason: undefined, ...(isBehind && { waitsFor: "change" }) };
  }

  #info(key: string): MessageInfo {
    const { core, message, files } = this.#options;
    const stored = message(key);
    if (stored === undefined || core.rules.isRefused(this.#options.channel, stored))
      return { members: [], myOtherDevices: [], sentByMs: undefined };
    const info = deriveMessageInfo(core.ledger, core.roster, this.#inquiry(stored));
    const seesReads = this.#seesReads;
    /** Omits the time if it would reveal when the member read the message. */
    const shown = ({ reach, byMs }: Pick<DeviceInfo, "reach" | "byMs">) =>
      reach === "read" && !seesReads
        ? ({ level: "delivered", byMs: undefined } as const)
        : { level: reach, byMs };
    const devicesOf = (devices: readonly DeviceInfo[]) =>
      devices.map((device) => ({ replica: device.replica, ...shown(device) }));
    return {
      members: info.members.map((each) => ({
        member: each.member,
        name: core.nameOf(each.member),
        ...shown(each),
        sharesReads: each.sharesReads,
        devices: devicesOf(each.devices),
      })),
      myOtherDevices: devicesOf(info.myOtherDevices),
      // The time applies to the text only. Files may still be unsent, and their upload time is not
      // recorded.
      sentByMs: files(stored).length === 0 ? info.sentByMs : undefined,
    };
  }
}

const unseen = { read: 0, sharing: 0 } as const;
const unknown: Receipt = {
  level: "saving",
  ...unseen,
  delivered: 0,
  of: 0,
  reason: undefined,
  isUnknown: true,
};
