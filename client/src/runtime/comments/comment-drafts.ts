/**
 * Stores the unsent text in a note's comment fields: new comments, replies and edits. All of it is
 * encoded in the draft of the note's comment channel, so it is as durable as a message draft.
 */
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import type { CommentPlace } from "@skein/shared/note/comment-places.ts";
import type { OpenChannel } from "../api/chat.ts";
import { Cell, type Observable } from "../../platform/observable.ts";
import type { DraftName, CommentDrafts as CommentDraftsApi } from "../api/comments.ts";

/** @public */
export { type DraftName, draftName } from "../api/comments.ts";

interface Begun {
  readonly text: string;
  /** The commented range, for a comment on selected text. */
  readonly place: CommentPlace | undefined;
}

/** The stored JSON. A value with another schema version (`form`) is treated as empty. */
interface Kept {
  readonly form: 1;
  /**
   * `quote` is the commented text, whose range is encoded in `name`. It is empty for drafts without
   * a range.
   */
  readonly begun: readonly (readonly [name: string, text: string, quote: string])[];
}

export class CommentDrafts implements CommentDraftsApi {
  readonly places: Observable<readonly CommentPlace[]>;
  readonly #places = new Cell<readonly CommentPlace[]>([]);
  readonly #channel: Pick<OpenChannel, "draft" | "changeDraft">;
  #begun: Map<string, Begun>;
  /** The channel draft as this object last read or wrote it. */
  #text: string;

  constructor(channel: Pick<OpenChannel, "draft" | "changeDraft">) {
    this.places = this.#places;
    this.#channel = channel;
    this.#text = channel.draft.get().text;
    this.#begun = read(this.#text);
    this.#tellPlaces();
  }

  of(name: DraftName): string {
    return this.#begun.get(name)?.text ?? "";
  }

  keep(name: DraftName, text: string, place?: CommentPlace): void {
    this.#follow();
    const isNew = !this.#begun.has(name);
    this.#begun.set(name, { text, place });
    this.#write();
    if (isNew) this.#tellPlaces();
  }

  forget(name: DraftName, sent?: string): void {
    this.#follow();
    if (sent !== undefined && this.of(name) !== sent) return;
    if (!this.#begun.delete(name)) return;
    this.#write();
    this.#tellPlaces();
  }

  /** Reloads the drafts, because another tab may have changed other fields. */
  #follow(): void {
    const { text } = this.#channel.draft.get();
    if (text === this.#text) return;
    this.#text = text;
    this.#begun = read(text);
    this.#tellPlaces();
  }

  #write(): void {
    // An emptied field is not stored, but stays open in this view.
    const begun = [...this.#begun]
      .filter(([, { text }]) => text.trim() !== "")
      .map(([name, { text, place }]) => [name, text, place?.quote ?? ""] as const);
    const kept: Kept = { form: 1, begun };
    this.#text = begun.length === 0 ? "" : JSON.stringify(kept);
    this.#channel.changeDraft({ text: this.#text });
  }

  #tellPlaces(): void {
    const places = [...this.#begun.values()].flatMap(({ place }) => place ?? []);
    this.#places.set(places.toReversed());
  }
}

function read(draft: string): Map<string, Begun> {
  if (draft === "") return new Map();
  try {
    const { form, begun } = JSON.parse(draft) as Kept;
    if (form !== 1) return new Map();
    return new Map(
      begun.map(([name, text, quote]) => {
        const [, from = "", to = ""] = name.split(" ");
        const place = quote === "" ? undefined : { from: fromHex(from), to: fromHex(to), quote };
        return [name, { text, place }];
      }),
    );
  } catch {
    return new Map();
  }
}
