/** Records the microphone into a file. */
import type { DrawnPreview } from "../../model/files/preview.ts";
import { voicePreview } from "../../model/files/voice.ts";
import { keepScreenOn } from "../../ui/wake-lock.ts";

export const recordingMinutesMax = 30;

/** A file that exists only in this page's memory, so it is lost unless it is saved. */
export class Recording extends File {
  preview: DrawnPreview | undefined;
}

/** In order of preference: AAC plays on the most devices. */
const formats: readonly string[] = [
  "audio/mp4;codecs=mp4a.40.2",
  "audio/webm;codecs=opus",
  "audio/mp4",
];

/** Records until `stop`, the time limit or the loss of the microphone. Undefined if nothing was recorded. */
export async function recordVoice(
  stop: AbortSignal,
  onSecond: (seconds: number) => void,
): Promise<File | undefined> {
  // A phone may stop recording when its screen locks. Safari grants the wake lock only within five
  // seconds of a tap, and the microphone prompt can take longer.
  const releaseScreen = keepScreenOn();
  let stream: MediaStream | undefined;
  let timer: ReturnType<typeof setInterval> | undefined;
  let stopMeter: (() => void) | undefined;
  try {
    stream = await navigator.mediaDevices.getUserMedia({ audio: true });
    if (stop.aborted) return undefined;
    const mimeType = formats.find((type) => MediaRecorder.isTypeSupported(type)) ?? "";
    const recorder = new MediaRecorder(stream, { mimeType, audioBitsPerSecond: 96_000 });
    const parts: Blob[] = [];
    recorder.addEventListener("dataavailable", ({ data }) => parts.push(data));
    stop.addEventListener("abort", () => recorder.stop());
    // Without a time slice an MP4 gets its duration. A WebM is rewritten when it is attached.
    recorder.start();
    const startMs = performance.now();
    const levels: number[] = [];
    stopMeter = startMeter(stream, (level) => levels.push(level));
    onSecond(0);
    timer = setInterval(() => {
      const seconds = Math.round((performance.now() - startMs) / 1_000);
      onSecond(seconds);
      if (seconds >= recordingMinutesMax * 60) recorder.stop();
    }, 1_000);
    await new Promise((done) => recorder.addEventListener("stop", done));
    // Untranslated: every version recognises a voice message by this name.
    const file = new Recording(parts, `Voice message.${mimeType.includes("mp4") ? "m4a" : "weba"}`);
    file.preview = voicePreview(levels, (performance.now() - startMs) / 1_000);
    return file.size > 0 ? file : undefined;
  } finally {
    releaseScreen();
    clearInterval(timer);
    stopMeter?.();
    for (const track of stream?.getTracks() ?? []) track.stop();
  }
}

/** Samples the loudness live, because decoding a long recording takes hundreds of megabytes. */
function startMeter(
  stream: MediaStream,
  onLevel: (level: number) => void,
): (() => void) | undefined {
  try {
    const context = new AudioContext();
    const analyser = context.createAnalyser();
    context.createMediaStreamSource(stream).connect(analyser);
    const samples = new Float32Array(analyser.fftSize);
    const timer = setInterval(() => {
      analyser.getFloatTimeDomainData(samples);
      onLevel(Math.hypot(...samples));
    }, 40);
    return () => {
      clearInterval(timer);
      void context.close();
    };
  } catch {
    // Without Web Audio the waveform is flat.
    return undefined;
  }
}
