/**
 * Generates a group's channel from a seed. Per message there is about one reaction or vote. A fifth
 * of the messages are replies, and one in twenty is edited or has a photo. Polls, events and pins
 * are rarer. A photo is only a reference: its chunks exist nowhere.
 */
import { noMentions, topics } from "@skein/client/model/chat/statements.ts";
import { encodeNotice } from "@skein/client/model/events/encode-notice.ts";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { encodeFile } from "@skein/shared/chat/file.ts";
import { pollOf, pollText } from "@skein/shared/chat/poll.ts";
import { draftPost } from "@skein/shared/chat/post.ts";
import type { RawOperation, Stamp } from "@skein/shared/crdt/crdt.ts";
import { objectChunkBytes, type ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import { fairRoller } from "@skein/shared/device/stories.contract.ts";
import type { Writer } from "@skein/shared/device/writer.ts";
import { blobId, type DocumentId } from "@skein/shared/id/id.ts";

/** Writes one entry, and resolves with the stamp of the first of these operations. */
export type Append = (operations: readonly RawOperation[]) => Promise<Stamp>;

export interface Author {
  /** Compared by identity, so that members edit only their own messages. */
  readonly member: unknown;
  readonly append: Append;
}

export interface Turn {
  /** An ordinary message starts with its number, which also decides its kind. */
  readonly number: number;
  readonly timeMs: number;
  /** Makes it a reply to this message. */
  readonly parent?: Stamp | undefined;
}

interface Said {
  readonly stamp: Stamp;
  readonly member: unknown;
  readonly text: string;
}

/** This many turns fit in one entry. */
export const turnsPerEntry = 80;

/** Replies, reactions and edits go to one of the newest messages. */
const recentMax = 20;
const emoji = ["👍", "❤️", "😂", "🎉", "🙏"];
const filler =
  "shall we meet at the garden tomorrow morning and bring the seedlings from the shed before it rains again";

export class Chatter {
  readonly #roll: (below: number) => number;
  readonly #events: readonly DocumentId[];
  #recent: Said[] = [];

  /** @param events the notes that event cards link to. Without any, there are no such cards. */
  constructor(seed: number, events: readonly DocumentId[] = []) {
    this.#roll = fairRoller(seed);
    this.#events = events;
  }

  /** Writes a turn as the app does, with an entry for each amendment and then for the message. */
  async say({ member, append }: Author, turn: Turn): Promise<Stamp> {
    for (const operation of this.#amendments(member, turn)) await append([operation]);
    const { text, operations } = this.#message(turn);
    const stamp = await append(operations);
    this.#remember([{ stamp, member, text }]);
    return stamp;
  }

  /** Writes up to `turnsPerEntry` turns as one entry, which makes a long history much sooner. */
  async sayAtOnce({ member, append }: Author, turns: readonly Turn[]): Promise<void> {
    const all: RawOperation[] = [];
    const posts = turns.map((turn) => {
      all.push(...this.#amendments(member, turn));
      const { text, operations } = this.#message(turn);
      const offset = all.length;
      all.push(...operations);
      return { text, offset };
    });
    const { id, lamport } = await append(all);
    const stampAt = (offset: number): Stamp => ({
      id: { ...id, index: id.index + offset },
      lamport,
    });
    const said = posts.map(({ text, offset }) => ({ stamp: stampAt(offset), member, text }));
    this.#remember(said, Math.max(recentMax, 6 * turns.length));
  }

  #remember(said: readonly Said[], count: number = recentMax): void {
    this.#recent = [...this.#recent, ...said].slice(-count);
  }

  #pick<Item>(items: readonly Item[]): Item | undefined {
    return items.length === 0 ? undefined : items[this.#roll(items.length)];
  }

  #message({ number, timeMs, parent }: Turn): { text: string; operations: RawOperation[] } {
    const event = number % 500 === 133 || number % 500 === 138 ? this.#eventAt(number) : undefined;
    const isNotice = event !== undefined && number % 500 === 138;
    let text = `${number} ${filler.slice(0, 20 + ((number * 13) % 80))}`;
    if (number % 200 === 77)
      text = pollText(`${number} Which day?`, ["Friday", "Saturday", "Sunday"]);
    if (event !== undefined)
      text = isNotice
        ? noMentions
        : pollText(`[Work day](note:${event})`, ["Going", "Maybe", "Not going"]);
    const operations = [postOperation(text, timeMs)];
    const message = parent ?? (this.#roll(5) === 0 ? this.#pick(this.#recent)?.stamp : undefined);
    if (message !== undefined) operations.push(encodeAmendment({ kind: "answer", message }));
    if (number % 20 === 7) operations.push(this.#photo(number, operations.length));
    if (isNotice) operations.push(movedNotice(event, timeMs, operations.length));
    return { text, operations };
  }

  #eventAt(number: number): DocumentId | undefined {
    return this.#events[Math.floor(number / 500) % this.#events.length];
  }

  /** What a member does to earlier messages before they write. */
  #amendments(member: unknown, { number, timeMs }: Turn): RawOperation[] {
    const operations: RawOperation[] = [];
    for (let count = this.#roll(3); count > 0; count--) {
      const target = this.#pick(this.#recent);
      if (target === undefined) break;
      const choices = pollOf(target.text)?.options.map((option) => option.emoji) ?? emoji;
      const given = this.#pick(choices) ?? "👍";
      operations.push(encodeAmendment({ kind: "react", message: target.stamp, emoji: given }));
    }
    const isEditable = (each: Said): boolean => each.member === member && /^\d/u.test(each.text);
    const edited = this.#roll(20) === 0 ? this.#pick(this.#recent.filter(isEditable)) : undefined;
    if (edited !== undefined) {
      const text = `${edited.text}, I think`;
      operations.push(encodeAmendment({ kind: "edit", message: edited.stamp, timeMs, text }));
    }
    const pinned = number % 500 === 250 ? this.#pick(this.#recent) : undefined;
    if (pinned !== undefined)
      operations.push(encodeAmendment({ kind: "pin", message: pinned.stamp }));
    return operations;
  }

  #photo(number: number, back: number): RawOperation {
    const preview = { width: 2_048, height: 1_536, object: this.#reference(20_000) };
    const object = this.#reference(700_000);
    return encodeFile({ back, standsIn: false, name: `IMG_${number}.jpg`, object, preview });
  }

  #reference(size: number): ObjectRef {
    const noise = (): Uint8Array => Uint8Array.from({ length: 32 }, () => this.#roll(256));
    const chunks = Array.from({ length: Math.ceil(size / objectChunkBytes) }, () =>
      blobId(noise()),
    );
    return { key: noise(), size, chunks };
  }
}

/** An author who writes to a channel through their own log. */
export const authorOf = (log: Pick<Writer, "append">, channel: DocumentId): Author => ({
  member: log,
  async append(operations) {
    const { head, lamport, index } = await log.append(channel, () => operations);
    return { id: { replica: head.replica, seq: head.to, index }, lamport };
  },
});

export function postOperation(text: string, timeMs: number): RawOperation {
  const draft = draftPost(text, timeMs);
  if (draft.kind !== "ready") throw new Error(`the message is ${draft.kind}`);
  return draft.operation;
}

function movedNotice(note: DocumentId, timeMs: number, back: number): RawOperation {
  const start = new Date(timeMs).toISOString().slice(0, 10);
  const dates = [{ start, end: undefined, former: "2027-03-02", isOngoing: false }];
  const notice = { note, title: "Work day", dates, place: undefined, card: undefined };
  const data = encodeNotice({ ...notice, news: "moved" });
  return encodeAmendment({ kind: "state", back, topic: topics.event, data });
}
