/** Saves an edited column as the smallest changes, so that other members' changes survive. */
import type { Column, DefinitionChange, NewColumn } from "../../model/lists/list.ts";

export interface ChoiceDraft {
  /** Undefined for a new choice. */
  readonly value?: string;
  readonly label: string;
}

export interface ColumnDraft extends Omit<NewColumn, "choices"> {
  readonly choices: readonly ChoiceDraft[];
}

/** Resolves with undefined if the change was not saved. */
type Change = (change: DefinitionChange) => Promise<{ readonly id?: string } | undefined>;

export const hasChoices = ({ type }: Pick<Column, "type">): boolean =>
  type === "choice" || type === "choices";

export function newColumnOf(draft: ColumnDraft): NewColumn {
  const labels = hasChoices(draft) ? draft.choices.map(({ label }) => label.trim()) : [];
  const { type, format } = draft;
  return { label: draft.label.trim(), type, format, choices: [...new Set(labels.filter(Boolean))] };
}

/** Resolves with whether everything was saved. It stops at the first change that is not. */
export async function saveColumn(
  before: Column,
  draft: ColumnDraft,
  change: Change,
): Promise<boolean> {
  const column = before.id;
  const { label, type, format, choices } = newColumnOf(draft);
  if (label !== before.label && !(await change({ kind: "rename column", column, label })))
    return false;
  if (before.isComputed) return true;
  if (type !== before.type || format !== before.format) {
    const isFirst = before.choices.length === 0;
    if (
      !(await change({
        kind: "retype column",
        column,
        type,
        format,
        choices: isFirst ? choices : [],
      }))
    )
      return false;
    if (isFirst) return true;
  }
  return !hasChoices(draft) || saveChoices(before, draft.choices, change);
}

async function saveChoices(
  before: Column,
  drafts: readonly ChoiceDraft[],
  change: Change,
): Promise<boolean> {
  const column = before.id;
  const labels = new Map(before.choices.map(({ value, label }) => [value, label]));
  const [values, added] = [new Set<string>(), [] as string[]];
  for (const { value, label: typed } of drafts) {
    const label = typed.trim();
    if (value !== undefined) {
      values.add(value);
      const isRenamed = label !== "" && label !== labels.get(value);
      if (isRenamed && !(await change({ kind: "rename choice", column, value, label })))
        return false;
    } else if (label !== "") {
      const id = (await change({ kind: "add choice", column, label }))?.id;
      if (id === undefined) return false;
      values.add(id);
      added.push(id);
    }
  }
  const isInOrder = JSON.stringify([...values]) === JSON.stringify([...labels.keys(), ...added]);
  return (
    isInOrder || (await change({ kind: "set choices", column, values: [...values] })) !== undefined
  );
}
