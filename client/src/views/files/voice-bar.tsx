/** The bar that shows, and can pause, a voice message that plays on without its own player. */
import { type ReactNode, useEffect } from "react";
import { Mic, Pause } from "lucide-react";
import { t } from "../../language/t.ts";
import { formatSeconds } from "../../model/files/voice.ts";
import { IconButton } from "../../ui/button.tsx";
import { useObservable } from "../../ui/observable.ts";
import { voicePlayback } from "./voice-playback.ts";
import "./voice-bar.css";

let mounted = 0;

export function VoiceBar(): ReactNode {
  // Locking the app unmounts the bar, and must end the sound. Changing spaces replaces it at once.
  useEffect(() => {
    mounted++;
    return () => {
      mounted--;
      queueMicrotask(() => mounted === 0 && voicePlayback.stop());
    };
  }, []);
  const current = useObservable(voicePlayback.current);
  const positions = useObservable(voicePlayback.positions);
  const shown = useObservable(voicePlayback.shown);
  if (current?.status !== "playing" && current?.status !== "loading") return null;
  const { name, seconds } = current;
  if (shown.includes(name)) return null;
  const played = Math.floor((positions.get(name) ?? 0) * seconds);
  return (
    <div className="voice-bar">
      <Mic aria-hidden />
      <span className="row-label">{t("Voice message")}</span>
      <bdi dir="ltr">{`${formatSeconds(played)} / ${formatSeconds(seconds)}`}</bdi>
      <IconButton label={t("Pause voice message")} onPress={() => voicePlayback.pause()}>
        <Pause aria-hidden />
      </IconButton>
    </div>
  );
}
