/** Every reader's agenda has each event, at a time that someone wrote, with its card and answers. */
import { isDeepStrictEqual } from "node:util";
import { pollResults } from "@skein/client/model/chat/poll-results.ts";
import type { CalendarEvent, EventTime } from "@skein/client/model/events/event.ts";
import { timeText } from "@skein/client/model/events/event-time.ts";
import type { Message } from "@skein/client/runtime/chat/api.ts";
import type { Space } from "@skein/client/engine/space.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type Card, type PlannedEvent, seriesDays } from "../model/events.ts";
import type { Model } from "../model/model.ts";
import type { Register } from "../model/register.ts";
import { endsTrue, publishes } from "../model/rules.ts";
import { all, not, type Verdict } from "../model/verdict.ts";
import type { Simulation } from "../simulation.ts";
import { readersOf, type Survey, type View } from "../survey.ts";
import { checkTold } from "./event-notices.ts";

type Agenda = ReadonlyMap<DocumentId, CalendarEvent>;

export async function checkEvents(sim: Simulation, survey: Survey): Promise<void> {
  const { events, audiences } = sim.model;
  if (events.length === 0) return;
  for (const audience of audiences) {
    let first: Agenda | undefined;
    for (const view of readersOf(survey, audience)) {
      const space = view.device.app.space(audience.tag);
      const agenda = (await (await space?.events())?.read())?.eventsByNote;
      if (!space || !agenda) throw new TypeError("The app lacks events.");
      if (!isDeepStrictEqual(agenda, (first ??= agenda)))
        sim.fail("devices show different events", `${audience.name} on ${view.device.name}`);
      checkAgenda(sim, view, agenda);
      for (const event of events.filter(({ note }) => note.audience === audience)) {
        const shown = agenda.get(event.note.place.note);
        if (shown !== undefined) checkChanges(sim, view, event, shown);
        await checkCard(sim, view, space, event, shown);
      }
    }
  }
}

/** It finds events by title, and so covers moved notes and guests' copies. */
function checkAgenda(sim: Simulation, { notes, audience, device }: View, agenda: Agenda): void {
  const listed = notes.filter(({ trashed }) => !trashed);
  if ([...agenda.keys()].some((note) => listed.every(({ id }) => id !== note)))
    sim.fail("a trashed or deleted event is listed", `${audience.name} on ${device.name}`);
  for (const { id, title, text } of listed) {
    const event = sim.model.events.find(({ note }) => note.title === title);
    if (event === undefined) continue;
    const shown = agenda.get(id);
    const where = `${title} in ${audience.name} on ${device.name}: ${JSON.stringify(text)}`;
    // The delivery check decides whether the note must have its place.
    if (shown === undefined && /place\d+x/u.test(text)) sim.fail("an event is missing", where);
    // The text also has the times that are offered as a choice, and those that do not parse.
    for (const [, time = ""] of text.matchAll(/^(?:when|(?:except|from) \S+): +([^,\n]*)/gmu)) {
      if (time !== "cancelled" && !event.written.has(time))
        sim.fail("an event has a time that nobody wrote", where);
    }
  }
}

const textOf = (time: EventTime | "cancelled" | undefined): string | undefined =>
  typeof time === "object" ? timeText(time) : time;

function expectValue<T>(
  sim: Simulation,
  what: string,
  where: string,
  shown: T,
  { final }: Pick<Register<T>, "final">,
): void {
  if (final.includes(shown)) return;
  const values = `${String(shown)}, not ${final.map(String).join(" or ")}`;
  sim.fail(`${what} is not what the allowed actions made it`, `${where}: ${values}`);
}

function checkChanges(
  sim: Simulation,
  view: View,
  event: PlannedEvent,
  shown: CalendarEvent,
): void {
  const { note, times, isCancelled, repeat } = event;
  const where = `${note.title} on ${view.device.name}`;
  const later = shown.following?.[seriesDays.following];
  const laterTime = textOf(typeof later === "object" ? later.when : later);
  expectValue(sim, "an event's time", where, timeText(shown.when), times.all);
  expectValue(sim, "an occurrence", where, textOf(shown.exceptions?.[seriesDays.one]), times.one);
  expectValue(sim, "the rest of a series", where, laterTime, times.following);
  expectValue(sim, "a cancellation", where, shown.isCancelled === true, isCancelled);
  expectValue(sim, "an event's rule", where, shown.repeat, { final: [repeat] });
}

export const cardIn = (messages: readonly Message[], { note }: PlannedEvent): Message | undefined =>
  messages.find(({ poll, text, isRefused }) => poll && !isRefused && text.includes(note.title));

const cardExists = (model: Model, { act, channel, isDeleted }: Card): Verdict =>
  all(publishes(model, act, channel), not(endsTrue(isDeleted)));

async function messagesBeside(space: Space, { channel }: Card): Promise<readonly Message[]> {
  const open = await space.chat.open(channel.id);
  const messages = open.messages.get();
  open.close();
  return messages;
}

async function checkCard(
  sim: Simulation,
  view: View,
  space: Space,
  event: PlannedEvent,
  listed: CalendarEvent | undefined,
): Promise<void> {
  const { card, note } = event;
  if (card === undefined || cardExists(sim.model, card) !== "yes") return;
  const where = `${note.title} on ${view.device.name}`;
  const row = cardIn(await messagesBeside(space, card), event);
  if (row === undefined) return sim.fail("an event's card is missing", where);
  for (const person of sim.model.people) {
    const chosen = pollResults(row).filter(({ voters }) => voters?.includes(person.id));
    const shown = chosen.map(({ text }) => text).join() || undefined;
    const answer = card.answers.get(person) ?? { final: [undefined] };
    expectValue(sim, "an answer", `${person.name} for ${where}`, shown, answer);
  }
  if (listed !== undefined) await checkTold(sim, space, note, card, row, listed, where);
}
