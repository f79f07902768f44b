/** Answers what the user has seen of a space's notes at one moment, from all of their devices. */
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { covers, seqOf, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { groupScope } from "../../model/history/news-lines.ts";
import { everything, type SeenNotes } from "./seen-notes.ts";
import type { TreeChange, TreeChanges } from "./tree-changes.ts";

export class UserSight {
  readonly tree: NoteTree;
  readonly #space: Space;
  readonly #seen: SeenNotes;
  readonly #changes: TreeChanges | undefined;

  constructor(space: Space, seen: SeenNotes, changes: TreeChanges | undefined) {
    this.tree = space.catalog.tree.get();
    this.#space = space;
    this.#seen = seen;
    this.#changes = changes;
  }

  /** What the user and blocked members do is never news. */
  ignores(member: MemberId | undefined): boolean {
    const { core } = this.#space;
    return (
      member === undefined || core.personOf(member) === core.me || core.rules.isBlocked(member)
    );
  }

  isMuted(note: DocumentId): boolean {
    let at: DocumentId | undefined = note;
    while (at !== undefined && !this.#seen.muted.has(at)) at = this.tree.parentOf(at);
    return at !== undefined;
  }

  /** How far each of these logs counts as seen in the note. */
  seenOf(
    note: DocumentId,
    logs: Iterable<ReplicaId>,
    ...marks: readonly VersionVector[]
  ): VersionVector {
    const vectors = [...this.#dismissed(note), ...marks];
    const seenTo = (log: ReplicaId): number =>
      this.ignores(this.#space.core.memberOf(log))
        ? Infinity
        : Math.max(0, ...vectors.map((vector) => seqOf(vector, log)));
    return new Map(Array.from(logs, (log) => [log, seenTo(log)]));
  }

  /** How the note was added, unless the user has dismissed that. They may have read it. */
  addition(note: DocumentId): TreeChange | undefined {
    return this.#undismissed(note, this.#changes?.added.get(note));
  }

  /** How the note was added, if the user has never seen it. */
  unseenAddition(note: DocumentId): TreeChange | undefined {
    const change = this.addition(note);
    return change && this.#space.reads.mark(note).size === 0 ? change : undefined;
  }

  unseenTrashing(note: DocumentId): TreeChange | undefined {
    return this.#undismissed(note, this.#changes?.trashed.get(note));
  }

  #undismissed(note: DocumentId, change: TreeChange | undefined): TreeChange | undefined {
    if (change === undefined || this.ignores(change.by)) return undefined;
    const isSeen = this.#dismissed(note).some((seen) => covers(seen, change.actor, change.seq));
    return isSeen ? undefined : change;
  }

  /** The vectors of every line that the note can be part of. */
  #dismissed(note: DocumentId): VersionVector[] {
    const added = this.#changes?.added.get(note);
    const list = this.tree.listOf(note);
    const scopes = [
      everything,
      note,
      ...(list === undefined ? [] : [groupScope("rows", list)]),
      ...(added === undefined ? [] : [groupScope(added.isBulk ? "imported" : "added", added.by)]),
    ];
    return scopes.flatMap((scope) => this.#seen.byScope.get(scope)?.vector ?? []);
  }
}
