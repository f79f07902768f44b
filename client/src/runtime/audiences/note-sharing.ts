/**
 * Implements `NoteSharing` for one note while a view shows it: its guest links, moves to other
 * readers, and edits that reached the original after a move.
 */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { Cell, derived, each, type Observable, sameValue } from "../../platform/observable.ts";
import {
  type GuestLink,
  type GuestRole,
  type NoteGuestLink,
  type NotePlace,
  type NoteSharing,
  SharingRefused,
} from "./sharing-api.ts";
import { lateRowsOf } from "./late-rows.ts";
import { loadCopying } from "./load-copying.ts";
import { isUnambiguous, type NoteRef, siblingsOf } from "./note-ref.ts";
import type { Space } from "../../engine/space.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import {
  type LinkRecord,
  type MoveRecord,
  readRecords,
  recordClosed,
  recordLateEdits,
  recordLink,
} from "./records.ts";
import { watchDocument } from "../../engine/core/watch-document.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";
import { createGuestLink, renewGuestLink } from "./guest-links.ts";
import { movedHeader } from "../../model/chat/imported.ts";
import { kindOf } from "../../engine/core/space-kind.ts";

/**
 * Longer than an automatic merge takes, so that the user is not asked about edits that are about to
 * be merged.
 */
const refreshAfterMs = 1_000;

interface LateEdits {
  readonly from: NoteRef;
  readonly move: DocumentId;
  /** `from` is the private note that keeps the late edits of an erased original. */
  readonly isKept: boolean;
}

export class LiveNoteSharing {
  readonly links: Observable<readonly GuestLink[]>;
  /** Revoked links that may still open, because no device of their creator has confirmed the revocation. */
  readonly closingLinks: Observable<readonly GuestLink[]>;
  /** The notes that this one was moved from, which their audiences can still read. */
  readonly originals = new Cell<readonly NotePlace[]>([]);
  /** An original that was edited after this note was moved from it, and whose changes are not merged. */
  readonly editedOriginal: Observable<NotePlace | undefined>;
  readonly #held: OpenSpaces;
  readonly #ref: NoteRef;
  readonly #edited = new Cell<LateEdits | undefined>(undefined);
  readonly #soon: CoalescedTask;
  readonly #watched = new Map<string, () => void>();
  #isClosed = false;

  static async open(held: OpenSpaces, tag: SpaceTag, note: DocumentId): Promise<NoteSharing> {
    const space = held.space(tag);
    // Untranslated: an error for programs.
    if (space === undefined) throw new Error(`The space ${tag} is not open on this device.`);
    const sharing = new LiveNoteSharing(held, { space, note });
    await sharing.#refresh();
    return sharing;
  }

  private constructor(held: OpenSpaces, ref: NoteRef) {
    const { core } = ref.space;
    this.#held = held;
    this.#ref = ref;
    const linksThatAre = (wanted: NoteGuestLink["state"]): Observable<readonly GuestLink[]> =>
      derived(
        [ref.space.guestLinks],
        (links = []) =>
          links.flatMap(({ note, state, ...link }) =>
            note === ref.note && state === wanted ? [link] : [],
          ),
        sameValue,
      );
    this.links = linksThatAre("open");
    this.closingLinks = linksThatAre("closing");
    this.editedOriginal = derived(
      [this.#edited],
      (edited) => edited && { space: edited.from.space.tag, note: edited.from.note },
      sameValue,
    );
    this.#soon = core.device.scheduler.coalesce(
      refreshAfterMs,
      () => this.#refresh(),
      "note sharing",
    );
    this.#watch("records", (onChange) => watchDocument(core, core.documents.settings, onChange));
  }

