/**
 * Decides which devices get a push notification for this device's new messages in a channel, and
 * what it shows.
 */
import type { PushPreview } from "@skein/shared/chat/push-preview.ts";
import { type AmendedMessage, signedId } from "@skein/shared/crdt/op/amendment.ts";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { isOthersTask } from "../../model/chat/assignment.ts";
import { alerted } from "../../model/chat/member-mentions.ts";
import { pushText } from "../../model/chat/notification-text.ts";
import { pushedCall } from "../../model/chat/pushed-call.ts";
import { topics } from "../../model/chat/statements.ts";
import { isQuietIn } from "../../model/settings/push-preferences.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Space } from "../../engine/space.ts";
import { textOf } from "../messages/amended-messages.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { nameOfStamp } from "../messages/message-views.ts";
import type { Recipient } from "./recipients.ts";
import { currentText, mayMentionEveryone, sidesOf, textToShow } from "../messages/mention-text.ts";

export interface PlannedPush {
  readonly recipient: Recipient;
  /** The message's entry in this device's log. */
  readonly seq: number;
  readonly preview: PushPreview;
}

function englishNames(names: readonly string[]): string {
  const shown = names.length > 3 ? [...names.slice(0, 2), `${names.length - 2} others`] : names;
  return new Intl.ListFormat("en-GB").format(shown);
}

function pushedText(core: SpaceCore, sent: AmendedMessage, reader: MemberId): string {
  return sent.statement?.topic === topics.call
    ? pushedCall(sent.statement, sidesOf(core, sent.message, reader))
    : currentText(core, sent, reader).text;
}

/** At most one push for each recipient: messages that are sent together are announced together. */
export function planPushes(
  space: Space,
  channel: DocumentId,
  sent: readonly AmendedMessage[],
  recipients: readonly Recipient[],
): PlannedPush[] {
  const { core } = space;
  const row = space.chat.channels.get().find(({ id }) => id === channel);
  const note = row === undefined ? space.comments.noteOf(channel) : undefined;
  if (note?.trashed === true) return [];
  const isDirect = note === undefined && core.record.get().kind === "direct";
  const members = [...core.membership.get().members.keys()];
  const names = members.map((member) => core.nameOf(member));
  const author = core.nameOf(core.me);
  const parsed = sent.map((each) => ({
    ...each.message,
    // A closed app could not remove the notification when the message disappears.
    textFor: (reader: MemberId) =>
      each.expiry === undefined ? pushedText(core, each, reader) : "",
    notice:
      each.expiry === undefined && each.statement?.topic === topics.event
        ? each.statement.data
        : undefined,
    alerts: alerted(
      { ...textToShow(core, textOf(each)), mayMentionEveryone: mayMentionEveryone(core, each) },
      names,
    ),
  }));
  return recipients.flatMap((recipient) => {
    const { member, target, muted, mentionsOnly, quiet } = recipient;
    if (muted.includes(channel) || isQuietIn(quiet, target.timeZone, core.device.env.clock.now()))
      return [];
    const messages = parsed
      .map((each) => ({
        ...each,
        author,
        text: each.textFor(member),
        namesMe: each.alerts({ id: member, name: core.nameOf(member) }),
      }))
      .filter((each) => !isOthersTask(each))
      .filter(({ namesMe }) => namesMe || !mentionsOnly.includes(channel));
    const newest = messages.at(-1);
    if (newest === undefined) return [];
    const text = pushText({
      channel: isDirect ? englishNames(names.filter((_, at) => members[at] !== member)) : row?.name,
      note: note?.title.trim(),
      isDirect,
      isGroup: members.length > 2,
      space: undefined,
      messages,
      count: messages.length,
      isMore: false,
      showsText: target.shows === "text",
    });
    const preview = {
      space: core.tag,
      channel,
      note: note?.id,
      ...(recipient.filter !== undefined && {
        sender: { member: core.me, filter: recipient.filter },
      }),
      message: nameOfStamp({ id: signedId(authorsIn(core), newest.id), lamport: newest.lamport }),
      ...(target.shows === "nothing" ? { title: "", body: "" } : text),
      ...(target.shows === "text" && newest.notice && { notice: newest.notice }),
    };
    return [{ recipient, seq: newest.id.seq, preview }];
  });
}
