/** The full-screen PDF reader. */
import { type ReactNode, useEffect, useRef, useState } from "react";
import { Download, X, ZoomIn, ZoomOut } from "lucide-react";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { t } from "../../../language/t.ts";
import { plainName } from "../../../model/files/file-label.ts";
import type { SpaceFiles } from "../../../runtime/files/api.ts";
import { IconButton } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { useObservable } from "../../../ui/observable.ts";
import { useSpace } from "../../common/app-context.ts";
import { PictureState } from "../picture-state.tsx";
import { saveFile } from "../save-file.ts";
import { useDownload } from "../use-download.ts";
import { useSpaceFiles } from "../use-space-files.ts";
import { PdfReader, sizeProblem } from "./pdf-reader.ts";
import "./pdf-dialog.css";

interface PdfDialogProps {
  readonly file: AttachedFile;
  readonly onClose: () => void;
}

export function PdfDialog({ file, onClose }: PdfDialogProps): ReactNode {
  const files = useSpaceFiles(useSpace());
  const [reader] = useState(() => new PdfReader());
  const { page, pages, problem } = useObservable(reader.state);
  const name = plainName(file.name);
  const tooLarge = sizeProblem(file.object.size);
  const zoom = (steps: number) => () => reader.send({ kind: "zoom", steps });
  return (
    <Dialog title={name} hidesTitle onClose={onClose}>
      <div className="pdf-bar">
        <IconButton label={t("Close")} keys="Esc" onPress={onClose}>
          <X aria-hidden />
        </IconButton>
        <bdi className="truncated">{name}</bdi>
        {pages > 0 && (
          <>
            <PageNumber {...{ page, pages }} onGo={(to) => reader.send({ kind: "go", page: to })} />
            <IconButton label={t("Zoom out")} onPress={zoom(-2)}>
              <ZoomOut aria-hidden />
            </IconButton>
            <IconButton label={t("Zoom in")} onPress={zoom(2)}>
              <ZoomIn aria-hidden />
            </IconButton>
          </>
        )}
        <IconButton label={t("Save")} onPress={() => saveFile(files, file)}>
          <Download aria-hidden />
        </IconButton>
      </div>
      <output className="pdf-state">{tooLarge ?? problem ?? (pages === 0 && t("Loading…"))}</output>
      {tooLarge === undefined && <Pages files={files} file={file} reader={reader} />}
    </Dialog>
  );
}

interface PageNumberProps {
  readonly page: number;
  readonly pages: number;
  readonly onGo: (page: number) => void;
}

function PageNumber({ page, pages, onGo }: PageNumberProps): ReactNode {
  const [typed, setTyped] = useState<string>();
  return (
    <span className="pdf-page-number" dir="ltr">
      <input
        type="number"
        min={1}
        max={pages}
        aria-label={t("Page {page, number} of {pages, number}", { page, pages })}
        value={typed ?? page}
        onFocus={({ target }) => target.select()}
        onBlur={() => setTyped(undefined)}
        onChange={({ target }) => {
          setTyped(target.value);
          if (target.value !== "" && target.validity.valid) onGo(target.valueAsNumber);
        }}
      />
      <span aria-hidden>/ {pages}</span>
    </span>
  );
}

interface PagesProps {
  readonly files: SpaceFiles;
  readonly file: AttachedFile;
  readonly reader: PdfReader;
}

function Pages({ files, file, reader }: PagesProps): ReactNode {
  const place = useDownload(files, file.object);
  const host = useRef<HTMLDivElement>(null);
  const isHere = place.kind === "here";
  useEffect(() => {
    if (!isHere || host.current === null) return;
    const closing = new AbortController();
    const content = files.open(file.object, "application/octet-stream");
    void reader.show(host.current, plainName(file.name), content, closing.signal);
    return () => closing.abort();
  }, [files, file, reader, isHere]);
  return (
    <>
      {place.kind === "away" && place.transfer && (
        <div className="pdf-state">
          <PictureState transfer={place.transfer} isStop />
        </div>
      )}
      <div ref={host} className="pdf-pages" />
    </>
  );
}
