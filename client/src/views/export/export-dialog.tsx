/** A dialog that downloads a space or conversation as a zip archive. */
import { type ReactNode, useEffect, useRef, useState } from "react";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { rich } from "../../ui/rich.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { formatNames } from "../../language/formatting.ts";
import { useObservable } from "../../ui/observable.ts";
import { saveBlob } from "../files/save-blob.ts";
import { createFileDownloader } from "../../runtime/api/file-downloader.ts";
import { exportArchive } from "./export-archive.ts";
import { fileNames } from "../../model/export/file-names.ts";
import { Switch } from "../../ui/field.tsx";
import {
  exportParts,
  type ExportedWithPrivate,
  exportWithPrivate,
} from "../../runtime/api/export-private.ts";
import {
  type ExportOptions,
  ExportRefused,
  type ExportTarget,
} from "../../runtime/api/transfer.ts";
import { FormError } from "../../ui/form.tsx";

type State =
  | { readonly kind: "asking"; readonly problem?: string }
  | { readonly kind: "writing"; readonly what: string }
  | { readonly kind: "done"; readonly exported: ExportedWithPrivate };

interface ExportDialogProps {
  /** Exports only this conversation of the space. */
  readonly conversation?: SpaceTag | undefined;
  /** Exports only these notes and folders. */
  readonly notes?: readonly DocumentId[];
  /** A next step, shown once the archive is downloading. */
  readonly afterwards?: ReactNode;
  readonly onClose: () => void;
}

export function ExportDialog({ conversation, notes, afterwards, onClose }: ExportDialogProps) {
  const app = useApp();
  const shown = useSpace();
  const [space] = useState(() => (conversation && app.space(conversation)) ?? shown);
  const { name, kind } = useObservable(space.description);
  const inner = useObservable(space.innerSpaces);
  const [withPrivate, setWithPrivate] = useState(space.isLeftElsewhere.get());
  const write = (to: ExportTarget, options: ExportOptions): Promise<ExportedWithPrivate> => {
    if (notes !== undefined) return space.exportTo(to, { ...options, notes });
    if (space.within !== undefined) return exportParts(app, space, to, options);
    return withPrivate ? exportWithPrivate(app, space, to, options) : space.exportTo(to, options);
  };
  const [state, setState] = useState<State>({ kind: "asking" });
  const abort = useRef(new AbortController());
  useEffect(() => () => abort.current.abort(), []);
  const run = async () => {
    const { signal } = (abort.current = new AbortController());
    setState({ kind: "writing", what: "" });
    const folder = fileNames()(name);
    const { archive, exported } = await exportArchive(folder, (to) =>
      write(
        {
          write(path, bytes) {
            signal.throwIfAborted();
            setState({ kind: "writing", what: path.split("/").at(-1) ?? "" });
            return to.write(path, bytes);
          },
        },
        {
          bring: createFileDownloader(),
          // Delete a file that was downloaded only for the export, if a relay has it.
          after: (files, object) => files.free([object]),
        },
      ),
    );
    if (signal.aborted) return;
    saveBlob(archive, `${folder}.zip`);
    setState({ kind: "done", exported });
  };
  const { skipped = [] } = state.kind === "done" ? state.exported : {};
  return (
    <Dialog
      title={notes ? t("Export the selected notes") : t("Export {name}", { name })}
      onClose={onClose}
    >
      <div className="dialog-content">
        {state.kind === "done" ? (
          <output>
            {t("Your export is downloading.")}
            {state.exported.missing > 0 &&
              ` ${t("{count, plural, one {# file} other {# files}} could not be downloaded. The archive lists what is missing.", { count: state.exported.missing })}`}
            {state.exported.isBehind &&
              ` ${t("Some changes were still syncing and are not included.")}`}
            {skipped.length > 0 &&
              ` ${t("Still syncing, and not included: {names}.", { names: formatNames(skipped, 10) })}`}
          </output>
        ) : (
          <p>
            {notes ? t("Download them as Markdown, with attachments and comments.") : offers[kind]}{" "}
            {t("The archive is not encrypted.")}
          </p>
        )}
        {state.kind === "done" && afterwards}
        {state.kind === "asking" && kind === "workspace" && !notes && (
          <Switch isOn={withPrivate} onChange={setWithPrivate}>
            {t("Include my private channels, direct conversations and private notes")}
          </Switch>
        )}
        {state.kind === "asking" && withPrivate && inner.some(({ isBlocked }) => isBlocked) && (
          <p className="field-hint">{t("Conversations hidden by blocking are included.")}</p>
        )}
        {state.kind === "writing" && (
          <output className="field-hint">
            {rich("Exporting {file}", { file: <bdi>{state.what}</bdi> })}
          </output>
        )}
        {state.kind === "asking" && state.problem !== undefined && (
          <FormError>{state.problem}</FormError>
        )}
        <div className="dialog-actions">
          {state.kind === "done" ? (
            <Button look="primary" onPress={onClose}>
              {t("Close")}
            </Button>
          ) : (
            <Button
              look="primary"
              isBusy={state.kind === "writing"}
              onPress={() => {
                run().catch((error: unknown) => {
                  if (!abort.current.signal.aborted) {
                    setState({ kind: "asking", problem: errorText(error) });
                  }
                });
              }}
            >
              {t("Export")}
            </Button>
          )}
        </div>
      </div>
    </Dialog>
  );
}

const offers = {
  workspace: t(
    "Download the notes and channels that all members see as Markdown, with attachments, and as JSON for other programs.",
  ),
  conversation: t(
    "Download this conversation as Markdown, with attachments, and as JSON for other programs.",
  ),
  "private notes": t(
    "Download your private notes as Markdown, with attachments, and as JSON for other programs.",
  ),
  "guest copy": t(
    "Download this guest copy as Markdown, with attachments, and as JSON for other programs.",
  ),
  personal: t(
    "Download your settings as Markdown, with attachments, and as JSON for other programs.",
  ),
};

function errorText(error: unknown): string {
  if (error instanceof ExportRefused) return error.message;
  const isFull = error instanceof Error && "kind" in error && error.kind === "quota";
  return isFull
    ? t("There is not enough storage on this device. Free some space and try again.")
    : t("The export failed. Please try again.");
}
