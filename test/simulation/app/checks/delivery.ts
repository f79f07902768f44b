/** What was shown as sent reaches every reader, with its files, unless someone deleted it. */
import type { Content, Line, Message, Note } from "../model/model.ts";
import { endsTrue, isLinkOpen, lineCounts, mayPublish, noteExists, reads } from "../model/rules.ts";
import { all, contradicts } from "../model/verdict.ts";
import { isSent, readScreen, type ShownNote } from "../screen.ts";
import type { Simulation } from "../simulation.ts";
import { readersOf, type Survey, type View } from "../survey.ts";
import { checkDocument } from "./documents.ts";
import { checkEvents } from "./events.ts";
import { checkLists } from "./lists.ts";
import { checkSuggestions } from "./suggestions.ts";
import { checkAssignment } from "./tasks.ts";

export async function checkDelivery(sim: Simulation, survey: Survey): Promise<void> {
  for (const message of sim.model.messages) checkMessage(sim, survey, message);
  for (const note of sim.model.notes) checkNote(sim, survey, note);
  for (const line of sim.model.lines) await checkGuestLine(sim, line);
  for (const line of sim.model.lines) await checkAssignment(sim, survey, line);
  checkSuggestions(sim, survey);
  await checkDocument(sim, survey);
  await checkEvents(sim, survey);
  await checkLists(sim, survey);
}

function checkMessage(sim: Simulation, survey: Survey, message: Message): void {
  const { token, act, channel, wasSent } = message;
  const readers = readersOf(survey, channel.audience);
  const shownIn = (view: View) => view.messages.find(({ text }) => text.startsWith(token));
  const isDeleted = endsTrue(message.isDeleted);
  const isKept = wasSent || !act.mayBeLost;
  const hasTick = readers.some((view) => isSent(shownIn(view)?.receipt?.level));
  const isDue =
    hasTick || (mayPublish(sim.model, act, channel) === "yes" && isKept && isDeleted === "no");
  for (const view of readers) {
    const shown = shownIn(view);
    const where = `${token} on ${view.device.name}`;
    if (shown === undefined || shown.isRefused) {
      const isListed = view.channels.some(({ id }) => id === channel.id);
      if (isDue && (isListed || channel.created === undefined))
        sim.fail("a sent message is missing", where);
    } else if (isDeleted === "yes") sim.fail("a deleted message is shown", where);
    else if (isDue) checkFile(sim, view, message, shown.files);
  }
}

function checkNote(sim: Simulation, survey: Survey, note: Note): void {
  const { model } = sim;
  const exists = noteExists(model, note);
  const due = model.lines.filter((line) => isDueIn(sim, line, note));
  for (const view of readersOf(survey, note.audience)) {
    const shown = view.notes.find(({ id }) => id === note.place.note);
    if (contradicts(exists, shown !== undefined)) {
      const summary = shown ? "a deleted or forbidden note is shown" : "a note is missing";
      sim.fail(summary, `${note.title} of ${note.audience.name} on ${view.device.name}`);
    }
    if (shown !== undefined && exists === "yes") checkLines(sim, view, shown, due);
  }
  for (const link of model.links.filter((each) => each.note === note)) {
    for (const view of readersOf(survey, link.guests)) checkLines(sim, view, view.notes[0], due);
  }
}

/** A moved note has the lines that its mover had seen. Later ones stay in the original. */
function isDueIn(sim: Simulation, line: Line, note: Note): boolean {
  const { model } = sim;
  if (line.note === note) {
    return all(lineCounts(model, line), line.link ? isLinkOpen(model, line.link) : "yes") === "yes";
  }
  const { original, created } = note;
  if (original === undefined || line.link !== undefined || !created.sees.has(line.act))
    return false;
  return created.sees.has(original.created) && isDueIn(sim, line, original);
}

function checkLines(
  sim: Simulation,
  view: View,
  shown: ShownNote | undefined,
  lines: Line[],
): void {
  for (const line of lines) {
    if (shown?.text.includes(line.token)) checkFile(sim, view, line, shown.files);
    else
      sim.fail(
        "text of a note is missing",
        `${line.token} in ${view.audience.name} on ${view.device.name}`,
      );
  }
}

/** When a link closes, a guest's text goes to the note or to a private note of the host. */
async function checkGuestLine(sim: Simulation, line: Line): Promise<void> {
  const { model } = sim;
  const { link, note, token, wasSent } = line;
  if (link === undefined || !wasSent) return;
  const host = link.created.device.person;
  const isDue = all(
    lineCounts(model, line),
    reads(model, note.audience, host),
    reads(model, model.workspace, host),
    noteExists(model, note),
  );
  if (isDue !== "yes") return;
  for (const device of sim.inUse.filter(({ person }) => person === host)) {
    const notes: ShownNote[] = [];
    for (const { space } of device.app.space(model.workspace.tag)?.allAudiences.get() ?? []) {
      notes.push(...(await readScreen(space)).notes);
    }
    if (!notes.some(({ text }) => text.includes(token))) {
      sim.fail("a guest's text is lost", `${token} on ${device.name}`);
    }
  }
}

function checkFile(sim: Simulation, view: View, content: Content, files: readonly string[]): void {
  const { file, act, token } = content;
  if (file === undefined || files.includes(file)) return;
  const author = sim.model.revocations.get(act.device);
  if (!content.wasSent && (act.mayBeLost || (author !== undefined && !author.sees.has(act))))
    return sim.excuse("a device ended while it showed a file as unsent");
  sim.fail(
    "a file does not open",
    `${file} of ${token} in ${view.audience.name} on ${view.device.name}`,
  );
}
