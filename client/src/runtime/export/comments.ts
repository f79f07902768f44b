/** Exports a note's comments, both for `space.json` and as a readable Markdown file. */
import { type OrderKey, orderKey } from "@skein/shared/crdt/order-key.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type { AmendedMessage } from "@skein/shared/crdt/op/amendment.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import type { CommentMark } from "@skein/shared/note/comment-places.ts";
import { amendedMessages } from "../messages/amended-messages.ts";
import { nameOfStamp } from "../messages/message-views.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { channelMarkdown } from "../../model/export/message-markdown.ts";
import { savedName } from "./saved-name.ts";
import type { SavedComment, SavedMessage } from "../../model/export/space-file.ts";
import { currentText } from "../messages/mention-text.ts";

const pageMessages = 1_000;

/** Returns the threads in the order they were started, without deleted comments. */
export async function readComments(
  core: SpaceCore,
  note: DocumentId,
  marks: ReadonlyMap<string, CommentMark>,
): Promise<readonly SavedComment[]> {
  const threads = await readThreads(core, note);
  return [...threads].map(([name, messages]) => {
    const { place, isResolved = false } = marks.get(name) ?? {};
    return {
      ...(place && { about: place.quote }),
      ...(isResolved && { resolved: true }),
      messages,
    };
  });
}

/** Returns the comments that are not deleted, keyed by the name of their thread's first comment. */
export async function readThreads(
  core: SpaceCore,
  note: DocumentId,
): Promise<ReadonlyMap<string, readonly SavedMessage[]>> {
  const { device, tag } = core;
  const channel = commentsOn(device.suite, note);
  const pages: (readonly AmendedMessage[])[] = [];
  let before: OrderKey | undefined;
  for (let hasMore = true; hasMore;) {
    const page = await device.queries.messagesBefore(tag, channel, before, pageMessages);
    pages.push(await amendedMessages(core, channel, page.messages));
    const [first] = page.messages;
    before = first && orderKey(first);
    hasMore = page.hasMore && first !== undefined;
  }
  const nameOf = ({ id, lamport }: Stamp): string =>
    nameOfStamp({ id: { ...id, replica: core.signerOf(id.replica) }, lamport });
  const roots = new Map<string, string>();
  const threads = new Map<string, SavedMessage[]>();
  for (const amended of pages.toReversed().flat()) {
    const { message, answers, isDeleted } = amended;
    const name = nameOf(message);
    const above = answers && nameOf(answers);
    const root = above === undefined ? name : (roots.get(above) ?? above);
    roots.set(name, root);
    if (isDeleted) continue;
    const member = core.memberOf(core.signerOf(message.id.replica));
    const thread = threads.get(root) ?? [];
    thread.push({
      at: new Date(shownMs(message.timeMs)).toISOString(),
      author: savedName(core, member),
      text: currentText(core, amended).text,
    });
    threads.set(root, thread);
  }
  return threads;
}

/** @param names the member names that can follow an `@`. */
export function commentsMarkdown(
  title: string,
  comments: readonly SavedComment[],
  names: readonly string[],
): string {
  const threads = comments.map(({ about, resolved, messages }) => {
    // Untranslated: exports are the same in every language.
    const head = about === undefined ? "The whole note" : `“${about.replaceAll(/\s+/gu, " ")}”`;
    const name = resolved === true ? `${head} (resolved)` : head;
    return channelMarkdown({ name, messages }, names, 2);
  });
  // Untranslated: exports are the same in every language.
  const name = `Comments on ${title.trim() || "Untitled"}`;
  return [channelMarkdown({ name, messages: [] }, []), ...threads].join("\n");
}