  /** Copies the note and trashes the original. Resolves with the new id. Can reject with `SharingRefused`. */
  async move(audience: SpaceTag, { isFromTrash = false } = {}): Promise<DocumentId> {
    const target = this.#held.space(audience);
    if (target === undefined)
      throw new SharingRefused(t("You are no longer in that conversation."));
    const [{ moveNote }] = await Promise.all([loadCopying(), this.#refresh()]);
    if (this.links.get().length > 0) throw new SharingRefused(t("Revoke the guest links first."));
    return moveNote(this.#held, this.#ref, target, isFromTrash);
  }

  /** Whether a move there would withhold removed columns, because that audience has new readers. */
  async leavesColumnsBehind(audience: SpaceTag): Promise<boolean> {
    const target = this.#held.space(audience);
    const { leavesColumnsBehind } = await loadCopying();
    return target !== undefined && leavesColumnsBehind(this.#ref, target);
  }

  /** Resolves `editedOriginal` by merging or ignoring its changes. */
  async settle(answer: "merge" | "ignore"): Promise<void> {
    const edited = this.#edited.get();
    if (edited === undefined) return;
    const {
      copyComments,
      hasLateEdits,
      ignoreLateEdits,
      mergeLateLabels,
      mergeLateText,
      moveRows,
    } = await loadCopying();
    const { from, move, isKept } = edited;
    const rows = isKept ? [] : lateRowsOf(from);
    if (answer === "ignore") {
      if (!isKept) await ignoreLateEdits(from, move);
      for (const { note } of rows) await from.space.catalog.trashOriginal(note);
    } else if (isKept && (await hasLateEdits(from, move)) === undefined) {
      // A private note without a merge base is a late row.
      if (from.space === this.#ref.space)
        await from.space.catalog.moveNote(from.note, this.#ref.note, "last");
      else await moveRows(this.#held, [from], this.#ref);
    } else {
      await mergeLateText(this.#held, from, this.#ref, move);
      await mergeLateLabels(from, this.#ref, move);
      await moveRows(this.#held, rows, this.#ref);
      if (isKept) {
        await copyComments(from, this.#ref, movedHeader);
        await from.space.catalog.trashOriginal(from.note);
      }
    }
    if (isKept) await recordLateEdits(from.space.core, from.note, undefined);
    await this.#refresh();
  }

  /** Needs the relay. Resolves with the link. Can reject with `SharingRefused`. */
  async createLink(role: GuestRole): Promise<string> {
    try {
      return await createGuestLink(this.#held, this.#ref, role);
    } finally {
      await this.#refresh();
    }
  }

  /** As `createLink`, for one of the user's own links that admits nobody. Its guests stay. */
  renewLink(link: GuestLink): Promise<string> {
    return renewGuestLink(this.#held, this.#ref, link);
  }

  /** Any editor can. It takes effect when a device of the link's creator learns of it. */
  async revokeLink(link: SpaceTag): Promise<void> {
    await recordLink(this.#ref.space.core, link, undefined);
    await this.#refresh();
  }

  close(): void {
    this.#isClosed = true;
    for (const stop of this.#watched.values()) stop();
  }

  #watch(key: string, start: (onChange: () => void) => () => void): void {
    if (!this.#isClosed && !this.#watched.has(key))
      this.#watched.set(
        key,
        start(() => this.#soon.request()),
      );
  }

  async #refresh(): Promise<void> {
    const { core } = this.#ref.space;
    if (this.#isClosed) return;
    try {
      const [{ links, moves }] = await Promise.all([
        readRecords(core),
        this.#ref.space.guestLinks.read(),
      ]);
      await this.#confirmClosed(links);
      await this.#findEdited(moves);
      core.device.troubles.storage("note sharing", undefined);
    } catch (error) {
      if (!this.#isClosed && !(error instanceof SharingRefused))
        core.device.troubles.storage("note sharing", error);
    }
  }

  /** Records the closing of the user's links that ended while the user was removed or read-only. */
  async #confirmClosed(links: readonly LinkRecord[]): Promise<void> {
    const { core } = this.#ref.space;
    for (const { space, created, isClosed } of links) {
      if (isClosed || created?.host !== core.me || this.#held.core(space)) continue;
      const record = (await this.#held.records()).find(({ key }) => key === space);
      if (record?.value.left === "gone") await recordClosed(core, space);
    }
  }

  async #findEdited(moves: readonly MoveRecord[]): Promise<void> {
    if (!moves.some(({ note }) => note === this.#ref.note)) return;
    this.#watch("trees", (onChange) =>
      each(this.#held.all, ({ catalog }) => catalog.changed).subscribe(onChange),
    );
    const { traceOriginals } = await loadCopying();
    const { originals } = await traceOriginals(this.#held, this.#ref, {
      onCandidate: ({ space, note }) =>
        this.#watch(note, (onChange) => watchDocument(space.core, note, onChange)),
    });
    const end = originals.findIndex(
      ({ space, note, isAfterGap }) => isAfterGap || !space.catalog.tree.get().is("trashed", note),
    );
    const from = originals
      .slice(0, end < 0 ? undefined : end)
      .find((each) => (each.isEdited || lateRowsOf(each).length > 0) && each.space.core.mayWrite);
    this.originals.set(originals.map(({ space, note }) => ({ space: space.tag, note })));
    const edited = from ? { from, move: from.move, isKept: false } : await this.#findKept();
    this.#edited.set(this.#ref.space.core.mayWrite ? edited : undefined);
  }

  async #findKept(): Promise<LateEdits | undefined> {
    const [held, ref] = [this.#held, this.#ref];
    if (!isUnambiguous(held, ref)) return undefined;
    const audiences = [ref.space, ...siblingsOf(held, ref.space)];
    for (const space of audiences.filter(({ core }) => kindOf(core) === "private notes")) {
      for (const [note, move] of (await readRecords(space.core)).lateEdits) {
        const tree = space.catalog.tree.get();
        const isListed = tree.get(note) !== undefined && !tree.is("trashed", note);
        if (isListed && (await this.#descendsFrom(audiences, move)))
          return { from: { space, note }, move, isKept: true };
      }
    }
    return undefined;
  }

  /** Whether this note is `first`, or has been moved on from it. */
  async #descendsFrom(audiences: readonly Space[], first: DocumentId): Promise<boolean> {
    const notes = new Set([first]);
    const moves = (await Promise.all(audiences.map(({ core }) => readRecords(core)))).flatMap(
      (records) => records.moves,
    );
    for (const note of notes)
      for (const move of moves) if (move.original === note) notes.add(move.note);
    return notes.has(this.#ref.note);
  }
}
