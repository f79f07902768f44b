/** The progress of a transfer, with a retry button if it has stalled. */
import { RotateCw } from "lucide-react";
import type { Transfer } from "@skein/shared/device/file-transfers.ts";
import { t } from "../../language/t.ts";
import { describeTransfer } from "../../model/files/transfer-text.ts";
import { IconButton } from "../../ui/button.tsx";
import { Fleeting } from "../../ui/fleeting.tsx";
import { useTryNow } from "./use-try-now.ts";

interface StateProps {
  readonly transfer: Transfer;
  readonly name?: string;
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

export function TryNow({ transfer, name, isStop }: StateProps) {
  const unnamed = transfer.way === "out" ? t("Retry the upload") : t("Retry the download");
  const tryNow = useTryNow(transfer.stands);
  return (
    tryNow && (
      <Fleeting>
        <IconButton
          label={name === undefined ? unnamed : t("Retry {file}", { file: name })}
          excludeFromTabOrder={!isStop}
          onPress={tryNow}
        >
          <RotateCw aria-hidden />
        </IconButton>
      </Fleeting>
    )
  );
}
