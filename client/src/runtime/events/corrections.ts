/**
 * In the leader tab, tells those who are going what holds after concurrent changes have merged.
 * Every editor's device could, so they take turns: the one that waits longer finds nothing to do.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { noticeIn } from "../../model/chat/statements.ts";
import type { CalendarEvent } from "../../model/events/event.ts";
import { changeSince } from "../../model/events/notice-status.ts";
import {
  asCorrection,
  noticesOf,
  type PlannedNotice,
  saysOff,
} from "../../model/events/notices.ts";
import { ownZone } from "../../model/events/event-time.ts";
import { sameValue } from "../../platform/observable.ts";
import { findCard, isCardOf, postNotices } from "./announce.ts";
import type { Space } from "../../engine/space.ts";
import { refusedNotice } from "./refused-notices.ts";

/** A change arrives shortly before its own notice. */
const settleMs = 5_000;
const pollMs = 1_000;
/** The further wait is between one and two times this. */
const turnsMs = { author: 1_000, involved: 8_000, other: 20_000 } as const;

/** What a notice says about its card's date. */
const cardWord = ({ news, dates }: Pick<PlannedNotice, "news" | "dates">): string | undefined =>
  saysOff(news) ? "off" : dates.at(-1)?.start;

async function correctionsOf(
  space: Space,
  note: DocumentId,
  event: CalendarEvent,
): Promise<PlannedNotice[]> {
  const invitations = event.invitations?.filter(({ told }) => told !== undefined) ?? [];
  const isTrashed = space.catalog.tree.get().is("trashed", note);
  // A note that moves to other readers leaves its original in the trash, without a cancellation.
  if (isTrashed && !invitations.some(({ told }) => told?.includes("cancelled"))) return [];
  const now = { ...event, invitations, ...(isTrashed && { isCancelled: true }) };
  const reader = { nowMs: space.core.device.env.clock.now(), zone: ownZone() };
  const differences = noticesOf({ before: now, after: now }, reader);
  if (differences.length > 0) return differences.map(asCorrection);
  const repeats: PlannedNotice[] = [];
  // Choosing the whole series gives a notice for each coming card.
  for (const confirmation of noticesOf({ before: now, after: now, chosen: "when" }, reader)) {
    const refused = await refusedNotice(space, note, confirmation.invitation);
    if (refused === undefined) continue;
    const isTrue =
      cardWord(refused) === cardWord(confirmation) && !changeSince(refused, now, reader.zone);
    const { news, dates, place } = isTrue ? refused : asCorrection(confirmation);
    repeats.push({ ...confirmation, news, dates, place });
  }
  return repeats;
}

/**
 * Nobody is notified of their own message, so the member whose change holds goes first. Undefined
 * if this device cannot tell anyone.
 */
async function turnMs(
  space: Space,
  note: DocumentId,
  notice: PlannedNotice,
): Promise<number | undefined> {
  const { channel, message } = notice.invitation;
  if (!space.chat.channels.get().some(({ id }) => id === channel)) return undefined;
  const open = await space.chat.open(channel);
  try {
    const own = open.messages
      .get()
      .map(({ isMine, statement }) => (isMine ? noticeIn(statement) : undefined))
      .findLast((each) => each?.card?.message === message);
    const card = await findCard(open, message);
    if (card === undefined || !isCardOf(card, note)) return undefined;
    if (own === undefined) return card.isMine ? turnsMs.involved : turnsMs.other;
    return cardWord(own) === cardWord(notice) ? turnsMs.author : turnsMs.involved;
  } finally {
    open.close();
  }
}

export class Corrections {
  readonly #space: Space;
  readonly #isCurrent: () => boolean;
  /** What is being corrected in each note, or could not be. */
  readonly #attempts = new Map<DocumentId, readonly PlannedNotice[]>();

  /** @param isCurrent false while changes may be missing, and once this tab no longer leads. */
  constructor(space: Space, isCurrent: () => boolean) {
    this.#space = space;
    this.#isCurrent = isCurrent;
  }

  /** Starts the corrections that are due, without waiting for them. */
  async check(): Promise<void> {
    const { scheduler, troubles } = this.#space.core.device;
    const due = await this.#due();
    for (const note of this.#attempts.keys()) if (!due.has(note)) this.#attempts.delete(note);
    for (const [note, notices] of due) {
      if (sameValue(this.#attempts.get(note), notices)) continue;
      this.#attempts.set(note, notices);
      scheduler
        .track("correcting event notices", this.#correct(note, notices))
        .catch((error: unknown) => {
          this.#attempts.delete(note);
          troubles.storage(`note ${note}`, error);
        });
    }
  }

  async #due(): Promise<Map<DocumentId, PlannedNotice[]>> {
    const space = this.#space;
    if (!this.#isCurrent() || !space.core.mayWrite) return new Map();
    await space.catalog.catchUp();
    const due = new Map<DocumentId, PlannedNotice[]>();
    for (const [note, event] of await (await space.tasks()).readEvents()) {
      const notices = event.invitations ? await correctionsOf(space, note, event) : [];
      if (notices.length > 0) due.set(note, notices);
    }
    return due;
  }

  async #correct(note: DocumentId, notices: readonly PlannedNotice[]): Promise<void> {
    const space = this.#space;
    const { scheduler, env } = space.core.device;
    const isOutdated = async (): Promise<boolean> => {
      if (this.#attempts.get(note) !== notices) return true;
      if (sameValue((await this.#due()).get(note), notices)) return false;
      if (this.#attempts.get(note) === notices) this.#attempts.delete(note);
      return true;
    };
    if (await scheduler.poll(pollMs, isOutdated, settleMs)) return;
    if (await isOutdated()) return;
    const turns = await Promise.all(notices.map((notice) => turnMs(space, note, notice)));
    const possible = notices.filter((_, at) => turns[at] !== undefined);
    if (possible.length === 0) return;
    const jitter = 1 + env.random.bytes(1)[0]! / 256;
    const waitMs = jitter * Math.min(...turns.filter((each) => each !== undefined));
    if (await scheduler.poll(pollMs, isOutdated, waitMs)) return;
    await (
      await space.tasks()
    ).write(async () => {
      if (await isOutdated()) return;
      if (await postNotices(space, note, possible)) this.#attempts.delete(note);
    });
  }
}
