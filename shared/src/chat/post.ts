/**
 * Encodes and decodes chat posts (docs/protocol.md section 4.2, kind `0x30`). Later changes to a
 * message are in amendment.ts. No app version sends text that `draftPost` refuses, so all devices
 * see the same messages and treat malformed ones alike. The composer keeps refused text and shows
 * the reason.
 */
import { isMalformed } from "../bytes/malformed.ts";
import { decode } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import type { RawOperation, Understood } from "../crdt/crdt.ts";
import type { ChannelOperation, Post } from "../crdt/op/channel.ts";
import { limits } from "../protocol/limits.ts";
import { isAmendment, understandAmendment } from "./amendment.ts";
import { encodeText, type TextRefusal } from "./message-text.ts";

export const postKind = 0x30;

export type PostDraft = { readonly kind: "ready"; readonly operation: RawOperation } | TextRefusal;

/** Builds a post operation. `timeMs` is the author's wall clock, for display only. */
export function draftPost(text: string, timeMs: number): PostDraft {
  const utf8 = encodeText(text);
  if ("kind" in utf8) return utf8;
  const payload = new Writer(utf8.length + 16).varint(timeMs).bytes(utf8).finish();
  return { kind: "ready", operation: { kind: postKind, payload } };
}

/** Decodes any operation of a channel. */
export function understandChannel(raw: RawOperation): Understood<ChannelOperation> {
  if (isAmendment(raw.kind)) return understandAmendment(raw);
  if (raw.kind !== postKind) return { kind: "deferred", raw };
  const post = decode(raw.payload, (reader) => ({
    kind: "post" as const,
    timeMs: reader.varint(),
    text: reader.text(limits.postBytesMax),
  }));
  if (isMalformed(post)) return { kind: "void", reason: post.message };
  if (post.text === "") return { kind: "void", reason: "a post without text" };
  return { kind: "known", op: post };
}

export function postOf(raw: RawOperation): Post | undefined {
  if (raw.kind !== postKind) return undefined;
  const understood = understandChannel(raw);
  return understood.kind === "known" && understood.op.kind === "post" ? understood.op : undefined;
}
