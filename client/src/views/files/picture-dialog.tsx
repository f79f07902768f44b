/** The full-screen picture viewer. It shows a picture's preview until the download ends. */
import { type ReactNode, useEffect, useMemo, useState } from "react";
import { Download, MessageSquare, X, ZoomIn, ZoomOut } from "lucide-react";
import { Lightbox, type Slide, useController, useEvents } from "yet-another-react-lightbox";
import Inline from "yet-another-react-lightbox/plugins/inline";
import Zoom from "yet-another-react-lightbox/plugins/zoom";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { t } from "../../language/t.ts";
import { IconButton } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { useNow } from "../../ui/observable.ts";
import { formatDateTime } from "../../ui/time-text.ts";
import { plainName } from "../../model/files/file-label.ts";
import { previewPixelsMax } from "../../model/files/picture-kind.ts";
import { PictureState } from "./picture-state.tsx";
import { saveFile } from "./save-file.ts";
import { useDownload } from "./use-download.ts";
import { usePicture } from "./use-picture.ts";
import type { SpaceFiles } from "../../runtime/files/api.ts";
import "yet-another-react-lightbox/styles.css";
import "./picture-dialog.css";

interface Viewed {
  readonly files: SpaceFiles;
  readonly file: AttachedFile;
  readonly authorName?: string;
  readonly atMs?: number;
}

interface Actions {
  readonly onMessage?: () => void;
  readonly onClose: () => void;
}

export interface PictureDialogProps extends Viewed, Actions {}

/** The viewer for a single picture. */
export function PictureDialog({ files, file, ...actions }: PictureDialogProps): ReactNode {
  const pictures = useMemo(() => [{ files, file }], [files, file]);
  return <PictureViewer pictures={pictures} index={0} {...actions} />;
}

interface PictureViewerProps extends Actions {
  /** Empty while they load. */
  readonly pictures: readonly Viewed[];
  readonly index: number;
  readonly onView?: (index: number) => void;
}

export function PictureViewer(props: PictureViewerProps): ReactNode {
  const { pictures, index, onView, ...actions } = props;
  // `src` only identifies a slide, because `Preview` decrypts and draws it.
  const slides = useMemo(
    () =>
      pictures.map((one) => ({ ...one, ...one.file.preview, src: nameOfObject(one.file.object) })),
    [pictures],
  );
  const current = pictures[index];
  return (
    <Dialog title={t("Pictures")} hidesTitle onClose={actions.onClose}>
      <Lightbox
        key={current ? "ready" : "loading"}
        className="picture-dialog"
        plugins={[Inline, Zoom]}
        slides={slides}
        index={index}
        // Slides have fractional widths, so without padding a picture can cross the edge.
        carousel={{ finite: true, preload: 1, padding: 1, spacing: 32 }}
        controller={{ closeOnPullDown: true }}
        zoom={{ maxZoomPixelRatio: 2, scrollToZoom: true, pinchZoomV4: true }}
        labels={{
          "{index} of {total}": t("Picture"),
          Previous: t("Previous"),
          Next: t("Next", { context: "picture" }),
          "Zoom in": t("Zoom in"),
          "Zoom out": t("Zoom out"),
          "Photo gallery": t("Photo gallery"),
          Carousel: t("Carousel"),
          Slide: t("Slide"),
        }}
        on={{ view: (view) => onView?.(view.index) }}
        render={{
          slide: ({ slide, offset }) => (
            <Preview {...(slide as Slide & Viewed)} isCurrent={offset === 0} />
          ),
          controls: () => <Bar current={current} {...actions} />,
          iconZoomIn: () => <ZoomIn size={18} aria-hidden />,
          iconZoomOut: () => <ZoomOut size={18} aria-hidden />,
        }}
      />
    </Dialog>
  );
}

/** Only the current slide downloads its original. */
function Preview(props: Viewed & { readonly isCurrent: boolean }): ReactNode {
  // A reloaded list has new objects for the same file, which must not be decrypted again.
  const [{ files, file }] = useState(props);
  const { picture } = usePicture(files, (file.preview ?? file).object, previewPixelsMax);
  if (props.isCurrent) return <Original files={files} file={file} small={picture} />;
  return image(file, picture);
}

function Original({ files, file, small }: Viewed & { small: string | undefined }): ReactNode {
  const { picture, isNone } = usePicture(files, file.object);
  // A HEIC or AVIF original is only shown as its preview.
  return isNone && small === undefined ? (
    <p>{t("This file cannot be displayed as an image.")}</p>
  ) : (
    image(file, picture ?? small)
  );
}

function image({ name, preview }: AttachedFile, src: string | undefined): ReactNode {
  // The element has the picture's shape, so that its background shows only through transparency.
  const size = preview && {
    width: `min(${preview.width}px, 100cqw, ${(100 * preview.width) / preview.height}cqh)`,
    aspectRatio: `${preview.width}/${preview.height}`,
  };
  return (
    src && (
      <img
        className="yarl__slide_image"
        src={src}
        alt={plainName(name)}
        style={size}
        draggable={false}
      />
    )
  );
}

function Bar({
  current,
  onMessage,
  onClose,
}: Actions & { current: Viewed | undefined }): ReactNode {
  const { focus } = useController();
  const { subscribe } = useEvents();
  // An inline lightbox neither takes the focus nor closes by itself.
  useEffect(() => focus(), [focus]);
  useEffect(() => subscribe("close", onClose), [subscribe, onClose]);
  const nowMs = useNow(60_000);
  return (
    <div className="picture-bar">
      <IconButton label={t("Close")} keys="Esc" onPress={onClose}>
        <X aria-hidden />
      </IconButton>
      <p className="file-about" aria-live="polite">
        <bdi className="truncated">{current ? current.authorName : t("Loading…")}</bdi>
        {current?.atMs !== undefined && (
          <span className="text-caption truncated">{formatDateTime(current.atMs, nowMs)}</span>
        )}
      </p>
      {onMessage && (
        <IconButton
          label={t("Show the message")}
          onPress={() => {
            onClose();
            onMessage();
          }}
        >
          <MessageSquare aria-hidden />
        </IconButton>
      )}
      {current && <Save {...current} />}
    </div>
  );
}

function Save({ files, file }: Viewed): ReactNode {
  const place = useDownload(files, file.object);
  return (
    <>
      <IconButton label={t("Save")} onPress={() => saveFile(files, file)}>
        <Download aria-hidden />
      </IconButton>
      <div className="picture-state" aria-live="polite">
        {place.kind === "away" && place.transfer && (
          <PictureState transfer={place.transfer} isStop />
        )}
      </div>
    </>
  );
}
