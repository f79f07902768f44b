/** A dialog that imports notes and chats from other apps, from a local folder or archive. */
import { useEffect, useState } from "react";
import { FileArchive, Folder } from "lucide-react";
import { formatNumber } from "../../language/format.ts";
import { t } from "../../language/t.ts";
import { useApp, useSpace, useAppNavigation } from "../common/app-context.ts";
import { rich } from "../../ui/rich.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { useObservable } from "../../ui/observable.ts";
import { ChatChoice, OtherFiles, Warnings } from "./chat-choice.tsx";
import { ImportJob } from "./import-job.ts";
import { SheetChoice } from "./sheet-choice.tsx";
import { type Remark, remarkTitles } from "../../model/import/remarks.ts";
import type { ImportProgress, ImportReport } from "../../runtime/api/transfer.ts";
import { FormError } from "../../ui/form.tsx";
import { DoneAction } from "../../ui/dialog-actions.tsx";
import { pickFiles } from "../../ui/pick-files.ts";
import "./import-dialog.css";

export function ImportDialog({ onClose }: { readonly onClose: () => void }) {
  const app = useApp();
  const space = useSpace();
  const { go } = useAppNavigation();
  // The browser's Back button can change the space behind the dialog.
  const [job] = useState(() => ImportJob.of(app, space));
  useEffect(() => job.show(), [job]);
  const state = useObservable(job.state);
  const isReading = state.kind === "reading";
  const run = (chosen: readonly File[]): Promise<void> => job.read(chosen);

  return (
    <Dialog
      title={t("Import notes")}
      onClose={() => {
        // Stay open while importing, so that a stray click outside does not dismiss the dialog.
        if (!isReading) onClose();
      }}
    >
      <div className="dialog-content">
        {state.kind === "asking" && (
          <>
            <p>
              {rich(
                "Import notes from Obsidian, Notion, Logseq, Evernote or Google Keep, or Markdown, Word, TextBundle, HTML and CSV files. Everybody in {space} will see them, except for the private notes of a Skein export. You can also choose a Slack, Telegram or WhatsApp export.",
                { space: <bdi>{job.space.name.get()}</bdi> },
              )}
            </p>
            <FormError>{state.problem}</FormError>
            <div className="dialog-actions">
              {"webkitdirectory" in HTMLInputElement.prototype && (
                <Button icon={<Folder aria-hidden />} onPress={() => pickFiles(true, run)}>
                  {t("Choose a folder")}
                </Button>
              )}
              <Button
                look="primary"
                icon={<FileArchive aria-hidden />}
                onPress={() => pickFiles(false, run)}
              >
                {t("Choose a zip or files")}
              </Button>
            </div>
          </>
        )}
        {state.kind === "chats" && (
          <ChatChoice
            found={state.found}
            offered={state.offered}
            suggested={state.suggested}
            onBack={() => job.chooseAgain()}
            onNotes={() => void job.importAsNotes(state.found)}
            onImport={(order, into) => void job.importAsChats(state.found, order, into)}
          />
        )}
        {state.kind === "sheets" && (
          <SheetChoice
            guessed={state.sheets}
            onBack={() => job.chooseAgain()}
            onImport={(sheets) => void job.importWithSheets(state.vault, sheets)}
          />
        )}
        {state.kind === "chats done" && (
          <>
            <output>
              {t("Imported {count, plural, one {# message} other {# messages}}.", {
                count: state.report.messages,
              })}
              {skippedText(state.report.skipped)}
            </output>
            <Warnings warnings={[...state.report.warnings, ...state.found.warnings]} />
            <OtherFiles found={state.found} onNotes={() => void job.importAsNotes(state.found)} />
            <DoneAction onPress={onClose} />
          </>
        )}
        {isReading && (
          <>
            <Progress progress={state.progress} />
            <div className="dialog-actions">
              <Button onPress={() => job.stop()}>{t("Stop")}</Button>
            </div>
          </>
        )}
        {state.kind === "done" && (
          <>
            <Result report={state.report} />
            {state.privateNotes !== undefined && (
              <p>
                {t(
                  "Added {count, plural, one {# private note} other {# private notes}} under “Only me”.",
                  { count: state.privateNotes },
                )}
              </p>
            )}
            <div className="dialog-actions">
              {state.report.remarksNote !== undefined && (
                <Button
                  onPress={() => {
                    const note = state.report.remarksNote;
                    onClose();
                    if (note !== undefined) go({ kind: "note", space: job.space.tag, note });
                  }}
                >
                  {t("Open the report")}
                </Button>
              )}
              <Button look="primary" startsFocused onPress={onClose}>
                {t("Done")}
              </Button>
            </div>
          </>
        )}
      </div>
    </Dialog>
  );
}

function Progress({ progress }: { readonly progress: ImportProgress | undefined }) {
  const { done = 0, total = 1, name = "" } = progress ?? {};
  return (
    <>
      <progress
        className="import-progress"
        aria-label={t("Notes and files read")}
        {...(progress !== undefined && { value: done, max: total })}
      />
      <span className="field-hint">{rich("Reading {file}", { file: <bdi>{name}</bdi> })}</span>
    </>
  );
}

const skippedText = (count = 0): string =>
  count === 0
    ? ""
    : ` ${t("{count, plural, one {# was} other {# were}} already imported.", { count })}`;

function Result({ report: { notes, files, skipped, remarks } }: { readonly report: ImportReport }) {
  const groups = Map.groupBy(remarks, ({ kind }) => kind);
  return (
    <>
      <output>
        {t(
          "{notes, plural, one {# note} other {# notes}} and {files, plural, one {# file} other {# files}} came in.",
          { notes, files },
        )}
        {skippedText(skipped)}
        {remarks.length > 0 && ` ${t("The report lists what to check:")}`}
      </output>
      {remarks.length > 0 && (
        <ul className="import-remarks">
          {[...groups].map(([kind, group]: readonly [Remark["kind"], readonly Remark[]]) => (
            <li key={kind}>
              {remarkTitles[kind]}: {formatNumber(group.length)}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
