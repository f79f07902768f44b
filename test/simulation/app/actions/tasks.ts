/** Adding a task for another member, as the task form does. */
import { taskLine } from "@skein/client/views/tasks/message-task.ts";
import { announceTask } from "@skein/client/runtime/api/announce-task.ts";
import { rosterOf } from "@skein/client/runtime/api/roster.ts";
import { type Feature, Refused, type Turn } from "../turn.ts";
import { mayChange, pickNote } from "./notes.ts";

async function assignTask(turn: Turn): Promise<void> {
  const note = await pickNote(turn);
  const [space, token] = [turn.space(note.audience), turn.sim.token("line")];
  const { id, name } = turn.pick(turn.space(turn.model.workspace).members.get());
  const isTold = space.members.get().some((member) => member.id === id && !member.isMe);
  const text = `${token} @${name}`;
  const list = await turn.attempt(space.tasks(), "yes");
  const repeat = turn.random.chance(0.3) ? "every week" : "";
  const added = list.add(
    note.place.note,
    taskLine(text, "", "2027-01-01", rosterOf(space), repeat),
  );
  const isAllowed = mayChange(turn, note);
  const result = await turn.attempt(added, isAllowed);
  if (result !== "saved") throw new Refused(result, isAllowed);
  const act = turn.began(`assigns ${text} in ${note.title} of ${note.audience.name}`);
  const line = { token, note, link: undefined, act, file: undefined, wasSent: false };
  turn.model.lines.push(line);
  await turn.attempt(announceTask(space, note.place.note, text, [id]), isAllowed);
  const announced = { ...line, act: turn.began(`announces ${token}`) };
  turn.model.lines.push({ ...announced, assignment: { member: id, isTold } });
}

export const tasks: Feature = { assignTask: { weight: 4, run: assignTask } };
