/** A space as an archive on the person's own disk. */
import { useEffect, useRef, useState } from "react";
import { useSpace } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { counted } from "../../model/text/list-words.ts";
import { useObservable } from "../../ui/observable.ts";
import { saveBlob } from "../files/save-file.ts";
import { bringer } from "../../runtime/api/bring-file.ts";
import { exportArchive } from "./export-archive.ts";
import { fileNames } from "../../model/export/file-names.ts";
import { type Exported, ExportRefused } from "../../runtime/api/transfer.ts";
import { FormError } from "../../ui/form.tsx";

type State =
  | { readonly kind: "asking"; readonly problem?: string }
  | { readonly kind: "writing"; readonly what: string }
  | { readonly kind: "done"; readonly exported: Exported };

export function ExportDialog({ onClose }: { readonly onClose: () => void }) {
  const space = useSpace();
  const name = useObservable(space.name);
  const [state, setState] = useState<State>({ kind: "asking" });
  const quit = useRef(new AbortController());
  useEffect(() => () => quit.current.abort(), []);
  const run = async () => {
    const { signal } = (quit.current = new AbortController());
    setState({ kind: "writing", what: "" });
    const folder = fileNames()(name);
    const { archive, exported } = await exportArchive(folder, (to) =>
      space.exportTo(
        {
          write(path, bytes) {
            signal.throwIfAborted();
            setState({ kind: "writing", what: path.split("/").at(-1) ?? "" });
            return to.write(path, bytes);
          },
        },
        {
          bring: bringer(),
          // What came for this alone need not take up room here, if a relay has it.
          after: (files, object) => files.free([object]),
        },
      ),
    );
    if (signal.aborted) return;
    saveBlob(archive, `${folder}.zip`);
    setState({ kind: "done", exported });
  };
  return (
    <Dialog title={`Export ${name}`} onClose={onClose}>
      <div className="dialog-content">
        {state.kind === "done" ? (
          <output>
            Your export is downloading.
            {state.exported.missing > 0 &&
              ` ${counted(state.exported.missing, "file")} could not be downloaded. The archive lists what is missing.`}
            {state.exported.isBehind && " Some changes were still syncing and are not included."}
          </output>
        ) : (
          <p>
            Download all notes and channels as Markdown, with attachments and{" "}
            <code>space.json</code> for other programs. The archive is not encrypted. It does not
            include private channels or direct conversations.
          </p>
        )}
        {state.kind === "writing" && (
          <output className="field-hint">
            Exporting <bdi>{state.what}</bdi>
          </output>
        )}
        {state.kind === "asking" && state.problem !== undefined && (
          <FormError>{state.problem}</FormError>
        )}
        <div className="dialog-actions">
          {state.kind === "done" ? (
            <Button look="primary" onPress={onClose}>
              Close
            </Button>
          ) : (
            <Button
              look="primary"
              isBusy={state.kind === "writing"}
              onPress={() => {
                run().catch((error: unknown) => {
                  if (!quit.current.signal.aborted) {
                    setState({ kind: "asking", problem: problemWords(error) });
                  }
                });
              }}
            >
              Export
            </Button>
          )}
        </div>
      </div>
    </Dialog>
  );
}

function problemWords(error: unknown): string {
  if (error instanceof ExportRefused) return error.message;
  const isFull = error instanceof Error && "kind" in error && error.kind === "quota";
  return isFull
    ? "There is not enough storage on this device. Free some space and try again."
    : "The export failed. Please try again.";
}
