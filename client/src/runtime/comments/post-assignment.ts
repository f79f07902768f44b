/** Posts the announcements of tasks, once each, whichever page recorded them. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import { assignedTask } from "../../model/chat/assignment.ts";
import type { PostResult } from "../chat/api.ts";
import type { Space } from "../../engine/space.ts";
import { besideDatabase, forgetBeside } from "../../engine/core/beside-database.ts";
import { textToShow } from "../messages/mention-text.ts";
import { assignmentMark, recordedAssignments } from "./assignment-records.ts";

const appliedWithinMs = 5_000;
/** The number of recent comments in which an earlier post is looked for. */
const searchedMax = 1_000;

/** Rejects if the comment is refused. */
export async function postAssignment(
  space: Space,
  note: DocumentId,
  comment: string,
  record: string | undefined,
): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<PostResult["kind"] | undefined>();
  const send = () => post(space, note, comment, resolve);
  (record === undefined ? send() : withRecord(space, record, send)).then(
    () => resolve(undefined),
    reject,
  );
  const kind = await promise;
  // Untranslated: an error for programs.
  if (kind !== undefined && kind !== "posted")
    throw new Error(`The assignment was not posted: ${kind}.`);
}

/** Posts the announcements that closed pages have left. */
export async function postLeftAssignments(space: Space): Promise<void> {
  const { core } = space;
  await space.catalog.untilCurrent();
  for (const record of recordedAssignments(core)) {
    const [note, head] = record.split(" ") as [DocumentId, string];
    await withRecord(space, record, async (comment) => {
      if (space.catalog.tree.get().get(note) === undefined) return;
      // That page may have closed between the commit and deleting the record.
      await core.untilApplied(core.head.get(), appliedWithinMs);
      const { queries, suite } = core.device;
      const channel = commentsOn(suite, note);
      const { messages } = await queries.messagesBefore(core.tag, channel, undefined, searchedMax);
      const isPosted = messages.some(
        ({ id, text }) =>
          id.replica === core.log &&
          id.seq > Number(head) &&
          assignedTask(textToShow(core, text).text) === assignedTask(comment),
      );
      if (!isPosted) await post(space, note, comment);
    });
  }
}

/** Runs `task` unless another tab has, and then deletes the record. It stays if `task` rejects. */
async function withRecord(
  { core }: Space,
  record: string,
  task: (comment: string) => Promise<void>,
): Promise<void> {
  const name = assignmentMark + record;
  await core.device.platform.locks.request(`${core.device.name}/${core.tag}/${name}`, async () => {
    const comment = besideDatabase(core, name, (marks, key) => marks.getItem(key));
    if (comment) await task(comment);
    forgetBeside(core, name);
  });
}

/** Resolves once the comment is refused or committed. `onResult` does not wait for the commit. */
async function post(
  space: Space,
  note: DocumentId,
  comment: string,
  onResult?: (kind: PostResult["kind"]) => void,
): Promise<void> {
  const { core } = space;
  const channel = commentsOn(core.device.suite, note);
  const comments = await space.comments.open(note);
  const { promise: committed, resolve } = Promise.withResolvers<void>();
  const stop = core.onApplied.on((entries) => {
    if (entries.some(({ document, replica }) => document === channel && replica === core.log))
      resolve();
  });
  try {
    const { kind } = await comments.channel.post(comment).finally(() => comments.close());
    onResult?.(kind);
    if (kind === "posted") await committed;
  } finally {
    stop();
  }
}
