/** Posts an event's card in a chat, and replies to it when the event changes. Loads Yjs. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { eventMessageOf } from "../../model/chat/event-messages.ts";
import { pollResults } from "../../model/chat/poll-results.ts";
import { noMentions, topics } from "../../model/chat/statements.ts";
import type { Occurrence } from "../../model/events/event.ts";
import { withValues } from "../../model/events/event-properties.ts";
import { ownZone } from "../../model/events/event-time.ts";
import { answers } from "../../model/events/answers.ts";
import { encodeNotice } from "../../model/events/encode-notice.ts";
import { cardText } from "../../model/events/invitation.ts";
import { noticesOf, type PlannedNotice, type Revision } from "../../model/events/notices.ts";
import { lineageOf } from "../../model/note/derived-ids.ts";
import type { Message, OpenChannel } from "../chat/api.ts";
import { rosterOf } from "../api/roster.ts";
import type { Space } from "../../engine/space.ts";
import { mayPost, postSaved } from "../chat/service-posts.ts";
import { rewriteEvent } from "./rewrite-event.ts";

/** Keeps a reply within the size of a message. */
const mentionsPerReply = 40;

const titleOf = (space: Space, note: DocumentId): string =>
  space.catalog.tree.get().get(note)?.title ?? "";

export async function postCard(
  space: Space,
  note: DocumentId,
  occurrence: Occurrence,
  channel: DocumentId,
): Promise<string | undefined> {
  if (!mayPost(space, channel)) return undefined;
  const open = await space.chat.open(channel);
  const text = cardText({ id: note, title: titleOf(space, note) }, occurrence);
  return postSaved(open, text).finally(() => open.close());
}

const plannedNotices = ({ core }: Space, revision: Revision): PlannedNotice[] =>
  noticesOf(revision, { nowMs: core.device.env.clock.now(), zone: ownZone() });

/** Returns false if a reply was refused. */
export const announceChange = (
  space: Space,
  note: DocumentId,
  revision: Revision,
): Promise<boolean> => postNotices(space, note, plannedNotices(space, revision));

/** Returns false if a reply was refused. */
export async function postNotices(
  space: Space,
  note: DocumentId,
  notices: readonly PlannedNotice[],
): Promise<boolean> {
  const results: Posting[] = [];
  for (const notice of notices) results.push(await post(space, note, notice));
  await recordTold(
    space,
    note,
    notices.filter(({ told }, at) => told && results[at] === "posted"),
  );
  return !results.includes("refused");
}

async function recordTold(
  space: Space,
  note: DocumentId,
  posted: readonly PlannedNotice[],
): Promise<void> {
  if (posted.length === 0) return;
  await rewriteEvent(
    space,
    note,
    (event, yaml) => {
      const values = new Map<string, readonly string[]>();
      for (const { invitation, told } of posted) {
        const card = event.invitations?.find(({ message }) => message === invitation.message);
        if (card === undefined || told === undefined) continue;
        const name = `${card.channel}/${card.message}`;
        // A value that has arrived meanwhile belongs to a notice that may be the last in the chat.
        const rivals = (card.told ?? []).filter((value) => !told.before.includes(value));
        values.set(`told ${name}`, [...new Set([told.after, ...rivals])]);
        if (card.keys.join() !== invitation.keys.join())
          values.set(`poll ${name}`, invitation.keys);
      }
      return { yaml: withValues(yaml, event, values) };
    },
    // Without this record, the notices would be posted again.
    { despiteLock: true },
  );
}

/** Undefined if it has disappeared, or is not on this device. */
export async function findCard(open: OpenChannel, name: string): Promise<Message | undefined> {
  const key = await open.reach(name);
  return open.messages.get().find((each) => each.key === key);
}

/** False if the card was deleted, or this note is a duplicate of the one that it is about. */
export const isCardOf = (card: Message, note: DocumentId): boolean =>
  lineageOf(eventMessageOf(card.text)?.note ?? "") === lineageOf(note);

type Posting = "posted" | "needless" | "refused";

async function post(space: Space, note: DocumentId, notice: PlannedNotice): Promise<Posting> {
  const { channel, message } = notice.invitation;
  const isReply = notice.told !== undefined;
  // A guest's copy, or a note that has moved to other readers, has no access to the chat.
  if (!space.chat.channels.get().some(({ id }) => id === channel))
    return isReply ? "refused" : "needless";
  const open = await space.chat.open(channel);
  try {
    const card = await findCard(open, message);
    if (card && !isCardOf(card, note)) return "needless";
    const labels = card && isReply ? attendeeLabels(space, card) : [];
    // Where only owners can post, a comment on the note carries the mentions.
    const comments = mayPost(space, channel) ? undefined : await space.comments.open(note);
    // A reply to another date's card would read as if that date had changed.
    const parent = card && isReply && !comments ? message : undefined;
    const data = encodeNotice({
      ...notice,
      note,
      title: titleOf(space, note),
      card: isReply ? { channel, message } : undefined,
    });
    let isPosted = true;
    do {
      const mentions = labels.splice(0, mentionsPerReply).map((label) => `@${label}`);
      const name = await postSaved(
        comments?.channel ?? open,
        mentions.join(", ") || noMentions,
        parent,
        { topic: topics.event, data },
      );
      isPosted &&= name !== undefined;
    } while (labels.length > 0);
    comments?.close();
    return isPosted ? "posted" : "refused";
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
