/**
 * Keeps a published note and its public Yjs room equal in content. They are separate documents, and
 * Yjs updates never pass from one to the other, so every update in the note is authored by a
 * member.
 *
 *      note ──────────┐                        ┌────────── content   ┐
 *                     ├── merge ── hold ───────┤                     ├ one Yjs document, the room
 *      (this member) ─┘     ▲                  └────────── common    ┘
 *                           └───────────────────────────────┘
 *
 * The base of the three-way merge (`common`) is stored in the room, and changes in the same
 * transaction as the content. So it always matches the room, even after a reload, a takeover by
 * another device, or data loss on the relay. `hold` reduces the merged content to what a note
 * supports.
 *
 * Invariants:
 * 1. A change is never undone by a side that has not received it yet.
 * 2. A member's text remains until someone who has seen it deletes it.
 * 3. Nothing is deleted from the note because a note or an external editor does not support it.
 * 4. Where both sides changed the same words, the version that loses is a suggestion in the note.
 */
import type * as Y from "yjs";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import type { Loss } from "../notes/api.ts";
import { type Content, sizeOf } from "../../model/content/content.ts";
import { isMassDeletion } from "../../model/content/mass-deletion.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { withLosses } from "../../model/content/lost-changes.ts";
import { merge } from "../../model/content/merge.ts";
import { NoteSchemaFilter } from "../../model/content/note-schema-filter.ts";
import {
  type Recorded,
  suggestionsFor,
  writeWithSuggestions,
} from "../../model/suggestions/record-losses.ts";
import { hideCells, type RemovedColumns, restoreCells } from "../../model/lists/hidden-cells.ts";
import { bridgesOf, commonOf, contentOf, lossKey } from "./room.ts";
import { UnseenTextRescue } from "../../model/content/unseen-text-rescue.ts";

/**
 * The most that a room may exceed its note by. It is more than one paste allows, and far below the
 * room limit.
 */
const sizeMax = 4_000_000;

/** The origin of the bridge's transactions, which no editor's undo history tracks. */
export const bridgeOrigin = "skein/bridge";

export interface MergerOptions {
  /** While true, the room's edits stay in the room. */
  readonly isLocked?: () => boolean;
  /** The columns whose values stay in the note. */
  readonly removed?: () => RemovedColumns;
  readonly nowMs?: () => number;
  /** Called with the suggestions that a merge has recorded in the note. */
  readonly onSuggested?: (suggestions: readonly Recorded[]) => void;
}

export class RoomMerger {
  readonly #doc: Y.Doc;
  readonly #noteDoc: Y.Doc;
  readonly #note: LiveContent;
  readonly #room: LiveContent;
  readonly #common: LiveContent;
  readonly #form = new NoteSchemaFilter();
  readonly #unread: UnseenTextRescue;
  readonly #options: MergerOptions;

  constructor(note: Y.Doc, room: Y.Doc, options: MergerOptions = {}) {
    this.#options = options;
    this.#noteDoc = note;
    this.#doc = room;
    this.#note = new LiveContent(noteContent(note));
    this.#room = new LiveContent(contentOf(room));
    this.#common = new LiveContent(commonOf(room));
    this.#unread = new UnseenTextRescue(room);
  }

  /** Call this before the update is applied to the room's document. */
  hear(update: Uint8Array): void {
    this.#unread.hear(update);
  }

  /**
   * Merges the note and the room, and writes the result to both. The room's document must be in
   * sync with the relay. It merges nothing if so much is missing from the room that the user must
   * decide ("great loss"), or if the room grew so much that it would burden every member ("too
   * large").
   */
  join(): "joined" | "great loss" | "too large" {
    const common = this.#common.content;
    if (sizeOf(this.#room.content) > sizeMax + sizeOf(this.#note.content)) return "too large";
    const room = this.#unread.restored(common, this.#room.content);
    const bridges = bridgesOf(this.#doc);
    if (!bridges.has(lossKey) && !isMassDeletion(common, room)) {
      this.#merge(common, room);
      return "joined";
    }
    // The flag is stored in the room, so that it survives when another device takes over the
    // syncing.
    if (!bridges.has(lossKey)) bridges.set(lossKey, true);
    return "great loss";
  }

  /**
   * Resolves a "great loss": restores the missing content to the room, or deletes it from the note
   * too.
   */
  settle(loss: Loss): void {
    const [common, room] = [this.#common.content, this.#room.content];
    const intended = loss === "take out" ? room : unionOf(common, room);
    this.#merge(common, intended);
    bridgesOf(this.#doc).delete(lossKey);
  }

  close(): void {
    this.#unread.close();
    for (const each of [this.#note, this.#room, this.#common]) each.close();
  }

  #merge(common: Content, theirs: Content): void {
    const { isLocked: lock, nowMs, onSuggested } = this.#options;
    const [whole, removed] = [this.#note.content, this.#options.removed?.() ?? []];
    const [note, room, isLocked] = [hideCells(whole, removed), this.#room.content, lock?.()];
    const { allowed, content, losses } = withLosses((onConflict) => {
      const both = this.#form.allow(merge(common, note, theirs, onConflict), note, room);
      return { allowed: both, content: this.#form.hold(both, note) };
    });
    const held = isLocked ? note : content;
    const lost = suggestionsFor(this.#noteDoc, losses, { side: "theirs", atMs: nowMs?.() ?? 0 });
    const suggestions = writeWithSuggestions(this.#noteDoc, [lost], bridgeOrigin, () =>
      this.#note.put(restoreCells(held, whole, removed), bridgeOrigin, { wholeProperties: true }),
    );
    this.#doc.transact(() => {
      this.#room.put(isLocked ? allowed : hideCells(allowed, removed), bridgeOrigin);
      this.#common.put(hideCells(held, removed), bridgeOrigin);
    }, bridgeOrigin);
    if (suggestions.length > 0) onSuggested?.(suggestions);
  }
}

/** The union of both contents, without blocks that were emptied in the room. */
function unionOf(common: Content, room: Content): Content {
  const [known, there] = [common, room].map((content) => new Set(content.map(({ key }) => key)));
  const both = common.filter(({ key }) => there?.has(key));
  const added = room.filter(({ key, isBlank }) => !isBlank || known?.has(key));
  return merge(both, common, added);
}
