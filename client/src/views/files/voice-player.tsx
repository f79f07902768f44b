/** A voice message's Play button, and its waveform, which shows and sets the position. */
import { type CSSProperties, type ReactNode, useEffect } from "react";
import { Pause, Play } from "lucide-react";
import type { Preview } from "@skein/shared/chat/file.ts";
import { nameOfObject, type ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { formatSeconds, waveformBars } from "../../model/files/voice.ts";
import type { SpaceFiles } from "../../runtime/files/api.ts";
import { IconButton } from "../../ui/button.tsx";
import { useShown } from "../../ui/observable.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { voicePlayback } from "./voice-playback.ts";
import { accessTo } from "./voice-source.ts";
import { Waveform } from "./waveform.tsx";
import "./voice-player.css";

export interface VoicePlayerProps {
  readonly files: SpaceFiles;
  readonly object: ObjectRef;
  /** The channel that lists its message. Only then does it play on without this player. */
  readonly channel?: DocumentId | undefined;
  /** The waveform. Its width is the length in seconds. */
  readonly preview: Preview;
  readonly playLabel: string;
  readonly isStop: boolean;
  /** The state of its upload or download. */
  readonly transfer?: string | undefined;
}

export function VoicePlayer(props: VoicePlayerProps): ReactNode {
  const { files, object, channel, preview, playLabel, isStop, transfer } = props;
  const [app, space] = [useApp(), useSpace()];
  const name = nameOfObject(object);
  const seconds = preview.width;
  useEffect(() => voicePlayback.show(name), [name]);
  const status = useShown(voicePlayback.current, (current) =>
    current?.name === name ? current.status : undefined,
  );
  const share = useShown(voicePlayback.positions, (positions) => positions.get(name) ?? 0);
  const isPlaying = status === "playing" || status === "loading";
  const play = (): void =>
    voicePlayback.play({ files, object, seconds, channel, access: accessTo(app, space) });
  const length = formatSeconds(seconds);
  const progress = `${formatSeconds(Math.floor(share * seconds))} / ${length}`;
  return (
    <>
      <IconButton
        label={isPlaying ? t("Pause voice message") : playLabel}
        excludeFromTabOrder={!isStop}
        onPress={isPlaying ? () => voicePlayback.pause() : play}
      >
        {isPlaying ? <Pause aria-hidden /> : <Play aria-hidden />}
      </IconButton>
      {/* The message list is a live region, which would announce every second. */}
      <p className="voice-about" aria-live="off">
        <span
          className="voice-track"
          dir="ltr"
          style={{ "--played": `${100 * share}%` } as CSSProperties}
        >
          <Waveform files={files} object={preview.object} />
          <input
            type="range"
            aria-label={t("Position in the voice message")}
            aria-valuetext={progress}
            tabIndex={isStop ? 0 : -1}
            max={waveformBars}
            value={Math.round(share * waveformBars)}
            onChange={({ target }) => voicePlayback.seek(name, target.valueAsNumber / waveformBars)}
            onPointerUp={play}
          />
        </span>
        <span className="text-caption">
          <bdi dir="ltr">{share > 0 ? progress : length}</bdi>
          {transfer !== undefined && ` · ${transfer}`}
        </span>
        {status === "unsupported" && (
          <output className="text-caption">
            {t("This browser cannot play this file. Save it to open it in another app.")}
          </output>
        )}
      </p>
    </>
  );
}
