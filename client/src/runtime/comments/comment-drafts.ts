/**
 * What somebody has begun to write in the fields beside a note: a comment, an answer, other words for one. All of
 * it stands in the draft of the channel that has the note's comments, so it survives what drafts of messages do.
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
  /** Of those about words. */
  readonly place: CommentPlace | undefined;
}

/** In the draft; another form is another version's, and counts as none. */
interface Kept {
  readonly form: 1;
  /** The quote is that of a place, which its name has; empty for those without one. */
  readonly begun: readonly (readonly [name: string, text: string, quote: string])[];
}

export class CommentDrafts implements CommentDraftsApi {
  readonly places: Observable<readonly CommentPlace[]>;
  readonly #places = new Cell<readonly CommentPlace[]>([]);
  readonly #channel: Pick<OpenChannel, "draft" | "changeDraft">;
  #begun: Map<string, Begun>;
  /** The draft as it was read or written here last. */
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

  /** Another tab may have written in other fields since. */
  #follow(): void {
    const { text } = this.#channel.draft.get();
    if (text === this.#text) return;
    this.#text = text;
    this.#begun = read(text);
    this.#tellPlaces();
  }

  #write(): void {
    // A field that somebody has emptied stays for as long as they look at it.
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
