/**
 * Reads what the chat list shows of the channels of one space or conversation: the last message,
 * whether it is unsent, and the draft. Results are cached in memory until they change.
 */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { DraftFiles } from "@skein/shared/read-models/draft-files.ts";
import { Cell, derived, type Observable } from "../../platform/observable.ts";
import type { Cancel } from "../../platform/scheduler.ts";
import type { ChatRow } from "./chat-list-api.ts";
import type { Receipt } from "../chat/api.ts";
import type { Space } from "../../engine/space.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { ChannelReceipts } from "../chat/channel-receipts.ts";
import { StoredDraft } from "../chat/draft.ts";
import { type ChannelEnd, type LastMessage, readLast } from "../messages/last-message.ts";
import { sendingFaultsOf } from "../outbox/sending-faults.ts";

/** A space or conversation that is open in this tab. */
export type ChatPreview = Pick<ChatRow, "last" | "hasOnlyBlocked" | "unsent" | "draft">;

type Unsent = Observable<Receipt | undefined>;

export class ChatPreviews {
  readonly #core: SpaceCore;
  readonly #open: Space | undefined;
  readonly #onChanged: () => void;
  readonly #lasts = new Map<DocumentId, Promise<ChannelEnd>>();
  readonly #drafts = new Map<DocumentId, Promise<ChatRow["draft"]>>();
  readonly #receipts = new Map<DocumentId, { readonly of: LastMessage; readonly unsent: Unsent }>();
  /** By the name of what is watched, so that a new subscription replaces the earlier one. */
  readonly #subscriptions = new Map<string, Cancel>();
  readonly #cleanups: Cancel[];
  #isClosed = false;

  /**
   * @param open undefined for an idle conversation. It has nothing unsent, and any change to its
   * messages opens it, including an expiry or a block.
   */
  constructor(core: SpaceCore, open: Space | undefined, onChanged: () => void) {
    this.#core = core;
    this.#open = open;
    this.#onChanged = onChanged;
    const { platform, tabs } = core.device;
    this.#cleanups = [
      // Another tab stores its draft when the user leaves it.
      platform.page.active.subscribe(() => this.#forgetAll(this.#drafts)),
      tabs.on("draft", ({ space, channel }) => {
        if (space === core.tag) this.#forget(this.#drafts, channel);
      }),
      ...(open ? this.#watchMessages(open) : []),
    ];
  }

  /** The time of the channel's last message, or 0. */
  async lastAtMs(channel: DocumentId): Promise<number> {
    return (await this.#last(channel)).last?.message.atMs ?? 0;
  }

  async read(channel: DocumentId): Promise<ChatPreview> {
    const [{ last, hasOnlyBlocked }, draft] = await Promise.all([
      this.#last(channel),
      this.draft(channel),
    ]);
    const { scheduler, env } = this.#core.device;
    const dueMs = last?.message.rewordsAtMs;
    const reword = (): void => this.#forget(this.#lasts, channel);
    if (dueMs !== undefined)
      this.#watch(`wording ${channel}`, () => scheduler.after(dueMs - env.clock.now(), reword));
    return {
      last: last?.message,
      hasOnlyBlocked,
      unsent: last && this.#unsent(channel, last),
      draft,
    };
  }

  draft(channel: DocumentId): Promise<ChatRow["draft"]> {
    return cached(this.#drafts, channel, () => this.#readDraft(channel));
  }

  close(): void {
    this.#isClosed = true;
    for (const cancel of [...this.#cleanups, ...this.#subscriptions.values()]) cancel();
  }

  #last(channel: DocumentId): Promise<ChannelEnd> {
    const hidden = this.#open?.removals.hidden;
    return cached(this.#lasts, channel, () => readLast(this.#core, channel, hidden));
  }

  /** An edit in progress and a thread's text are left out: the channel's field does not show them. */
  async #readDraft(channel: DocumentId): Promise<ChatRow["draft"]> {
    const { device, tag } = this.#core;
    const draft = StoredDraft.of(this.#core, channel);
    const [files] = await Promise.all([new DraftFiles(device.kv, tag).of(channel), draft.read()]);
    const forget = (): void => this.#forget(this.#drafts, channel);
    this.#watch(`text ${channel}`, () => draft.now.subscribe(forget));
    // A message can still be waiting for its files after its channel has closed.
    const onSent = files.length > 0 ? (await this.#open?.files())?.onDraft : undefined;
    if (onSent) this.#watch(`files ${channel}`, () => onSent.on(forget));
    const text = draft.now.get().text.trim();
    return text === "" && files.length === 0 ? undefined : { text, files };
  }

  #unsent(channel: DocumentId, last: LastMessage): Receipt | undefined {
    if (this.#open === undefined || !last.message.isMine) return undefined;
    const known = this.#receipts.get(channel);
    if (known?.of === last) return known.unsent.get();
    const unsent = unsentReceiptOf(this.#open, channel, last);
    this.#receipts.set(channel, { of: last, unsent });
    this.#watch(`receipt ${channel}`, () => unsent.subscribe(this.#onChanged));
    return unsent.get();
  }

  #watchMessages({ core, removals }: Space): Cancel[] {
    const forget = (document: DocumentId | undefined): void => this.#forget(this.#lasts, document);
    const forgetAll = (): void => this.#forgetAll(this.#lasts);
    return [
      core.onApplied.on((entries) => entries.forEach(({ document }) => forget(document))),
      core.onErased.on(({ document }) => forget(document)),
      core.onFilled.on(forget),
      core.onMissed.on(forgetAll),
      core.onAnew.on(forgetAll),
      core.membership.subscribe(forgetAll),
      core.rules.version.subscribe(forgetAll),
      removals.hidden.subscribe(forgetAll),
    ];
  }

  #watch(name: string, subscribe: () => Cancel): void {
    if (this.#isClosed) return;
    this.#subscriptions.get(name)?.();
    this.#subscriptions.set(name, subscribe());
  }

  #forget(cache: Map<DocumentId, unknown>, channel: DocumentId | undefined): void {
    if (channel && cache.delete(channel)) this.#onChanged();
  }

  #forgetAll(cache: Map<DocumentId, unknown>): void {
    for (const channel of cache.keys()) this.#forget(cache, channel);
  }
}

/** A failed read is not cached. */
function cached<T>(
  cache: Map<DocumentId, Promise<T>>,
  channel: DocumentId,
  read: () => Promise<T>,
): Promise<T> {
  return getOrInsert(cache, channel, () => {
    const reading = read();
    reading.catch(() => cache.delete(channel));
    return reading;
  });
}

/** The receipt that the open channel would show, while that is *Waiting* or *Not sent*. */
function unsentReceiptOf(
  { core, link }: Space,
  channel: DocumentId,
  { message, stored }: LastMessage,
): Unsent {
  const constant = new Cell(undefined);
  const receipts = new ChannelReceipts({
    core,
    channel,
    faults: sendingFaultsOf(core, link.status),
    rows: constant,
    changed: constant,
    message: () => stored,
    files: () => message.files,
    changes: () => [],
  });
  return derived([receipts.receipt(message.key)], (receipt) =>
    receipt.level === "waiting" || receipt.level === "failed" ? receipt : undefined,
  );
}
