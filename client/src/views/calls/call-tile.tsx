/** One participant in the call's dialog: their video or picture, name and state. */
import { type ReactNode, useEffect, useRef } from "react";
import { AudioLines, Maximize, MicOff } from "lucide-react";
import { t } from "../../language/t.ts";
import type { CallParticipant } from "../../runtime/calls/api.ts";
import { attempt } from "../../ui/attempt.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { IconButton } from "../../ui/button.tsx";

interface CallTileProps {
  readonly person: Pick<CallParticipant, "member" | "name" | "isMuted" | "video">;
  readonly stream: MediaStream | undefined;
  readonly isOwn?: boolean;
  readonly isSpeaking?: boolean;
  readonly remark?: string | undefined;
}

export function CallTile({
  person: { member, name, isMuted, video },
  stream,
  isOwn = false,
  isSpeaking = false,
  remark,
}: CallTileProps): ReactNode {
  const element = useRef<HTMLVideoElement>(null);
  // Showing the user's own screen would repeat it endlessly.
  const isOwnScreen = isOwn && video === "screen";
  const shown = video === "off" || isOwnScreen ? undefined : stream;
  useEffect(() => {
    if (element.current !== null) element.current.srcObject = shown ?? null;
  }, [shown]);
  const enlarge = async (): Promise<void> => element.current?.requestFullscreen();
  return (
    <li
      className="call-tile"
      data-video={shown && video}
      data-own={isOwn || undefined}
      data-speaking={isSpeaking || undefined}
    >
      {shown ? (
        // The connection plays the sound, also while this dialog is closed.
        <video ref={element} autoPlay playsInline muted aria-hidden />
      ) : (
        <Avatar id={member} name={name} size={56} />
      )}
      <p className="call-tile-label">
        <bdi className="truncated">{isOwn ? t("You") : name}</bdi>
        {isMuted && <MicOff aria-label={t("Microphone muted")} />}
        {isSpeaking && <AudioLines aria-label={t("Speaking")} />}
        {remark && <span>{remark}</span>}
        {isOwnScreen && <span>{t("Sharing your screen")}</span>}
      </p>
      {shown && !isOwn && document.fullscreenEnabled && (
        <IconButton
          className="call-tile-enlarge"
          label={t("Full screen")}
          onPress={() => attempt(enlarge(), t("That did not work."))}
        >
          <Maximize aria-hidden />
        </IconButton>
      )}
    </li>
  );
}
