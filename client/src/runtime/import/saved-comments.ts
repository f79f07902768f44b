/**
 * Imports the comments of an export. Entries are signed by their writer, so the comments are posted
 * as the importing user, with the original author's name as a prefix. The original timestamps are
 * kept.
 */
import * as Y from "yjs";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import type { RawOperation, Stamp } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import {
  type CommentPlace,
  placeComment,
  resolveComment,
} from "@skein/shared/note/comment-places.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { remapNoteLinks } from "../api/note-links.ts";
import type { SavedComment, SavedMessage } from "../../model/export/space-file.ts";
import { addSuggestions, type PortableSuggestion } from "../../model/suggestions/portable.ts";
import { nameOfStamp } from "../messages/message-views.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { timeOf } from "./saved-messages.ts";

export interface CommentsToImport {
  readonly comments: readonly SavedComment[];
  /** Maps the notes' ids in the export to their new ids. */
  readonly notes: ReadonlyMap<string, DocumentId>;
  /** Whether to prefix other people's comments with their author's name. */
  readonly namesAuthors: boolean;
  /** Finds a comment that an interrupted attempt wrote, so that it is not written again. */
  readonly findWritten?: (timeMs: number, text: string) => Stamp | undefined;
}

/** The data needed to anchor an imported comment in the note. */
export interface ImportedComment {
  readonly name: string;
  readonly about: string | undefined;
  readonly isResolved: boolean;
  readonly suggestion?: PortableSuggestion;
}

/** Posts the comments. Resolves once all are committed. */
export async function importSavedComments(
  core: SpaceCore,
  note: DocumentId,
  { comments, notes, namesAuthors, findWritten }: CommentsToImport,
): Promise<readonly ImportedComment[]> {
  const channel = commentsOn(core.device.suite, note);
  const mine = core.nameOf(core.me);
  const postComment = async (
    { at, author, text }: SavedMessage,
    parent?: Stamp,
  ): Promise<Stamp | undefined> => {
    const said = remapNoteLinks(text, notes);
    const isForeign = namesAuthors && author !== "" && author !== mine;
    const timeMs = timeOf(at);
    const found = findWritten?.(timeMs, said);
    if (found !== undefined) return found;
    const post = postOf(isForeign ? `${author}: ${said}` : said, timeMs) ?? postOf(said, timeMs);
    if (post === undefined) return undefined;
    const answer = parent && encodeAmendment({ kind: "answer", message: parent });
    const { head, index, lamport } = await core.append(
      channel,
      () => (answer ? [post, answer] : [post]),
      { shares: true },
    );
    return { id: { replica: core.signerOf(head.replica), seq: head.to, index }, lamport };
  };
  const threads = await Promise.all(
    comments.map(async (comment, index): Promise<ImportedComment[]> => {
      const [first, ...answers] = comment.messages;
      const written = first && (await postComment(first));
      if (written) await Promise.all(answers.map((answer) => postComment(answer, written)));
      const roots = written ? [nameOfStamp(written)] : [];
      const { about, resolved: isResolved = false, suggestion: saved } = comment;
      if (saved === undefined) return roots.map((name) => ({ name, about, isResolved }));
      const { replaced, runs, place, accepted } = saved;
      const [name, atMs] = [`imported-${index}`, timeOf(saved.at)];
      // An export has names but no ids. The thread's first message names any other author.
      const by = saved.author === mine ? core.me : undefined;
      const kind = accepted === true ? "accepted" : "declined";
      const decision = isResolved ? ({ kind, by: undefined, atMs } as const) : undefined;
      const suggestion = { name, replaced, runs, by, atMs, place, decision, messages: roots };
      return [{ name, about, isResolved, suggestion }];
    }),
  );
  return threads.flat();
}

/** Returns undefined if the text is not a valid comment. */
function postOf(text: string, timeMs: number): RawOperation | undefined {
  const drafted = draftPost(text, timeMs);
  return drafted.kind === "ready" ? drafted.operation : undefined;
}

/** Anchors the comments to their quoted text in the note's document. */
export function anchorImportedComments(doc: Y.Doc, said: readonly ImportedComment[]): void {
  const content = noteContent(doc);
  addSuggestions(
    doc,
    said.flatMap(({ suggestion }) => suggestion ?? []),
  );
  for (const { name, about, isResolved } of said.filter(({ suggestion }) => !suggestion)) {
    if (about !== undefined) placeComment(doc, name, placeOf(content, about));
    if (isResolved) resolveComment(doc, name, true);
  }
}

/**
 * Finds the first occurrence of the quote. A quote that spans several blocks is left for the editor
 * to find.
 */
function placeOf(content: Y.XmlFragment, quote: string): CommentPlace {
  const encoded = (position: Y.RelativePosition) => Y.encodeRelativePosition(position);
  for (const text of textsIn(content)) {
    const at = plainTextOfXml(text).indexOf(quote);
    if (at < 0) continue;
    const place = (index: number, side: number) =>
      encoded(Y.createRelativePositionFromTypeIndex(text, index, side));
    const hasTwin = Array.from(textsIn(content), plainTextOfXml).join("\n").split(quote).length > 2;
    return {
      from: place(at, 0),
      to: place(at + quote.length, -1),
      quote,
      ...(hasTwin && { exact: true }),
    };
  }
  const start = encoded(Y.createRelativePositionFromTypeIndex(content, 0));
  return { from: start, to: start, quote };
}

export function* textsIn(type: Y.XmlFragment): Generator<Y.XmlText> {
  for (const child of type.toArray() as unknown[]) {
    if (child instanceof Y.XmlText) yield child;
    else if (child instanceof Y.XmlElement) yield* textsIn(child as Y.XmlFragment);
  }
}

export const plainTextOfXml = (text: Y.XmlText): string =>
  (text.toDelta() as readonly { readonly insert: unknown }[])
    .map(({ insert }) => (typeof insert === "string" ? insert : "\uFFFC"))
    .join("");
