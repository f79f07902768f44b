/** The dialog that imports an ICS file, after showing what that will do. */
import { type ReactNode, useCallback, useState } from "react";
import { t } from "../../language/t.ts";
import { ownZone } from "../../model/events/event-time.ts";
import {
  calendarBytesMax,
  CalendarError,
  calendarTooLarge,
  decodeCalendar,
} from "../../model/events/ics/calendar-file.ts";
import { encodingRemark, fileRemark } from "../../model/import/file-remarks.ts";
import { clock } from "../../platform/clock.ts";
import type { CalendarImport, CalendarPreview } from "../../runtime/events/api.ts";
import { calendarHome } from "../../runtime/events/import-api.ts";
import { Button } from "../../ui/button.tsx";
import { DoneAction } from "../../ui/dialog-actions.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Choice, Switch } from "../../ui/field.tsx";
import { FormError } from "../../ui/form.tsx";
import { pickFiles } from "../../ui/pick-files.ts";
import { type Opening, useOpen } from "../../ui/use-open.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { useInboxSpaces } from "../common/use-inbox.ts";
import { notSaved } from "../events/event-actions.ts";
import { type EventTarget, Readers, spaceOf } from "../events/event-target.tsx";
import { EventGroup } from "./event-group.tsx";
import { failedGroup, previewGroups } from "./import-text.ts";
import { audienceTargets, targetOf } from "./targets.ts";

interface Choices {
  readonly file?: File | undefined;
  readonly target?: EventTarget | undefined;
  readonly includesPast?: boolean | undefined;
  readonly includesPrivate?: boolean;
  readonly cancelsMissing?: boolean;
}

const leaveOpen = (): void => {};
const problemOf = (error: unknown): string =>
  error instanceof CalendarError ? error.message : notSaved;

const todayMs = (): number => new Date(clock.now()).setHours(0, 0, 0, 0);

async function readFile(file: File): ReturnType<typeof decodeCalendar> {
  if (file.size > calendarBytesMax) throw calendarTooLarge();
  return decodeCalendar(new Uint8Array(await file.arrayBuffer()));
}

/** Resolves with the target that already has the file's events, if there is one. */
function useHome(file: File | undefined): Opening<EventTarget | undefined> {
  const [app, space] = [useApp(), useSpace()];
  const [agenda] = useState(useInboxSpaces());
  const find = useCallback(async () => {
    if (file === undefined) return undefined;
    const { text } = await readFile(file);
    const home = await calendarHome(agenda, text, { fromMs: todayMs(), zone: ownZone() });
    return home && targetOf(app, space, home);
  }, [app, space, agenda, file]);
  return useOpen(find, leaveOpen);
}

/** Resolves with the preview, and a function that imports with the same options. */
function usePreview({ file, target, includesPast, includesPrivate, cancelsMissing }: Choices) {
  const [app, spaces] = [useApp(), useInboxSpaces()];
  const [agenda] = useState(spaces);
  const prepare = useCallback(async () => {
    if (file === undefined || target === undefined) return undefined;
    const { text, guessed } = await readFile(file);
    const events = await (await spaceOf(app, target)).events();
    const options = {
      fromMs: includesPast ? -Infinity : todayMs(),
      zone: ownZone(),
      includesPrivate,
      cancelsMissing,
      agenda,
      name: file.name.replace(/\.\w+$/u, ""),
    };
    return {
      preview: await events.previewCalendar(text, options),
      warning: guessed && `${fileRemark(file.name, encodingRemark(guessed))}.`,
      run: (onProgress: (done: number, total: number) => void) =>
        events.importCalendar(text, { ...options, onProgress }),
    };
  }, [app, agenda, file, target, includesPast, includesPrivate, cancelsMissing]);
  return useOpen(prepare, leaveOpen);
}

