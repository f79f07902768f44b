/** The message preview in a push notification, padded and encrypted to one device. */
import { concatBytes, fromHex, toHex } from "../bytes/bytes.ts";
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { decryptWithKey, encryptToKey } from "../crypto/encrypt-to-key.ts";
import type { Suite } from "../crypto/suite.ts";
import {
  bytesOfId,
  documentId,
  type DocumentId,
  idBytes,
  spaceTag,
  type SpaceTag,
} from "../id/id.ts";

const format = 1;
const previewBytes = 1_152;
const noticeBytesMax = 500;
const ephemeralBytes = 32;
export const blockFilterBytes = 64;
const label = new TextEncoder().encode("skein/push-preview/1");

export interface PushPreview {
  /** The space or conversation that has the message. */
  readonly space: SpaceTag;
  readonly channel: DocumentId;
  /** Set if the message is a comment. */
  readonly note: DocumentId | undefined;
  /** The message's name, as in links to it. */
  readonly message: string;
  readonly title: string;
  readonly body: string;
  /** The fact of a notice about an event, which the recipient words. It takes the body's place. */
  readonly notice?: Uint8Array;
  /** The author's id and the recipient's filter of blocked members, in hex. */
  readonly sender?: { readonly member: string; readonly filter: string };
}

/** Undefined if `publicKey` is not a usable X25519 key. */
export async function encryptPreview(
  suite: Suite,
  publicKey: Uint8Array,
  { space, channel, note, message, title, body, sender, notice }: PushPreview,
): Promise<Uint8Array | undefined> {
  // At most three bytes for each UTF-16 unit, so both fit.
  const clip = (text: string, units = 165): string => text.slice(0, units).toWellFormed();
  const writer = new Writer(previewBytes).u8(format).raw(bytesOfId(space)).raw(bytesOfId(channel));
  writer.list(note === undefined ? [] : [note], (to, id) => to.raw(bytesOfId(id)));
  writer
    .text(message)
    .text(clip(title, sender && 135))
    .text(notice ? "" : clip(body));
  writer.u8(sender ? 1 : 0).raw(fromHex(sender ? sender.member + sender.filter : ""));
  if (notice && notice.length <= noticeBytesMax) writer.bytes(notice);
  const box = await encryptToKey(
    suite,
    publicKey,
    writer.zeros(previewBytes - writer.length).finish(),
    label,
  );
  return box && concatBytes(box.ephemeral, box.encrypted);
}

/** Returns undefined if it was not encrypted to the key of `seed`, or is malformed. */
export async function decryptPreview(
  suite: Suite,
  seed: Uint8Array,
  bytes: Uint8Array,
): Promise<PushPreview | undefined> {
  if (bytes.length <= ephemeralBytes + previewBytes) return undefined;
  const pair = await suite.agreementPairFromSeed(seed);
  const plain = await decryptWithKey(
    suite,
    pair,
    bytes.subarray(0, ephemeralBytes),
    bytes.subarray(ephemeralBytes),
    label,
  );
  if (plain === undefined) return undefined;
  const preview = decode(plain, (reader) => {
    if (reader.u8() !== format) throw new Malformed("unknown preview format", "version");
    const space = spaceTag(reader.raw(idBytes.space));
    const channel = documentId(reader.raw(idBytes.document));
    const [note] = reader.list(1, (from) => documentId(from.raw(idBytes.document)));
    const message = reader.text(previewBytes);
    if (!/^[0-9a-f@:]+$/.test(message)) throw new Malformed("invalid message name");
    const [title, body] = [reader.text(previewBytes), reader.text(previewBytes)];
    const sender = reader.u8() === 1 && {
      member: toHex(reader.raw(idBytes.member)),
      filter: toHex(reader.raw(blockFilterBytes)),
    };
    // A body of the greatest length leaves no padding to read.
    const notice = body === "" ? reader.bytes(noticeBytesMax) : [];
    reader.rest();
    const optional = {
      ...(sender && { sender }),
      ...(notice.length > 0 && { notice: Uint8Array.from(notice) }),
    };
    return { space, channel, note, message, title, body, ...optional };
  });
  return isMalformed(preview) ? undefined : preview;
}
