/**
 * An assignment is announced by a comment on the task's note, which every client version shows. Its
 * first line mentions the assignees, and it is news only to them.
 */

const header = "*Assigned a task to* ";

export const assignmentText = (labels: readonly string[], task: string): string =>
  `${header}${labels.map((label) => `@${label}`).join(", ")}\n${task}`;

/** The task that a comment announces. Undefined for any other text. */
export const assignedTask = (text: string): string | undefined =>
  text.startsWith(header) ? text.split("\n")[1] : undefined;

export const isOthersTask = (message: {
  readonly text: string;
  readonly namesMe: boolean;
}): boolean => !message.namesMe && assignedTask(message.text) !== undefined;
