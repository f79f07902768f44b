/**
 * Saves what this device wrote in a permanently deleted note that the deleting owner did not have
 * yet. It becomes a private note, without the blocks that the device left unchanged.
 */
import { seqOf, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import { bytesOfId } from "@skein/shared/id/id.ts";
import { commentsOn } from "@skein/shared/note/comments-channel.ts";
import { readStoredVersions } from "@skein/shared/read-models/version-rows.ts";
import { suggestedText } from "@skein/shared/note/suggestions.ts";
import { isSuggestionMessage } from "../../model/chat/suggestion-message.ts";
import { type Content, Element, keysIn } from "../../model/content/content.ts";
import { plainLine } from "../../model/events/event-content.ts";
import { commentsOf, lastEdits } from "../erasure/note-writers.ts";
import { amendedMessages, textOf } from "../messages/amended-messages.ts";
import { textToShow } from "../messages/mention-text.ts";
import { nameOfStamp } from "../messages/message-views.ts";
import { storedSuggestions } from "../notes/stored-suggestions.ts";
import { copyFiles } from "./copy-files.ts";
import { newLateEditsNote } from "./late-edits-note.ts";
import { lastLabels, lateTitle, lateVersions } from "./late-versions.ts";
import { copyOrigin, withNote } from "./note-pair.ts";
import type { NoteRef } from "./note-ref.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";

/** @param seen the entries that the owner had. */
export async function keepOwnWriting(
  held: OpenSpaces,
  from: NoteRef,
  seen: VersionVector,
): Promise<void> {
  const content = [...(await lateBlocks(from, seen)), ...(await lateComments(from, seen))];
  if (content.length === 0) return;
  const to = await newLateEditsNote(held, from, bytesOfId(from.space.core.log));
  if (to === undefined) return;
  await copyFiles(from, to, content);
  await withNote(to, async (kept) => {
    kept.text.put(content, copyOrigin);
    await kept.commit();
  });
  const title = lateTitle((await lastLabels(from))?.[0]);
  await to.space.catalog.createNotes([{ id: to.note, title }]);
}

async function lateBlocks(from: NoteRef, seen: VersionVector): Promise<Content> {
  const { core } = from.space;
  // Replaying a history is slow, and few of a trash's notes have late edits.
  const { versions } = await readStoredVersions(core.device.kv, core.tag, from.note);
  const vectors = [
    await lastEdits(core, from.note),
    ...[...versions.values()].map(({ vector }) => vector),
  ];
  if (vectors.every((vector) => seqOf(vector, core.log) <= seqOf(seen, core.log))) return [];
  const late = await lateVersions(from, seen);
  return late ? without(late.own, new Set(keysIn(late.before))) : [];
}

/** Of a list or table that has changed, only the changed items or rows remain. */
const without = (blocks: Content, known: ReadonlySet<string>): Content =>
  blocks.flatMap((block) => {
    if (known.has(block.key)) return [];
    if (!(block instanceof Element) || !/List$|^table$/u.test(block.name)) return block;
    const items = block.children.filter(({ key }) => !known.has(key));
    return items.length === 0 ? [] : new Element(block.name, block.attributes, items);
  });

async function lateComments(
  { space: { core }, note }: NoteRef,
  seen: VersionVector,
): Promise<Content> {
  const messages = await commentsOf(core, note);
  const late = messages.filter(
    ({ id }) => id.replica === core.log && id.seq > seqOf(seen, core.log),
  );
  if (late.length === 0) return [];
  const suggestions = await storedSuggestions(core, note);
  /** The comment that announces a suggestion has only the start of its text. */
  const wholeText = (name: string, text: string): string => {
    const suggestion = suggestions.find(({ messages: linked }) => linked.includes(name));
    return (suggestion && isSuggestionMessage(text) && suggestedText(suggestion)) || text;
  };
  return (await amendedMessages(core, commentsOn(core.device.suite, note), late))
    .filter(({ isDeleted }) => !isDeleted)
    .map((each) => wholeText(nameOfStamp(each.message), textToShow(core, textOf(each)).text))
    .flatMap((text) => text.split("\n"))
    .map((line) => new Element("paragraph", {}, plainLine(line)));
}
