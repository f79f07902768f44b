/** A member asks to be reminded of an event that is about to start. No device uses push here. */
import {
  eventReminderKey,
  leadTimeValue,
} from "@skein/client/model/reminders/reminder-settings.ts";
import { reads } from "../model/rules.ts";
import { type Feature, skipUnless, Turn } from "../turn.ts";
import { cancel } from "./event-changes.ts";
import { createEvent } from "./events.ts";
import { pickAudience, setTrashed } from "./notes.ts";

/** Leaves time to sync three times. */
const startsInMs = 45_000;
const shownWithinMs = 3_000;

async function remindOfEvent(turn: Turn): Promise<void> {
  const { sim, model, random } = turn;
  skipUnless(sim.isConnected(turn.device));
  await sim.sync();
  const audience = pickAudience(turn);
  skipUnless(turn.is("editor", audience) === "yes");
  const nowMs = (): number => Date.now() + sim.world.aheadMs;
  const dueMs = nowMs() + startsInMs;
  const start = new Date(dueMs).toJSON().slice(0, 19).replace(/:00$/u, "");
  const event = await createEvent(turn, audience, { when: { start, minutes: 1, zone: "UTC" } });
  const { note } = event;
  await sim.sync();

  const devices = sim.inUse.filter((device) => sim.isConnected(device));
  const readers = devices.filter(({ person }) => reads(model, audience, person) === "yes");
  const asker = new Turn(sim, turn.pick(readers), random);
  const key = eventReminderKey(asker.space(audience), note.place.note);
  await asker.attempt(asker.app.setSetting(key, leadTimeValue("0")), "yes");
  asker.did(`asks for a reminder of ${note.title}`);
  await sim.sync();
  const isOn = random.chance(0.6);
  if (!isOn) await (random.chance(0.5) ? cancel(turn, event, "all") : setTrashed(turn, note, true));
  await sim.sync();

  skipUnless(nowMs() < dueMs);
  // A conversation that blocking hides must stay silent.
  const isHidden = asker.space(audience).description.get().isBlocked;
  const tabs = devices.flatMap((device) =>
    device.tabs.map(({ app }) => ({ device, reminders: app.reminders() })),
  );
  await sim.kernel.sleep(dueMs - nowMs() + shownWithinMs);
  for (const { device, reminders } of tabs) {
    const { notices } = (await reminders).state.get();
    const shown = notices.filter(({ text }) => text.includes(note.title)).length;
    const due = Number(isOn && device.person === asker.person && !isHidden);
    if (shown === due) continue;
    const summary = shown < due ? "a reminder is missing" : "an unwanted reminder is shown";
    sim.fail(summary, `${note.title} on ${device.name}`);
  }
}

export const reminders: Feature = { remindOfEvent: { weight: 1, run: remindOfEvent } };
