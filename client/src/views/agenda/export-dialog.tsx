/** The dialog that saves the agenda's events as an ICS file. */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import { spaceOfNotes } from "../../runtime/api/note-links.ts";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { Switch } from "../../ui/field.tsx";
import { useApp } from "../common/app-context.ts";
import { agendaEntries, saveEntries } from "../events/calendar-export.ts";
import { notExported } from "../events/event-actions.ts";
import type { AgendaSource } from "./agenda-rows.ts";

interface ExportDialogProps {
  readonly sources: readonly AgendaSource[];
  readonly onClose: () => void;
}

/** A file is often passed on, so private events start switched off, unless there are no others. */
export function ExportDialog({ sources, onClose }: ExportDialogProps): ReactNode {
  const app = useApp();
  const [choices, setChoices] = useState<Readonly<Record<string, boolean>>>({});
  const filled = sources.filter(({ eventsByNote }) => eventsByNote.size > 0);
  const hasShared = filled.some(({ audience }) => audience.kind === "space");
  const options = filled.map(({ audience, eventsByNote }) => {
    const { kind, name, space } = audience;
    return {
      audience,
      count: eventsByNote.size,
      label: kind === "space" ? name : `${spaceOfNotes(app, space).name.get()} · ${name}`,
      isOn: choices[space.tag] ?? (kind === "space" || !hasShared),
    };
  });
  const { on = [], off = [] } = Object.groupBy(options, ({ isOn }) => (isOn ? "on" : "off"));
  const omitted = off.reduce((sum, { count }) => sum + count, 0);
  const save = async (): Promise<void> => {
    const name = on.length === 1 ? on[0]!.label : t("Agenda");
    await saveEntries(await agendaEntries(on.map(({ audience }) => audience)), name, name);
  };
  return (
    <ConfirmDialog
      title={t("Export calendar")}
      action={t("Export")}
      look="primary"
      isDisabled={on.length === 0}
      failureText={notExported}
      onConfirm={save}
      onClose={onClose}
    >
      {options.map(({ audience: { space }, label, count, isOn }) => (
        <Switch
          key={space.tag}
          isOn={isOn}
          onChange={(next) => setChoices({ ...choices, [space.tag]: next })}
        >
          <bdi translate="no">{label}</bdi> ({count})
        </Switch>
      ))}
      <p>
        {options.length > 0
          ? t("The file is not encrypted, and does not follow later changes.")
          : t("There are no events to export.")}
      </p>
      {omitted > 0 && <p>{t("Events left out: {count}", { count: omitted })}</p>}
      {sources.some(({ state }) => state === "syncing") && (
        <p>{t("Some notes are still syncing, so events may be missing.")}</p>
      )}
    </ConfirmDialog>
  );
}
