/** Exports a note's comments, both for `space.json` and as a readable Markdown file. */
import { type OrderKey, orderKey } from "@skein/shared/crdt/order-key.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type { AmendedMessage } from "@skein/shared/crdt/op/amendment.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import type { CommentMark } from "@skein/shared/note/comment-places.ts";
import { suggestedText } from "@skein/shared/note/suggestions.ts";
import type { PortableSuggestion } from "../../model/suggestions/portable.ts";
import { amendedMessages } from "../messages/amended-messages.ts";
import { nameOfStamp } from "../messages/message-views.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { channelMarkdown } from "../../model/export/message-markdown.ts";
import { savedName } from "./saved-name.ts";
import type { SavedComment, SavedMessage } from "../../model/export/space-file.ts";
import { currentText } from "../messages/mention-text.ts";

const pageMessages = 1_000;

/** What a note's document stores about its threads. */
export interface ThreadRecords {
  readonly marks: ReadonlyMap<string, CommentMark>;
  readonly suggestions: readonly PortableSuggestion[];
}

/** Returns the threads in the order they were started, then the suggestions. Omits deleted comments. */
export async function readComments(
  core: SpaceCore,
  note: DocumentId,
  { marks, suggestions }: ThreadRecords,
): Promise<readonly SavedComment[]> {
  const threads = await readThreads(core, note);
  const linked = new Set(suggestions.flatMap(({ messages }) => messages));
  const comments = [...threads].flatMap(([name, messages]) => {
    if (linked.has(name)) return [];
    const { place, isResolved = false } = marks.get(name) ?? {};
    return {
      ...(place && { about: place.quote }),
      ...(isResolved && { resolved: true }),
      messages,
    };
  });
  const suggested = suggestions.map(({ replaced, runs, by, atMs, place, decision, messages }) => ({
    ...(replaced !== "" && { about: replaced }),
    ...(decision && { resolved: true }),
    suggestion: {
      at: new Date(shownMs(Math.max(0, atMs || 0))).toISOString(),
      author: savedName(core, by),
      replaced,
      runs,
      ...(decision?.kind === "accepted" && { accepted: true }),
      ...(place && { place }),
    },
    messages: messages.flatMap((name) => threads.get(name) ?? []),
  }));
  return [...comments, ...suggested];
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

const quoted = (text: string): string => `“${text.replaceAll(/\s+/gu, " ")}”`;

/** @param names the member names that can follow an `@`. */
export function commentsMarkdown(
  title: string,
  comments: readonly SavedComment[],
  names: readonly string[],
): string {
  const threads = comments.map(({ about, resolved, suggestion, messages }) => {
    // Untranslated: exports are the same in every language.
    const subject = about === undefined ? "The whole note" : quoted(about);
    // Untranslated: exports are the same in every language.
    const head = suggestion
      ? `Suggestion: ${quoted(suggestion.replaced)} → ${quoted(suggestedText(suggestion))}`
      : subject;
    const outcome = suggestion ? (suggestion.accepted ? "accepted" : "declined") : "resolved";
    const name = resolved === true ? `${head} (${outcome})` : head;
    return channelMarkdown({ name, messages }, names, 2);
  });
  // Untranslated: exports are the same in every language.
  const name = `Comments on ${title.trim() || "Untitled"}`;
  return [channelMarkdown({ name, messages: [] }, []), ...threads].join("\n");
}
