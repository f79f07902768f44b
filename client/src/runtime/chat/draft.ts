/**
 * Stores the content of a channel's composer while the user types. A closing page cannot wait for
 * the database, so an unfinished write is also put into synchronous web storage (`besideDatabase`),
 * where the next page load finds it.
 *
 * A tab *claims* the parts of the draft (draft-form.ts) that it has typed, or found unclaimed, for
 * as long as it has the channel open. In a field where it has none, it shows another tab's. It
 * removes that part only by sending it or typing on at its end, and otherwise stores its own too.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type Draft, stampOfName } from "./api.ts";
import { besideDatabase, forgetBeside } from "../../engine/core/beside-database.ts";
import {
  decodeChanges,
  decodeParts,
  type DraftChange,
  draftOf,
  type DraftPart,
  encodeParts,
  partsOf,
  withChanges,
} from "./draft-form.ts";
import { TabClaims } from "../../engine/core/tab-claims.ts";
import { Cell, derived, sameValue } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Timer } from "../../platform/scheduler.ts";

/** Whether the draft edits a message of that entry. */
export const isEditOf = (
  core: SpaceCore,
  { edit }: Draft,
  entry: Pick<DecryptedEntry, "replica" | "seq">,
): boolean => isNameIn(core, edit?.message ?? "", entry);

export function isNameIn(
  core: SpaceCore,
  message: string,
  { replica, seq }: Pick<DecryptedEntry, "replica" | "seq">,
): boolean {
  const id = stampOfName(message)?.id;
  return id?.replica === core.signerOf(replica) && id.seq === seq;
}

/** The draft is stored after typing pauses for this long. */
const saveAfterMs = 300;

const continues = (before: DraftPart, after: Omit<DraftPart, "id">): boolean =>
  (after.text ?? "").startsWith(before.text ?? "") &&
  (before.field !== "edit" || before.about === after.about);

const draftsBySpace = new WeakMap<SpaceCore, Map<DocumentId, StoredDraft>>();

