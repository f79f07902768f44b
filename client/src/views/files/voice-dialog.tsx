/** Records a voice message. Closing the dialog, except by Discard, attaches it to the draft. */
import { type ReactNode, useEffect, useRef, useState } from "react";
import { t } from "../../language/t.ts";
import type { Work } from "../../engine/api/work.ts";
import { formatSeconds } from "../../model/files/voice.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { recordingMinutesMax, recordVoice } from "./record-voice.ts";
import { FormError } from "../../ui/form.tsx";
import { silencePlayers } from "./playback.ts";

interface VoiceDialogProps {
  /** Called when recording starts. From then on, closing the tab would lose audio. */
  readonly onStarted?: () => Work;
  readonly onRecorded: (files: readonly File[]) => void;
  readonly onClose: () => void;
  /** Draws the status instead of the dialog, while a button is held. An error opens the dialog. */
  readonly inPlace?: ((status: ReactNode) => ReactNode) | undefined;
}

export function VoiceDialog(props: VoiceDialogProps): ReactNode {
  // Keep the initial callbacks, because a recording belongs to the channel in which it began.
  const [{ onStarted, onRecorded, onClose }] = useState(props);
  const [seconds, setSeconds] = useState<number>();
  const [problem, setProblem] = useState<string>();
  const isDiscarded = useRef(false);
  useEffect(() => silencePlayers(), []);
  useEffect(() => {
    const stop = new AbortController();
    const { signal } = stop;
    // Outlives the dialog: locking unmounts it before the recorder delivers the file.
    let work: Work | undefined;
    const onSecond = (elapsed: number): void => {
      work ??= onStarted?.();
      setSeconds(elapsed);
    };
    const recorded = recordVoice(signal, onSecond).then(
      (file) => {
        if (file !== undefined && !isDiscarded.current) onRecorded([file]);
        if (!signal.aborted) onClose();
      },
      (error: unknown) =>
        setProblem(
          error instanceof Error && error.name === "NotAllowedError"
            ? t("Microphone access is blocked. Allow it in your browser's settings for this site.")
            : t("Recording could not start. Check that a microphone is connected and not in use."),
        ),
    );
    void recorded.finally(() => work?.end());
    return () => stop.abort();
  }, [onStarted, onRecorded, onClose]);
  const discard = (): void => {
    isDiscarded.current = true;
    onClose();
  };
  const status = (
    <p role="timer">
      {seconds === undefined
        ? t("Waiting for the microphone…")
        : t("Recording {time} (up to {count, plural, one {# minute} other {# minutes}})", {
            time: formatSeconds(seconds),
            count: recordingMinutesMax,
          })}
    </p>
  );
  if (props.inPlace && problem === undefined) return props.inPlace(status);
  return (
    <Dialog title={t("Voice message")} onClose={onClose}>
      <div className="dialog-content">
        {problem === undefined ? status : <FormError>{problem}</FormError>}
        <div className="dialog-actions">
          <Button onPress={discard}>{t("Discard")}</Button>
          <Button look="primary" isDisabled={seconds === undefined} onPress={onClose}>
            {t("Stop and attach")}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
