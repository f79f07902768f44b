/**
 * Copies only the parts of a video that its edit lists play. Some players ignore those lists, so
 * what was cut off must not be in the copy. The exception is the *lead-in* of a part: the frames
 * from the previous key frame, without which the part cannot be decoded.
 */
import {
  type EncodedPacket,
  EncodedPacketSink,
  type Input,
  type InputTrack,
  type Output,
} from "mediabunny";
import { copyTracks } from "./copy-tracks.ts";
import type { Edit, EditLists } from "./edit-lists.ts";

/** Edits and packets are timed in different units. */
const roundingSeconds = 0.000_1;
/** A sound decoder needs some packets before its output is right. */
const soundLeadInSeconds = 0.08;
/** A player that ignores the new list passes a lead-in between two parts in this share of its time. */
const leadInShare = 0.01;
const everything: Edit = { start: 0, seconds: 0, rate: 1 };

/** Returns the edit lists that the output needs, or undefined if its picture or sound is missing. */
export async function copyEdited(
  unedited: Input,
  lists: EditLists,
  output: Output,
): Promise<EditLists | undefined> {
  const written = new Map<number, readonly Edit[]>();
  const isCopied = await copyTracks(unedited, output, (track) => {
    const edits: Edit[] = [];
    // Mediabunny numbers the tracks from 1.
    written.set(written.size + 1, edits);
    return playedPackets(track, lists.get(track.id) ?? [], edits);
  });
  return isCopied ? written : undefined;
}

/** Puts the parts one after another, and adds the edits that play them there to `written`. */
async function* playedPackets(
  track: InputTrack,
  edits: readonly Edit[],
  written: Edit[],
): AsyncGenerator<EncodedPacket, void> {
  const sink = new EncodedPacketSink(track);
  const options = { verifyKeyPackets: true };
  let length = 0;
  for (const edit of edits.length > 0 ? edits : [everything]) {
    if (edit.seconds === 0 && edit !== (edits.at(-1) ?? everything)) continue;
    if (edit.start === undefined) {
      written.push(edit);
      continue;
    }
    const [offset, end] = [length, endOf(edit.start, edit)];
    const isFirst = offset === 0;
    const soundLeadIn = isFirst && track.isAudioTrack() ? soundLeadInSeconds : 0;
    const key =
      (await sink.getKeyPacket(edit.start + roundingSeconds - soundLeadIn, options)) ??
      (await sink.getFirstKeyPacket(options));
    if (key === null) continue;
    // The media can begin later than the edit does.
    const start = Math.max(edit.start, key.timestamp);
    const pause = edit.rate > 0 ? (start - edit.start) / edit.rate : 0;
    const shown = await sink.getPacket(start + roundingSeconds, { metadataOnly: true });
    const shownFrom = shown?.timestamp ?? start;
    const share = isFirst || track.isAudioTrack() ? 1 : leadInShare;
    const place = (seconds: number): number =>
      offset +
      (Math.min(seconds, shownFrom) - key.timestamp) * share +
      Math.max(0, seconds - shownFrom);

    for await (const packet of sink.packets(key, undefined, options)) {
      const { timestamp, duration } = packet;
      // The last frames before the cut are lost too if they are predicted from this one.
      if (timestamp >= end && timestamp > shownFrom) break;
      if (timestamp < key.timestamp) continue;
      const [from, to] = [place(timestamp), place(timestamp + duration)];
      yield packet.clone({ timestamp: from, duration: to - from });
      length = Math.max(length, to);
    }
    const seconds = edit.seconds === 0 ? length - place(start) : Math.max(0, edit.seconds - pause);
    if (pause > roundingSeconds) written.push({ start: undefined, seconds: pause, rate: 1 });
    written.push({ start: place(start), seconds, rate: edit.rate });
    // The edit must not reach into the next part's lead-in.
    length = Math.max(length, place(start) + seconds * edit.rate);
  }
}

const endOf = (start: number, { seconds, rate }: Edit): number =>
  seconds === 0 ? Infinity : start + seconds * rate - roundingSeconds;
