/**
 * Sends the relay the push notifications for this device's messages in one space. It does not wait
 * for an acknowledgement or a receipt, because the app may close at any moment. A stored cursor
 * lets the next leader tab continue where this one stopped.
 */
import { toBase64Url } from "@skein/shared/bytes/base64url.ts";
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { postKind } from "@skein/shared/chat/post.ts";
import { encryptPreview } from "@skein/shared/chat/push-preview.ts";
import { covers, seqOf } from "@skein/shared/clock/version-vector.ts";
import { stores } from "@skein/shared/device/stores.ts";
import {
  pushesHeldStatus,
  pushesPerRequestMax,
  type PushRequest,
  withdrawalsPerRequestMax,
} from "@skein/shared/protocol/push.ts";
import { isImported } from "../../model/chat/imported.ts";
import { derived, type Observable } from "../../platform/observable.ts";
import type { Space } from "../../engine/space.ts";
import type { LeaderStatus, SpaceStatus } from "../../engine/core/status.ts";
import { amendedMessages } from "../messages/amended-messages.ts";
import { awaitingPush } from "../../engine/receipts/awaiting-push.ts";
import { type PlannedPush, planPushes } from "./previews.ts";
import { type Recipient, recipientsIn, subscribedSpaceOf } from "./recipients.ts";
import { isTemporary, requestPush } from "./relay-request.ts";
import type { RetryingTask } from "../../platform/scheduler.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** A device that is in use gets a push only if it does not confirm the message within this time. */
const confirmWithinMs = 4_000;
const tickDelayMsMax = 2_000;
const pollMs = 100;
/** Older messages, such as imported ones, wake nobody. */
const ageMsMax = 7 * 86_400_000;
const messagesPerChannelMax = 200;
const workName = "sending pushes";

const cursorKeyOf = ({ tag, replica }: SpaceCore): readonly string[] => [tag, "pushed", replica];

const storedCursor = (core: SpaceCore): Promise<number | undefined> =>
  core.device.kv.read(
    [stores.receipts],
    async (tx) => (await tx.get(stores.receipts, cursorKeyOf(core))) as number | undefined,
  );

/** Whether a sender that starts now would look for messages to announce. */
export const hasUnsentPushes = async (core: SpaceCore): Promise<boolean> =>
  ((await storedCursor(core)) ?? Infinity) < core.head.get();

/** Whether closing the device now would delay a push until its next start. */
export const isSendingPushes = ({ device }: SpaceCore): boolean =>
  device.scheduler.pending.includes(workName);

const batchesOf = <T>(all: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(all.length / size) }, (_, at) =>
    all.slice(at * size, (at + 1) * size),
  );

export class PushSender {
  readonly #space: Space;
  readonly #status: () => SpaceStatus | undefined;
  readonly #task: RetryingTask;
  readonly #undo: readonly (() => void)[];
  /** Own entries up to this sequence number have been handled. */
  #cursor: number | undefined;
  #isCursorStored = false;
  /** The last own entry that may hold a message. Later entries need not be searched. */
  #postedTo = 0;
  /** The last own entry of any kind that was reported as applied. */
  #lastOwnApplied = 0;
  /** The last entry whose confirmations were awaited, so that a retry does not wait again. */
  #awaitedTo = 0;
  /**
   * Whether the relay can delay ("hold") a push, to give the recipient time to confirm the message.
   * Assumed for each connection until the relay shows otherwise, in which case this device waits
   * instead.
   */
  #relayHolds = true;
  #ticket: string | undefined;

