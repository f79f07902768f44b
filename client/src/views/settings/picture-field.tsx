/** Chooses, crops and removes a member's photo or a space's picture. */
import { type ReactNode, useRef, useState } from "react";
import { t } from "../../language/t.ts";
import { encodeCrop, openImage } from "../../model/files/crop-picture.ts";
import { pictureUrls } from "../../ui/avatar.tsx";
import { Button } from "../../ui/button.tsx";
import { FormError } from "../../ui/form.tsx";
import { useObservable } from "../../ui/observable.ts";
import { pickFiles } from "../../ui/pick-files.ts";
import { decodePicture } from "../files/prepare/decode-picture.ts";
import { Cropper } from "./cropper.tsx";
import "./picture-field.css";

const labels = {
  photo: {
    add: t("Add photo"),
    change: t("Change photo"),
    remove: t("Remove photo"),
    use: t("Use photo"),
  },
  picture: {
    add: t("Add picture"),
    change: t("Change picture"),
    remove: t("Remove picture"),
    use: t("Use picture"),
  },
} as const;

interface PictureFieldProps {
  /** A member id or a space tag. */
  readonly id: string;
  readonly noun: "photo" | "picture";
  readonly onSave: (jpeg: Uint8Array | undefined) => Promise<void>;
  /** Shows the current picture. */
  readonly children: ReactNode;
}

export function PictureField({ id, noun, onSave, children }: PictureFieldProps): ReactNode {
  const hasPicture = useObservable(pictureUrls).has(id);
  const [image, setImage] = useState<ImageBitmap>();
  const [problem, setProblem] = useState<string>();
  const field = useRef<HTMLDivElement>(null);
  const open = async ([file]: File[]): Promise<void> => {
    setImage(undefined);
    const opened = file && (await openImage(file, decodePicture));
    setProblem(typeof opened === "string" ? opened : undefined);
    if (typeof opened === "object") setImage(opened);
  };
  const finish = (): void => {
    setImage(undefined);
    setProblem(undefined);
    // The button that was pressed disappears.
    field.current?.querySelector("button")?.focus();
  };
  const fail = (): void => setProblem(t("The change could not be saved. Please try again."));
  return (
    <div className={`field picture-field picture-field-${noun}`} ref={field}>
      <div className="button-row">
        {children}
        <Button onPress={() => pickFiles(false, open, { accept: "image/*", multiple: false })}>
          {hasPicture ? labels[noun].change : labels[noun].add}
        </Button>
        {hasPicture && (
          <Button
            look="quiet"
            label={labels[noun].remove}
            onPress={() => void onSave(undefined).then(finish, fail)}
          >
            {t("Remove")}
          </Button>
        )}
      </div>
      {image && (
        <Cropper
          image={image}
          action={labels[noun].use}
          onCancel={finish}
          onDone={(crop) => void encodeCrop(image, crop).then(onSave).then(finish, fail)}
        />
      )}
      <FormError>{problem}</FormError>
    </div>
  );
}
