/** The dialogs that import and export ICS files. */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import { ownZone } from "../../model/events/event-time.ts";
import {
  calendarBytesMax,
  CalendarError,
  calendarTooLarge,
  decodeCalendar,
} from "../../model/events/ics/calendar-file.ts";
import { encodingRemark, fileRemark } from "../../model/import/file-remarks.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { clock } from "../../platform/clock.ts";
import type { CalendarImport } from "../../runtime/events/api.ts";
import { Button } from "../../ui/button.tsx";
import { DoneAction } from "../../ui/dialog-actions.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Choice, Switch } from "../../ui/field.tsx";
import { FormError } from "../../ui/form.tsx";
import { pickFiles } from "../../ui/pick-files.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { notSaved } from "../events/event-actions.ts";
import { Readers, spaceOf } from "../events/event-target.tsx";
import { audienceTargets } from "./targets.ts";

interface DialogProps {
  readonly onClose: () => void;
}

const failuresAtOnce = 100;

export function ImportDialog({ onClose }: DialogProps): ReactNode {
  const [app, space] = [useApp(), useSpace()];
  const [targets] = useState(() => audienceTargets(app, space));
  const [chosen, setChosen] = useState(targets[0]?.value);
  const [hasPast, setHasPast] = useState(false);
  const [progress, setProgress] = useState<number>();
  const [problem, setProblem] = useState<string>();
  const [warning, setWarning] = useState<string>();
  const [result, setResult] = useState<{
    file: File;
    report: CalendarImport;
    includesPrivate: boolean;
  }>();
  const target = targets.find(({ value }) => value === chosen) ?? targets[0];
  if (target === undefined) return null;
  const read = async (
    file: File,
    includesPast: boolean,
    includesPrivate: boolean,
  ): Promise<CalendarImport> => {
    if (file.size > calendarBytesMax) throw calendarTooLarge();
    const { text, guessed } = await decodeCalendar(new Uint8Array(await file.arrayBuffer()));
    setWarning(guessed && `${fileRemark(file.name, encodingRemark(guessed))}.`);
    const events = await (await spaceOf(app, target)).events();
    return events.importCalendar(text, {
      fromMs: includesPast ? -Infinity : new Date(clock.now()).setHours(0, 0, 0, 0),
      zone: ownZone(),
      includesPrivate,
      agenda: space,
      name: file.name.replace(/\.\w+$/u, ""),
      onProgress: (done, total) => setProgress(done / total),
    });
  };
  const start = (file: File | undefined, includesPast: boolean, includesPrivate = false): void => {
    if (file === undefined) return;
    setResult(undefined);
    setHasPast(includesPast);
    setProblem(undefined);
    setProgress(0);
    read(file, includesPast, includesPrivate)
      .then(
        (report) => setResult({ file, report, includesPrivate }),
        (error: unknown) => setProblem(error instanceof CalendarError ? error.message : notSaved),
      )
      .finally(() => setProgress(undefined));
  };
  const pick = (): void =>
    pickFiles(false, ([file]) => start(file, hasPast), {
      accept: ".ics,.ical,text/calendar",
      multiple: false,
    });
  return (
    <Dialog title={t("Import calendar")} onClose={onClose}>
      {result ? (
        <Report
          report={result.report}
          warning={warning}
          onIncludePast={() => start(result.file, true, result.includesPrivate)}
          onIncludePrivate={() => start(result.file, hasPast, true)}
          onClose={onClose}
        />
      ) : (
        <div className="dialog-content">
          <p>{t("Choose an .ics file from another calendar app.")}</p>
          <Choice
            label={t("Share with")}
            value={target.value}
            options={targets}
            onChange={setChosen}
          />
          <Readers target={target} />
          <Switch isOn={hasPast} onChange={setHasPast}>
            {t("Include past events")}
          </Switch>
          {progress !== undefined && (
            <progress aria-label={t("Import calendar")} value={progress || undefined} />
          )}
          <FormError>{problem}</FormError>
          <div className="dialog-actions">
            <Button look="primary" isBusy={progress !== undefined} onPress={pick}>
              {t("Choose file")}
            </Button>
          </div>
        </div>
      )}
    </Dialog>
  );
}

interface ReportProps extends DialogProps {
  readonly report: CalendarImport;
  readonly warning: string | undefined;
  readonly onIncludePast: () => void;
  readonly onIncludePrivate: () => void;
}

function Report({
  report,
  warning,
  onIncludePast,
  onIncludePrivate,
  onClose,
}: ReportProps): ReactNode {
  const { added, updated, known, past, failed } = report;
  const [countMax, setCountMax] = useState(failuresAtOnce);
  return (
    <div className="dialog-content">
      <div role="alert">
        <p>{t("Events added: {count}", { count: added })}</p>
        {updated > 0 && <p>{t("Changed or cancelled: {count}", { count: updated })}</p>}
        {known > 0 && <p>{t("Already here, and left unchanged: {count}", { count: known })}</p>}
        {past > 0 && <p>{t("Past events skipped: {count}", { count: past })}</p>}
        {report.private > 0 && (
          <p>{t("Private events skipped: {count}", { count: report.private })}</p>
        )}
        {failed.length > 0 && (
          <p>{t("Could not be imported: {count}", { count: failed.length })}</p>
        )}
        {warning && <p>{warning}</p>}
      </div>
      {past > 0 && <Button onPress={onIncludePast}>{t("Include past events")}</Button>}
      {report.private > 0 && (
        <Button onPress={onIncludePrivate}>{t("Share private events too")}</Button>
      )}
      {failed.slice(0, countMax).map(({ title, reason }, at) => (
        <p key={at} className="agenda-failure">
          <bdi>{shownTitle(title)}</bdi> <small>{reason}</small>
        </p>
      ))}
      {failed.length > countMax && (
        <Button look="quiet" onPress={() => setCountMax(countMax + failuresAtOnce)}>
          {t("Show more ({count})", { count: failed.length - countMax })}
        </Button>
      )}
      <DoneAction onPress={onClose} />
    </div>
  );
}
