/** An assigned task is unread once for its assignee, and for nobody else. */
import type { Line } from "../model/model.ts";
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
      space.news.get().find((news) => news.note === note.place.note) ?? {};
    const unread = mentions.filter(({ excerpt, isTask }) => isTask && excerpt === token).length;
    const isAssignee =
      assignment.isTold &&
      space.members.get().some(({ id, isMe }) => isMe && id === assignment.member);
    if (unread > Number(isAssignee) || count > mentions.length)
      sim.fail("a task is announced twice or to the wrong member", where);
    if (!isAssignee || unread === 1 || lineCounts(sim.model, line) !== "yes") continue;
    const comments = await space.openComments(note.place.note);
    const comment = comments.channel.messages
      .get()
      .find(({ text, isDeleted }) => isDeleted || text.endsWith(token));
    comments.close();
    // Blocking, moderation and a new device's read marks can keep the comment from being unread.
    if (comment === undefined) sim.fail("a task is not announced", where);
    else sim.excuse("a task's announcement has arrived but is not unread");
  }
}
