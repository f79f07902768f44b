/**
 * What a preview says besides its image: a video's length, and that a picture is animated
 * (docs/protocol/messages.md).
 */

/** It comes first, so that older versions find no image and offer to play the file. */
const videoMark = "video";
const videoHeadBytes = videoMark.length + 4;
/** It comes last, where image decoders ignore it. */
const animatedMark = "animated";

export interface PreviewMarks {
  /** The length, if the file is a video. */
  readonly seconds?: number;
  readonly isAnimated?: boolean;
}

export interface MarkedPreview extends PreviewMarks {
  /** Empty for a video that the sender's browser could not decode. */
  readonly image: Blob;
}

export function markVideo(still: Blob | undefined, seconds: number): Blob {
  const length = new DataView(new ArrayBuffer(4));
  length.setUint32(0, Math.max(1, Math.round(seconds)));
  return new Blob([videoMark, length, still ?? ""]);
}

export const markAnimated = (image: Blob): Blob => new Blob([image, animatedMark]);

export async function readMarks(preview: Blob): Promise<MarkedPreview> {
  const head = preview.slice(0, videoHeadBytes);
  if (head.size === videoHeadBytes && (await head.text()).startsWith(videoMark)) {
    const seconds = new DataView(await head.arrayBuffer()).getUint32(videoMark.length);
    return { image: preview.slice(videoHeadBytes), seconds };
  }
  const isAnimated = (await preview.slice(-animatedMark.length).text()) === animatedMark;
  return { image: preview, isAnimated };
}
