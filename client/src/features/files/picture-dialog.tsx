/** The image viewer, fitted or at actual size. It shows the preview until the download ends. */
import { Download, ZoomIn, ZoomOut } from "lucide-react";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { Button } from "../../ui/button.tsx";
import { formatBytes } from "../../model/text/list-words.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { Fleeting } from "../../ui/fleeting.tsx";
import { plainName, describeTransfer } from "../../model/files/file-words.ts";
import { previewPixelsMax } from "../../model/files/picture-kind.ts";
import { saveFile } from "./save-file.ts";
import { usePicture } from "./use-picture.ts";
import { useTryNow } from "./use-try-now.ts";
import { useZoom } from "./use-zoom.ts";
import type { SpaceFiles } from "../../runtime/api/files.ts";
import "./picture-dialog.css";

export interface PictureDialogProps {
  readonly files: SpaceFiles;
  readonly file: AttachedFile;
  readonly onMessage?: () => void;
  readonly onClose: () => void;
}

export function PictureDialog({ files, file, onMessage, onClose }: PictureDialogProps) {
  const { place, picture, isNone } = usePicture(files, file.object);
  const small = usePicture(files, (file.preview ?? file).object, previewPixelsMax).picture;
  const shown = picture ?? small;
  const name = plainName(file.name);
  const transfer = place.kind === "away" ? place.transfer : undefined;
  const tryNow = useTryNow(transfer?.stands);
  const { frame, image, size, toggle, toggleAt } = useZoom(picture);
  return (
    <Dialog title={name} size="wide" onClose={onClose}>
      <div className="dialog-content picture-dialog" data-size={size}>
        {isNone ? (
          <p>This file cannot be displayed as an image.</p>
        ) : (
          <div
            ref={frame}
            className="picture-frame"
            {...(size === "actual" && {
              role: "group",
              "aria-label": "Actual size. Use the arrow keys to pan",
              tabIndex: 0,
            })}
          >
            {/* Keyboard users zoom with the button below. */}
            {/* oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions */}
            {shown !== undefined && <img ref={image} src={shown} alt={name} onClick={toggleAt} />}
          </div>
        )}
        <div className="dialog-actions">
          <p className="picture-state" aria-live="polite">
            {transfer === undefined ? formatBytes(file.object.size) : describeTransfer(transfer)}
          </p>
          {tryNow && (
            <Fleeting>
              <Button onPress={tryNow}>Try now</Button>
            </Fleeting>
          )}
          {size !== "whole" && (
            <Button
              icon={size === "actual" ? <ZoomOut aria-hidden /> : <ZoomIn aria-hidden />}
              onPress={toggle}
            >
              {size === "actual" ? "Fit to window" : "Actual size"}
            </Button>
          )}
          {onMessage && (
            <Button
              look="quiet"
              onPress={() => {
                onClose();
                onMessage();
              }}
            >
              Show the message
            </Button>
          )}
          <Button
            icon={<Download aria-hidden />}
            isDisabled={place.kind !== "here"}
            onPress={() => saveFile(files, file)}
          >
            Save
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
