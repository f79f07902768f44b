/** Makes a video's preview and a recording's index, with Mediabunny. */
import { CanvasSink, type InputVideoTrack, WebMOutputFormat } from "mediabunny";
import { markVideo } from "../../../model/files/preview-marks.ts";
import { drawPreview, type DrawnPreview } from "../../../model/files/preview.ts";
import { withInput } from "../../../model/metadata/containers.ts";
import { takeEditLists } from "../../../model/metadata/edit-lists.ts";
import { copyMatroska } from "../../../model/metadata/video.ts";

/** A preview stores each dimension in 16 bits. */
const sideMax = 0xff_ff;
const stillMsMax = 15_000;

/** Gives a WebM recording the duration and index that seeking needs. */
export const seekableWebm = (file: Blob): Promise<Blob | undefined> =>
  withInput(file, (input) => copyMatroska(input, new WebMOutputFormat()));

/** A video's length and first frame. Without a decoder for it, the preview has only the length. */
export async function videoPreview(file: Blob): Promise<DrawnPreview | undefined> {
  // A WebM file has no edit lists.
  const { lists, unedited = file } = (await takeEditLists(file).catch(() => undefined)) ?? {};
  return withInput(unedited, async (input) => {
    const track = await input.getPrimaryVideoTrack();
    if (track === null) return undefined;
    const [width, height] = [await track.getDisplayWidth(), await track.getDisplayHeight()];
    if (Math.min(width, height) < 1 || Math.max(width, height) > sideMax) return undefined;
    const edits = lists?.get(track.id) ?? [];
    const start = edits.find((edit) => edit.start !== undefined)?.start ?? 0;
    const seconds = edits.at(-1)?.seconds
      ? edits.reduce((sum, edit) => sum + edit.seconds, 0)
      : (await input.computeDuration()) - start;
    const timeout = new Promise<undefined>((done) => setTimeout(done, stillMsMax));
    const still = await Promise.race([frameAt(track, start).catch(() => undefined), timeout]);
    return { bytes: markVideo(still, seconds), width, height };
  });
}

async function frameAt(track: InputVideoTrack, seconds: number): Promise<Blob | undefined> {
  const atSeconds = Math.max(seconds, await track.getFirstTimestamp());
  const frame = await new CanvasSink(track).getCanvas(atSeconds);
  return frame === null ? undefined : (await drawPreview(frame.canvas))?.bytes;
}
