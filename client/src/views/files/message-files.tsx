/** The attachments of a message: thumbnails for images, and cards for other files. */
import { type ReactNode, useMemo, useState } from "react";
import { Download, FileText, Play, CircleStop, X } from "lucide-react";
import type { AttachedFile, Preview } from "@skein/shared/chat/file.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { IconButton } from "../../ui/button.tsx";
import { formatBytes } from "../../language/formatting.ts";
import { Failure } from "../../ui/failure.tsx";
import { derived } from "../../platform/observable.ts";
import { later, Meanwhile } from "../../ui/later.tsx";
import { useObservable, useShown } from "../../ui/observable.ts";
import { describeTransfer } from "../../model/files/transfer-text.ts";
import { fileLabel, plainName } from "../../model/files/file-label.ts";
import { previewPixelsMax } from "../../model/files/picture-kind.ts";
import { saveFile } from "./save-file.ts";
import { usePicture } from "./use-picture.ts";
import { useSpaceFiles } from "./use-space-files.ts";
import { PictureState, TryNow } from "./picture-state.tsx";
import { VoicePlayer } from "./voice-player.tsx";
import { formatSeconds, isPicture } from "../../model/files/voice.ts";
import { isVoice } from "../../model/files/voice-name.ts";
import type { SpaceFiles } from "../../runtime/files/api.ts";
import { hasMediaName, hasVideoName } from "../../model/files/media-kind.ts";
import { MediaPlayer } from "./media-player.tsx";
import { hasPdfName, PdfButton } from "./pdf/pdf-button.tsx";
import { SaveAlbumButton } from "./save-album-button.tsx";
import "./message-files.css";

export { PictureState };

const PictureDialog = later(async () => (await import("./picture-dialog.tsx")).PictureDialog);

export interface MessageFilesProps {
  readonly attached: readonly AttachedFile[];
  /** Whether the message is the list's current tab stop. */
  readonly isStop: boolean;
  /** The channel that lists these files. Without it, a picture opens alone and a voice message ends with its row. */
  readonly channel?: DocumentId | undefined;
  readonly author?: MemberId | undefined;
}

export function MessageFiles({ attached, isStop, channel, author }: MessageFilesProps) {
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
                <Picture
                  {...{ files, file, isStop, isTile, channel, author }}
                  preview={file.preview}
                />
              )}
            </li>
          ))}
        </ul>
      )}
      {isTile && <SaveAlbumButton files={files} album={pictures} isStop={isStop} />}
      {sending && <PictureState transfer={sending} isStop={isStop} />}
      {others.length > 0 && (
        <ul className="files" aria-label={t("Files")}>
          {others.map((file) => (
            <li key={file.object.chunks[0]}>
              <FileCard files={files} file={file} isStop={isStop} channel={channel} />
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

export interface PictureProps extends FileProps, Pick<MessageFilesProps, "channel" | "author"> {
  readonly preview: Preview;
  /** Whether the image is a fixed-size tile in a grid. */
  readonly isTile?: boolean;
}

export function Picture(props: PictureProps) {
  const { files, file, preview, isStop, isTile = false, channel, author } = props;
  const { show } = useAppNavigation();
  const { tag: space, members } = useSpace();
  const { place, picture, isNone, isAnimated } = usePicture(
    files,
    preview.object,
    previewPixelsMax,
  );
  const [isOpen, setOpen] = useState(false);
  const name = plainName(file.name);
  const coming = place.kind === "away" ? place.transfer : undefined;
  // A message arrives before its files, which its author's device uploads while it is connected.
  const isUploading = useShown(
    members,
    (all) =>
      coming?.stands === "nowhere" &&
      all.some(({ id, isMe, presence }) => id === author && !isMe && presence !== "offline"),
  );
  const why = isUploading ? t("On its way") : coming?.stands && describeTransfer(coming);
  const label = isAnimated ? t("Animated image {name}", { name }) : t("Image {name}", { name });
  if (isNone) return <FileCard files={files} file={file} isStop={isStop} />;
  return (
    <>
      <BareButton
        className="file-picture"
        aria-label={label + (why ? `. ${why}` : "")}
        excludeFromTabOrder={!isStop}
        {...(!isTile && { style: sizeOf(preview) })}
        onPress={() =>
          channel === undefined
            ? setOpen(true)
            : show({ kind: "pictures", space, channel, picture: nameOfObject(file.object) })
        }
      >
        {picture !== undefined && <img src={picture} alt="" />}
        {isAnimated && (
          <span className="file-picture-mark">
            <Play aria-hidden />
          </span>
        )}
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

interface VideoStillProps extends Pick<PictureProps, "files" | "preview"> {
  readonly name: string;
  readonly onPress: () => void;
}

/** A video's first frame and length. The keyboard uses the Play button of the card below it. */
function VideoStill({ files, preview, name, onPress }: VideoStillProps): ReactNode {
  const { picture, seconds } = usePicture(files, preview.object, previewPixelsMax);
  const length = seconds === undefined ? "" : formatSeconds(seconds);
  return (
    <BareButton
      className="file-picture file-still"
      aria-label={t("Video {name} {length}", { name, length })}
      excludeFromTabOrder
      style={sizeOf(preview)}
      onPress={onPress}
    >
      {picture !== undefined && <img src={picture} alt="" />}
      <span className="file-picture-mark">
        <Play aria-hidden />
        {length}
      </span>
    </BareButton>
  );
}

type FileCardProps = FileProps & Pick<MessageFilesProps, "channel">;

export function FileCard({ files, file, isStop, channel }: FileCardProps) {
  const place = useObservable(useMemo(() => files.place(file.object), [files, file]));
  const sending = useObservable(useMemo(() => files.sending(file), [files, file]));
  const name = fileLabel(file.name);
  const voice = isVoice(file.name) ? file.preview : undefined;
  const coming = place.kind === "away" ? place.transfer : undefined;
  const moving = sending ?? coming;
  const transfer = moving && describeTransfer(moving);
  const [isPlaying, setPlaying] = useState(false);
  const about = (
    <span className="file-about">
      <bdi className="file-name">{name}</bdi>
      <span className="text-caption">{transfer ?? formatBytes(file.object.size)}</span>
    </span>
  );
  return (
    <>
      {file.preview && hasVideoName(file.name) && !isPlaying && (
        <VideoStill {...{ files, name }} preview={file.preview} onPress={() => setPlaying(true)} />
      )}
      <div className="file-card">
        {voice ? (
          <VoicePlayer
            {...{ files, channel, isStop, transfer }}
            object={file.object}
            preview={voice}
            playLabel={t("Play {file}", { file: name })}
          />
        ) : hasPdfName(file.name) ? (
          <PdfButton file={file} isHere={place.kind === "here"} isStop={isStop}>
            {about}
          </PdfButton>
        ) : (
          <>
            {hasMediaName(plainName(file.name)) ? (
              <IconButton
                label={
                  isPlaying ? t("Stop {file}", { file: name }) : t("Play {file}", { file: name })
                }
                excludeFromTabOrder={!isStop}
                onPress={() => setPlaying(!isPlaying)}
              >
                {isPlaying ? <CircleStop aria-hidden /> : <Play aria-hidden />}
              </IconButton>
            ) : (
              <FileText aria-hidden />
            )}
            {about}
          </>
        )}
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
