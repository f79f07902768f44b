/** The buttons that control the user's own media, and leave the call. */
import type { ReactNode } from "react";
import { Mic, MicOff, PhoneOff, ScreenShare, ScreenShareOff, Video, VideoOff } from "lucide-react";
import type { VideoSource } from "@skein/shared/protocol/call-signal.ts";
import { t } from "../../language/t.ts";
import type { Calls } from "../../runtime/calls/api.ts";
import { IconButton } from "../../ui/button.tsx";
import { useObservable, useShown } from "../../ui/observable.ts";
import { control } from "./use-calls.ts";

interface CallButtonsProps {
  readonly calls: Calls;
  /** The bar offers video buttons only to turn video off. */
  readonly isCompact?: boolean;
}

export function CallButtons({ calls, isCompact = false }: CallButtonsProps): ReactNode {
  const { isMuted = true, video = "off" } = useObservable(calls.capture) ?? {};
  const isPreparing = useShown(calls.current, (call) => call?.phase === "preparing");
  const toggle = (source: VideoSource): void =>
    control(calls, (controls) => controls.setVideo(video === source ? "off" : source));
  // Phones cannot share their screen.
  const canShare = "getDisplayMedia" in (navigator.mediaDevices ?? {});
  return (
    <div className="call-buttons">
      <IconButton
        className={isMuted ? "call-button call-button-off" : "call-button"}
        label={isMuted ? t("Unmute microphone") : t("Mute microphone")}
        isDisabled={isPreparing}
        onPress={() => control(calls, (controls) => controls.setMuted(!isMuted))}
      >
        {isMuted ? <MicOff aria-hidden /> : <Mic aria-hidden />}
      </IconButton>
      {(!isCompact || video === "camera") && (
        <IconButton
          className={video === "camera" ? "call-button call-button-on" : "call-button"}
          label={video === "camera" ? t("Turn camera off") : t("Turn camera on")}
          isDisabled={isPreparing}
          onPress={() => toggle("camera")}
        >
          {video === "camera" ? <Video aria-hidden /> : <VideoOff aria-hidden />}
        </IconButton>
      )}
      {((!isCompact && canShare) || video === "screen") && (
        <IconButton
          className={video === "screen" ? "call-button call-button-on" : "call-button"}
          label={video === "screen" ? t("Stop sharing screen") : t("Share screen")}
          isDisabled={isPreparing}
          onPress={() => toggle("screen")}
        >
          {video === "screen" ? <ScreenShareOff aria-hidden /> : <ScreenShare aria-hidden />}
        </IconButton>
      )}
      <IconButton
        className="call-button call-button-leave"
        label={t("Hang up")}
        onPress={() => control(calls, (controls) => controls.hangUp())}
      >
        <PhoneOff aria-hidden />
      </IconButton>
    </div>
  );
}
