/** Reads what a tab shows of a space, through the interface that the views use. */
import { pollResults } from "@skein/client/model/chat/poll-results.ts";
import { topics } from "@skein/client/model/chat/statements.ts";
import { type Content, plainText } from "@skein/client/model/content/content.ts";
import { LiveContent } from "@skein/client/model/content/live-content.ts";
import { createFileDownloader } from "@skein/client/runtime/api/file-downloader.ts";
import type { ChannelRow, Message, Receipt } from "@skein/client/runtime/chat/api.ts";
import type { OpenNote } from "@skein/client/runtime/notes/api.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { fileNamesIn } from "@skein/client/runtime/audiences/copy-files.ts";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";

export interface ShownMessage extends Pick<Message, "text" | "isPinned" | "rewordsAtMs"> {
  readonly channel: DocumentId;
  /** Only its author sees it. */
  readonly isRefused: boolean;
  /** The fact and the reports of a call's line, which each member reads from their own side. */
  readonly call: string | undefined;
  /** The contents of the attachments that open. */
  readonly files: readonly string[];
  readonly poll: { readonly isClosed: boolean; readonly votes: readonly number[] } | undefined;
  readonly receipt: Receipt | undefined;
}

export interface ShownNote {
  readonly id: DocumentId;
  readonly title: string;
  readonly trashed: boolean;
  readonly lockedBy: MemberId | undefined;
  readonly text: string;
  readonly files: readonly string[];
}

export interface Screen {
  readonly channels: readonly ChannelRow[];
  /** In display order, without deleted ones. */
  readonly messages: readonly ShownMessage[];
  readonly notes: readonly ShownNote[];
}

const downloadPatienceMs = 5_000;

export const isSent = (level: string | undefined): boolean =>
  level === "sent" || level === "delivered" || level === "read";

export async function readScreen(space: Space): Promise<Screen> {
  const channels = space.chat.channels.get();
  const messages: ShownMessage[] = [];
  for (const { id } of channels) messages.push(...(await readChannel(space, id)));
  const notes: ShownNote[] = [];
  for (const { id, title, trashed } of space.catalog.notes.get()) {
    const lockedBy = space.catalog.tree.get().get(id)?.locked;
    notes.push({ id, title, trashed, lockedBy, ...(await readNote(space, id)) });
  }
  return { channels, messages, notes };
}

async function readChannel(space: Space, id: DocumentId): Promise<ShownMessage[]> {
  const channel = await space.chat.open(id);
  const shown: ShownMessage[] = [];
  for (const message of channel.messages.get().filter(({ isDeleted }) => !isDeleted)) {
    shown.push({
      channel: id,
      text: message.text,
      isPinned: message.isPinned,
      isRefused: message.isRefused === true,
      call: callIn(message),
      rewordsAtMs: message.rewordsAtMs,
      files: await readFiles(space, message.files),
      poll: message.poll && {
        isClosed: message.poll.isClosed === true,
        votes: pollResults(message).map(({ names }) => names.length),
      },
      receipt: message.isMine ? channel.receipt(message.key).get() : undefined,
    });
  }
  channel.close();
  return shown;
}

function callIn({ statement }: Message): string | undefined {
  if (statement?.topic !== topics.call) return undefined;
  const reports = statement.attestations.map(({ member, data }) => `${member} ${toHex(data)}`);
  return ["call", toHex(statement.data), ...reports].join(" ");
}

export async function readNote(
  space: Space,
  id: DocumentId,
): Promise<Pick<ShownNote, "text" | "files">> {
  const note = await space.notes.open(id);
  const content = changeContent(note);
  const found = await Promise.all([...fileNamesIn(content)].map((name) => note.files.find(name)));
  await note.close().catch((error: unknown) => {
    // Closing reports an edit that this tab could not save because its user became a reader.
    if (space.myRole.get() !== "reader") throw error;
  });
  const attached = found.filter((file) => file !== undefined);
  return { text: plainText(content), files: await readFiles(space, attached) };
}

/** Returns the content after the change. */
export function changeContent(note: OpenNote, change?: (content: Content) => Content): Content {
  const live = new LiveContent(note.doc.getXmlFragment(note.fragment));
  if (change !== undefined) live.put(change(live.content), undefined);
  const { content } = live;
  live.close();
  return content;
}

async function readFiles(space: Space, attached: readonly AttachedFile[]): Promise<string[]> {
  const texts: string[] = [];
  for (const { object } of attached) {
    const files = await space.files();
    if (!(await createFileDownloader(downloadPatienceMs)(files, object))) continue;
    const blob = await files.open(object, "");
    if (blob !== undefined) texts.push(await blob.text());
  }
  return texts;
}
