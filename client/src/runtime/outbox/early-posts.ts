/**
 * Messages that a new member posts before reaching any peer have Lamport times below the whole
 * history. Before they leave the device, they are rewritten with later times, and the originals are
 * cancelled.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { amendmentOf } from "@skein/shared/chat/amendment.ts";
import { fileKind } from "@skein/shared/chat/file.ts";
import { postKind } from "@skein/shared/chat/post.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import { isErasableEntry, eraseUnsentEntries } from "@skein/shared/read-models/erasure.ts";
import { readUnsentMarker } from "@skein/shared/device/unsent-marker.ts";
import { type Move, movedStamp } from "@skein/shared/device/snapshot/unsent.ts";
import { withMessagesMoved } from "@skein/shared/read-models/moved-messages.ts";
import { noteCopiedPosts } from "../../engine/core/rebased.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { announceErased } from "./erased-entries.ts";
import { openOwn } from "./own-entries.ts";
import { stampOfName } from "../chat/api.ts";
import { nameOfStamp } from "../messages/message-views.ts";

const pollMs = 20;
const waitMsMax = 5_000;

/** The caller ensures that no tab sends meanwhile. */
export async function moveEarlyPosts(core: SpaceCore): Promise<void> {
  const { device, tag, catchUp } = core;
  if ((await readUnsentMarker(device.kv, tag))?.from !== 1) return;
  await until(core, () => core.pending === 0 && catchUp.knowsHistory);
  const entries = await chatEntries(core);
  if (!entries.some(({ plain, seq }) => plain?.lamport === seq)) return;
  const last = entries.at(-1)?.seq ?? 0;
  await core.untilApplied(last, waitMsMax);
  // Only applied entries can be cancelled.
  if ((core.vector.get().get(core.log) ?? 0) < last) return;
  const moves = await copy(core, entries);
  // The stored draft may edit or reply to a message that was rewritten.
  await device.queries.changeDraft(tag, core.documents.general, (draft) =>
    draft.replaceAll(/\d+@[0-9a-f]{32}:\d+:\d+/g, (name) => {
      const stamp = stampOfName(name);
      return stamp ? nameOfStamp(movedStamp(stamp, core.replica, moves)) : name;
    }),
  );
  const erased = await eraseUnsentEntries(device.kv, device.suite, tag, entries);
  // The copies still need the files.
  announceErased(
    core,
    erased.map(({ plain, ...entry }) => ({
      ...entry,
      plain: plain && {
        ...plain,
        operations: plain.operations.filter(({ kind }) => kind !== fileKind),
      },
    })),
  );
}

/** Also copies what the user writes meanwhile, and adds that to `entries`. */
async function copy(core: SpaceCore, entries: DecryptedEntry[]): Promise<Map<number, Move>> {
  const moves = new Map<number, Move>();
  // An interrupted run leaves posts and edits with their copies.
  const copied = new Map<string, Move>();
  for (const entry of entries) {
    const { plain, seq } = entry;
    if (plain === undefined) continue;
    const operations = plain.operations.map((each) => withMessagesMoved(each, core.replica, moves));
    const name = operations.some(hasText)
      ? operations.map(({ payload }) => toHex(payload)).join()
      : `entry ${seq}`;
    let move = plain.lamport === seq ? undefined : copied.get(name);
    if (move === undefined) {
      // With `disappears` the writer adds no clock, so every operation keeps its index.
      const { head, lamport } = await core.append(plain.document, () => operations, {
        after: core.catchUp.historyEnd,
        disappears: true,
      });
      move = { seq: head.to, lamport, oldLamport: undefined };
    }
    copied.set(name, move);
    moves.set(seq, { ...move, oldLamport: plain.lamport });
    if (entry !== entries.at(-1)) continue;
    // From here on, tabs address their changes to the copies.
    noteCopiedPosts(core, new Map(moves));
    core.device.tabs.post({ kind: "copied", space: core.tag, moves });
    await until(core, () => core.pending === 0);
    await core.untilApplied(core.head.get(), waitMsMax);
    const done = new Set([...moves].flatMap(([from, to]) => [from, to.seq]));
    entries.push(...(await chatEntries(core)).filter((each) => !done.has(each.seq)));
  }
  return moves;
}

const hasText = (operation: RawOperation): boolean =>
  operation.kind === postKind || amendmentOf(operation)?.kind === "edit";

/** This device's entries in the general channel, the only one that a newcomer knows. */
async function chatEntries(core: SpaceCore): Promise<DecryptedEntry[]> {
  const all: DecryptedEntry[] = [];
  while (all.length < core.head.get()) {
    const opened = await openOwn(core, all.length + 1);
    if (opened.length === 0) break;
    all.push(...opened);
  }
  return all.filter(
    (entry) => entry.plain?.document === core.documents.general && isErasableEntry(entry),
  );
}

const until = ({ device }: SpaceCore, isTrue: () => boolean): Promise<boolean> =>
  device.scheduler.poll(pollMs, isTrue, waitMsMax);