  constructor(space: Space, status: Observable<LeaderStatus>) {
    const { core } = space;
    this.#task = core.device.scheduler.retrying(() => {
      const seq = this.#lastOwnApplied;
      return this.#run().finally(() => this.#releaseTicks(seq));
    }, workName);
    this.#space = space;
    this.#status = () => status.get().spaces.get(core.tag);
    this.#undo = [
      core.onWritten.on(({ head }) => this.#delayTick(head.to)),
      core.onApplied.on((entries) => {
        this.#lastOwnApplied =
          entries.findLast(({ replica }) => replica === core.log)?.seq ?? this.#lastOwnApplied;
        const post = entries.findLast(
          ({ replica, operations }) =>
            replica === core.log && operations.some(({ kind }) => kind === postKind),
        );
        this.#postedTo = Math.max(this.#postedTo, post?.seq ?? 0);
        this.#task.request();
      }),
      subscribedSpaceOf(core).registersVersion.subscribe(() => {
        if (this.#needsCursor) this.#task.request();
      }),
      core.sent.subscribe(this.#task.request),
      derived([status], () => this.#isConnected).subscribe(() => {
        this.#relayHolds = true;
        this.#task.request();
      }),
    ];
    this.#task.request();
  }

  close(): void {
    this.#task.close();
    for (const undo of this.#undo) undo();
  }

  get #isConnected(): boolean {
    return !this.#task.isClosed && this.#status()?.network.kind === "connected";
  }

  /**
   * The cursor is stored before the first message, so that the message does not wait for that
   * write.
   */
  get #needsCursor(): boolean {
    return !this.#isCursorStored && recipientsIn(this.#space.core).length > 0;
  }

  get #cursorKey(): readonly string[] {
    return cursorKeyOf(this.#space.core);
  }

  #delayTick(seq: number): void {
    const { core } = this.#space;
    const mayPush =
      this.#relayHolds && this.#isConnected && subscribedSpaceOf(core).board.pushes.size > 0;
    if (!mayPush || seq <= core.sent.get().sentTo) return;
    const awaiting = awaitingPush(core);
    awaiting.set([...awaiting.get(), seq]);
    core.device.scheduler.deadline(tickDelayMsMax, () => this.#releaseTicks(seq));
  }

  #releaseTicks(to: number): void {
    const awaiting = awaitingPush(this.#space.core);
    if (awaiting.get().some((seq) => seq <= to))
      awaiting.set(awaiting.get().filter((seq) => seq > to));
  }

  async #run(): Promise<boolean> {
    const { core, within } = this.#space;
    const from = (this.#cursor ??= await this.#readCursor());
    if (this.#needsCursor) await this.#moveCursor(from, true);
    if (from >= this.#postedTo) {
      // Keep a conversation's cursor past all own entries. Otherwise the next start would have to
      // load the conversation to check for pushes.
      if (within !== undefined && this.#isCursorStored && from < this.#lastOwnApplied)
        await this.#moveCursor(this.#lastOwnApplied, true);
      return true;
    }
    const appliedTo = seqOf(core.vector.get(), core.log);
    const to = this.#relayHolds ? appliedTo : Math.min(core.sent.get().storedTo, appliedTo);
    if (from >= to || !this.#isConnected) return true;
    const recipients = recipientsIn(core);
    const [planned] = await Promise.all([
      recipients.length === 0 ? [] : this.#plan(from, to, recipients),
      recipients.length > 0 && !this.#isCursorStored ? this.#moveCursor(from, true) : undefined,
    ]);
    for (const [seq, pushes] of Map.groupBy(planned, (push) => push.seq)) {
      const { now = [], later = [] } = Object.groupBy(pushes, (push) =>
        this.#isInUse(push) ? "later" : "now",
      );
      const toHold = this.#relayHolds ? later : undefined;
      if (!(await this.#send(seq, now, toHold))) return false;
      if (toHold !== undefined && this.#relayHolds) {
        // The next message must not wait for this. A failure only costs a push, which its recipient silences.
        core.device.scheduler
          .track("withdrawing pushes", this.#withdraw(seq, later))
          .catch(() => {});
      } else {
        if (seq > this.#awaitedTo) await this.#awaitConfirmation(later);
        this.#awaitedTo = seq;
        if (!(await this.#send(seq, later))) return false;
      }
      await this.#moveCursor(seq, true);
    }
    if (this.#cursor !== to) await this.#moveCursor(to, recipients.length > 0);
    return true;
  }

  async #readCursor(): Promise<number> {
    const { core } = this.#space;
    await core.ready;
    const { sentTo } = core.sent.get();
    this.#postedTo = core.head.get();
    const stored = await storedCursor(core);
    this.#isCursorStored = stored !== undefined;
    return stored ?? sentTo;
  }

  /** The cursor is stored only while someone in the space wants pushes. */
  async #moveCursor(seq: number, isToStore: boolean): Promise<void> {
    this.#cursor = seq;
    if (this.#task.isClosed || (!isToStore && !this.#isCursorStored)) return;
    await this.#space.core.device.kv.write([stores.receipts], "relaxed", async (tx) => {
      if (isToStore) tx.put(stores.receipts, this.#cursorKey, seq);
      else tx.delete(stores.receipts, this.#cursorKey);
    });
    this.#isCursorStored = isToStore;
  }

  async #plan(from: number, to: number, recipients: readonly Recipient[]): Promise<PlannedPush[]> {
    const { core, tag } = this.#space;
    const { queries, env } = core.device;
    const planned: PlannedPush[] = [];
    for (const [channel, { authors }] of await queries.channels(tag)) {
      if ((authors.get(core.log)?.seqs.at(-1) ?? 0) <= from) continue;
      const others = new Set([...authors.keys()].filter((log) => log !== core.log));
      const { messages } = await queries.unread(
        tag,
        channel,
        new Map([[core.log, from]]),
        others,
        messagesPerChannelMax,
      );
      const due = messages.filter(
        ({ id, timeMs }) =>
          id.replica === core.log && id.seq <= to && timeMs > env.clock.now() - ageMsMax,
      );
      const sent = (await amendedMessages(core, channel, due)).filter(
        ({ isDeleted, message }) => !isDeleted && !isImported(message.text),
      );
      planned.push(...planPushes(this.#space, channel, sent, recipients));
    }
    return planned.sort((a, b) => a.seq - b.seq);
  }

  #isInUse({ recipient }: PlannedPush): boolean {
    const present = this.#status()?.presence ?? [];
    return present.some(
      ({ replica, presence }) => replica === recipient.replica && presence === "online",
    );
  }

  /** A device that has the message is running, and notifies by itself. */
  #isConfirmed({ recipient: { replica }, seq }: PlannedPush): boolean {
    const { board, log } = this.#space.core;
    return replica !== undefined && covers(board.clock(replica), log, seq);
  }

  /** A hidden page may be suspended at any moment, so it waits only if the relay holds the pushes. */
  async #awaitConfirmation(pushes: readonly PlannedPush[], areHeld = false): Promise<void> {
    const { device } = this.#space.core;
    const { visible } = device.platform.page;
    const untilMs = performance.now() + confirmWithinMs;
    while (performance.now() < untilMs && this.#isConnected && (areHeld || visible.get())) {
      if (pushes.every((push) => this.#isConfirmed(push))) return;
      if (!(await device.scheduler.sleep(pollMs))) return;
    }
  }

  /** Cancels the held pushes of devices that confirm the message. */
  async #withdraw(seq: number, held: readonly PlannedPush[]): Promise<void> {
    const entry = held.length === 0 ? undefined : await this.#entryAt(seq);
    if (entry === undefined) return;
    await this.#awaitConfirmation(held, true);
    const ids = held
      .filter((push) => this.#isConfirmed(push))
      .map(({ recipient }) => recipient.target.id);
    for (const withdrawn of batchesOf(ids, withdrawalsPerRequestMax)) {
      await this.#post({ entry, pushes: [], withdrawn });
    }
  }

  /**
   * Returns false if it must be retried.
   * @param toHold undefined if the relay cannot hold pushes.
   */
  async #send(
    seq: number,
    atOnce: readonly PlannedPush[],
    toHold?: readonly PlannedPush[],
  ): Promise<boolean> {
    const due = [...atOnce, ...(toHold ?? [])].filter((push) => !this.#isConfirmed(push));
    if (due.length === 0) return true;
    if (!this.#isConnected) return false;
    const entry = await this.#entryAt(seq);
    if (entry === undefined) return true;
    const requests: Promise<Response | undefined>[] = [];
    for (const batch of batchesOf(due, pushesPerRequestMax)) {
      const pushes = await this.#encrypt(batch.filter((push) => atOnce.includes(push)));
      const held = await this.#encrypt(batch.filter((push) => !atOnce.includes(push)));
      requests.push(this.#post({ entry, pushes, ...(toHold && { held }) }));
    }
    const responses = await Promise.all(requests);
    if (responses.some(isTemporary)) return false;
    if (responses.some((response) => response?.status !== pushesHeldStatus))
      this.#relayHolds = false;
    return true;
  }

  async #entryAt(seq: number): Promise<PushRequest["entry"] | undefined> {
    const { tag: space, log, device } = this.#space.core;
    const [hash] = await device.store.hashes(space, log, seq, seq);
    return hash && { space, log, seq, hash: toHex(hash) };
  }

  async #encrypt(planned: readonly PlannedPush[]): Promise<PushRequest["pushes"]> {
    const { suite } = this.#space.core.device;
    const encrypted = await Promise.all(
      planned.map(async ({ recipient: { target }, preview }) => {
        const data = await encryptPreview(suite, fromHex(target.key), preview);
        return data === undefined ? [] : [{ to: target.id, data: toBase64Url(data) }];
      }),
    );
    return encrypted.flat();
  }

  #post(request: PushRequest): Promise<Response | undefined> {
    const { core } = this.#space;
    const ticket = (this.#ticket ??= toHex(core.device.env.random.bytes(16)));
    return requestPush(subscribedSpaceOf(core), "POST", { ...request, ticket });
  }
}
