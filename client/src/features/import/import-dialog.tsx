/** Notes of other programs, from a folder or an archive on the person's own disk. */
import { useEffect, useRef, useState } from "react";
import { FileArchive, Folder } from "lucide-react";
import { largestOf, largestSetting } from "../files/sizes.ts";
import { setOpen } from "../notes/tree/open-folders.ts";
import { useApp, useSpace, useWays } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { bytesInWords, counted } from "../../model/text/list-words.ts";
import { tell } from "../../ui/notices.tsx";
import { detectSource } from "../../model/import/detect-source.ts";
import type { Vault } from "../../model/import/vault-file.ts";
import { ChatChoice, Warnings } from "./chat-choice.tsx";
import { type ChatReport, findChats, type FoundChats, importChats } from "./import-chats.ts";
import { NoArchive, readChosen } from "./read-archive.ts";
import { type Remark, remarkTitles } from "../../model/import/remarks.ts";
import type { ImportOptions, ImportProgress, ImportReport } from "../../runtime/api/transfer.ts";
import { FormError } from "../../ui/form.tsx";
import { DoneAction } from "../../ui/dialog-actions.tsx";
import { pickFiles } from "../../ui/pick-files.ts";
import "./import-dialog.css";

type State =
  | { readonly kind: "asking"; readonly problem?: string }
  | { readonly kind: "reading"; readonly progress: ImportProgress | undefined }
  | { readonly kind: "chats"; readonly found: FoundChats }
  | { readonly kind: "chats done"; readonly report: ChatReport }
  | { readonly kind: "done"; readonly report: ImportReport };

const notesStopped = "The notes imported so far are in the trash.";

export function ImportDialog({ onClose }: { readonly onClose: () => void }) {
  const app = useApp();
  const space = useSpace();
  const { go } = useWays();
  const [state, setState] = useState<State>({ kind: "asking" });
  const quit = useRef<AbortController>(undefined);
  // Whoever opens something else over it has not waited for the end.
  useEffect(() => () => quit.current?.abort(), []);
  const isReading = state.kind === "reading";

  const step = async (stopped: string, work: (options: ImportOptions) => Promise<State>) => {
    quit.current = new AbortController();
    const { signal } = quit.current;
    const onProgress = (progress?: ImportProgress) => setState({ kind: "reading", progress });
    const fileBytesMax = largestOf(app.setting(largestSetting).get()) * 1e6;
    onProgress();
    try {
      setState(await work({ signal, onProgress, fileBytesMax }));
    } catch (error) {
      if (signal.aborted) tell(`The import was stopped. ${stopped}`);
      setState({ kind: "asking", ...(!signal.aborted && { problem: problemWords(error) }) });
    }
  };
  const importNotes = async (vault: Vault, options: ImportOptions): Promise<State> => {
    const report = await space.importNotes(vault, options);
    if (report.top !== undefined) setOpen(space.tag, report.top, true);
    return { kind: "done", report };
  };
  const run = (chosen: readonly File[]) =>
    step(notesStopped, async (options) => {
      const vault = await readChosen(chosen);
      const bytes = vault.files.reduce((sum, { size }) => sum + size, 0);
      const { usedBytes = 0, quotaBytes = Number.POSITIVE_INFINITY } = app.storage.get();
      if (bytes > quotaBytes - usedBytes) {
        const free = bytesInWords(Math.max(0, quotaBytes - usedBytes));
        const problem = `It needs ${bytesInWords(bytes)}, and there is room for ${free} on this device.`;
        return { kind: "asking", problem };
      }
      const found = await findChats(vault, options.signal);
      if (found.chats.length > 0) return { kind: "chats", found };
      const source = detectSource(vault);
      return source.kind === "refused"
        ? { kind: "asking", problem: source.message }
        : importNotes(vault, options);
    });

  return (
    <Dialog
      title="Import notes"
      onClose={() => {
        // Nobody should lose it by a click beside it.
        if (!isReading) onClose();
      }}
    >
      <div className="dialog-content">
        {state.kind === "asking" && (
          <>
            <p>
              Import notes from Obsidian, Notion, Logseq or Evernote, or Markdown, TextBundle, HTML
              and CSV files. Everybody in this space will see them. You can also choose a Slack or
              WhatsApp export.
            </p>
            <FormError>{state.problem}</FormError>
            <div className="dialog-actions">
              {"webkitdirectory" in HTMLInputElement.prototype && (
                <Button icon={<Folder aria-hidden />} onPress={() => pickFiles(true, run)}>
                  Choose a folder
                </Button>
              )}
              <Button
                look="primary"
                icon={<FileArchive aria-hidden />}
                onPress={() => pickFiles(false, run)}
              >
                Choose a zip or files
              </Button>
            </div>
          </>
        )}
        {state.kind === "chats" && (
          <ChatChoice
            found={state.found}
            onNotes={() =>
              void step(notesStopped, (options) => importNotes(state.found.vault, options))
            }
            onImport={(order) =>
              void step("The messages imported so far stay.", async (options) => ({
                kind: "chats done",
                report: await importChats(app, space, state.found, { ...options, order }),
              }))
            }
          />
        )}
        {state.kind === "chats done" && (
          <>
            <output>Imported {counted(state.report.messages, "message")}.</output>
            <Warnings warnings={state.report.warnings} />
            <DoneAction onPress={onClose} />
          </>
        )}
        {isReading && (
          <>
            <Progress progress={state.progress} />
            <div className="dialog-actions">
              <Button onPress={() => quit.current?.abort()}>Stop</Button>
            </div>
          </>
        )}
        {state.kind === "done" && (
          <>
            <Result report={state.report} />
            <div className="dialog-actions">
              {state.report.remarksNote !== undefined && (
                <Button
                  onPress={() => {
                    const note = state.report.remarksNote;
                    onClose();
                    if (note !== undefined) go({ kind: "note", space: space.tag, note });
                  }}
                >
                  Open the report
                </Button>
              )}
              <Button look="primary" startsFocused onPress={onClose}>
                Done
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
        aria-label="Notes and files read"
        {...(progress !== undefined && { value: done, max: total })}
      />
      <span className="field-hint">
        Reading <bdi>{name}</bdi>
      </span>
    </>
  );
}

function Result({ report: { notes, files, remarks } }: { readonly report: ImportReport }) {
  const groups = Map.groupBy(remarks, ({ kind }) => kind);
  return (
    <>
      <output>
        {counted(notes, "note")} and {counted(files, "file")} came in.
        {remarks.length > 0 && " The report lists what to check:"}
      </output>
      {remarks.length > 0 && (
        <ul className="import-remarks">
          {[...groups].map(([kind, group]: readonly [Remark["kind"], readonly Remark[]]) => (
            <li key={kind}>
              {remarkTitles[kind]}: {group.length.toLocaleString("en-GB")}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function problemWords(error: unknown): string {
  if (error instanceof NoArchive) return error.message;
  const isFull = error instanceof Error && "kind" in error && error.kind === "quota";
  return isFull
    ? "There is no more room on this device. What was imported so far stays."
    : "It could not be read to the end. What was imported so far stays.";
}
