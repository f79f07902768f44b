/** Shows an event above the text of its note, in place of the properties that store it. */
import { type ReactNode, useMemo, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { type CalendarEvent, type Occurrence, type Scope } from "../../model/events/event.ts";
import { readEvent } from "../../model/events/event-properties.ts";
import { ownZone } from "../../model/events/event-time.ts";
import {
  comingOccurrences,
  firstOccurrence,
  invitationFor,
  isSeries,
  occurrenceOf,
} from "../../model/events/occurrences.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { clock } from "../../platform/clock.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { Choice } from "../../ui/field.tsx";
import { Menu } from "../../ui/menu.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { EventReminder } from "../reminders/event-reminder.tsx";
import { CancelDialog, EditDialog, InviteDialog, scopeLabels } from "./change-dialogs.tsx";
import { notExported, saveCalendar, saveOrNotify, wantedOccurrence } from "./event-actions.ts";
import { EventConflicts } from "./event-conflicts.tsx";
import { EventFacts } from "./event-facts.tsx";
import { whenText } from "./event-text.ts";

interface NoteProps {
  readonly note: DocumentId;
  readonly readOnly: boolean;
}

const listedMax = 53;

export function EventPanel({ yaml, ...props }: NoteProps & { readonly yaml: string }): ReactNode {
  const event = useMemo(() => readEvent(yaml), [yaml]);
  if (event !== undefined) return <Details {...props} event={event} />;
  return <p className="note-news">{t("The time in this note’s properties is not valid.")}</p>;
}

function Details({
  note,
  event,
  readOnly,
}: NoteProps & { readonly event: CalendarEvent }): ReactNode {
  const space = useSpace();
  const [zone] = useState(ownZone);
  const [nowMs] = useState(() => clock.now());
  const wanted = useObservable(wantedOccurrence);
  const coming = useMemo(
    () => comingOccurrences(event, nowMs, zone, listedMax),
    [event, nowMs, zone],
  );
  const occurrence =
    (wanted?.note === note ? occurrenceOf(event, wanted.key, zone) : undefined) ??
    coming.find(({ isCancelled }) => !isCancelled) ??
    coming[0] ??
    firstOccurrence(event, zone);
  const dates = [occurrence, ...coming.filter(({ key }) => key !== occurrence.key)]
    .sort((a, b) => a.startMs - b.startMs)
    .map(({ key, time, isCancelled }) => ({
      value: key,
      label: (isCancelled ? `${t("Event cancelled")} · ` : "") + whenText(time, zone),
    }));
  return (
    <section className="event-panel" aria-label={t("Event")}>
      <EventFacts event={event} occurrence={occurrence} />
      <EventConflicts note={note} event={event} readOnly={readOnly} />
      <div className="event-settings">
        {dates.length > 1 && (
          <Choice
            label={t("Date")}
            value={occurrence.key}
            options={dates}
            onChange={(key) => wantedOccurrence.set({ note, key })}
          />
        )}
        {coming.some(({ isCancelled }) => !isCancelled) && (
          <EventReminder space={space} note={note} event={event} occurrence={occurrence} />
        )}
      </div>
      <Actions note={note} event={event} occurrence={occurrence} readOnly={readOnly} />
    </section>
  );
}

interface ActionsProps extends NoteProps {
  readonly event: CalendarEvent;
  readonly occurrence: Occurrence;
}

function Actions({ readOnly, ...subject }: ActionsProps): ReactNode {
  const { note, event, occurrence } = subject;
  const { key, isCancelled } = occurrence;
  const [space, { go }] = [useSpace(), useAppNavigation()];
  const [open, setOpen] = useState<
    { kind: "edit" | "cancel"; scope: Scope } | { kind: "invite" }
  >();
  const channels = useObservable(space.chat.channels);
  const isOwner = useObservable(space.myRole) === "owner";
  const hasChats = ["workspace", "conversation"].includes(useObservable(space.kind));
  const chats = channels.filter((row) => !row.archived && (isOwner || !row.isAnnouncementOnly));
  const card = invitationFor(event, key);
  const dialog = { ...subject, onClose: () => setOpen(undefined) };
  const scoped = (kind: "edit" | "cancel", label: string): ReactNode => {
    if (!isSeries(event))
      return <Button onPress={() => setOpen({ kind, scope: "all" })}>{label}</Button>;
    const entries = (["one", "following", "all"] as const).map((scope) => ({
      id: scope,
      label: scopeLabels[scope],
      onAction: () => setOpen({ kind, scope }),
    }));
    return (
      <Menu label={label} groups={[entries]}>
        <Button>{label}</Button>
      </Menu>
    );
  };
  const download = (): void => {
    const name = shownTitle(space.catalog.tree.get().get(note)?.title);
    attempt(saveCalendar(space, [[note, event]], name), notExported);
  };
  return (
    <div className="event-actions">
      {card && channels.some(({ id }) => id === card.channel) && (
        <Button
          onPress={() =>
            go({ kind: "channel", space: space.tag, channel: card.channel, message: card.message })
          }
        >
          {t("Show answers")}
        </Button>
      )}
      {!readOnly && !isCancelled && (
        <>
          {hasChats && chats.length > 0 && (
            <Button onPress={() => setOpen({ kind: "invite" })}>
              {card ? t("Ask again") : t("Ask who is going")}
            </Button>
          )}
          {scoped("edit", t("Edit event"))}
          {scoped("cancel", t("Cancel event"))}
        </>
      )}
      {!readOnly && isCancelled && (
        <Button onPress={() => void saveOrNotify(space, note, { kind: "restore", key })}>
          {t("Undo cancellation")}
        </Button>
      )}
      <Button onPress={download}>{t("Add to my calendar")}</Button>
      {open?.kind === "edit" && <EditDialog {...dialog} scope={open.scope} />}
      {open?.kind === "cancel" && <CancelDialog {...dialog} scope={open.scope} />}
      {open?.kind === "invite" && <InviteDialog {...dialog} chats={chats} />}
    </div>
  );
}
