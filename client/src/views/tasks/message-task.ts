/** Turns a chat message into a task: the notes that it can go to, and who could then read it. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { compareText } from "../../language/format.ts";
import { t } from "../../language/t.ts";
import type { Roster } from "../../model/chat/roster.ts";
import { type Content, Text } from "../../model/content/content.ts";
import { noteLabel, taskNoteTitle, shownTitle } from "../../model/note/note-labels.ts";
import { bindAssignees } from "../../model/tasks/bind-assignees.ts";
import { dueText } from "../../model/tasks/due-date.ts";
import { repeatText } from "../../model/tasks/repeat-field.ts";
import { assigneesOf } from "../../model/tasks/task.ts";
import { formatNames } from "../../language/formatting.ts";
import type { Engine } from "../../engine/engine.ts";
import { hasGuests } from "../../runtime/audiences/api.ts";
import type { Space } from "../../engine/space.ts";
import { audienceSuffix, outsidersOf } from "../notes/sharing/audience-text.ts";
import { listHolding } from "./list-holding.ts";

export interface TaskTarget {
  readonly value: string;
  readonly label: string;
  /** Undefined for this user's private notes, whose space may not exist yet. */
  readonly space: Space | undefined;
  /** Undefined for a new note. */
  readonly note: DocumentId | undefined;
  /** Whether people who cannot read the message could read the task. */
  readonly isWider: boolean;
}

/**
 * Lists the target notes. The first, the default, is private or has the message's own readers.
 * Readers and removed members can still write their private notes. A revoked device has no target.
 */
export async function taskTargets(app: Engine, from: Space): Promise<TaskTarget[]> {
  if (app.isRevoked.get()) return [];
  const outer = (from.within && app.space(from.within)) ?? from;
  const isWritable = (space: Space): boolean => space.myRole.get() !== "reader";
  const audiences = outer.audiences.get();
  await Promise.all(audiences.map(({ space }) => space.guestLinks.read()));
  const notes = audiences.flatMap((audience) => {
    const { kind, space } = audience;
    const tree = space.catalog.tree.get();
    const isInside =
      kind === "me" ||
      space.tag === from.tag ||
      (outer === from && (kind === "private" || kind === "direct"));
    return (isWritable(space) ? space.catalog.notes.get() : [])
      .filter(({ id }) => tree.isListed(id) && !tree.get(id)?.template)
      .filter(({ id }) => listHolding(tree, id) === undefined)
      .map(({ id, title, published }) => ({
        value: id,
        label: noteLabel(tree, id) + audienceSuffix(audience, outsidersOf(space, id)),
        space,
        note: id,
        isWider: !isInside || published !== undefined || hasGuests(space.guestLinks.get(), id),
        kind,
        title,
      }));
  });
  const lists = notes.filter(({ title, isWider }) => title === taskNoteTitle && !isWider);
  const fresh = (space: Space | undefined, readers: string): TaskTarget => ({
    value: readers,
    label: `${t("New note “{title}”", { title: shownTitle(taskNoteTitle) })} · ${readers}`,
    space,
    note: undefined,
    isWider: false,
  });
  const shared =
    lists.find(({ space }) => space.tag === from.tag) ??
    fresh(from, outer === from ? t("Whole space") : t("This conversation"));
  const own = lists.find(({ kind }) => kind === "me") ?? fresh(undefined, t("Only me"));
  notes.sort((a, b) => compareText(a.label, b.label));
  return [...new Set([...(isWritable(from) ? [shared] : []), own, ...notes])];
}

/** Whether the note has a guest link or is published. Either can change while a dialog is open. */
export async function hasOutsideReaders({ space, note }: TaskTarget): Promise<boolean> {
  if (space === undefined || note === undefined) return false;
  return (
    hasGuests(await space.guestLinks.read(), note) ||
    space.catalog.tree.get().get(note)?.published !== undefined
  );
}

/** Warns about mentioned members who cannot read the target note. Empty if there are none. */
export function assigneeWarning(text: string, { space }: TaskTarget, roster: Roster): string {
  const readers = new Set<string>(space?.members.get().map(({ id }) => id));
  const names = [...new Set(assigneesOf({ parts: [{ text }] }, roster))].flatMap((id) => {
    const member = roster.get(id);
    return member === undefined || member.isMe || readers.has(id) ? [] : member.label;
  });
  return names.length === 0
    ? ""
    : t(
        "{names} {count, plural, =1 {cannot} other {cannot}} read that note, and will not see the task.",
        { names: formatNames(names), count: names.length },
      );
}

/** `href` is the message's URL, `due` the due date and `repeat` a repeat rule. Each can be empty. */
export function taskLine(
  text: string,
  href: string,
  due: string,
  roster: Roster,
  repeat = "",
): Content {
  const task = text.trim().toWellFormed();
  const fields = (repeat && ` ${repeatText(repeat)}`) + (due && ` ${dueText(due)}`);
  const runs =
    href === ""
      ? [{ text: task + fields, marks: {} }]
      : [
          { text: `${task} (`, marks: {} },
          {
            text: t("message", { context: "link from a task to its source" }),
            marks: { link: { href } },
          },
          { text: `)${fields}`, marks: {} },
        ];
  return bindAssignees([new Text(runs)], roster, true);
}
