/**
 * Keeps the input of a form that was closed without saving, until it is opened again. Drafts are
 * held in memory only, so a reload or the device lock discards them. Do not use it for secrets.
 */
import { useState } from "react";

const draftsMax = 50;

/** The edited fields of each form, least recently edited first. */
const drafts = new Map<string, object>();

export interface FormDraft<Fields> {
  readonly values: Fields;
  readonly change: (edited: Partial<Fields>) => void;
  /** Call when the form is saved or cancelled. The displayed values do not change. */
  readonly discard: () => void;
}

/**
 * @param key names the form and its subject, such as a channel.
 * @param initial the values of fields that the user has not edited. Read once, on mount.
 */
export function useFormDraft<Fields extends object>(
  key: string,
  initial: Fields,
): FormDraft<Fields> {
  const [values, setValues] = useState<Fields>(() => ({ ...initial, ...drafts.get(key) }));
  const change = (edited: Partial<Fields>): void => {
    const draft = { ...drafts.get(key), ...edited };
    drafts.delete(key);
    drafts.set(key, draft);
    if (drafts.size > draftsMax) drafts.delete(drafts.keys().next().value!);
    setValues((current) => ({ ...current, ...edited }));
  };
  return { values, change, discard: () => void drafts.delete(key) };
}
