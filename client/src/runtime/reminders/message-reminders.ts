/** Reads the message that a reminder is about. */
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { t } from "../../language/t.ts";
import { translateMarkers } from "../../model/chat/markers.ts";
import { lineOf } from "../../model/chat/notification-text.ts";
import type { Reminder } from "../../model/reminders/reminder.ts";
import {
  type MessageReminder,
  messageReminderKey,
} from "../../model/reminders/reminder-settings.ts";
import { stampOfName } from "../chat/api.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { ChannelAmendments } from "../messages/channel-amendments.ts";
import { currentText } from "../messages/mention-text.ts";
import { expiresMs } from "../messages/message-views.ts";

/** How long a missed reminder is still shown. */
export const messageLateMs = 7 * dayMs;

/** Undefined if the message is missing, deleted or blocked, or disappears before it is due. */
export async function readMessageReminder(
  core: SpaceCore,
  { dueMs, ...place }: MessageReminder,
): Promise<Reminder | undefined> {
  const stamp = stampOfName(place.message);
  if (stamp === undefined) return undefined;
  await core.ready;
  const amendments = new ChannelAmendments(core, place.channel);
  await amendments.readNamed([stamp]);
  const stored = amendments.named(stamp);
  const member = stored && core.memberOf(stored.id.replica);
  if (stored === undefined || member === undefined || core.rules.isBlocked(member))
    return undefined;
  const message = amendments.of(stored);
  const disappearsMs = expiresMs(core, message) ?? Infinity;
  if (message.isDeleted || disappearsMs <= dueMs) return undefined;
  const author = core.nameOf(member);
  const text = lineOf(translateMarkers(currentText(core, message).text));
  // A closed app could not remove the notification when the message disappears.
  const showsText = text !== "" && disappearsMs === Infinity;
  return {
    subject: messageReminderKey(place),
    place: { kind: "channel", ...place },
    dueMs,
    expiresMs: Math.min(dueMs + messageLateMs, Math.ceil(disappearsMs)),
    text: showsText ? t("{author}: {text}", { author, text }) : author,
  };
}
