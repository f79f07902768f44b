/** Encodes the ephemeral messages of voice and video calls (docs/protocol/calls.md). */
import { fromHex, toHex } from "../bytes/bytes.ts";
import { Malformed } from "../bytes/malformed.ts";
import { decode, type Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { bytesOfId, documentId, type DocumentId, idBytes } from "../id/id.ts";
import { type Candidate, readCandidates, writeCandidates } from "./signal.ts";

export const sessionBytes = 8;
export const rankMax: number = 2 ** 32 - 1;
/** With 16 candidates, a description of this size still fits into one ephemeral message. */
const sdpBytesMax = 14_000;
const lineBytesMax = 128;

export type VideoSource = "off" | "camera" | "screen";

/** A participant's whole state. A greater `seq` replaces a smaller one. */
export interface CallStatus {
  readonly kind: "status";
  /** A random id in hexadecimal, which is new each time a tab joins. */
  readonly session: string;
  readonly seq: number;
  /** Orders participants by their arrival. It can rise until `isSettled`. */
  readonly rank: number;
  readonly isSettled: boolean;
  /** The sender is calling the members of a direct conversation. */
  readonly isRinging: boolean;
  readonly isMuted: boolean;
  readonly video: VideoSource;
  /** The call's length so far, as far as the sender knows. */
  readonly seconds: number;
  /** The name of the call's message in the chat, once it is known. */
  readonly line?: string | undefined;
}

/** One side's whole state for one connection. A greater `seq` replaces a smaller one. */
export interface CallDescription {
  readonly seq: number;
  /** Identifies the connection. The offerer chooses it. */
  readonly attempt: number;
  /** Counts the attempt's ICE restarts. */
  readonly round: number;
  /** Empty while an answerer has no offer. */
  readonly sdp: string;
  readonly candidates: readonly Candidate[];
}

export interface LinkSignal {
  readonly kind: "link";
  readonly session: string;
  readonly to: string;
  /** Rises when the sender has discarded its side of the link. */
  readonly epoch: number;
  /** The greatest `seq` of a description that the sender has received. */
  readonly ack: number;
  /** Omitted once the other side has acknowledged it. */
  readonly description: CallDescription | undefined;
}

/** `unable`: the user answered, but their device cannot make a connection. */
export type Refusal = "declined" | "unable";

export type CallContent =
  | CallStatus
  | LinkSignal
  | { readonly kind: "left"; readonly session: string }
  /** `session` is the caller's. */
  | { readonly kind: "ringing" | Refusal; readonly session: string };

export interface CallSignal {
  readonly channel: DocumentId;
  readonly content: CallContent;
}

const kinds = ["status", "link", "left", "ringing", "declined", "unable"] as const;
const videoSources: readonly VideoSource[] = ["off", "camera", "screen"];

export function encodeCallSignal({ channel, content }: CallSignal): Uint8Array<ArrayBuffer> {
  const writer = new Writer()
    .raw(bytesOfId(channel))
    .u8(kinds.indexOf(content.kind) + 1)
    .fixed(fromHex(content.session), sessionBytes);
  if (content.kind === "status") writeStatus(writer, content);
  if (content.kind === "link") writeLink(writer, content);
  return writer.finish();
}

function writeStatus(writer: Writer, status: CallStatus): void {
  writer.varint(status.seq).u32(status.rank);
  for (const flag of [status.isSettled, status.isRinging, status.isMuted]) writer.u8(Number(flag));
  writer.u8(videoSources.indexOf(status.video));
  writer.varint(status.seconds).text(status.line ?? "");
}

function writeLink(writer: Writer, { to, epoch, ack, description }: LinkSignal): void {
  writer.fixed(fromHex(to), sessionBytes).varint(epoch).varint(ack);
  writer.u8(Number(description !== undefined));
  if (description === undefined) return;
  const { seq, attempt, round, sdp, candidates } = description;
  writeCandidates(writer.varint(seq).varint(attempt).varint(round).text(sdp), candidates);
}

/** A kind from a later version is malformed too, so receivers ignore it. */
export const decodeCallSignal = (bytes: Uint8Array): CallSignal | Malformed =>
  decode(bytes, (reader) => ({
    channel: documentId(reader.raw(idBytes.document)),
    content: readContent(reader),
  }));

function readContent(reader: Reader): CallContent {
  const kind = kinds[reader.u8() - 1];
  if (kind === undefined) throw new Malformed("The call signal's kind is unknown.");
  const session = toHex(reader.raw(sessionBytes));
  if (kind === "status") return readStatus(reader, session);
  if (kind === "link") return readLink(reader, session);
  return { kind, session };
}

function readStatus(reader: Reader, session: string): CallStatus {
  const [seq, rank] = [reader.varint(), reader.u32()];
  const [isSettled, isRinging, isMuted] = [reader.flag(), reader.flag(), reader.flag()];
  const video = videoSources[reader.u8()];
  if (video === undefined) throw new Malformed("The video source is unknown.");
  const [seconds, line] = [reader.varint(), reader.text(lineBytesMax) || undefined];
  return {
    kind: "status",
    session,
    seq,
    rank,
    isSettled,
    isRinging,
    isMuted,
    video,
    seconds,
    line,
  };
}

function readLink(reader: Reader, session: string): LinkSignal {
  const to = toHex(reader.raw(sessionBytes));
  const [epoch, ack] = [reader.varint(), reader.varint()];
  const description = reader.flag() ? readDescription(reader) : undefined;
  return { kind: "link", session, to, epoch, ack, description };
}

const readDescription = (reader: Reader): CallDescription => ({
  seq: reader.varint(),
  attempt: reader.varint(),
  round: reader.varint(),
  sdp: reader.text(sdpBytesMax),
  candidates: readCandidates(reader),
});
