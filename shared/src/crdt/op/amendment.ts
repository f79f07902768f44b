/**
 * What becomes of a message after it was said. Everything that happens to it is an operation that names it
 * and stays; what is shown is read off all of them together, so the order in which they come cannot matter.
 * The rules (docs/design/chat.md; tests cite the numbers):
 *
 *  1. Of several edits the newest stamp counts, and the earlier texts stay to be looked at.
 *  2. Who deletes wins over who edits, whenever that was.
 *  3. A reaction is there while one of its additions is not named by a removal: of an addition and a removal
 *     at the same time the addition wins, for each member and emoji (`bareEmoji`).
 *  4. An answer keeps its place and what it answers, also when that is deleted or was never said.
 *  5. Only the person who wrote a message edits or deletes it, from any device; and only who reacted
 *     takes that back. An owner of the space may delete it too. What others try does nothing.
 *  6. Anybody pins and unpins. Of both at the same time the newest stamp counts.
 *  7. In an announcement channel, edits and pins that the restriction refuses have no effect.
 */
import type { MemberId, ReplicaId } from "../../id/id.ts";
import { compareStamps, type Delivered, keyOfId, type OpId, type Stamp } from "../crdt.ts";
import type { Message } from "./channel.ts";
import type { Expiry } from "./expiry.ts";

/**
 * `message` is the one that is meant, under the id of the replica whose key signed it: where its log is
 * taken apart, logs get other ids and signers stay. Of an answer it is the one that is answered.
 */
export type Amendment =
  | {
      readonly kind: "edit";
      readonly message: Stamp;
      /** The author's wall clock, ms since 1970: for display, never for order. */
      readonly timeMs: number;
      readonly text: string;
    }
  | { readonly kind: "delete" | "pin" | "unpin"; readonly message: Stamp }
  | { readonly kind: "react"; readonly message: Stamp; readonly emoji: string }
  | {
      readonly kind: "unreact";
      readonly message: Stamp;
      readonly emoji: string;
      /** The additions that the author saw, by signers. */
      readonly observed: readonly OpId[];
    }
  /** The operation before it in its entry is a post, and answers `message`. */
  | { readonly kind: "answer"; readonly message: Stamp }
  /** Follows a deletion and orders the content erased. It carries what the placeholder needs (erasure.ts). */
  | {
      readonly kind: "erase";
      readonly message: Stamp;
      /** When the message was written; 0 if it leaves no placeholder. */
      readonly timeMs: number;
      /** The message it replied to. */
      readonly parent: Stamp | undefined;
    }
  /** Its whole entry is gone by then. */
  | ({ readonly kind: "expire" } & Expiry);

/** Whose the logs are, as the membership record has it. */
export interface Authors {
  /** Undefined while it is not known. */
  memberOf(log: ReplicaId): MemberId | undefined;
  /** Whose key signs the log, also if it is a branch. */
  signerOf(log: ReplicaId): ReplicaId;
  /** Whether an owner of the space wrote the operation. Without it, only authors delete. */
  isByOwner?(operation: Stamp): boolean;
  /** Whether the message's channel refuses the operation. Rule 7. */
  isRefused?(operation: Stamp): boolean;
}

/** One text of a message. */
export interface Version {
  readonly text: string;
  readonly timeMs: number;
}

export interface Reaction {
  readonly emoji: string;
  /** In the order of their reactions; each once. */
  readonly members: readonly MemberId[];
}

/** The Lamport time of the message that an amendment changes: where it is looked for. */
export const amendedAt = ({ lamport, op }: Delivered<Amendment>): number =>
  op.kind === "answer" || op.kind === "expire" ? lamport : op.message.lamport;

/** Whether it changes what its message says. */
export const isRewording = (
  amendment: Amendment,
): amendment is Amendment & { readonly kind: "edit" | "delete" } =>
  amendment.kind === "edit" || amendment.kind === "delete";

/** The Lamport time of the message that it makes say something else. */
export const rewordedAt = (amendment: Amendment): number | undefined =>
  isRewording(amendment) ? amendment.message.lamport : undefined;

/** The id of an operation that others name it by. */
export const signedId = (authors: Authors, { replica, seq, index }: OpId): OpId => ({
  replica: authors.signerOf(replica),
  seq,
  index,
});

/** One message, with all that has happened to it. `amendments` may hold those of others, in any order. */
export class AmendedMessage {
  readonly message: Message;
  readonly #authors: Authors;
  /** Its own, by their stamps. */
  readonly amendments: readonly Delivered<Amendment>[];

  constructor(message: Message, amendments: readonly Delivered<Amendment>[], authors: Authors) {
    this.message = message;
    this.#authors = authors;
    const name = keyOfId(signedId(authors, message.id));
    this.amendments = amendments
      .filter(({ id, op }) => {
        if (op.kind === "answer") return isBehind(id, message.id);
        if (op.kind === "expire") return isOfEntry(id, message.id);
        return op.message.lamport === message.lamport && keyOfId(op.message.id) === name;
      })
      .sort(compareStamps);
  }

