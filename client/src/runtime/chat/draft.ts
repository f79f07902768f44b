/**
 * What stands in a channel's composer, kept while somebody types. A page that goes away cannot wait for its
 * database: what that had no time for lies beside it, for the next page.
 */
import type { OpenedEntry } from "@skein/shared/device/delivery.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type Draft, stampOfName } from "../api/chat.ts";
import { besideDatabase, forgetBeside } from "../core/beside-database.ts";
import { decodeDraft, encodeDraft } from "./draft-form.ts";
import { Cell, derived } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { scheduleWork } from "../core/pending-work.ts";

/** Before these disappear: an edit that is not done has all the words of its message. */
export async function forgetEdits(core: SpaceCore, entries: readonly OpenedEntry[]): Promise<void> {
  for (const [channel, going] of Map.groupBy(entries, ({ plain }) => plain?.document)) {
    if (channel !== undefined) await forgetEditsIn(core, channel, going);
  }
}

export async function forgetEditsIn(
  core: SpaceCore,
  channel: DocumentId,
  going: readonly Pick<OpenedEntry, "replica" | "seq">[],
): Promise<void> {
  const { device, tag } = core;
  const without = (kept: string): string => {
    const draft = decodeDraft(kept);
    const isOver = going.some((entry) => isEditOf(core, draft, entry));
    return isOver ? encodeDraft({ ...draft, edit: undefined }) : kept;
  };
  besideDatabase(core, channel, (marks, key) => {
    const left = marks.getItem(key);
    if (left !== null) marks.setItem(key, without(left));
  });
  await device.models.changeDraft(tag, channel, without);
}

/** Whether it edits a message of that entry. */
export function isEditOf(
  core: SpaceCore,
  { edit }: Draft,
  { replica, seq }: Pick<OpenedEntry, "replica" | "seq">,
): boolean {
  const id = stampOfName(edit?.message ?? "")?.id;
  return id?.replica === core.signerOf(replica) && id.seq === seq;
}

/** It is written when typing pauses. */
const keepAfterMs = 300;

const draftsBySpace = new WeakMap<SpaceCore, Map<DocumentId, KeptDraft>>();

export class KeptDraft {
  /** As the database is to have it. That of a later version stays until somebody writes here. */
  readonly #text = new Cell("");
  readonly now = derived([this.#text], decodeDraft);
  readonly #core: SpaceCore;
  readonly #channel: DocumentId;
  /** As this tab read or wrote it last, if it could: another tab may have kept another one since. */
  #kept: string | undefined = "";
  /** Writes that have not come to their end. */
  #writing = 0;
  /** Somebody was at this tab when it changed last: then it is the newest of all tabs. */
  #isTyped = false;
  #cancelSave: (() => void) | undefined;

  /** One for a tab, however often it opens the channel: a message may be sent when that was left, or is open anew. */
  static of(core: SpaceCore, channel: DocumentId): KeptDraft {
    const drafts = draftsBySpace.get(core) ?? new Map<DocumentId, KeptDraft>();
    const draft = drafts.get(channel) ?? new KeptDraft(core, channel);
    draftsBySpace.set(core, drafts.set(channel, draft));
    return draft;
  }

  private constructor(core: SpaceCore, channel: DocumentId) {
    this.#core = core;
    this.#channel = channel;
  }

  async read(): Promise<void> {
    const { device, tag } = this.#core;
    const before = this.#text.get();
    const kept = await device.models.draft(tag, this.#channel);
    // This tab has a newer one.
    if (this.#text.get() !== before || before !== this.#kept) return;
    const left =
      besideDatabase(this.#core, this.#channel, (marks, key) => marks.getItem(key)) ?? undefined;
    this.#kept = kept;
    this.#text.set(left ?? kept);
    if (left !== undefined) this.#write();
  }

  change(change: Partial<Draft>): void {
    this.#cancelSave?.();
    this.#cancelSave = scheduleWork(this.#core.device, "draft", keepAfterMs, () => this.keep());
    this.#isTyped = this.#core.device.platform.page.active.get();
    this.#text.set(encodeDraft({ ...this.now.get(), ...change }));
  }

  /** Its message is gone. Nobody has written here for that, so what another tab has kept since stays. */
  endEdit(): void {
    const { edit } = this.now.get();
    if (edit === undefined) return;
    const without = (kept: string): string => {
      const draft = decodeDraft(kept);
      return draft.edit?.message === edit.message
        ? encodeDraft({ ...draft, edit: undefined })
        : kept;
    };
    const isKept = this.#text.get() === this.#kept;
    if (isKept) this.#kept = without(this.#text.get());
    this.#text.set(without(this.#text.get()));
    if (!isKept) return this.keep();
    const { device, tag } = this.#core;
    device.models
      .changeDraft(tag, this.#channel, without)
      .catch((error: unknown) => device.troubles.writing("drafts", error));
  }

  /** What was sent stays a draft until it is committed: a crash in between loses nothing. */
  keep(): void {
    this.#cancelSave?.();
    if (this.#text.get() !== this.#kept && !this.#isBeingSent) this.#write();
  }

  /** Its message was committed after the channel was closed. Nothing calls `keep` or `leave` after that. */
  sentLate(): void {
    if (this.#text.get() === this.#kept) return;
    this.#write();
    this.#writeBeside();
  }

  /** The page is out of sight, and may never be seen again. */
  leave(): void {
    this.keep();
    if (this.#writing > 0 && !this.#isBeingSent) this.#writeBeside();
  }

  #writeBeside(): void {
    besideDatabase(this.#core, this.#channel, (marks, key) => marks.setItem(key, this.#text.get()));
  }

  get #isBeingSent(): boolean {
    return this.#text.get() === "" && this.#core.pending > 0;
  }

  #write(): void {
    const { device, tag } = this.#core;
    const [before, text] = [this.#kept, this.#text.get()];
    this.#kept = text;
    this.#writing++;
    device.troubles.pendingText.set(this, () => this.now.get().edit?.text ?? this.now.get().text);
    // A message that waited for its files goes out while its author may be writing in another tab.
    const isBehind =
      before !== undefined && !device.platform.page.active.get() && (text === "" || !this.#isTyped);
    const writing = isBehind
      ? device.models.changeDraft(tag, this.#channel, (kept) => (kept === before ? text : kept))
      : device.models.putDraft(tag, this.#channel, text);
    writing
      .then(
        () => {
          device.troubles.writing("drafts", undefined);
          // Another tab may show these words, and Enter there would send them again.
          if (text === "") device.tabs.post({ kind: "draft", space: tag, channel: this.#channel });
          if (this.#writing > 1) return;
          forgetBeside(this.#core, this.#channel);
          device.troubles.pendingText.delete(this);
        },
        (error: unknown) => {
          this.#kept = undefined;
          device.troubles.writing("drafts", error);
        },
      )
      .finally(() => this.#writing--);
  }
}
