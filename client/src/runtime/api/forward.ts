/** Posts a copy of a message in another channel. */
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import type { ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { forwardedText } from "../../model/chat/forwarded.ts";
import { textWithResults } from "../../model/chat/poll-results.ts";
import { createFileDownloader } from "./file-downloader.ts";
import type { Message } from "../chat/api.ts";
import type { SpaceFiles } from "../files/api.ts";
import { withoutNoteLinks } from "./note-links.ts";
import type { Space } from "../../engine/space.ts";

interface Forwarding {
  readonly from: Space;
  readonly message: Message;
  readonly to: Space;
  readonly channel: DocumentId;
  readonly signal: AbortSignal;
}

const downloadPatienceMs = 5_000;

/** Resolves with "posted" once the copy is committed. Otherwise, and when it rejects, nothing was posted. */
export async function forward({
  from,
  message,
  to,
  channel,
  signal,
}: Forwarding): Promise<"posted" | "too long" | "file missing"> {
  const sharesNotes = (from.within ?? from.tag) === (to.within ?? to.tag);
  const record = textWithResults(message);
  const body = sharesNotes ? record : withoutNoteLinks(record);
  const text = forwardedText(body, message.authorName);
  if (draftPost(text, 0).kind === "refused") return "too long";
  const target = await to.files();
  const files = await copyFiles(message.files, await from.files(), target, signal);
  if (files === undefined) return "file missing";
  const open = await to.chat.open(channel);
  try {
    await open.toNewest();
    signal.throwIfAborted();
    if (to.myRole.get() === "reader") throw new Error("the channel is read-only");
    const isRestricted = to.chat.channels
      .get()
      .find(({ id }) => id === channel)?.isAnnouncementOnly;
    if (isRestricted === true && to.myRole.get() !== "owner")
      throw new Error("only owners can post in the channel");
    if (files.length > 0 && (await target.say(files)).length > 0) return "file missing";
    const result = await open.post(text, undefined, files);
    if (result.kind !== "posted") throw new Error("the message was not stored");
    await new Promise<void>((committed) => {
      const stop = open.messages.subscribe(() => {
        if (open.nameOf(result.message) === undefined) return;
        stop();
        committed();
      });
    });
    return "posted";
  } finally {
    open.close();
  }
}

/**
 * Re-encrypts files with new keys, so the copies outlive the originals and the relay cannot match
 * their chunks. Undefined if a file is unavailable.
 */
export async function copyFiles(
  files: readonly AttachedFile[],
  source: SpaceFiles,
  target: SpaceFiles,
  signal: AbortSignal,
): Promise<AttachedFile[] | undefined> {
  const bring = createFileDownloader(downloadPatienceMs);
  const copy = async (object: ObjectRef): Promise<ObjectRef | undefined> => {
    signal.throwIfAborted();
    const blob = (await bring(source, object)) ? await source.open(object, "") : undefined;
    return blob && target.keep(blob, () => {}, signal);
  };
  const copies: AttachedFile[] = [];
  for (const { name, object: original, preview } of files) {
    const object = await copy(original);
    if (object === undefined) return undefined;
    const small = preview && (await copy(preview.object));
    copies.push({ name, object, preview: preview && small && { ...preview, object: small } });
  }
  return copies;
}