export class StoredDraft {
  /** The part that this tab shows in each field. */
  readonly #shown = new Cell<readonly DraftPart[]>([]);
  readonly now = derived([this.#shown], draftOf);
  readonly #core: SpaceCore;
  readonly #channel: DocumentId;
  readonly #claims: TabClaims;
  /** Other tabs' parts that the user has deleted or replaced in this one. */
  readonly #dismissed: DraftPart[] = [];
  /** The changes that are not committed yet, oldest first. */
  #changes: readonly DraftChange[] = [];
  /** Some of them are not being written either. */
  #isDirty = false;
  /** The last change emptied a field, as sending does. */
  #isCleared = false;
  /** A message was sent after the last change, so the next one clears its text. */
  #hasSent = false;
  #openViews = 0;
  #reading: Promise<unknown> = Promise.resolve();
  readonly #save: Timer;

  /** One instance per channel and tab, since a message may commit after its channel closed. */
  static of(core: SpaceCore, channel: DocumentId): StoredDraft {
    const drafts = draftsBySpace.get(core) ?? new Map<DocumentId, StoredDraft>();
    const draft = drafts.get(channel) ?? new StoredDraft(core, channel);
    draftsBySpace.set(core, drafts.set(channel, draft));
    return draft;
  }

  private constructor(core: SpaceCore, channel: DocumentId) {
    this.#core = core;
    this.#channel = channel;
    this.#claims = new TabClaims(core.device, `draft/${core.tag}/${channel}`);
    this.#save = core.device.scheduler.timer("draft");
  }

  /** Call when the channel opens, and the result when it closes. */
  open(): () => void {
    this.#openViews++;
    return () => {
      if (--this.#openViews === 0) this.#claims.keepOnly([]);
    };
  }

  read(): Promise<void> {
    const reading = this.#reading.then(() => this.#read());
    this.#reading = reading.catch(() => {});
    return reading;
  }

  async #read(): Promise<void> {
    const { device, tag } = this.#core;
    const before = this.#shown.get();
    const stored = await device.queries.draft(tag, this.#channel);
    const left = this.#readFallback();
    const parts = decodeParts(withChanges(stored, [...left, ...this.#changes]));
    const shown: DraftPart[] = [];
    for (const rivals of Map.groupBy(parts, ({ field }) => field).values()) {
      const part = await this.#choose(rivals);
      if (part !== undefined) shown.push(part);
    }
    // Otherwise this tab has a newer draft.
    if (this.#shown.get() === before && !sameValue(shown, before)) this.#shown.set(shown);
    this.#releaseUnshown();
    if (left.length === 0) return;
    this.#changes = [...left, ...this.#changes];
    this.#write();
  }

  async #choose(rivals: readonly DraftPart[]): Promise<DraftPart | undefined> {
    const wanted = rivals.filter((part) => !this.#dismissed.some((each) => sameValue(each, part)));
    // A tab that reopens the channel returns to its part.
    const known = wanted.filter(({ id }) => this.#shown.get().some((each) => each.id === id));
    if (this.#openViews > 0 && this.#core.device.platform.page.visible.get()) {
      for (const part of new Set([...known, ...wanted]))
        if (await this.#claims.claim(part.id)) return part;
    }
    return known[0] ?? wanted[0];
  }

  #releaseUnshown(): void {
    this.#claims.keepOnly(this.#openViews > 0 ? this.#shown.get().map(({ id }) => id) : []);
  }

  /** Call when a message or an edit is sent, before its field is cleared. */
  sending(): void {
    this.#hasSent = true;
  }

  change(change: Partial<Draft>): void {
    const before = this.#shown.get();
    const after = partsOf({ ...this.now.get(), ...change }).map((next): DraftPart => {
      const old = before.find(({ field }) => field === next.field);
      if (old !== undefined && old.text === next.text && old.about === next.about) return old;
      if (old !== undefined && this.#claims.has(old.id)) return { ...next, id: old.id };
      return { ...next, id: toHex(this.#core.device.env.random.bytes(8)) };
    });
    const gone = before.filter((part) => !after.includes(part));
    const added = after.filter((part) => !before.includes(part));
    if (gone.length + added.length === 0) return;
    for (const old of gone) {
      this.#replace(
        old,
        after.find(({ field }) => field === old.field),
      );
    }
    for (const part of added) {
      this.#record(part);
      void this.#claims.claim(part.id, true);
    }
    this.#isCleared = after.length < before.length;
    this.#hasSent = false;
    this.#save.start(saveAfterMs, () => this.keep());
    this.#shown.set(after);
    this.#releaseUnshown();
  }

  #replace(old: DraftPart, next: DraftPart | undefined): void {
    const { id, ...content } = old;
    // Another tab may show the sent text, and pressing Enter there would send it again.
    if (this.#hasSent) this.#record({ ...content, drops: true });
    if (this.#claims.has(id)) this.#record({ id, drops: true });
    else if (!old.text || (next && continues(old, next))) this.#record({ ...old, drops: true });
    else this.#dismissed.push(old);
  }

  #record(change: DraftChange): void {
    const isObsolete = ({ id }: DraftChange): boolean => id !== undefined && id === change.id;
    this.#changes = [...this.#changes.filter((each) => !isObsolete(each)), change];
    this.#isDirty = true;
  }

  /** Ends the edit, in all tabs, because its message is gone. */
  endEdit(): void {
    const { edit } = this.now.get();
    if (edit === undefined) return;
    this.#record({ field: "edit", about: edit.message, drops: true });
    this.#shown.set(this.#shown.get().filter(({ field }) => field !== "edit"));
    this.keep();
  }

  /** Stores the draft now. Sent text stays in it until committed, so a crash loses nothing. */
  keep(): void {
    this.#save.cancel();
    if (this.#isDirty && !this.#isBeingSent) this.#write();
  }

  /** Stores the draft when a message commits after its channel closed, as nothing else will. */
  sentLate(): void {
    if (!this.#isDirty) return;
    this.#write();
    this.#writeFallback();
  }

  /** Called when the page is hidden, after which it may never run again. */
  leave(): void {
    this.keep();
    if (this.#changes.length > 0 && !this.#isBeingSent) this.#writeFallback();
  }

  #readFallback(): DraftChange[] {
    const left = besideDatabase(this.#core, this.#channel, (marks, key) => marks.getItem(key));
    return typeof left === "string" ? decodeChanges(left) : [];
  }

  /** Another tab's changes stay there, unless this tab has written or replaced them. */
  #writeFallback(changes = this.#changes, settled = changes): void {
    const isSettled = (left: DraftChange): boolean =>
      settled.some((each) => (left.id ? each.id === left.id : sameValue(each, left)));
    const all = [...this.#readFallback().filter((left) => !isSettled(left)), ...changes];
    if (all.length === 0) forgetBeside(this.#core, this.#channel);
    else
      besideDatabase(this.#core, this.#channel, (marks, key) =>
        marks.setItem(key, encodeParts(all)),
      );
  }

  get #isBeingSent(): boolean {
    return this.#isCleared && this.#core.pending > 0;
  }

  #write(): void {
    const { device, tag } = this.#core;
    const changes = this.#changes;
    this.#isDirty = false;
    device.troubles.pendingText.set(this, () => this.now.get().edit?.text ?? this.now.get().text);
    device.queries
      .changeDraft(tag, this.#channel, (stored) => withChanges(stored, changes))
      .then(
        () => {
          device.troubles.writing("drafts", undefined);
          if (changes.some(({ drops }) => drops))
            device.tabs.post({ kind: "draft", space: tag, channel: this.#channel });
          this.#changes = this.#changes.filter((each) => !changes.includes(each));
          // A newer change of the same part may be in the fallback.
          const isFinal = ({ id }: DraftChange): boolean =>
            id === undefined || this.#changes.every((each) => each.id !== id);
          this.#writeFallback([], changes.filter(isFinal));
          if (this.#changes.length === 0) device.troubles.pendingText.delete(this);
        },
        (error: unknown) => {
          this.#isDirty = true;
          device.troubles.writing("drafts", error);
        },
      );
  }
}
