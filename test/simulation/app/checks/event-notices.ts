/** The last word about a card is the time that holds, and it alerts exactly those who may come. */
import { noticeIn } from "@skein/client/model/chat/statements.ts";
import type { CalendarEvent } from "@skein/client/model/events/event.ts";
import { spanOf } from "@skein/client/model/events/event-time.ts";
import { changeSince } from "@skein/client/model/events/notice-status.ts";
import { saysOff } from "@skein/client/model/events/notices.ts";
import { invitedOccurrence } from "@skein/client/model/events/occurrences.ts";
import type { Plan } from "@skein/client/model/events/told.ts";
import { type Message, type OpenChannel, stampOfName } from "@skein/client/runtime/chat/api.ts";
import { concernsMe } from "@skein/client/runtime/unread/event-attendance.ts";
import type { Space } from "@skein/client/engine/space.ts";
import type { Card } from "../model/events.ts";
import type { Note } from "../model/model.ts";
import type { Simulation } from "../simulation.ts";

const attends = (answer: string | undefined): boolean => answer === "Going" || answer === "Maybe";

/** A message without a recipient is marked as not sent too, but all who remain have it. */
function isWithheld(channel: OpenChannel, { key, isMine }: Message): boolean {
  if (!isMine) return false;
  const { level, reason } = channel.receipt(key).get();
  return level === "failed" && reason?.kind !== "no recipient";
}

/** Without the messages that only their author sees, marked as not sent. */
const stamped = (channel: OpenChannel): { message: Message; name: string; lamport: number }[] =>
  channel.messages
    .get()
    .filter((message) => !isWithheld(channel, message))
    .map((message) => {
      const name = channel.nameOf(message.key) ?? "";
      return { message, name, lamport: stampOfName(name)?.lamport ?? 0 };
    });

/**
 * Oldest first, from the card's channel and from the note's comments. Includes the messages that an
 * owner deleted, which may have been notices.
 */
async function noticesFor(space: Space, note: Note, card: Card, row: Message): Promise<Message[]> {
  const [chat, comments] = [
    await space.chat.open(card.channel.id),
    await space.comments.open(note.place.note),
  ];
  const all = [...stamped(chat), ...stamped(comments.channel)];
  const name = chat.nameOf(row.key) ?? "";
  chat.close();
  comments.close();
  return all
    .filter(
      ({ message }) =>
        message.isRemovedByOwner ||
        (!message.isRefused && noticeIn(message.statement)?.card?.message === name),
    )
    .sort((a, b) => a.lamport - b.lamport)
    .map(({ message }) => message);
}

const startOf = (change: Plan | "cancelled" | undefined): string | undefined =>
  typeof change === "object" ? new Date(spanOf(change.time, "UTC").startMs).toJSON() : change;

export async function checkTold(
  sim: Simulation,
  space: Space,
  note: Note,
  card: Card,
  row: Message,
  event: CalendarEvent,
  where: string,
): Promise<void> {
  const holds = invitedOccurrence(event, { keys: [card.key] }, "UTC");
  // There is nothing to attend once it is over.
  if (holds !== undefined && holds.endMs < space.core.device.env.clock.now()) return;
  const notices = await noticesFor(space, note, card, row);
  const last = notices.findLast(({ isDeleted }) => !isDeleted);
  const notice = noticeIn(last?.statement);
  const [, day, clock, offset] = /· (\S+) (\S+) UTC(\S+)/u.exec(row.text) ?? [];
  const start = notice?.dates.at(-1)?.start ?? `${day}T${clock}${offset}`;
  const told = notice && saysOff(notice.news) ? "cancelled" : new Date(start).toJSON();
  const expected = holds?.isCancelled === false ? new Date(holds.startMs).toJSON() : "cancelled";
  // Nobody posts a deleted notice again. The one before it, or else the card, shows what holds.
  const isCorrected =
    notices.at(-1) !== last &&
    (notice === undefined || startOf(changeSince(notice, event, "UTC")) === expected);
  if (told !== expected && !isCorrected)
    sim.fail(
      "the last word about an event is not what holds",
      `${where}: ${told}, not ${expected}`,
    );
  for (const person of sim.model.people) {
    const answers = card.answers.get(person);
    const isMentioned = notices.some(({ mentions }) =>
      mentions?.some(({ members }) => members.includes(person.id)),
    );
    if (isMentioned && !answers?.ever.some(attends))
      sim.fail("the wrong members are told of a change", `${person.name} for ${where}`);
    if (last === undefined || person.id !== space.core.me) continue;
    const isAlerted = await concernsMe(space.core, last.statement);
    if ((answers?.final ?? [undefined]).every((answer) => attends(answer) !== isAlerted))
      sim.fail("the wrong members are told of a change", `${person.name} for ${where}`);
  }
}
