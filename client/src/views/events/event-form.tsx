/** The fields of an event, for creating and for changing it. */
import { type ReactNode, useMemo, useRef, useState } from "react";
import { t } from "../../language/t.ts";
import type { Schedule } from "../../model/events/event.ts";
import {
  endAfter,
  fieldsOf,
  lengthMsOf,
  scheduleOf,
  type TimeFields,
} from "../../model/events/event-fields.ts";
import { isDay, ownZone } from "../../model/events/event-time.ts";
import { rhythmsFor } from "../../model/events/rhythms.ts";
import { SubmitAction } from "../../ui/dialog-actions.tsx";
import { Choice, Switch, TextField } from "../../ui/field.tsx";
import { Form, FormError } from "../../ui/form.tsx";
import { useFormDraft } from "../../ui/form-draft.ts";
import { notSaved } from "./event-actions.ts";
import { rhythmLabel, zoneName } from "./event-text.ts";
import "./events.css";

export interface EventValues extends Schedule {
  readonly title: string;
  readonly place: string;
}

interface EventFormProps {
  readonly draftKey: string;
  readonly initial: EventValues;
  readonly hasTitle: boolean;
  readonly hasRepeat: boolean;
  readonly action: string;
  /** Resolves with a sentence if nothing was saved. */
  readonly onSave: (values: EventValues) => Promise<string | undefined>;
  readonly onClose: () => void;
  readonly children?: ReactNode;
  /** More fields, which depend on the schedule. They are hidden while it is invalid. */
  readonly footer?: (schedule: Schedule) => ReactNode;
}

export function EventForm(props: EventFormProps): ReactNode {
  const { initial, hasTitle, hasRepeat, onSave, onClose } = props;
  const [first] = useState(() => fieldsOf(initial, ownZone()));
  const draft = useFormDraft(props.draftKey, {
    ...first,
    title: initial.title,
    place: initial.place,
  });
  const { values, change } = draft;
  const [problem, setProblem] = useState<string>();
  const [isBusy, setBusy] = useState(false);
  const schedule = scheduleOf(values, initial, ownZone());
  const submit = async (): Promise<void> => {
    const [title, place] = [values.title.trim().toWellFormed(), values.place.trim()];
    if (hasTitle && title === "") return setProblem(t("Enter a title."));
    if (typeof schedule === "string") return setProblem(schedule);
    setBusy(true);
    const refusal = await onSave({ ...schedule, title, place }).catch(() => notSaved);
    setBusy(false);
    if (refusal !== undefined) return setProblem(refusal);
    draft.discard();
    onClose();
  };
  const day = isDay(values.startDay) ? values.startDay : first.startDay;
  const rhythms = [...new Set([...rhythmsFor(day), first.rhythm, values.rhythm])];
  return (
    <Form className="dialog-content" onSubmit={() => void (isBusy || submit())}>
      {hasTitle && (
        <TextField
          label={t("Title")}
          value={values.title}
          onChange={(title) => change({ title })}
          maxLength={200}
          spellCheck
          startsFocused
        />
      )}
      {props.children}
      <Times values={values} onChange={change} />
      {hasRepeat && (
        <div className="event-fields">
          <Choice
            label={t("Repeat")}
            value={values.rhythm}
            options={rhythms.map((value) => ({ value, label: rhythmLabel(value, day) }))}
            onChange={(rhythm) => change({ rhythm })}
          />
          {values.rhythm !== "never" && (
            <Picker
              type="date"
              label={t("Until (optional)")}
              value={values.until}
              onChange={(until) => change({ until })}
            />
          )}
        </div>
      )}
      <TextField
        label={t("Place")}
        value={values.place}
        onChange={(place) => change({ place })}
        maxLength={500}
      />
      {typeof schedule !== "string" && props.footer?.(schedule)}
      <FormError>{problem}</FormError>
      <SubmitAction isBusy={isBusy}>{isBusy ? t("Saving") : props.action}</SubmitAction>
    </Form>
  );
}

interface TimesProps {
  readonly values: TimeFields;
  readonly onChange: (edited: Partial<TimeFields>) => void;
}

function Times({ values, onChange }: TimesProps): ReactNode {
  const { isAllDay, zone } = values;
  /** A date field is empty while it is being typed, so the last known length is kept here. */
  const lengthMs = useRef(0);
  const moveStart = (start: Partial<TimeFields>): void => {
    if (lengthMsOf(values) >= 0) lengthMs.current = lengthMsOf(values);
    onChange({ ...start, ...endAfter({ ...values, ...start }, lengthMs.current) });
  };
  const zones = useMemo(
    () =>
      [...new Set([ownZone(), "UTC", ...Intl.supportedValuesOf("timeZone"), zone])].map(
        (value) => ({
          value,
          label: zoneName(value),
          lang: "en",
        }),
      ),
    [zone],
  );
  return (
    <>
      <Switch isOn={isAllDay} onChange={(isOn) => onChange({ isAllDay: isOn })}>
        {t("All day")}
      </Switch>
      <div className="event-fields">
        <Picker
          type="date"
          label={t("Start date")}
          value={values.startDay}
          onChange={(startDay) => moveStart({ startDay })}
        />
        {!isAllDay && (
          <Picker
            type="time"
            label={t("Start time")}
            value={values.startClock}
            onChange={(startClock) => moveStart({ startClock })}
          />
        )}
        <Picker
          type="date"
          label={t("End date")}
          value={values.endDay}
          onChange={(endDay) => onChange({ endDay })}
        />
        {!isAllDay && (
          <Picker
            type="time"
            label={t("End time")}
            value={values.endClock}
            onChange={(endClock) => onChange({ endClock })}
          />
        )}
      </div>
      {!isAllDay && (
        <Choice
          label={t("Time zone")}
          value={zone}
          options={zones}
          onChange={(next) => onChange({ zone: next })}
        />
      )}
    </>
  );
}

interface PickerProps {
  readonly type: "date" | "time";
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

function Picker({ type, label, value, onChange }: PickerProps): ReactNode {
  return (
    <label className="field">
      <span className="field-label">{label}</span>
      <input
        className="input"
        type={type}
        {...(type === "date" && { max: "9999-12-31" })}
        value={value}
        onChange={({ target }) => onChange(target.value)}
      />
    </label>
  );
}
