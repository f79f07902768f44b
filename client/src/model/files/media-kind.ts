/** Recognises audio and video. A name only decides whether Play is offered; the bytes decide what plays. */

export const hasVideoName = (name: string): boolean =>
  /\.(mp4|m4v|mov|webm|mkv|ogv|3gp)$/i.test(name);

export const hasMediaName = (name: string): boolean =>
  hasVideoName(name) || /\.(mp3|m4a|aac|wav|flac|og[ga]|opus|weba)$/i.test(name);

export const mediaHeadBytes = 12;

/** Playlists are absent on purpose: playing one would fetch other addresses. */
const signatures: readonly (readonly [at: number, magic: string, type: string])[] = [
  [0, "\u001AE\u00DF\u00A3", "video/webm"],
  [4, "ftyp", "video/mp4"],
  [0, "OggS", "audio/ogg"],
  [8, "WAVE", "audio/wav"],
  [0, "fLaC", "audio/flac"],
  [0, "ID3", "audio/mpeg"],
];

/** The container's MIME type, or undefined if it is not audio or video. */
export function mediaType(head: Uint8Array): string | undefined {
  const [first, second = 0] = head;
  // A bare MPEG frame. Layer bits of zero mean AAC.
  if (first === 0xff && second >= 0xe0) return second & 6 ? "audio/mpeg" : "audio/aac";
  const text = String.fromCharCode(...head);
  return signatures.find(([at, magic]) => text.startsWith(magic, at))?.[2];
}