  /** Rule 2. */
  get isDeleted(): boolean {
    // Only an erasure empties a message. It stays deleted if that turns out to be invalid.
    return (
      this.#deletions().some((each) => this.mayChange(each) || this.message.text === "") ||
      this.isRemovedByOwner
    );
  }

  /** Whether an owner other than its author deleted it. */
  get isRemovedByOwner(): boolean {
    return this.#deletions().some(
      (each) => !this.mayChange(each) && this.#authors.isByOwner?.(each) === true,
    );
  }

  #deletions(): Delivered<Amendment>[] {
    return this.amendments.filter(({ op }) => op.kind === "delete" || op.kind === "erase");
  }

  /** All texts it has had, the one that counts last. Rule 1. */
  get versions(): readonly Version[] {
    const { text, timeMs } = this.message;
    const versions: Version[] = [{ text, timeMs }];
    for (const each of this.amendments) {
      if (each.op.kind !== "edit" || !this.mayChange(each)) continue;
      if (this.#authors.isRefused?.(each) === true) continue;
      versions.push({ text: each.op.text, timeMs: each.op.timeMs });
    }
    return versions;
  }

  /** The text of its author's last edit, if that was refused. Rule 7. */
  get refusedEdit(): string | undefined {
    const last = this.amendments.findLast(
      (each) => each.op.kind === "edit" && this.mayChange(each),
    );
    return last?.op.kind === "edit" && this.#authors.isRefused?.(last) ? last.op.text : undefined;
  }

  /** By which its author said it otherwise, or deleted it. */
  get changes(): readonly OpId[] {
    return this.amendments
      .filter((each) => isRewording(each.op) && this.mayChange(each))
      .map(({ id }) => id);
  }

  /** In the order in which they were first given. Rule 3. */
  get reactions(): readonly Reaction[] {
    const byEmoji = Map.groupBy(this.#additions(), ({ emoji }) => bareEmoji(emoji));
    return [...byEmoji].map(([bare, given]) => ({
      emoji: given[0]?.emoji ?? bare,
      members: [...new Set(given.map(({ member }) => member))],
    }));
  }

  /** What `member` names who takes this reaction back. */
  additionsOf(member: MemberId, emoji: string): readonly OpId[] {
    return this.#additions()
      .filter((each) => each.member === member && bareEmoji(each.emoji) === bareEmoji(emoji))
      .map(({ id }) => id);
  }

  /** What it answers. Rule 4. */
  get answers(): Stamp | undefined {
    for (const { op } of this.amendments) if (op.kind === "answer") return op.message;
    return undefined;
  }

  /** Until when it stays; undefined if it does for ever. */
  get expiry(): Expiry | undefined {
    for (const { op } of this.amendments) if (op.kind === "expire") return op;
    return undefined;
  }

  /** Rule 5. */
  mayChange({ id }: Stamp): boolean {
    const member = this.#authors.memberOf(id.replica);
    return member !== undefined && member === this.#authors.memberOf(this.message.id.replica);
  }

  #additions(): { readonly emoji: string; readonly member: MemberId; readonly id: OpId }[] {
    const removed = new Set<string>();
    for (const { id, op } of this.amendments) {
      if (op.kind !== "unreact") continue;
      const member = this.#authors.memberOf(id.replica);
      for (const tag of op.observed)
        removed.add(`${member} ${bareEmoji(op.emoji)} ${keyOfId(tag)}`);
    }
    return this.amendments.flatMap(({ id, op }) => {
      const member = this.#authors.memberOf(id.replica);
      if (op.kind !== "react" || member === undefined) return [];
      const signed = signedId(this.#authors, id);
      if (removed.has(`${member} ${bareEmoji(op.emoji)} ${keyOfId(signed)}`)) return [];
      return [{ emoji: op.emoji, member, id: signed }];
    });
  }
}

/** What tells emoji apart: keyboards and lists differ in whether they add the sign that asks for colour. */
export const bareEmoji = (emoji: string): string => emoji.replaceAll("\uFE0F", "");

const isOfEntry = (id: OpId, other: OpId): boolean =>
  id.replica === other.replica && id.seq === other.seq;

const isBehind = (id: OpId, before: OpId): boolean =>
  isOfEntry(id, before) && id.index === before.index + 1;

/** The messages that are pinned, the newest pin first. Rule 6. */
export function pinnedIn(amendments: readonly Delivered<Amendment>[]): readonly Stamp[] {
  const newest = new Map<string, Delivered<Amendment>>();
  for (const each of [...amendments].sort(compareStamps)) {
    if (each.op.kind === "pin" || each.op.kind === "unpin") {
      newest.set(`${each.op.message.lamport} ${keyOfId(each.op.message.id)}`, each);
    }
  }
  return [...newest.values()]
    .sort((a, b) => compareStamps(b, a))
    .flatMap(({ op }) => (op.kind === "pin" ? op.message : []));
}
