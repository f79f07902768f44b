/** Packs a note's updates into as few log entries as possible. */
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import type { WriterPosition } from "@skein/shared/device/writer.ts";
import { plainBytesMax } from "@skein/shared/log/plain.ts";
import { encodeNoteUpdate } from "@skein/shared/crdt/engine/note-operation.ts";
import type { Taken } from "@skein/shared/crdt/engine/yjs-document.ts";
import type { NotePeer } from "./note-peers.ts";
import { updateKind } from "@skein/shared/device/placement.ts";

type Build = (position: WriterPosition) => readonly RawOperation[];

/** Leaves room in an entry for dependencies, the clock and operation headers. */
const entryBytesMax = plainBytesMax - 2_048;
const entryOperationsMax = 64;
/** An operation's header: kind, length and peer. */
const operationHeadBytes = 32;

export function noteEntries(operations: Taken<NotePeer>["updates"]): readonly Build[] {
  const entries: Build[] = [];
  let entry: ((position: WriterPosition) => RawOperation)[] = [];
  let bytes = 0;
  const end = () => {
    const whole = entry;
    if (whole.length > 0) entries.push((position) => whole.map((build) => build(position)));
    entry = [];
    bytes = 0;
  };
  const put = (length: number, build: (position: WriterPosition) => RawOperation) => {
    const size = length + operationHeadBytes;
    if (bytes + size > entryBytesMax || entry.length === entryOperationsMax) end();
    entry.push(build);
    bytes += size;
  };
  for (const { peer, update } of operations) {
    put(update.length, ({ seq, openedAt }) => ({
      kind: updateKind,
      payload: encodeNoteUpdate({
        peer: { distance: seq - openedAt, counter: peer.counter },
        update,
      }),
    }));
  }
  end();
  return entries;
}
