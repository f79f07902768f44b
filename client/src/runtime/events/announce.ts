/** Posts an event's card in a chat, and replies to it when the event changes. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { eventMessageOf } from "../../model/chat/event-messages.ts";
import { pollResults } from "../../model/chat/poll-results.ts";
import type {
  CalendarEvent,
  EventChange,
  Invitation,
  Occurrence,
} from "../../model/events/event.ts";
import { dayOf, ownZone } from "../../model/events/event-time.ts";
import { answers } from "../../model/events/answers.ts";
import { type Announcement, cardText, newsOf, newsText } from "../../model/events/invitation.ts";
import {
  comingOccurrences,
  invitedOccurrence,
  isSeries,
  nextOccurrence,
  ownTime,
} from "../../model/events/occurrences.ts";
import { lineageOf } from "../../model/note/derived-ids.ts";
import type { Message } from "../chat/api.ts";
import { rosterOf } from "../api/roster.ts";
import type { Space } from "../../engine/space.ts";
import { mayPost, postSaved } from "../chat/service-posts.ts";

/** Keeps a reply within the size of a message. */
const mentionsPerReply = 40;

interface Notice extends Announcement {
  readonly invitation: Invitation;
  /** Whether the card is for this occurrence, so that its answers apply. */
  readonly isAnswered: boolean;
}

const subjectOf = (space: Space, id: DocumentId): { id: DocumentId; title: string } => ({
  id,
  title: space.catalog.tree.get().get(id)?.title ?? "",
});

export async function postCard(
  space: Space,
  note: DocumentId,
  occurrence: Occurrence,
  channel: DocumentId,
): Promise<string | undefined> {
  if (!mayPost(space, channel)) return undefined;
  const open = await space.chat.open(channel);
  return postSaved(open, cardText(subjectOf(space, note), occurrence)).finally(() => open.close());
}

/** Returns false if a reply was refused. */
export async function announceChange(
  space: Space,
  note: DocumentId,
  change: EventChange,
  [before, after]: readonly [CalendarEvent, CalendarEvent],
): Promise<boolean> {
  const nowMs = space.core.device.env.clock.now();
  let isTold = true;
  for (const notice of noticesOf(change, before, after, nowMs))
    isTold = (await reply(space, note, notice)) && isTold;
  return isTold;
}

function noticesOf(
  change: EventChange,
  before: CalendarEvent,
  after: CalendarEvent,
  nowMs: number,
): Notice[] {
  const zone = ownZone();
  const isOngoing = "scope" in change && change.scope !== "one" && isSeries(after);
  const notice = (invitation: Invitation, was?: Occurrence, is?: Occurrence): Notice[] => {
    // Both rival values were announced, so the choice is news even if it already applied.
    const isChosen =
      change.kind === "choose" &&
      (change.property.match(/\d[\dT:-]+/u)?.[0] ?? is?.key) === is?.key;
    const news =
      newsOf(was, is) ?? (isChosen ? (is?.isCancelled ? "cancelled" : "changed") : undefined);
    const occurrence = is ?? was;
    const isOver = [was, is].every((each) => (each?.endMs ?? 0) < nowMs);
    return news && occurrence && !isOver
      ? [{ invitation, news, occurrence, former: was, isOngoing, isAnswered: true }]
      : [];
  };
  const answered = (after.invitations ?? []).flatMap((now) => {
    const old = before.invitations?.find(({ message }) => message === now.message) ?? now;
    return notice(now, invitedOccurrence(before, old, zone), invitedOccurrence(after, now, zone));
  });
  const latest = after.invitations?.at(-1);
  if (answered.length > 0 || latest === undefined || change.kind === "choose") return answered;
  // Nobody was asked about this occurrence yet, but the chat should know.
  const isAll = change.kind !== "restore" && change.scope === "all";
  const find = (event: CalendarEvent, key: string): Occurrence | undefined => {
    if (!isAll) return invitedOccurrence(event, { keys: [key] }, zone);
    // A date that was moved separately does not move with its series.
    const isRegular = (each: Occurrence): boolean => !each.isCancelled && !ownTime(event, each.key);
    const [regular] =
      change.kind === "move" ? comingOccurrences(event, nowMs, zone, 1, isRegular) : [];
    return regular ?? nextOccurrence(event, nowMs, zone);
  };
  const isRekeyed = change.kind === "move" && change.scope === "following";
  const newKey = isRekeyed ? dayOf(change.when.start) : change.key;
  return notice(latest, find(before, change.key), find(after, newKey)).map((each) => ({
    ...each,
    isAnswered: false,
  }));
}

async function reply(space: Space, note: DocumentId, notice: Notice): Promise<boolean> {
  const { channel, message } = notice.invitation;
  // A guest's copy, or a note that has moved to other readers, has no access to the chat.
  if (!space.chat.channels.get().some(({ id }) => id === channel)) return !notice.isAnswered;
  const open = await space.chat.open(channel);
  try {
    const key = await open.reach(message);
    const card = open.messages.get().find((each) => each.key === key);
    const linked = card && eventMessageOf(card.text)?.note;
    // The card was deleted, or this note is a duplicate of the one that it is about.
    if (card && lineageOf(linked ?? "") !== lineageOf(note)) return true;
    const labels = card && notice.isAnswered ? attendeeLabels(space, card) : [];
    // Where only owners can post, a comment on the note carries the mentions.
    const comments = mayPost(space, channel) ? undefined : await space.comments.open(note);
    // A reply to another date's card would read as if that date had changed.
    const parent = card && notice.isAnswered ? message : undefined;
    let isPosted = true;
    do {
      const some = labels.splice(0, mentionsPerReply);
      const text = newsText(subjectOf(space, note), notice, some);
      const name = await (comments
        ? postSaved(comments.channel, text)
        : postSaved(open, text, parent));
      isPosted &&= name !== undefined;
    } while (labels.length > 0);
    comments?.close();
    return isPosted;
  } finally {
    open.close();
  }
}

/** The other members who answered Going or Maybe. */
function attendeeLabels(space: Space, card: Message): string[] {
  const roster = rosterOf(space);
  return pollResults(card)
    .filter((_, at) => answers[at] !== "not going")
    .flatMap(({ voters = [] }) => voters.flatMap((id) => roster.get(id) ?? []))
    .flatMap(({ isMe, hasLeft, label }) => (isMe || hasLeft ? [] : label));
}
