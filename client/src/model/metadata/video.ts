/** Removes metadata from MP4, MOV, WebM and Matroska videos. */
import {
  EncodedPacketSink,
  type Input,
  MATROSKA,
  MkvOutputFormat,
  MovOutputFormat,
  Mp4OutputFormat,
  type OutputFormat,
  QTFF,
  WEBM,
  WebMOutputFormat,
} from "mediabunny";
import { patched } from "./boxes.ts";
import { blobOutput, withInput } from "./containers.ts";
import { copyEdited } from "./copy-edited.ts";
import { copyTracks } from "./copy-tracks.ts";
import { type EditLists, takeEditLists, withEditLists } from "./edit-lists.ts";
import { filePatches } from "./movie.ts";

/** Encoders use an edit list to hide their delay and padding, which are shorter than this. */
const paddingSecondsMax = 0.25;

/**
 * Copies only the picture and sound, which leaves out every tag and data track that could hold a
 * location, and what a trim has cut off. Returns undefined if that is not possible.
 */
export const cleanVideo = (file: Blob): Promise<Blob | undefined> =>
  withInput(file, async (input) => {
    const [format, tracks] = [await input.getFormat(), await input.getTracks()];
    if (tracks.length === 0) return undefined;
    const hasPicture = tracks.some((track) => track.isVideoTrack());
    if (!hasPicture) return format === WEBM || format === MATROSKA ? file : cleanInPlace(file);
    if (format === WEBM) return copyMatroska(input, new WebMOutputFormat());
    if (format === MATROSKA) return copyMatroska(input, new MkvOutputFormat());
    const Format = format === QTFF ? MovOutputFormat : Mp4OutputFormat;
    const { lists, unedited } = await takeEditLists(file);
    return withInput(unedited, async (whole) => {
      const { output, written } = blobOutput(new Format({ fastStart: false }));
      const edits = await copyEdited(whole, lists, output);
      if (edits !== undefined) return withEditLists(written(), edits);
      // The samples of an unknown codec cannot be copied, so they stay in place.
      return (await isTrimmed(whole, lists)) ? undefined : cleanInPlace(file);
    });
  });

async function cleanInPlace(file: Blob): Promise<Blob | undefined> {
  const cleaning = await filePatches(file);
  return cleaning && patched(file.slice(0, cleaning.end), cleaning.patches);
}

/** The copy also has the duration and index that seeking needs. */
export async function copyMatroska(input: Input, format: OutputFormat): Promise<Blob | undefined> {
  const { output, written } = blobOutput(format);
  const start = await input.getFirstTimestamp();
  const isCopied = await copyTracks(input, output, async function* (track) {
    const sink = new EncodedPacketSink(track);
    for await (const packet of sink.packets(undefined, undefined, { verifyKeyPackets: true }))
      yield packet.clone({ timestamp: packet.timestamp - start });
  });
  return isCopied ? written() : undefined;
}

async function isTrimmed(unedited: Input, lists: EditLists): Promise<boolean> {
  for (const track of await unedited.getTracks()) {
    const [edit, ...others] = lists.get(track.id)?.filter(({ start }) => start !== undefined) ?? [];
    if (edit === undefined) continue;
    const stored = await track.computeDuration();
    const played = edit.seconds === 0 ? stored - (edit.start ?? 0) : edit.seconds * edit.rate;
    if (others.length > 0 || stored - played > paddingSecondsMax) return true;
  }
  return false;
}
