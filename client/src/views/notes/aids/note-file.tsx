/** Renders an image or file attachment in a note, with its caption, resize handle and menu. */
import { type KeyboardEvent, type PointerEvent, useEffect, useMemo, useRef, useState } from "react";
import type { Editor } from "@tiptap/core";
import { Captions, Maximize2, Minimize2, MoreHorizontal, Square, Trash2 } from "lucide-react";
import type { AttachedFile, Preview } from "@skein/shared/chat/file.ts";
import { t } from "../../../language/t.ts";
import { plainName } from "../../../model/files/file-label.ts";
import { FileCard, PictureState } from "../../files/message-files.tsx";
import { previewPixelsMax } from "../../../model/files/picture-kind.ts";
import { usePicture } from "../../files/use-picture.ts";
import { useSpaceFiles } from "../../files/use-space-files.ts";
import { useSpace } from "../../common/app-context.ts";
import { BareButton } from "../../../ui/bare-button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Failure } from "../../../ui/failure.tsx";
import { TextField } from "../../../ui/field.tsx";
import { later, Meanwhile } from "../../../ui/later.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { useObservable } from "../../../ui/observable.ts";
import type { Island } from "../../../model/note/islands.ts";
import type { FileAttributes } from "../../../model/note/note-file.ts";
import type { NoteFiles, SpaceFiles } from "../../../runtime/files/api.ts";
import { Form } from "../../../ui/form.tsx";
import { useFormDraft } from "../../../ui/form-draft.ts";
import { useIsArriving } from "../../common/use-is-arriving.ts";
import { SubmitAction } from "../../../ui/dialog-actions.tsx";

const PictureDialog = later(
  async () => (await import("../../files/picture-dialog.tsx")).PictureDialog,
);

/** Larger images are only downloaded when opened. Until then the thumbnail is shown. */
const autoDownloadBytesMax = 5_000_000;

const lacks = {
  arriving: (name: string): string => t("{name} has not arrived yet.", { name }),
  missing: (name: string): string => t("{name} was not found in this space.", { name }),
  unread: (name: string): string =>
    t("{name} could not be read on this device. Reopen the note to try again.", { name }),
};

export interface NoteFileProps {
  readonly editor: Editor;
  readonly island: Island;
  readonly attached: NoteFiles;
  readonly readOnly: boolean;
}

