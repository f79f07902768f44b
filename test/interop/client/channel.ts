/** A channel's posts, with edits and deletions applied (section 4.2.2). */
import { concat, hex, u8, varint } from "./bytes.ts";
import { type Entry, forEachOperation, Kind } from "./entries.ts";
import type { Member, Members } from "./members.ts";

/** Returns "author: text" for each message. */
export function readChannel(entries: Entry[], document: Buffer, members: Members): string[] {
  const posts = new Map<string, { author: Member; text: string }>();
  const key = (lamport: number, replica: Buffer, seq: number, index: number): string =>
    hex(concat(varint(lamport), replica, varint(seq), u8(index)));

  forEachOperation(entries, document, (kind, input, entry, index) => {
    const author = members.authorOf(entry);
    let id = key(entry.lamport, entry.log.id, entry.seq, index);
    if (kind === Kind.edit || kind === Kind.delete) {
      id = key(input.varint(), input.take(16), input.varint(), input.u8());
      if (posts.get(id)?.author !== author) return;
    }
    if (kind === Kind.delete) posts.delete(id);
    if (kind === Kind.post || kind === Kind.edit) {
      input.varint(); // Wall-clock time
      posts.set(id, { author, text: input.text() });
    }
  });
  return [...posts.values()].map(({ author, text }) => `${author.name}: ${text}`);
}