export function ImportDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const [app, space] = [useApp(), useSpace()];
  const [usual] = useState(() => audienceTargets(app, space));
  const [choices, setChoices] = useState<Choices>({});
  const { file, includesPast } = choices;
  const finding = useHome(file);
  const home = finding.kind === "open" ? finding.value : undefined;
  const isListed = home === undefined || usual.some(({ value }) => value === home.value);
  const targets = isListed ? usual : [...usual, home];
  const target = choices.target ?? home ?? usual[0];
  const [progress, setProgress] = useState<number>();
  const [problem, setProblem] = useState<string>();
  const [report, setReport] = useState<CalendarImport>();
  // It stays while the next one is prepared, so that a switch keeps its place and the focus.
  const [shown, setShown] = useState<CalendarPreview>();
  const opening = usePreview(finding.kind === "opening" ? {} : { ...choices, target });
  const ready = opening.kind === "open" ? opening.value : undefined;
  if (opening.kind !== "opening" && shown !== ready?.preview) setShown(ready?.preview);
  if (target === undefined) return null;
  const isReading = finding.kind === "opening" || opening.kind === "opening";
  const isBusy = progress !== undefined || (file !== undefined && isReading);
  const choose = (next: Choices): void => {
    if (progress !== undefined) return;
    setProblem(undefined);
    setChoices(next);
  };
  const pick = (): void =>
    pickFiles(false, ([picked]) => picked && choose({ target: choices.target, file: picked }), {
      accept: ".ics,.ical,text/calendar",
      multiple: false,
    });
  const start = (): void => {
    if (ready === undefined || isBusy) return;
    setProgress(0);
    ready
      .run((done, total) => setProgress(done / total))
      .then(setReport, (error: unknown) => setProblem(problemOf(error)))
      .finally(() => setProgress(undefined));
  };
  return (
    <Dialog title={t("Import calendar")} onClose={onClose}>
      {report ? (
        <Report report={report} onClose={onClose} />
      ) : (
        <div className="dialog-content">
          <p className="agenda-imported">
            {file ? (
              <bdi translate="no">{file.name}</bdi>
            ) : (
              t("Choose an .ics file from another calendar app.")
            )}
          </p>
          <Choice
            label={t("Share with")}
            value={target.value}
            options={targets}
            onChange={(next) =>
              // Consent to share private events does not carry over to other readers.
              choose({ file, includesPast, target: targets.find(({ value }) => value === next) })
            }
          />
          <Readers target={target} />
          {shown && <Preview preview={shown} choices={choices} onChoose={choose} />}
          {ready?.warning && <p>{ready.warning}</p>}
          {isBusy && <progress aria-label={t("Import calendar")} value={progress || undefined} />}
          <FormError>{opening.kind === "failed" ? problemOf(opening.error) : problem}</FormError>
          <div className="dialog-actions">
            {shown && progress === undefined && <Button onPress={onClose}>{t("Cancel")}</Button>}
            <Button look="primary" isBusy={isBusy} onPress={shown ? start : pick}>
              {shown ? t("Import") : t("Choose file")}
            </Button>
          </div>
        </div>
      )}
    </Dialog>
  );
}

interface PreviewProps {
  readonly preview: CalendarPreview;
  readonly choices: Choices;
  readonly onChoose: (choices: Choices) => void;
}

function Preview({ preview, choices, onChoose }: PreviewProps): ReactNode {
  const groups = previewGroups(preview);
  const toggle = (name: keyof Choices, label: string, isOn: boolean): ReactNode => (
    <Switch isOn={isOn} onChange={(next) => onChoose({ ...choices, [name]: next })}>
      {label}
    </Switch>
  );
  const { includesPast, includesPrivate, cancelsMissing = preview.missing.length === 0 } = choices;
  return (
    <>
      {(includesPast !== undefined || preview.past.length > 0) &&
        toggle("includesPast", t("Include past events"), includesPast === true)}
      {(includesPrivate !== undefined || preview.private.length > 0) &&
        toggle("includesPrivate", t("Share private events too"), includesPrivate === true)}
      {(choices.cancelsMissing !== undefined || preview.omitsEvents) &&
        toggle("cancelsMissing", t("Cancel events that are not in this file"), cancelsMissing)}
      <div className="agenda-preview">
        <p role="alert">
          {preview.added.length + preview.updated.length > 0
            ? t("Check these events before you import them.")
            : t("This import would add and change nothing.")}
        </p>
        {groups.map((group) => (
          <EventGroup key={group.id} {...group} />
        ))}
      </div>
    </>
  );
}

interface ReportProps {
  readonly report: CalendarImport;
  readonly onClose: () => void;
}

function Report({ report: { added, updated, failed }, onClose }: ReportProps): ReactNode {
  return (
    <div className="dialog-content">
      <div role="alert">
        <p>{t("Events added: {count}", { count: added })}</p>
        {updated > 0 && <p>{t("Changed or cancelled: {count}", { count: updated })}</p>}
      </div>
      {failed.length > 0 && <EventGroup {...failedGroup(failed)} />}
      <DoneAction onPress={onClose} />
    </div>
  );
}
