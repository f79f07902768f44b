/** The dialogs that change, cancel and post an existing event. */
import { type ReactNode, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { CalendarEvent, Occurrence, Scope } from "../../model/events/event.ts";
import { dayOf, onDay } from "../../model/events/event-time.ts";
import { firstKey, isSeries, partAt, partsOf, placeAt } from "../../model/events/occurrences.ts";
import { sameValue } from "../../platform/observable.ts";
import type { ChannelRow } from "../../runtime/chat/api.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Choice } from "../../ui/field.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useAction } from "../../ui/use-action.ts";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { notPosted, saveChange, saveOrNotify, wantedOccurrence } from "./event-actions.ts";
import { EventForm, type EventValues } from "./event-form.tsx";
import { whenText } from "./event-text.ts";

interface DialogProps {
  readonly note: DocumentId;
  readonly event: CalendarEvent;
  readonly occurrence: Occurrence;
  readonly onClose: () => void;
}

export const scopeLabels: Readonly<Record<Scope, string>> = {
  one: t("Only this event"),
  following: t("This and the following events"),
  all: t("All events in the series"),
};

function valuesOf(
  event: CalendarEvent,
  occurrence: Occurrence,
  scope: Scope,
): Omit<EventValues, "title"> {
  if (scope === "one") return { when: occurrence.time, place: occurrence.place ?? "" };
  const key = scope === "all" ? firstKey(event) : dayOf(occurrence.key);
  const { when, repeat } = partAt(partsOf(event), key);
  return { when: onDay(when, key), repeat, place: placeAt(event, key) };
}

export function EditDialog(props: DialogProps & { readonly scope: Scope }): ReactNode {
  const { note, event, occurrence, scope, onClose } = props;
  const space = useSpace();
  const current = {
    ...valuesOf(event, occurrence, scope),
    title: space.catalog.tree.get().get(note)?.title ?? "",
  };
  const [initial] = useState(current);
  const [key] = useState(occurrence.key);
  const save = async (values: EventValues): Promise<string | undefined> => {
    // Another member may have changed the other fields while the form was open.
    const edited = <Name extends keyof EventValues>(name: Name): EventValues[Name] =>
      sameValue(values[name], initial[name]) ? current[name] : values[name];
    const fields = { when: edited("when"), repeat: edited("repeat"), place: edited("place") };
    const problem = await saveChange(space, note, { kind: "move", key, scope, ...fields });
    if (problem !== undefined) return problem;
    if (edited("title") !== current.title) await space.notes.rename(note, values.title);
    wantedOccurrence.set({ note, key: scope === "following" ? dayOf(fields.when.start) : key });
    return undefined;
  };
  return (
    <Dialog title={t("Edit event")} onClose={onClose}>
      <EventForm
        draftKey={`event/${note}/${key}/${scope}`}
        initial={initial}
        hasTitle={scope === "all"}
        hasRepeat={scope !== "one"}
        action={t("Save")}
        onSave={save}
        onClose={onClose}
      >
        {isSeries(event) && <p className="field-hint">{scopeLabels[scope]}</p>}
        {scope !== "one" &&
          partsOf(event).some(
            ({ from, isCancelled }) => !isCancelled && from > current.when.start,
          ) && (
            <p className="field-hint">
              {t(
                "Later dates of this series were moved. Choosing another start date or repetition undoes that.",
              )}
            </p>
          )}
      </EventForm>
    </Dialog>
  );
}

export function CancelDialog(props: DialogProps & { readonly scope: Scope }): ReactNode {
  const { note, event, scope, onClose } = props;
  const space = useSpace();
  const [{ key, time }] = useState(props.occurrence);
  const { busy, run } = useAction(async () => {
    wantedOccurrence.set({ note, key });
    await saveOrNotify(space, note, { kind: "cancel", key, scope });
    onClose();
  });
  return (
    <Dialog title={t("Cancel event")} onClose={onClose}>
      <div className="dialog-content">
        {(scope !== "all" || !isSeries(event)) && <p>{whenText(time)}</p>}
        {isSeries(event) && <p>{scopeLabels[scope]}</p>}
        <div className="dialog-actions">
          <Button startsFocused onPress={onClose}>
            {t("Keep event")}
          </Button>
          <Button look="danger" isBusy={busy} onPress={run}>
            {t("Cancel event")}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}

export function InviteDialog(
  props: DialogProps & { readonly chats: readonly ChannelRow[] },
): ReactNode {
  const { note, event, occurrence, chats, onClose } = props;
  const [space, { go }] = [useSpace(), useAppNavigation()];
  const [chosen, setChosen] = useState(event.invitations?.at(-1)?.channel);
  const channel = (chats.find(({ id }) => id === chosen) ?? chats[0])?.id;
  if (channel === undefined) return null;
  const post = async (): Promise<void> => {
    const isPosted = await (await space.events()).invite(note, occurrence.key, channel);
    if (isPosted) go({ kind: "channel", space: space.tag, channel });
    else showNotice(notPosted);
  };
  const options = chats.map(({ id, name }) => ({
    value: id,
    label: space.conversation.get()?.name ?? `#${name}`,
  }));
  return (
    <ConfirmDialog
      title={t("Ask who is going")}
      action={t("Send")}
      look="primary"
      onConfirm={post}
      onClose={onClose}
    >
      <p>{whenText(occurrence.time)}</p>
      <Choice label={t("Share with")} value={channel} options={options} onChange={setChosen} />
    </ConfirmDialog>
  );
}
