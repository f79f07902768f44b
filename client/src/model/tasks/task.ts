/** A note's to-do item as task lists show it, and the members that it is assigned to. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { namesAfterAt } from "../chat/inlines.ts";
import type { Roster } from "../chat/roster.ts";

export interface TaskPart {
  readonly text: string;
  /** The member's id, if this is a mention that links to one. */
  readonly member?: string;
  readonly href?: string;
  /** Code or a link, in which `@Name` mentions nobody. */
  readonly isLiteral?: true;
  readonly isStruck?: true;
}

export interface Task {
  /** The Yjs id of its element. */
  readonly id: string;
  /** The index among all tasks of its note, including finished ones. */
  readonly position: number;
  readonly parts: readonly TaskPart[];
  /** `YYYY-MM-DD`. */
  readonly due?: string;
  /** Its only date is ambiguous or does not exist. */
  readonly hasInvalidDate?: true;
  /** It has a repeat rule that Skein cannot follow. */
  readonly hasUnknownRule?: true;
  /** Set if it stands for its whole note, which is a row of this list. */
  readonly list?: DocumentId;
  /** Of a row: the value that a tick replaces, and that unticking this task restores. */
  readonly openValue?: string | readonly string[] | undefined;
}

export const unknownRuleWarning = t(
  "This task will not repeat, because Skein does not understand its rule or date. Use a rule such as “🔁 every 2 weeks”.",
);

export const taskText = ({ parts }: Pick<Task, "parts">): string =>
  parts
    .map(({ text }) => text)
    .join("")
    .trim();

/** Member ids. An unbound `@Name`, as scripts can write it, means everyone with that name. */
export const assigneesOf = ({ parts }: Pick<Task, "parts">, roster: Roster): string[] =>
  parts.flatMap(({ text, member, isLiteral }) => {
    if (member !== undefined) return roster.get(member)?.id ?? member;
    const names = isLiteral ? [] : namesAfterAt(text, roster.names);
    return names.flatMap(({ name }) => roster.called(name).map(({ id }) => id));
  });
