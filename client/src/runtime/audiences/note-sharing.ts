/** Implements `NoteSharing` for one note, for as long as a view shows it. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import {
  Cell,
  derived,
  each,
  type Observable,
  sameValue,
  Soon,
} from "../../platform/observable.ts";
import {
  type GuestLink,
  type GuestRole,
  type NotePlace,
  type NoteSharing,
  SharingRefused,
} from "../api/note-sharing.ts";
import { outdatedDevices } from "../core/features.ts";
import { trackTask } from "../core/pending-work.ts";
import {
  canEdit,
  findOriginal,
  isUnambiguous,
  type NoteRef,
  type NoteSpaces,
  parentOf,
} from "./note-ref.ts";
import {
  type LinkRecord,
  readRecords,
  recordClosed,
  recordLink,
  watchDocument,
} from "./records.ts";

/** Longer than an automatic merge takes, so that it raises no question. */
const refreshAfterMs = 1_000;

const loadMoves = () => import("./move-note.ts");

export class LiveNoteSharing implements NoteSharing {
  readonly links: Observable<readonly GuestLink[]>;
  readonly closingLinks: Observable<readonly GuestLink[]>;
  readonly originals = new Cell<readonly NotePlace[]>([]);
  readonly editedOriginal: Observable<NotePlace | undefined>;
  readonly #held: NoteSpaces;
  readonly #ref: NoteRef;
  readonly #links = new Cell<readonly LinkRecord[]>([]);
  readonly #edited = new Cell<{ readonly from: NoteRef; readonly move: DocumentId } | undefined>(
    undefined,
  );
  readonly #soon = Soon.serial(refreshAfterMs, () => this.#refresh());
  readonly #watched = new Map<string, () => void>();
  #isClosed = false;

  static async open(held: NoteSpaces, tag: SpaceTag, note: DocumentId): Promise<NoteSharing> {
    const space = held.space(tag);
    if (space === undefined) throw new Error(`no space ${tag}`);
    const sharing = new LiveNoteSharing(held, { space, note });
    await sharing.#refresh();
    return sharing;
  }

  private constructor(held: NoteSpaces, ref: NoteRef) {
    const { core } = ref.space;
    this.#held = held;
    this.#ref = ref;
    this.links = derived(
      [this.#links, core.membership],
      (links) =>
        links.flatMap(({ space, by, grant }) =>
          grant?.note === ref.note && canEdit(ref.space, by)
            ? [{ space, role: grant.role, creator: core.nameOf(by) }]
            : [],
        ),
      sameValue,
    );
    this.closingLinks = derived(
      [this.#links, core.membership],
      (links) =>
        links.flatMap(({ space, grant, created, isClosed }) =>
          !grant && !isClosed && created?.note === ref.note && canEdit(ref.space, created.host)
            ? [{ space, role: created.role, creator: core.nameOf(created.host) }]
            : [],
        ),
      sameValue,
    );
    this.editedOriginal = derived(
      [this.#edited],
      (edited) => edited && { space: edited.from.space.tag, note: edited.from.note },
      sameValue,
    );
    trackTask(core.device, "note sharing", this.#soon);
    this.#watch("records", (onChange) => watchDocument(core, core.documents.settings, onChange));
  }

  outdatedIn(audience: SpaceTag): readonly string[] {
    const { core } = parentOf(this.#held, this.#ref.space);
    const inside =
      audience === core.tag ? undefined : this.#held.space(audience)?.core.membership.get().members;
    const members = outdatedDevices(core, "audiences").map(({ member }) => member);
    return [...new Set(members)]
      .filter((id) => inside?.get(id)?.hasLeft === false)
      .map((id) => core.nameOf(id));
  }

  async move(audience: SpaceTag): Promise<DocumentId> {
    const target = this.#held.space(audience);
    if (target === undefined) throw new SharingRefused("You are no longer in that conversation.");
    const [{ moveNote }] = await Promise.all([loadMoves(), this.#refresh()]);
    if (this.links.get().length > 0) throw new SharingRefused("Revoke the guest links first.");
    return moveNote(this.#held, this.#ref, target);
  }

  async settle(answer: "merge" | "ignore"): Promise<void> {
    const edited = this.#edited.get();
    if (edited === undefined) return;
    const { ignoreLateEdits, mergeLateLabels, mergeLateText } = await loadMoves();
    if (answer === "ignore") await ignoreLateEdits(edited.from, edited.move);
    else {
      await mergeLateText(this.#held, edited.from, this.#ref, edited.move);
      await mergeLateLabels(edited.from, this.#ref, edited.move);
    }
    await this.#refresh();
  }

  async createLink(role: GuestRole): Promise<string> {
    const { createGuestLink } = await import("./guest-links.ts");
    try {
      return await createGuestLink(this.#held, this.#ref, role);
    } finally {
      await this.#refresh();
    }
  }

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
        start(() => this.#soon.ask()),
      );
  }

  async #refresh(): Promise<void> {
    const { core } = this.#ref.space;
    if (this.#isClosed) return;
    try {
      this.#links.set((await readRecords(core)).links);
      await this.#confirmClosed();
      await this.#findEdited();
      core.device.troubles.storage("note sharing", undefined);
    } catch (error) {
      if (!this.#isClosed && !(error instanceof SharingRefused))
        core.device.troubles.storage("note sharing", error);
    }
  }

  /** The user's links can have ended while they were removed or could only read. */
  async #confirmClosed(): Promise<void> {
    const { core } = this.#ref.space;
    for (const { space, created, isClosed } of this.#links.get()) {
      if (isClosed || created?.host !== core.me || this.#held.core(space)) continue;
      const record = (await this.#held.records()).find(({ key }) => key === space);
      if (record?.value.left === "gone") await recordClosed(core, space);
    }
  }

  /** Follows the note back through all its moves. */
  async #findEdited(): Promise<void> {
    const visited = new Set<DocumentId>();
    const originals: NotePlace[] = [];
    let edited: { readonly from: NoteRef; readonly move: DocumentId } | undefined;
    let isRestored = false;
    for (let at = this.#ref; !visited.has(at.note);) {
      const { space, note } = at;
      visited.add(note);
      const move = (await readRecords(space.core)).moves.find((record) => record.note === note);
      if (move === undefined) break;
      this.#watch("trees", (onChange) =>
        each(this.#held.all, ({ catalog }) => catalog.changed).subscribe(onChange),
      );
      const from = findOriginal(this.#held, space, move.original);
      if (from === undefined || !isUnambiguous(this.#held, at)) break;
      this.#watch(from.note, (onChange) => watchDocument(from.space.core, from.note, onChange));
      const maySettle = from.space.core.mayWrite && this.#ref.space.core.mayWrite;
      const isEdited = await (await loadMoves()).hasLateEdits(from, note);
      // Any editor can write a record, so the original has to confirm it.
      if (isEdited === undefined) break;
      originals.push({ space: from.space.tag, note: from.note });
      isRestored ||= !from.space.tree.get().is("trashed", from.note);
      if (maySettle && isEdited && !isRestored) edited ??= { from, move: note };
      at = from;
    }
    this.originals.set(originals);
    this.#edited.set(edited);
  }
}
