/** No action takes effect without the role, and an allowed one does. */
import type { Line } from "../model/model.ts";
import type { Register } from "../model/register.ts";
import { lineCounts, mayPublish } from "../model/rules.ts";
import type { Simulation } from "../simulation.ts";
import type { Survey, View } from "../survey.ts";
import { unsentEdits } from "./convergence.ts";

export function checkRoles(sim: Simulation, survey: Survey): void {
  for (const view of survey.filter(({ isReader }) => isReader)) checkView(sim, view);
}

function checkView(sim: Simulation, view: View): void {
  const { model } = sim;
  const { device, audience } = view;
  const expectValue = <T>(what: string, subject: string, shown: T, register: Register<T>): void => {
    if (register.final.includes(shown)) return;
    const values = `${String(shown)}, not ${register.final.map(String).join(" or ")}`;
    sim.fail(
      `${what} is not what the allowed actions made it`,
      `${subject} on ${device.name}: ${values}`,
    );
  };

  const members = device.app.space(audience.tag)?.members.get() ?? [];
  for (const person of audience === model.workspace ? model.people : []) {
    const role = members.find(({ id }) => id === person.id)?.role;
    expectValue("a role", person.name, role, audience.roleOf(person));
  }
  for (const channel of model.channels.filter((each) => each.audience === audience)) {
    const row = view.channels.find(({ id }) => id === channel.id);
    if (row === undefined) continue;
    expectValue("a topic", row.name, row.topic, channel.topic);
    expectValue(
      "a restriction",
      row.name,
      row.isAnnouncementOnly === true,
      channel.isAnnouncementOnly,
    );
  }
  for (const { token, act, channel, edit, isPinned } of model.messages) {
    const shown = view.messages.find(({ text }) => text.startsWith(token));
    if (shown === undefined || shown.isRefused || shown.receipt?.level === "failed") continue;
    if (mayPublish(model, act, channel) === "no") {
      sim.fail("a forbidden message is shown", `${token} on ${device.name}`);
    }
    const version = shown.text.split(" ")[1];
    if (!unsentEdits(sim, view).includes(token) || !edit.refusedFrom(device).includes(version))
      expectValue("a message's text", token, version, edit);
    expectValue("a pin", token, shown.isPinned, isPinned);
  }
  for (const note of model.notes.filter((each) => each.audience === audience)) {
    const shown = view.notes.find(({ id }) => id === note.place.note);
    if (shown === undefined) continue;
    expectValue("the trash", note.title, shown.trashed, note.isTrashed);
    const locker = shown.lockedBy && model.people.find(({ id }) => id === shown.lockedBy);
    expectValue("a lock", note.title, locker, note.lockedBy);
  }
  // Its author keeps such text in a private note.
  const isKept = ({ act }: Line): boolean =>
    audience.kind === "only me" && act.device.person === device.person;
  for (const line of model.lines.filter((each) => !isKept(each))) {
    if (
      lineCounts(model, line) === "no" &&
      view.notes.some(({ text }) => text.includes(line.token))
    ) {
      sim.fail("forbidden text is in a note", `${line.token} on ${device.name}`);
    }
  }
}
