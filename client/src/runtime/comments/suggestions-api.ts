/** Makes and decides suggestions as this user. Loads Yjs and the note schema. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { CommentPlace } from "@skein/shared/note/comment-places.ts";
import {
  type Decider,
  declineSuggestion,
  recordSuggestion,
  reopenSuggestion,
  suggestedText,
} from "@skein/shared/note/suggestions.ts";
import type { Space } from "../../engine/space.ts";
import { suggestionMessage } from "../../model/chat/suggestion-message.ts";
import { accept, type AcceptResult } from "../../model/suggestions/accept.ts";
import { FlatNote } from "../../model/suggestions/flat-note.ts";
import { locateSuggestion } from "../../model/suggestions/locate-suggestion.ts";
import { typedChange } from "../../model/suggestions/typed-change.ts";
import { draftName, type NoteComments } from "./api.ts";

/** Both texts of a suggestion must fit in one update, also at three bytes a character. */
const suggestionUnitsMax = 5_000;

/** `changed`: the range no longer holds the text that the user edited. */
export type SuggestResult = "suggested" | "same" | "changed" | "too long" | "refused";

export class NoteSuggestions {
  readonly #space: Pick<Space, "core" | "catalog">;
  readonly #comments: NoteComments;

  constructor(space: Pick<Space, "core" | "catalog">, comments: NoteComments) {
    this.#space = space;
    this.#comments = comments;
  }

  /** Suggests `text` in place of a range, whose quote must be its whole text. */
  async suggest(place: CommentPlace, text: string): Promise<SuggestResult> {
    const { core } = this.#space;
    const { doc, drafts } = this.#comments;
    if (!core.mayWrite) return "refused";
    const flat = new FlatNote(doc);
    const range = locateSuggestion(flat, place.quote, place);
    if (range.text !== place.quote) return "changed";
    const change = typedChange(flat, range, text);
    if (change === undefined) return "same";
    const { replaced, runs } = change;
    const suggested = suggestedText(change);
    if (Math.max(replaced.length, suggested.length) > suggestionUnitsMax) return "too long";
    const name = toHex(core.device.env.random.bytes(8));
    doc.transact(() => recordSuggestion(doc, { name, replaced, runs, ...this.#me }, change.place));
    drafts.forget(draftName.suggest(place));
    await this.#comments.startThread(name, suggestionMessage(replaced, suggested));
    return "suggested";
  }

  /**
   * It is refused wherever an edit is: for a reader, and in a locked or trashed note.
   * @param seen the text that the user agreed to replace, if that has changed since.
   */
  accept(name: string, seen?: string): AcceptResult | "refused" {
    const { core, catalog } = this.#space;
    const { doc, note, readOnly } = this.#comments;
    if (!core.mayWrite || readOnly.get() || catalog.tree.get().is("trashed", note))
      return "refused";
    return accept(doc, name, this.#me, seen);
  }

  /** Withdraws it, if it is the user's own. */
  decline(name: string): void {
    if (this.#space.core.mayWrite) declineSuggestion(this.#comments.doc, name, this.#me);
  }

  reopen(name: string): void {
    if (this.#space.core.mayWrite) reopenSuggestion(this.#comments.doc, name);
  }

  get #me(): Decider {
    const { core } = this.#space;
    return { by: core.me, atMs: core.device.env.clock.now() };
  }
}