export function NoteFile({ editor, island, attached, readOnly }: NoteFileProps) {
  const attributes = useObservable(island.node).attrs as FileAttributes;
  const files = useSpaceFiles(useSpace());
  const found = useAttached(files, attached, attributes.file);
  const isArriving = useIsArriving();
  const file = typeof found === "string" ? undefined : found;
  const [isDescribing, setDescribing] = useState(false);
  /** The width during a resize drag. It is written to the note on release. */
  const [draggedWidth, setDraggedWidth] = useState<number>();
  const name = plainName(attributes.name);

  const change = (next: Partial<FileAttributes>) => {
    const at = island.getPos();
    if (at === undefined) return;
    const { attrs } = island.node.get();
    editor.view.dispatch(editor.state.tr.setNodeMarkup(at, undefined, { ...attrs, ...next }));
  };
  const remove = () => {
    const at = island.getPos();
    if (at !== undefined)
      editor
        .chain()
        .focus()
        .deleteRange({ from: at, to: at + 1 })
        .run();
  };

  const isPicture = file?.preview !== undefined;
  const widths = [
    { label: t("Full width"), width: 100, icon: <Maximize2 aria-hidden /> },
    { label: t("Half width"), width: 50, icon: <Square aria-hidden /> },
    { label: t("Small"), width: 25, icon: <Minimize2 aria-hidden /> },
  ];
  return (
    <figure
      className="note-file"
      style={{ width: isPicture ? `${draggedWidth ?? widthOf(attributes.width)}%` : undefined }}
    >
      {typeof found === "string" && (
        <p className="note-file-missing">
          {lacks[found === "missing" && isArriving ? "arriving" : found](name)}
        </p>
      )}
      {file?.preview !== undefined && (
        <Picture files={files} file={file} preview={file.preview} alt={attributes.alt} />
      )}
      {file?.preview !== undefined && !readOnly && (
        <PictureEdge
          name={name}
          preview={file.preview}
          width={draggedWidth ?? widthOf(attributes.width)}
          onDraw={setDraggedWidth}
          onWidth={(width) => {
            setDraggedWidth(undefined);
            if (width !== attributes.width) change({ width });
          }}
        />
      )}
      {file && !isPicture && <FileCard files={files} file={file} isStop />}
      {attributes.caption !== "" && <figcaption dir="auto">{attributes.caption}</figcaption>}
      {!readOnly && (
        <div className="note-file-menu">
          <Menu
            label={name}
            placement="bottom end"
            groups={[
              ...(isPicture
                ? [
                    widths.map(({ label, width, icon }) => ({
                      id: label,
                      label,
                      icon,
                      isCurrent: width === attributes.width,
                      onAction: () => change({ width }),
                    })),
                  ]
                : []),
              [
                {
                  id: "describe",
                  label: isPicture ? t("Caption and description") : t("Caption"),
                  icon: <Captions aria-hidden />,
                  onAction: () => setDescribing(true),
                },
                {
                  id: "remove",
                  label: t("Remove from note"),
                  icon: <Trash2 aria-hidden />,
                  isDangerous: true,
                  onAction: remove,
                },
              ],
            ]}
          >
            <BareButton className="icon-button" aria-label={t("Options for {name}", { name })}>
              <MoreHorizontal aria-hidden />
            </BareButton>
          </Menu>
        </div>
      )}
      {isDescribing && (
        <Describe
          name={name}
          attributes={attributes}
          isPicture={isPicture}
          onDone={change}
          onClose={() => setDescribing(false)}
        />
      )}
    </figure>
  );
}

/** As a percentage of the text width. */
const [widthMin, widthMax] = [10, 100] as const;
const widthByKey = 5;

const widthOf = (width: unknown): number =>
  typeof width === "number" && width >= widthMin && width <= widthMax ? width : widthMax;

interface PictureEdgeProps {
  readonly name: string;
  readonly preview: Preview;
  readonly width: number;
  readonly onDraw: (width: number | undefined) => void;
  readonly onWidth: (width: number) => void;
}

/** The handle that resizes an image by dragging or with the arrow keys. */
function PictureEdge({ name, preview, width, onDraw, onWidth }: PictureEdgeProps) {
  const isDragging = useRef(false);
  const within = (wanted: number) => Math.round(Math.min(widthMax, Math.max(widthMin, wanted)));
  const draw = ({ currentTarget, clientX, pointerId }: PointerEvent<HTMLButtonElement>) => {
    const figure = currentTarget.closest("figure");
    const text = figure?.parentElement?.getBoundingClientRect();
    if (!figure || !text || !currentTarget.hasPointerCapture(pointerId)) return;
    isDragging.current = true;
    const { left, right } = figure.getBoundingClientRect();
    const pixels = figure.matches(":dir(rtl)") ? right - clientX : clientX - left;
    onDraw(within((pixels / text.width) * 100));
  };
  const press = (event: KeyboardEvent) => {
    const right = event.currentTarget.matches(":dir(rtl)") ? -1 : 1;
    const wider = { ArrowRight: right, ArrowUp: 1, ArrowLeft: -right, ArrowDown: -1 }[event.key];
    const end = { Home: widthMin, End: widthMax }[event.key];
    if (wider === undefined && end === undefined) return;
    event.preventDefault();
    onWidth(end ?? within(width + (wider ?? 0) * widthByKey));
  };
  const onRelease = () => {
    if (isDragging.current) onWidth(width);
    isDragging.current = false;
  };
  return (
    <button
      type="button"
      // A native range input would start at the text's edge instead of the image's.
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role
      role="slider"
      className="note-picture-edge"
      style={{ insetInlineStart: `min(100%, ${preview.width}px)` }}
      aria-label={t("Width of {name}", { name })}
      aria-valuemin={widthMin}
      aria-valuemax={widthMax}
      aria-valuenow={width}
      aria-valuetext={t("{width} % of the page width", { width })}
      // Stop the browser from dragging the whole image.
      onMouseDown={(event) => event.preventDefault()}
      onPointerDown={({ currentTarget, pointerId }) => currentTarget.setPointerCapture(pointerId)}
      onPointerMove={draw}
      onLostPointerCapture={onRelease}
      onKeyDown={press}
    />
  );
}

