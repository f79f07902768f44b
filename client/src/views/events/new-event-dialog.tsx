/** Creates an event, and posts its card in a chat. */
import { type ReactNode, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Schedule } from "../../model/events/event.ts";
import { dayOf, minuteMs, ownZone, wallTimeOf } from "../../model/events/event-time.ts";
import { newLeadTime } from "../../model/reminders/lead-times.ts";
import {
  eventReminderKey,
  type LeadTime,
  leadTimeValue,
} from "../../model/reminders/reminder-settings.ts";
import { clock } from "../../platform/clock.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { Choice } from "../../ui/field.tsx";
import { useFormDraft } from "../../ui/form-draft.ts";
import { showNotice } from "../../ui/notices.tsx";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { ReminderChoice } from "../reminders/event-reminder.tsx";
import { notPosted } from "./event-actions.ts";
import { EventForm, type EventValues } from "./event-form.tsx";
import { type EventTarget, Readers, spaceOf } from "./event-target.tsx";

interface NewEventDialogProps {
  /** The first is the default. */
  readonly targets: readonly [EventTarget, ...EventTarget[]];
  readonly day?: string | undefined;
  /** Without it, a notice offers to open the event. */
  readonly onPosted?: () => void;
  readonly onClose: () => void;
}

/** An hour, from the next full hour on. It does not cross midnight. */
function suggested(day: string | undefined): EventValues {
  const zone = ownZone();
  const soon = wallTimeOf(clock.now() + 60 * minuteMs, zone);
  const start = `${day ?? dayOf(soon)}${soon.slice(10, 13)}:00`;
  return {
    title: "",
    place: "",
    when: { start, minutes: start.endsWith("23:00") ? 30 : 60, zone },
  };
}

export function NewEventDialog({
  targets,
  day,
  onPosted,
  onClose,
}: NewEventDialogProps): ReactNode {
  const { app, go } = useAppNavigation();
  const [initial] = useState(() => suggested(day));
  const draftKey = `event/${onPosted ? "chat" : "agenda"}/${targets[0].value}`;
  // A restored draft must keep its readers.
  const choice = useFormDraft(`${draftKey}/target`, { value: targets[0].value });
  const target = targets.find(({ value }) => value === choice.values.value) ?? targets[0];
  const [chosen, setChosen] = useState<LeadTime>();
  const leadTimeFor = (schedule: Schedule): LeadTime =>
    newLeadTime(schedule, chosen, clock.now(), ownZone());
  const create = async (values: EventValues): Promise<undefined> => {
    const space = await spaceOf(app, target);
    const events = await space.events();
    const note = await events.create(values);
    choice.discard();
    // The event exists now, so no later failure may keep the form open for a second one.
    const key = dayOf(values.when.start);
    const [posting] = await Promise.allSettled([
      target.channel === undefined || events.invite(note, key, target.channel),
      app.setSetting(eventReminderKey(space, note), leadTimeValue(leadTimeFor(values))),
    ]);
    const view = { label: t("View"), run: () => go({ kind: "note", space: space.tag, note }) };
    if (posting.status === "rejected" || !posting.value) showNotice(notPosted, view);
    else if (onPosted) onPosted();
    else showNotice(t("Event created."), view);
  };
  return (
    <Dialog title={t("New event")} onClose={onClose}>
      <EventForm
        draftKey={draftKey}
        initial={initial}
        hasTitle
        hasRepeat
        action={t("Create event")}
        onSave={create}
        footer={(schedule) => (
          <ReminderChoice
            time={schedule.when}
            isRepeated={schedule.repeat !== undefined}
            value={leadTimeFor(schedule)}
            onChange={setChosen}
          />
        )}
        onClose={onClose}
      >
        {targets.length > 1 && (
          <Choice
            label={t("Share with")}
            value={target.value}
            options={targets}
            onChange={(value) => choice.change({ value })}
          />
        )}
        <Readers target={target} />
      </EventForm>
    </Dialog>
  );
}

interface ChatEventDialogProps {
  readonly channel: { readonly id: DocumentId };
  readonly onSent: () => void;
  readonly onClose: () => void;
}

export function ChatEventDialog({ channel, onSent, onClose }: ChatEventDialogProps): ReactNode {
  const target = { value: channel.id, label: "", space: useSpace().tag, channel: channel.id };
  return <NewEventDialog targets={[target]} onPosted={onSent} onClose={onClose} />;
}
