/** Creating and importing events in each audience, sharing them with guests, and deleting them. */
import type { CalendarEvent, ClockTime, Schedule } from "@skein/client/model/events/event.ts";
import { timeText } from "@skein/client/model/events/event-time.ts";
import type { SpaceEvents } from "@skein/client/runtime/events/api.ts";
import { calendarOf } from "../../../support/calendar-text.ts";
import { PlannedEvent, seriesDays } from "../model/events.ts";
import { type Audience, Note } from "../model/model.ts";
import { type Action, type Feature, mostlyOwners, skipUnless, type Turn } from "../turn.ts";
import { deleteNote } from "./deletion.ts";
import { createLink, visit } from "./guests.ts";
import { listedNotes, pickAudience, setTrashed } from "./notes.ts";

const weekly = "FREQ=WEEKLY";

export const eventsOf = (turn: Turn, audience: Audience): Promise<SpaceEvents> =>
  turn.attempt(turn.space(audience).events(), "yes");

/** Skips the step if only the note's title has arrived. */
export async function shownEvent(turn: Turn, { note }: PlannedEvent): Promise<CalendarEvent> {
  const { eventsByNote } = await (await eventsOf(turn, note.audience)).read();
  const shown = eventsByNote?.get(note.place.note);
  skipUnless(shown !== undefined);
  return shown;
}

export function newTime({ model, random }: Turn, day: string): ClockTime {
  const minutes = ++model.eventTimes;
  const start = new Date(Date.parse(`${day}T08:00Z`) + minutes * 60_000).toJSON().slice(0, 16);
  return { start, minutes, zone: random.pick(["Europe/Berlin", "America/New_York", "Asia/Tokyo"]) };
}

/** The place counts as a line of the note, so the checks of delivery, readers and erasure cover it. */
function record(turn: Turn, event: PlannedEvent, place: string): PlannedEvent {
  const { note } = event;
  const { notes, lines, events } = turn.model;
  notes.push(note);
  events.push(event);
  lines.push({
    token: place,
    note,
    act: note.created,
    link: undefined,
    file: undefined,
    wasSent: false,
  });
  return event;
}

const newSchedule = (turn: Turn): Schedule => ({
  when: newTime(turn, seriesDays.all),
  repeat: turn.random.chance(0.7) ? weekly : undefined,
});

export async function createEvent(
  turn: Turn,
  audience: Audience,
  { when, repeat }: Schedule = newSchedule(turn),
): Promise<PlannedEvent> {
  const [title, place] = [turn.sim.token("event"), turn.sim.token("place")];
  const events = await eventsOf(turn, audience);
  const id = await turn.attempt(
    events.create({ title, place, when, repeat }),
    turn.is("editor", audience),
  );
  const act = turn.did(`creates ${title} at ${place}, ${timeText(when)}, in ${audience.name}`);
  return record(
    turn,
    new PlannedEvent(new Note(title, audience, id, act), timeText(when), repeat),
    place,
  );
}

/** Creates one if the tab has none. */
export async function pickEvent(
  turn: Turn,
  isWanted: (event: PlannedEvent) => boolean = () => true,
): Promise<PlannedEvent> {
  const notes = listedNotes(turn);
  const listed = turn.model.events.filter((each) => notes.includes(each.note) && isWanted(each));
  return listed.length > 0 ? turn.pick(listed) : createEvent(turn, pickAudience(turn));
}

async function importCalendar(turn: Turn): Promise<void> {
  const [audience, when] = [pickAudience(turn), newTime(turn, seriesDays.all)];
  const [title, place] = [turn.sim.token("event"), turn.sim.token("place")];
  const text = calendarOf([
    `UID:${title}`,
    `SUMMARY:${title}`,
    `LOCATION:${place}`,
    `DTSTART;TZID=${when.zone}:${when.start.replaceAll(/[-:]/gu, "")}00`,
    `DURATION:PT${when.minutes}M`,
    `RRULE:${weekly}`,
  ]);
  const [events, isAllowed] = [await eventsOf(turn, audience), turn.is("editor", audience)];
  const options = { fromMs: 0, zone: "UTC" };
  const run = () => turn.attempt(events.importCalendar(text, options), isAllowed);
  const { added } = await turn.attempt(events.previewCalendar(text, options), isAllowed);
  if (added[0]?.title !== title) turn.sim.fail("a preview omits an event", title);
  await run();
  const row = turn
    .space(audience)
    .catalog.notes.get()
    .find((each) => each.title === title);
  if (row === undefined && isAllowed === "yes") turn.sim.fail("an import omits an event", title);
  skipUnless(row !== undefined);
  const act = turn.did(`imports ${title} at ${place}, ${timeText(when)}, in ${audience.name}`);
  record(
    turn,
    new PlannedEvent(new Note(title, audience, row.id, act), timeText(when), weekly),
    place,
  );
  if ((await run()).added > 0) turn.sim.fail("a repeated import adds an event", title);
}

/** Each kind of audience has its own action, so that a sweep shows that it was covered. */
const createIn = (kind: Audience["kind"], ...needs: string[]): Action => ({
  weight: 1,
  needs,
  async run(turn) {
    const offered = turn.model.audiences.filter(
      (each) => each.kind === kind && turn.offersWriting(each),
    );
    await createEvent(turn, turn.pick(offered));
  },
});

export const events: Feature = {
  createEvent: createIn("workspace"),
  createDirectEvent: createIn("direct", "startDirect"),
  createPrivateChannelEvent: createIn("private", "startPrivateChannel"),
  createPrivateEvent: createIn("only me", "openPrivateNotes"),
  importCalendar: { weight: 1, run: importCalendar },
  shareEvent: {
    weight: 1,
    async run(turn) {
      const { note } = await pickEvent(turn);
      await createLink(turn, note);
      await visit(turn, turn.pick(turn.model.links.filter((link) => link.note === note)));
    },
  },
  deleteEvent: {
    weight: 1,
    by: mostlyOwners,
    async run(turn) {
      const event = await pickEvent(turn);
      // Reading it stores it in the index, which the deletion must also erase.
      await shownEvent(turn, event);
      await setTrashed(turn, event.note, true);
      await deleteNote(turn, event.note);
    },
  },
};
