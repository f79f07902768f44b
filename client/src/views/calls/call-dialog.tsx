/** The current call in full: its participants, their video and the choice of devices. */
import { type ReactNode, useEffect, useState } from "react";
import { Minimize2 } from "lucide-react";
import { t } from "../../language/t.ts";
import type { CallControls, Calls } from "../../runtime/calls/api.ts";
import { IconButton } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";
import { CallButtons } from "./call-buttons.tsx";
import { CallDevices } from "./call-devices.tsx";
import { CallPhase, CallProblems, useCallName } from "./call-facts.tsx";
import { CallTile } from "./call-tile.tsx";
import { linkText } from "./call-words.ts";
import { useCalls } from "./use-calls.ts";
import "./calls.css";

interface CallDialogProps {
  readonly onClose: () => void;
}

export function CallDialog({ onClose }: CallDialogProps): ReactNode {
  const calls = useCalls();
  const [controls, setControls] = useState<CallControls>();
  useEffect(() => void calls?.controls().then(setControls, onClose), [calls, onClose]);
  return calls && controls && <Stage calls={calls} controls={controls} onClose={onClose} />;
}

function Stage({
  calls,
  controls,
  onClose,
}: CallDialogProps & { readonly calls: Calls; readonly controls: CallControls }): ReactNode {
  const call = useObservable(calls.current);
  const capture = useObservable(calls.capture);
  const speaking = useObservable(calls.speaking);
  const me = useObservable(useApp().me);
  const name = useCallName(call);
  const isOver = call === undefined;
  useEffect(() => {
    if (isOver) onClose();
  }, [isOver, onClose]);
  if (call === undefined) return null;
  return (
    <Dialog title={t("Current call")} size="wide" hidesTitle onClose={onClose}>
      <div className="dialog-head">
        <div className="row-text">
          <h2 className="dialog-title">
            <bdi>{name}</bdi>
          </h2>
          <CallPhase call={call} />
        </div>
        <IconButton label={t("Shrink to a bar")} keys="Esc" onPress={onClose}>
          <Minimize2 aria-hidden />
        </IconButton>
      </div>
      <div className="dialog-content call-stage">
        <CallProblems calls={calls} call={call} />
        <ul className="call-tiles" aria-label={t("Participants")}>
          {call.participants.map((each) => (
            <CallTile
              key={each.key}
              person={each}
              stream={each.link === "connected" ? controls.streamOf(each.key) : undefined}
              isSpeaking={speaking.includes(each.key)}
              remark={linkText(each)}
            />
          ))}
          {me && capture && (
            <CallTile person={{ ...me, ...capture }} stream={capture.preview} isOwn />
          )}
        </ul>
        <CallDevices calls={calls} controls={controls} />
      </div>
      <div className="call-stage-buttons">
        <CallButtons calls={calls} />
      </div>
    </Dialog>
  );
}
