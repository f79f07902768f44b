/** An assigned task is unread once for its assignee, and for nobody else. */
import type { Line, Model, Person } from "../model/model.ts";
import { lineCounts, noteExists } from "../model/rules.ts";
import type { Simulation } from "../simulation.ts";
import { readersOf, type Survey } from "../survey.ts";

export async function checkAssignment(sim: Simulation, survey: Survey, line: Line): Promise<void> {
  const { assignment, note, token } = line;
  if (assignment === undefined || noteExists(sim.model, note) !== "yes") return;
  for (const { device, notes } of readersOf(survey, note.audience)) {
    const space = device.app.space(note.audience.tag);
    if (!space || !notes.some(({ id, trashed }) => id === note.place.note && !trashed)) continue;
    const where = `${token} on ${device.name}`;
    const { count = 0, mentions = [] } =
      space.chat.news.get().find((news) => news.note === note.place.note) ?? {};
    const unread = mentions.filter(({ excerpt, isTask }) => isTask && excerpt === token).length;
    const isAssignee =
      assignment.isTold &&
      space.members.get().some(({ id, isMe }) => isMe && id === assignment.member);
    const comments = await space.comments.open(note.place.note);
    const shown = comments.channel.messages.get();
    comments.close();
    // An event's notices are comments too, where only owners can post in its chat.
    const notices = shown.filter(({ statement }) => statement !== undefined);
    const others = note.lineage.flatMap(({ labels }) => labels).length + notices.length;
    if (unread > Number(isAssignee) || count > mentions.length + others)
      sim.fail("a task is announced twice or to the wrong member", where);
    if (!isAssignee || unread === 1 || lineCounts(sim.model, line) !== "yes") continue;
    if (!shown.some(({ text }) => text.endsWith(token))) {
      const isPurged = mayBePurged(sim.model, line) && shown.some(({ isDeleted }) => isDeleted);
      if (!isPurged) sim.fail("a task is not announced", where);
    } else if (!mayHaveBlocked(device.person, line))
      sim.fail("a task's announcement is not unread", where);
  }
}

const mayBePurged = ({ purges }: Model, { act }: Line): boolean =>
  purges.some((purge) => purge.author === act.device.person && !act.sees.has(purge.act));

const mayHaveBlocked = ({ blocks }: Person, { act }: Line): boolean =>
  blocks.get(act.device.person)?.final.includes(true) === true;