type Found = AttachedFile | keyof typeof lacks;

/** Undefined during the lookup. It retries a missing file, whose key can arrive after the text. */
function useAttached(files: SpaceFiles, attached: NoteFiles, name: string): Found | undefined {
  const [found, setFound] = useState<{ readonly name: string; readonly file: Found }>();
  useEffect(() => {
    let isStopped = false;
    const stop = (): void => {
      isStopped = true;
      unsubscribe();
    };
    const done = (file: Found = "missing") => {
      if (!isStopped) setFound({ name, file });
      if (typeof file !== "string") stop();
    };
    const look = (): void =>
      void attached.find(name).then(done, (error: unknown) => {
        reportError(error);
        done("unread");
      });
    const unsubscribe = files.changes.subscribe(look);
    look();
    return stop;
  }, [files, attached, name]);
  return found?.name === name ? found.file : undefined;
}

interface PictureProps {
  readonly files: SpaceFiles;
  readonly file: AttachedFile;
  readonly preview: Preview;
  readonly alt: string;
}

function Picture({ files, file, preview, alt }: PictureProps) {
  const [isOpen, setOpen] = useState(false);
  const small = usePicture(files, preview.object, previewPixelsMax);
  const isLight = file.object.size <= autoDownloadBytesMax;
  const whole = usePicture(files, isLight ? file.object : preview.object);
  const sending = useObservable(useMemo(() => files.sending(file), [files, file]));
  const shown = whole.picture ?? small.picture;
  const name = plainName(file.name);
  if (small.isNone) return <FileCard files={files} file={file} isStop />;
  return (
    <>
      <BareButton
        className="file-picture note-picture"
        aria-label={t("Image: {description}", { description: alt || name })}
        style={{
          aspectRatio: `${preview.width}/${preview.height}`,
          maxWidth: `max(${preview.width}px, 48px)`,
        }}
        onPress={() => setOpen(true)}
      >
        {shown !== undefined && <img src={shown} alt="" />}
      </BareButton>
      {sending && <PictureState transfer={sending} name={name} isStop />}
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

interface DescribeProps {
  readonly name: string;
  readonly attributes: FileAttributes;
  readonly isPicture: boolean;
  readonly onDone: (change: Partial<FileAttributes>) => void;
  readonly onClose: () => void;
}

function Describe({ name, attributes, isPicture, onDone, onClose }: DescribeProps) {
  const draft = useFormDraft(`caption/${attributes.file}`, {
    caption: attributes.caption,
    alt: attributes.alt,
  });
  const { caption, alt } = draft.values;
  return (
    <Dialog title={name} onClose={onClose}>
      <Form
        className="dialog-content"
        onSubmit={() => {
          onDone({ caption: caption.trim(), alt: alt.trim() });
          draft.discard();
          onClose();
        }}
      >
        <TextField
          label={t("Caption")}
          value={caption}
          onChange={(next) => draft.change({ caption: next })}
          maxLength={500}
          spellCheck
          startsFocused
        />
        {isPicture && (
          <TextField
            label={t("Description")}
            hint={t("Describe the image for people who use a screen reader.")}
            value={alt}
            onChange={(next) => draft.change({ alt: next })}
            maxLength={1_000}
            spellCheck
          />
        )}
        <SubmitAction>{t("Save")}</SubmitAction>
      </Form>
    </Dialog>
  );
}
