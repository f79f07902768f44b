/** Records while the microphone button is held. Releasing it sends, and sliding away discards. */
import { type ReactNode, type RefObject, useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { t } from "../../language/t.ts";
import type { Work } from "../../engine/api/work.ts";
import { Failure } from "../../ui/failure.tsx";
import { watchHold } from "./watch-hold.ts";
import { VoiceDialog } from "../files/voice-dialog.tsx";
import "./hold-to-record.css";

/** An earlier release was a slow tap, or the answer to the microphone prompt, and sends nothing. */
const recordedMsMin = 1_000;

export interface HoldToRecordProps {
  readonly microphone: RefObject<HTMLButtonElement | null>;
  readonly onStarted: () => Work;
  readonly onFiles: (files: readonly File[]) => void;
  /** Whether the draft has other files, which a release must not send. */
  readonly hasFiles: boolean;
}

/** The recorder delivers its file after it is unmounted, so each recording has its own outcome. */
interface Take {
  startMs?: number;
  outcome: "attach" | "send" | "discard";
}

export function HoldToRecord(props: HoldToRecordProps): ReactNode {
  const { microphone, onStarted, onFiles, hasFiles } = props;
  const [finger, setFinger] = useState<"on" | "away" | "lifted">();
  const [take, setTake] = useState<Take>();
  const latest = useRef<Take>(undefined);
  useEffect(() => {
    if (microphone.current === null) return undefined;
    return watchHold(microphone.current, {
      onHold() {
        latest.current = { outcome: "attach" };
        setTake(latest.current);
        setFinger("on");
      },
      onSlide: (isAway) => setFinger(isAway ? "away" : "on"),
      onEnd(how) {
        const held = latest.current!;
        const recordedMs = performance.now() - (held.startMs ?? Infinity);
        if (how === "released away") held.outcome = "discard";
        else if (how === "released" && recordedMs >= recordedMsMin) held.outcome = "send";
        // The recording goes on in the dialog, as after a tap.
        else return setFinger("lifted");
        setTake(undefined);
      },
    });
  }, [microphone]);
  if (take === undefined) return null;

  const start = (): Work => {
    latest.current!.startMs = performance.now();
    return onStarted();
  };
  const deliver = (files: readonly File[]): void => {
    if (take.outcome === "discard") return;
    // The composer must have rendered the file before it is submitted.
    flushSync(() => onFiles(files));
    // The button is gone if the user has left or begun to type. The recording then stays a draft.
    if (take.outcome === "send" && !hasFiles) microphone.current?.form?.requestSubmit();
  };
  const close = (): void => setTake(undefined);
  const hint =
    finger === "away"
      ? t("Release to discard")
      : hasFiles
        ? t("Release to attach, or slide away to discard")
        : t("Release to send, or slide away to discard");
  return (
    <Failure title={t("The recorder could not be shown")} onClose={close}>
      <VoiceDialog
        onStarted={start}
        onRecorded={deliver}
        onClose={close}
        inPlace={
          finger === "lifted"
            ? undefined
            : (status) => (
                <div className="held-recording" data-finger={finger}>
                  {status}
                  <output>{hint}</output>
                </div>
              )
        }
      />
    </Failure>
  );
}
