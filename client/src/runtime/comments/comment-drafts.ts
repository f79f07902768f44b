/**
 * Stores the unsent text in a note's comment fields: new comments, replies and edits. All of it is
 * encoded in the draft of the note's comment channel, so it is as durable as a message draft.
 */
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import type { OpenChannel } from "../chat/api.ts";
import { Cell, type Observable } from "../../platform/observable.ts";
import type { DraftName, DraftPlace, CommentDrafts as CommentDraftsApi } from "./api.ts";

interface FieldDraft {
  readonly text: string;
  /** The commented range, for a comment on selected text. */
  readonly place: DraftPlace | undefined;
}

/** The stored JSON. A value with another schema version (`form`) is treated as empty. */
interface StoredDrafts {
  readonly form: 1;
  /** `name` identifies the field and encodes its range. `quote` is that range's text, if any. */
  readonly begun: readonly (readonly [name: string, text: string, quote: string])[];
}

export class CommentDrafts implements CommentDraftsApi {
  readonly places: Observable<readonly DraftPlace[]>;
  readonly #places = new Cell<readonly DraftPlace[]>([]);
  readonly #channel: Pick<OpenChannel, "draft" | "changeDraft">;
  #drafts: Map<string, FieldDraft>;
  /** The channel draft as this object last read or wrote it. */
  #text: string;

  constructor(channel: Pick<OpenChannel, "draft" | "changeDraft">) {
    this.places = this.#places;
    this.#channel = channel;
    this.#text = channel.draft.get().text;
    this.#drafts = read(this.#text);
    this.#publishPlaces();
  }

  of(name: DraftName): string {
    return this.#drafts.get(name)?.text ?? "";
  }

  keep(name: DraftName, text: string, place?: DraftPlace): void {
    this.#follow();
    const isNew = !this.#drafts.has(name);
    this.#drafts.set(name, { text, place });
    this.#write();
    if (isNew) this.#publishPlaces();
  }

  forget(name: DraftName, sent?: string): void {
    this.#follow();
    if (sent !== undefined && this.of(name) !== sent) return;
    if (!this.#drafts.delete(name)) return;
    this.#write();
    this.#publishPlaces();
  }

  /** Reloads the drafts, because another tab may have changed other fields. */
  #follow(): void {
    const { text } = this.#channel.draft.get();
    if (text === this.#text) return;
    this.#text = text;
    this.#drafts = read(text);
    this.#publishPlaces();
  }

  #write(): void {
    // An emptied field is not stored, but stays open in this view.
    const begun = [...this.#drafts]
      .filter(([, { text }]) => text.trim() !== "")
      .map(([name, { text, place }]) => [name, text, place?.quote ?? ""] as const);
    const kept: StoredDrafts = { form: 1, begun };
    this.#text = begun.length === 0 ? "" : JSON.stringify(kept);
    this.#channel.changeDraft({ text: this.#text });
  }

  #publishPlaces(): void {
    const places = [...this.#drafts.values()].flatMap(({ place }) => place ?? []);
    this.#places.set(places.toReversed());
  }
}

function read(draft: string): Map<string, FieldDraft> {
  if (draft === "") return new Map();
  try {
    const { form, begun } = JSON.parse(draft) as StoredDrafts;
    if (form !== 1) return new Map();
    return new Map<string, FieldDraft>(
      begun.map(([name, text, quote]) => {
        const [kind, from = "", to = ""] = name.split(" ");
        const isSuggestion = kind === "suggest";
        if (quote === "" && !isSuggestion) return [name, { text, place: undefined }];
        const range = { from: fromHex(from), to: fromHex(to), quote };
        return [name, { text, place: { ...range, ...(isSuggestion && { isSuggestion }) } }];
      }),
    );
  } catch {
    return new Map();
  }
}
