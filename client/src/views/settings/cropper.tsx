/** Selects a square of an image, by dragging it or with sliders. */
import { type PointerEvent, type ReactNode, useEffect, useRef, useState } from "react";
import { t } from "../../language/t.ts";
import { type Crop, cropSide, drawCrop, pictureSide } from "../../model/files/crop-picture.ts";
import { Button } from "../../ui/button.tsx";

interface CropperProps {
  readonly image: ImageBitmap;
  readonly action: string;
  readonly onDone: (crop: Crop) => void;
  readonly onCancel: () => void;
}

const sliders = [
  { name: "zoom", label: t("Zoom"), min: 1, max: 4 },
  { name: "x", label: t("Left or right"), min: 0, max: 1 },
  { name: "y", label: t("Up or down"), min: 0, max: 1 },
] as const;

export function Cropper({ image, action, onDone, onCancel }: CropperProps): ReactNode {
  const [crop, setCrop] = useState<Crop>({ zoom: 1, x: 0.5, y: 0.5 });
  const canvas = useRef<HTMLCanvasElement>(null);
  const grabbed = useRef({ ...crop, clientX: 0, clientY: 0 });
  useEffect(() => drawCrop(canvas.current?.getContext("2d"), image, crop), [image, crop]);
  const grab = ({ currentTarget, pointerId, clientX, clientY }: PointerEvent): void => {
    currentTarget.setPointerCapture(pointerId);
    grabbed.current = { ...crop, clientX, clientY };
  };
  const drag = ({ currentTarget, pointerId, clientX, clientY }: PointerEvent): void => {
    if (!currentTarget.hasPointerCapture(pointerId)) return;
    const from = grabbed.current;
    const moved = (position: number, pixels: number, length: number): number => {
      const overflow = (length / cropSide(image, crop) - 1) * pictureSide;
      return overflow > 0 ? Math.min(1, Math.max(0, position - pixels / overflow)) : position;
    };
    const x = moved(from.x, clientX - from.clientX, image.width);
    setCrop({ ...crop, x, y: moved(from.y, clientY - from.clientY, image.height) });
  };
  return (
    <div className="cropper">
      <canvas
        ref={canvas}
        width={pictureSide}
        height={pictureSide}
        onPointerDown={grab}
        onPointerMove={drag}
      />
      <div className="stack">
        {sliders.map(({ name, label, ...range }) => (
          <label key={name} className="field field-label">
            {label}
            <input
              type="range"
              dir="ltr"
              {...range}
              step={0.02}
              value={crop[name]}
              onChange={({ target }) => setCrop({ ...crop, [name]: target.valueAsNumber })}
            />
          </label>
        ))}
        <div className="button-row">
          <Button look="primary" startsFocused onPress={() => onDone(crop)}>
            {action}
          </Button>
          <Button onPress={onCancel}>{t("Cancel")}</Button>
        </div>
      </div>
    </div>
  );
}
