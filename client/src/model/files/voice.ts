/** A voice message's length and waveform, which are sent as its preview (docs/protocol/messages.md). */
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { hasVideoName } from "./media-kind.ts";
import type { DrawnPreview } from "./preview.ts";
import { isVoice } from "./voice-name.ts";

export const waveformBars = 40;
export const waveformPeak = 31;

export const isPicture = ({ name, preview }: AttachedFile): boolean =>
  preview !== undefined && !isVoice(name) && !hasVideoName(name);

export const formatSeconds = (seconds: number): string =>
  `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;

/** @param levels the loudness at regular intervals, in any unit. */
export function voicePreview(levels: readonly number[], seconds: number): DrawnPreview {
  const step = levels.length / waveformBars;
  const bars = Array.from({ length: waveformBars }, (_, bar) => {
    const part = levels.slice(Math.floor(bar * step), Math.ceil((bar + 1) * step));
    return part.reduce((sum, level) => sum + level / part.length, 0);
  });
  const loudest = Math.max(...bars) || 1;
  const bytes = Uint8Array.from(bars, (bar) => Math.round((waveformPeak * bar) / loudest));
  const width = Math.min(0xffff, Math.max(1, Math.round(seconds)));
  return { bytes: new Blob([bytes]), width, height: 1 };
}
