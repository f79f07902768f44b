/**
 * A note's backlinks, while a view shows them: the notes that link to it, and those that only
 * contain its title, which `linkIn` turns into a link. The leader tab finds them in its search
 * index.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { changeNote } from "../notes/change-note.ts";
import { Element } from "../../model/content/content.ts";
import { merge } from "../../model/content/merge.ts";
import type { Mentions, LinkedMention, NoteMentions as NoteMentionsApi } from "../notes/api.ts";
import { Cell } from "../../platform/observable.ts";
import { updateKind } from "@skein/shared/device/placement.ts";
import { titlePattern } from "../../model/text/words.ts";
import { linkFirstMention } from "../../model/mentions/link-first-mention.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";
import { mentionsRequest } from "../search/api.ts";
import type { Space } from "../../engine/space.ts";

/** The delay before the list is refreshed after an edit. */
const refreshAfterMs = 700;
const linkingOrigin = "links a mention";

export class NoteMentions implements NoteMentionsApi {
  readonly mentions = new Cell<Mentions>({ kind: "looking" });
  readonly #space: Space;
  readonly #note: DocumentId;
  readonly #unsubscribers: readonly (() => void)[];
  readonly #refresh: CoalescedTask;
  /** The title in the last query. */
  #title: string;
  #asked = 0;
  #isClosed = false;

  constructor(space: Space, note: DocumentId) {
    const { core, catalog } = space;
    this.#space = space;
    this.#note = note;
    this.#refresh = core.device.scheduler.coalesce(refreshAfterMs, () => void this.#query());
    this.#title = this.#titleNow;
    this.#unsubscribers = [
      core.onApplied.on((entries) => {
        const isText = entries.some(({ operations }) =>
          operations.some(({ kind }) => kind === updateKind),
        );
        if (isText) this.#refresh.request();
      }),
      core.onMissed.on(() => this.#refresh.request()),
      catalog.notes.subscribe(() => {
        if (this.#titleNow !== this.#title) this.#refresh.request();
      }),
    ];
    void this.#query();
  }

  async linkIn(from: DocumentId): Promise<LinkedMention> {
    const { core, notes } = this.#space;
    const note = this.#note;
    const title = this.#titleNow;
    const pattern = titlePattern(title);
    if (pattern === undefined) return { kind: "gone" };
    const link = new Element("noteLink", { note, title }, []);
    const place = { core, notes: notes.loaded, note: from };
    const changed = await changeNote(place, linkingOrigin, (now) =>
      linkFirstMention(now, pattern, link),
    );
    if (changed.kind === "refused") return changed;
    if (changed.kind === "same") return { kind: "gone" };
    const { before, after } = changed;
    return {
      kind: "linked",
      takeBack: async () => {
        // Where someone has changed the link since, their edit stands.
        await changeNote(place, linkingOrigin, (now) => merge(after, now, before, () => {}));
      },
    };
  }

  close(): void {
    this.#isClosed = true;
    for (const undo of this.#unsubscribers) undo();
  }

  get #titleNow(): string {
    return this.#space.catalog.notes.get().find(({ id }) => id === this.#note)?.title ?? "";
  }

  async #query(): Promise<void> {
    if (this.#isClosed) return;
    const { core, link } = this.#space;
    const note = this.#note;
    this.#title = this.#titleNow;
    const asked = ++this.#asked;
    const found = await link.ask(mentionsRequest, core.tag, { note, title: this.#title });
    if (this.#isClosed || asked !== this.#asked) return;
    if (found !== undefined) this.mentions.set({ kind: "found", found });
    // If a refresh fails, the previous result is kept.
    else if (this.mentions.get().kind === "looking") this.mentions.set({ kind: "failed" });
    if (found === undefined || found.isReading) this.#refresh.request();
  }
}
