/** Seeded channel histories with every kind of operation on messages, valid or not. */
import { encodeAmendment } from "../../chat/amendment.ts";
import { encodeFile } from "../../chat/file.ts";
import type { RawOperation, Stamp } from "../../crdt/crdt.ts";
import type { Amendment } from "../../crdt/op/amendment.ts";
import { clock, documents, filled, post, TestSpace } from "../../device/ready-entries.contract.ts";
import { writers } from "../../device/snapshot/encrypted-history.contract.ts";
import { fairRoller } from "../../device/stories.contract.ts";
import { blobId, type ReplicaId } from "../../id/id.ts";

export const attachment = (name: string): RawOperation => {
  const object = { key: filled(32, 1), size: 9, chunks: [blobId(filled(32, 2))] };
  return encodeFile({ back: 1, standsIn: false, name, object, preview: undefined });
};

/** A channel's entries. Each starts with a clock, so a post has index 1. */
export class ChannelStory extends TestSpace {
  say(author: ReplicaId, operations: readonly RawOperation[], seen = [...writers]): Stamp {
    const all = [clock(1_000 + this.entries.length), ...operations];
    const { seq, lamport } = this.write(author, documents.channel, all, seen);
    return { id: { replica: author, seq, index: 1 }, lamport };
  }

  amend(author: ReplicaId, op: Amendment, seen = [...writers]): Stamp {
    return this.say(author, [encodeAmendment(op)], seen);
  }
}

/** Half of the entries have seen nothing new, so an operation can be replayed before its message. */
export function amendedStory(seed: number, length: number, erases: boolean): ChannelStory {
  const roll = fairRoller(seed);
  const story = new ChannelStory();
  const posts = [story.say(writers[0], [post("first")])];
  for (let turn = 0; turn < length; turn++) {
    const author = writers[roll(writers.length)] ?? writers[0];
    const seen = roll(2) === 0 ? [...writers] : [];
    const message = posts[roll(posts.length)] as Stamp;
    const [text, timeMs, emoji] = [`text ${turn}`, 1_000, "👍"];
    const say = (...more: RawOperation[]) =>
      posts.push(story.say(author, [post(text), ...more], seen));
    const amend = (op: Amendment) => story.amend(author, op, seen);
    const missing = { ...message, id: { ...message.id, index: 9 } };
    const file = { ...message, id: { ...message.id, index: 2 } };
    const choices = [
      () => say(),
      () => say(attachment(`${turn}.jpg`)),
      () => say(encodeAmendment({ kind: "answer", message })),
      () => say(encodeAmendment({ kind: "state", back: 1, topic: 1, data: filled(2, turn) })),
      () => amend({ kind: "edit", message, timeMs, text }),
      () => amend({ kind: "react", message: roll(4) === 0 ? missing : message, emoji }),
      () => amend({ kind: "unreact", message, emoji, observed: [] }),
      () => amend({ kind: "attest", message, data: filled(1, turn) }),
      () => amend({ kind: (["delete", "pin", "unpin"] as const)[roll(3)] ?? "pin", message }),
    ];
    // An erasure depends on its message, as the app's does.
    const erasure = { kind: "erase", timeMs, parent: undefined } as const;
    const erasing = [
      () => story.amend(author, { ...erasure, message }),
      () => story.amend(author, { ...erasure, message: file, isFile: true }),
      () =>
        story.amend(author, { kind: "repost", message: roll(2) ? missing : message, timeMs, text }),
    ];
    const all = erases ? [...choices, ...erasing] : choices;
    all[roll(all.length)]?.();
  }
  return story;
}
