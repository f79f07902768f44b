/** The attachments of a message: thumbnails for images, and cards for other files. */
import { useMemo, useState } from "react";
import { Download, FileText, Play, CircleStop, X } from "lucide-react";
import type { AttachedFile, Preview } from "@skein/shared/chat/file.ts";
import { nameOfObject } from "@skein/shared/crypto/sealed-object.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { IconButton } from "../../ui/button.tsx";
import { formatBytes } from "../../model/text/formatting.ts";
import { Failure } from "../../ui/failure.tsx";
import { derived } from "../../platform/observable.ts";
import { later, Meanwhile } from "../../ui/later.tsx";
import { useObservable } from "../../ui/observable.ts";
import { fileLabel, plainName, describeTransfer } from "../../model/files/transfer-text.ts";
import { previewPixelsMax } from "../../model/files/picture-kind.ts";
import { saveFile } from "./save-file.ts";
import { usePicture } from "./use-picture.ts";
import { useSpaceFiles } from "./use-space-files.ts";
import { PictureState, TryNow } from "./picture-state.tsx";
import { Waveform } from "./waveform.tsx";
import { formatSeconds, isPicture, isVoice } from "../../model/files/voice.ts";
import type { SpaceFiles } from "../../runtime/api/files.ts";
import { hasMediaName } from "../../model/files/media-kind.ts";
import { MediaPlayer } from "./media-player.tsx";
import "./message-files.css";

export { PictureState };

const PictureDialog = later(async () => (await import("./picture-dialog.tsx")).PictureDialog);

export interface MessageFilesProps {
  readonly attached: readonly AttachedFile[];
  /** Whether the message is the list's current tab stop. */
  readonly isStop: boolean;
  /** The channel whose pictures the viewer moves through. Without it, a picture opens alone. */
  readonly channel?: DocumentId | undefined;
}

export function MessageFiles({ attached, isStop, channel }: MessageFilesProps) {
  const files = useSpaceFiles(useSpace());
  const pictures = useMemo(() => attached.filter(isPicture), [attached]);
  const others = attached.filter((file) => !isPicture(file));
  const isTile = pictures.length > 1;
  const sending = useObservable(
    useMemo(() => {
      const uploads = pictures.map((file) => files.sending(file));
      return derived(uploads, (...transfers) => transfers.find(Boolean));
    }, [files, pictures]),
  );
  return (
    <>
      {pictures.length > 0 && (
        <ul className={isTile ? "files album" : "files"} aria-label={t("Pictures")}>
          {pictures.map((file) => (
            <li key={file.object.chunks[0]}>
              {file.preview && (
                <Picture {...{ files, file, isStop, isTile, channel }} preview={file.preview} />
              )}
            </li>
          ))}
        </ul>
      )}
      {sending && <PictureState transfer={sending} isStop={isStop} />}
      {others.length > 0 && (
        <ul className="files" aria-label={t("Files")}>
          {others.map((file) => (
            <li key={file.object.chunks[0]}>
              <FileCard files={files} file={file} isStop={isStop} />
            </li>
          ))}
        </ul>
      )}
    </>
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

export interface PictureProps extends FileProps, Pick<MessageFilesProps, "channel"> {
  readonly preview: Preview;
  /** Whether the image is a fixed-size tile in a grid. */
  readonly isTile?: boolean;
}

export function Picture(props: PictureProps) {
  const { files, file, preview, isStop, isTile = false, channel } = props;
  const { show } = useAppNavigation();
  const space = useSpace().tag;
  const { place, picture, isNone } = usePicture(files, preview.object, previewPixelsMax);
  const [isOpen, setOpen] = useState(false);
  const name = plainName(file.name);
  const coming = place.kind === "away" ? place.transfer : undefined;
  const why = coming?.stands && describeTransfer(coming);
  if (isNone) return <FileCard files={files} file={file} isStop={isStop} />;
  return (
    <>
      <BareButton
        className="file-picture"
        aria-label={t("Image {name}", { name }) + (why ? `. ${why}` : "")}
        excludeFromTabOrder={!isStop}
        {...(!isTile && { style: sizeOf(preview) })}
        onPress={() =>
          channel === undefined
            ? setOpen(true)
            : show({ kind: "pictures", space, channel, picture: nameOfObject(file.object) })
        }
      >
        {picture !== undefined && <img src={picture} alt="" />}
        {why && <span className="text-caption file-picture-why">{why}</span>}
      </BareButton>
      {isOpen && (
        <Failure title={t("This image could not be shown")} onClose={() => setOpen(false)}>
          <Meanwhile>
            <PictureDialog files={files} file={file} onClose={() => setOpen(false)} />
          </Meanwhile>
        </Failure>
      )}
    </>
  );
}

export function FileCard({ files, file, isStop }: FileProps) {
  const place = useObservable(useMemo(() => files.place(file.object), [files, file]));
  const sending = useObservable(useMemo(() => files.sending(file), [files, file]));
  const name = fileLabel(file.name);
  const voice = isVoice(file.name) ? file.preview : undefined;
  const length = voice ? formatSeconds(voice.width) : formatBytes(file.object.size);
  const coming = place.kind === "away" ? place.transfer : undefined;
  const moving = sending ?? coming;
  const [isPlaying, setPlaying] = useState(false);
  return (
    <>
      <div className="file-card">
        {hasMediaName(plainName(file.name)) ? (
          <IconButton
            label={isPlaying ? t("Stop {file}", { file: name }) : t("Play {file}", { file: name })}
            excludeFromTabOrder={!isStop}
            onPress={() => setPlaying(!isPlaying)}
          >
            {isPlaying ? <CircleStop aria-hidden /> : <Play aria-hidden />}
          </IconButton>
        ) : (
          <FileText aria-hidden />
        )}
        <p className="file-about">
          {voice ? (
            <Waveform files={files} object={voice.object} />
          ) : (
            <bdi className="file-name">{name}</bdi>
          )}
          <span className="text-caption">
            {voice && moving && `${length} · `}
            {moving === undefined ? length : describeTransfer(moving)}
          </span>
        </p>
        {moving && <TryNow transfer={moving} name={name} isStop={isStop} />}
        {coming === undefined ? (
          <IconButton
            label={t("Save {file}", { file: name })}
            excludeFromTabOrder={!isStop}
            onPress={() => saveFile(files, file)}
          >
            <Download aria-hidden />
          </IconButton>
        ) : (
          <IconButton
            label={t("Stop downloading {file}", { file: name })}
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
