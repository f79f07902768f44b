/** What an empty composer adds on a touch screen: the camera button, and holding to record. */
import type { ReactNode } from "react";
import { Camera } from "lucide-react";
import { t } from "../../language/t.ts";
import { IconButton } from "../../ui/button.tsx";
import { pickFiles } from "../../ui/pick-files.ts";
import { HoldToRecord, type HoldToRecordProps } from "./hold-to-record.tsx";

export function ComposerTouch(props: HoldToRecordProps): ReactNode {
  // The photo joins the draft like any chosen file, which removes its location.
  const takePhoto = (): void =>
    pickFiles(false, props.onFiles, { accept: "image/*", multiple: false, capture: "environment" });
  return (
    <>
      <IconButton label={t("Take photo")} onPress={takePhoto}>
        <Camera aria-hidden />
      </IconButton>
      <HoldToRecord {...props} />
    </>
  );
}
