/** The attachments of a message: thumbnails for images, and cards for other files. */
import { useMemo, useState } from "react";
import { Download, FileText, Play, CircleStop, RotateCw, X } from "lucide-react";
import type { AttachedFile, Preview } from "@skein/shared/chat/file.ts";
import type { Transfer } from "@skein/shared/device/file-transfers.ts";
import { useSpace } from "../common/app-context.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { IconButton } from "../../ui/button.tsx";
import { formatBytes } from "../../model/text/list-words.ts";
import { Failure } from "../../ui/failure.tsx";
import { Fleeting } from "../../ui/fleeting.tsx";
import { later, Meanwhile } from "../../ui/later.tsx";
import { useObservable } from "../../ui/observable.ts";
import { plainName, describeTransfer } from "../../model/files/file-words.ts";
import { previewPixelsMax } from "../../model/files/picture-kind.ts";
import { saveFile } from "./save-file.ts";
import { usePicture } from "./use-picture.ts";
import { useSpaceFiles } from "./use-space-files.ts";
import { useTryNow } from "./use-try-now.ts";
import type { SpaceFiles } from "../../runtime/api/files.ts";
import { hasMediaName } from "../../model/files/media-kind.ts";
import { MediaPlayer } from "./media-player.tsx";
import "./message-files.css";

const PictureDialog = later(async () => (await import("./picture-dialog.tsx")).PictureDialog);

export interface MessageFilesProps {
  readonly attached: readonly AttachedFile[];
  /** Whether the message is the list's current tab stop. */
  readonly isStop: boolean;
}

export function MessageFiles({ attached, isStop }: MessageFilesProps) {
  const files = useSpaceFiles(useSpace());
  return (
    <ul className="files" aria-label="Files">
      {attached.map((file) => (
        <li key={file.object.chunks[0]}>
          {file.preview === undefined ? (
            <FileCard files={files} file={file} isStop={isStop} />
          ) : (
            <Picture files={files} file={file} preview={file.preview} isStop={isStop} />
          )}
        </li>
      ))}
    </ul>
  );
}

interface FileProps {
  readonly files: SpaceFiles;
  readonly file: AttachedFile;
  readonly isStop: boolean;
}

/** The maximum thumbnail size, which leaves room for text on any screen. */
const [widthMax, heightMax] = [320, 280];
/** The smallest thumbnail that can be seen and pressed. Thin images are cropped to the middle. */
const [widthMin, heightMin] = [48, 24];

function sizeOf({ width, height }: Preview) {
  const scale = Math.min(1, widthMax / width, heightMax / height);
  return {
    width: Math.max(widthMin, Math.round(width * scale)),
    aspectRatio: `${width}/${height}`,
    minHeight: heightMin,
    maxHeight: heightMax,
  };
}

export interface PictureProps extends FileProps {
  readonly preview: Preview;
  /** Whether the image is a fixed-size tile in a grid. */
  readonly isTile?: boolean;
  /** Jumps to the image's message. Set when the image is shown outside the message. */
  readonly onMessage?: () => void;
}

export function Picture(props: PictureProps) {
  const { files, file, preview, isStop, isTile = false, onMessage } = props;
  const { place, picture, isNone } = usePicture(files, preview.object, previewPixelsMax);
  const sending = useObservable(useMemo(() => files.sending(file), [files, file]));
  const [isOpen, setOpen] = useState(false);
  const name = plainName(file.name);
  const coming = place.kind === "away" ? place.transfer : undefined;
  const why = coming?.stands && describeTransfer(coming);
  if (isNone) return <FileCard files={files} file={file} isStop={isStop} />;
  return (
    <>
      <BareButton
        className="file-picture"
        aria-label={why ? `Image ${name}. ${why}` : `Image ${name}`}
        excludeFromTabOrder={!isStop}
        {...(!isTile && { style: sizeOf(preview) })}
        onPress={() => setOpen(true)}
      >
        {picture !== undefined && <img src={picture} alt="" />}
        {why && <span className="text-caption file-picture-why">{why}</span>}
      </BareButton>
      {sending && !isTile && <PictureState transfer={sending} name={name} isStop={isStop} />}
      {isOpen && (
        <Failure what="This image" onClose={() => setOpen(false)}>
          <Meanwhile>
            <PictureDialog
              {...{ files, file, ...(onMessage && { onMessage }) }}
              onClose={() => setOpen(false)}
            />
          </Meanwhile>
        </Failure>
      )}
    </>
  );
}

interface StateProps {
  readonly transfer: Transfer;
  readonly name: string;
  readonly isStop: boolean;
}

export function PictureState(props: StateProps) {
  return (
    <p className="text-caption file-picture-state">
      {describeTransfer(props.transfer)}
      <TryNow {...props} />
    </p>
  );
}

function TryNow({ transfer, name, isStop }: StateProps) {
  const tryNow = useTryNow(transfer.stands);
  return (
    tryNow && (
      <Fleeting>
        <IconButton label={`Retry ${name}`} excludeFromTabOrder={!isStop} onPress={tryNow}>
          <RotateCw aria-hidden />
        </IconButton>
      </Fleeting>
    )
  );
}

export function FileCard({ files, file, isStop }: FileProps) {
  const place = useObservable(useMemo(() => files.place(file.object), [files, file]));
  const sending = useObservable(useMemo(() => files.sending(file), [files, file]));
  const name = plainName(file.name);
  const coming = place.kind === "away" ? place.transfer : undefined;
  const moving = sending ?? coming;
  const [isPlaying, setPlaying] = useState(false);
  return (
    <>
      <div className="file-card">
        {hasMediaName(name) ? (
          <IconButton
            label={`${isPlaying ? "Stop" : "Play"} ${name}`}
            excludeFromTabOrder={!isStop}
            onPress={() => setPlaying(!isPlaying)}
          >
            {isPlaying ? <CircleStop aria-hidden /> : <Play aria-hidden />}
          </IconButton>
        ) : (
          <FileText aria-hidden />
        )}
        <p className="file-about">
          <bdi className="file-name">{name}</bdi>
          <span className="text-caption">
            {moving === undefined ? formatBytes(file.object.size) : describeTransfer(moving)}
          </span>
        </p>
        {moving && <TryNow transfer={moving} name={name} isStop={isStop} />}
        {coming === undefined ? (
          <IconButton
            label={`Save ${name}`}
            excludeFromTabOrder={!isStop}
            onPress={() => saveFile(files, file)}
          >
            <Download aria-hidden />
          </IconButton>
        ) : (
          <IconButton
            label={`Stop downloading ${name}`}
            excludeFromTabOrder={!isStop}
            onPress={() => files.leave(file.object)}
          >
            <X aria-hidden />
          </IconButton>
        )}
      </div>
      {isPlaying && <MediaPlayer files={files} file={file} />}
    </>
  );
}
