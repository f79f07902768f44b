/**
 * A note's backlinks, while a view shows them: the notes that link to it, and those that only
 * contain its title, which `linkIn` turns into a link. The leader tab finds them in its search
 * index.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { changeNote } from "../notes/change-note.ts";
import { Element } from "../../model/content/content.ts";
import { merge } from "../../model/content/merge.ts";
import type {
  Mentions,
  LinkedMention,
  NoteMentions as NoteMentionsApi,
  NoteRow,
} from "../notes/api.ts";
import type { LeaderLink } from "../../engine/core/leader-link.ts";
import { Cell, type Observable } from "../../platform/observable.ts";
import type { OpenNotes } from "../notes/open-notes.ts";
import { updateKind } from "@skein/shared/device/placement.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { titlePattern } from "../../model/text/words.ts";
import { linkFirstMention } from "../../model/mentions/link-first-mention.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";
import { mentionsRequest } from "../search/api.ts";

export interface NoteMentionsOptions {
  readonly core: SpaceCore;
  readonly link: LeaderLink;
  readonly notes: OpenNotes;
  readonly rows: Observable<readonly NoteRow[]>;
  readonly note: DocumentId;
}

/** The delay before the list is refreshed after an edit. */
const refreshAfterMs = 700;
const linkingOrigin = "links a mention";

export class NoteMentions implements NoteMentionsApi {
  readonly mentions = new Cell<Mentions>({ kind: "looking" });
  readonly #options: NoteMentionsOptions;
  readonly #unsubscribers: readonly (() => void)[];
  readonly #refresh: CoalescedTask;
  /** The title in the last query. */
  #title: string;
  #asked = 0;
  #isClosed = false;

  constructor(options: NoteMentionsOptions) {
    this.#options = options;
    this.#refresh = options.core.device.scheduler.coalesce(
      refreshAfterMs,
      () => void this.#query(),
    );
    const { core, rows } = options;
    this.#title = this.#titleNow;
    this.#unsubscribers = [
      core.onApplied.on((entries) => {
        const isText = entries.some(({ operations }) =>
          operations.some(({ kind }) => kind === updateKind),
        );
        if (isText) this.#refresh.request();
      }),
      core.onMissed.on(() => this.#refresh.request()),
      rows.subscribe(() => {
        if (this.#titleNow !== this.#title) this.#refresh.request();
      }),
    ];
    void this.#query();
  }

  async linkIn(from: DocumentId): Promise<LinkedMention> {
    const { core, notes, note } = this.#options;
    const title = this.#titleNow;
    const pattern = titlePattern(title);
    if (pattern === undefined) return { kind: "gone" };
    const link = new Element("noteLink", { note, title }, []);
    const place = { core, notes, note: from };
    const changed = await changeNote(place, linkingOrigin, (now) =>
      linkFirstMention(now, pattern, link),
    );
    if (changed.kind === "refused") return changed;
    if (changed.kind === "same") return { kind: "gone" };
    const { before, after } = changed;
    return {
      kind: "linked",
      takeBack: async () => {
        await changeNote(place, linkingOrigin, (now) => merge(after, now, before));
      },
    };
  }

  close(): void {
    this.#isClosed = true;
    for (const undo of this.#unsubscribers) undo();
  }

  get #titleNow(): string {
    const { rows, note } = this.#options;
    return rows.get().find(({ id }) => id === note)?.title ?? "";
  }

  async #query(): Promise<void> {
    if (this.#isClosed) return;
    const { core, link, note } = this.#options;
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
