/**
 * Fuzzes Yjs rooms, which validate updates but forward them unchanged. An accepted update must
 * survive being split, sliced and reassembled, and must never make Yjs throw for a current or
 * future client.
 */
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { relayLimits } from "@skein/server/limits/limits.ts";
import { CacheBudget } from "@skein/server/yjs/cache-budget.ts";
import { compact } from "@skein/server/yjs/compaction.ts";
import { batchFrom } from "@skein/server/yjs/edited-runs.ts";
import { encodeAsOne, encodeParts } from "@skein/server/yjs/merged-updates.ts";
import { readMessage } from "@skein/server/yjs/protocol.ts";
import { plainDocument, randomUpdates } from "@skein/server/yjs/random-documents.contract.ts";
import { RoomDocument } from "@skein/server/yjs/room-document.ts";
import { decodeSnapshot } from "@skein/server/yjs/snapshot.ts";
import { readUpdate, type Update } from "@skein/server/yjs/update.ts";
import * as Y from "yjs";
import type { Prng } from "@skein/shared/simulated/prng.ts";
import { hostileUpdate } from "./hostile-update.ts";
import { stepClockUs } from "./step-clock.ts";
import { Broken, type Input, type Outcome, type TargetEntry } from "./target.ts";

export const roomTargets: readonly TargetEntry[] = [
  {
    name: "room-update",
    about: "the guard of Yjs rooms: what it lets through can be cut and put together",
    open: () => ({
      name: "room-update",
      seeds: [1, 2, 3].flatMap((seed) => randomUpdates(seed, 3, 40).map((update) => [update])),
      run: ([bytes]) => guardUpdate(bytes),
    }),
  },
  {
    name: "room-document",
    about: "a Yjs room: who is there, who comes later, and what is left of it when it is compacted",
    open: () => ({
      name: "room-document",
      seeds: [[], ...[4, 5, 6].map((seed) => randomUpdates(seed, 3, 12))],
      isSequence: true,
      run: runRoom,
      mutate: writeOn,
    }),
  },
];

const none = new Uint8Array(0);
const partLimits = {
  runsMax: relayLimits.yjsRunsMax,
  rangesMax: relayLimits.yjsDeletedRangesMax,
};

const read = (bytes: Uint8Array): Update => {
  const update = readUpdate(bytes);
  if (isMalformed(update)) throw new Broken(`unreadable: ${update.message}`);
  return update;
};

function guardUpdate(bytes: Uint8Array = none): Outcome {
  const update = readUpdate(bytes, partLimits);
  if (isMalformed(update)) {
    return { kind: "refused", fault: update.fault, reason: update.message };
  }
  Y.decodeUpdate(bytes);
  const again = encodeParts(update);
  if (!equalBytes(encodeParts(read(again)), again)) throw new Broken(`two forms: ${toHex(again)}`);
  for (const run of update.structs) {
    const clock = run.start + Math.floor((run.end - run.start) / 2);
    const [rest] = read(encodeParts({ structs: [batchFrom(run, clock)], deletions: [] })).structs;
    const isWhole = rest?.start === clock && rest.end === run.end;
    if (!isWhole) throw new Broken(`cut: ${run.client} at ${clock}`);
  }
  return { kind: "accepted", value: update };
}

/** The Yjs error for the one kind of invalid update that is only detected during compaction. */
const livingUnderKey = "Unexpected case";

async function runRoom(input: Input): Promise<Outcome> {
  const room = new RoomDocument({
    cache: new CacheBudget(relayLimits.yjsCacheBytesMax),
    readSnapshot: async () => undefined,
  });
  const there = plainDocument();
  const stored: Uint8Array[] = [];
  let slowestUs = 0;
  let disturbed = 0;
  let reason = "";
  const step = (work: () => void): void => {
    const startUs = stepClockUs();
    try {
      work();
    } catch (error) {
      if (!(error instanceof Error) || error.message !== livingUnderKey) throw error;
      disturbed++;
    }
    slowestUs = Math.max(slowestUs, stepClockUs() - startUs);
  };
  for (const bytes of input) {
    const update = readUpdate(bytes, partLimits);
    if (isMalformed(update)) reason = update.message;
    else if (room.isNews(update)) {
      const news = encodeParts(room.add(update));
      stored.push(news);
      if (disturbed === 0) step(() => Y.applyUpdate(there, news));
    }
  }
  if (stored.length === 0) return { kind: "refused", fault: "void", reason, slowestUs };

  const answer = readMessage(await room.answer(Uint8Array.of(0), new Map()));
  if (isMalformed(answer) || answer.type !== "update") throw new Broken("no answer");
  step(() => emptyDocument(answer.update));
  const { snapshot, leftOut } = await compact({
    ...{ snapshot: undefined, updates: stored, throughDocument: true },
  });
  const { runs, deletions } = await decodeSnapshot(snapshot);
  emptyDocument(encodeAsOne(runs, deletions));
  return { kind: "accepted", value: { stored: stored.length, disturbed, leftOut }, slowestUs };
}

/** Loads the update and deletes all content, as an editor might. */
function emptyDocument(update: Uint8Array): void {
  const doc = plainDocument();
  Y.applyUpdate(doc, update);
  doc.transact((transaction) => {
    for (const { _start, _map } of doc.share.values()) {
      for (let item = _start; item !== null; item = item.right) item.delete(transaction);
      for (const item of _map.values()) item.delete(transaction);
    }
  });
  doc.destroy();
}

/** Appends several updates, each starting at or near its author's current clock. */
function writeOn(input: Input, _others: readonly Input[], dice: Prng): Input {
  const ends = new Map<number, number>();
  const note = (bytes: Uint8Array): void => {
    const update = readUpdate(bytes);
    if (isMalformed(update)) return;
    for (const { client, end } of update.structs) {
      ends.set(client, Math.max(end, ends.get(client) ?? 0));
    }
  };
  for (const bytes of input) note(bytes);
  const clients = [...ends.keys(), 7, 8, 9].slice(0, 3);
  const written = [...input];
  for (let count = dice.between(1, 12); count > 0; count--) {
    const states = clients.map((client) => ends.get(client) ?? 0);
    const author = dice.between(0, 2);
    const aside = dice.chance(0.3) ? dice.between(-3, 1) : 0;
    const start = Math.max(0, (states[author] ?? 0) + aside);
    const update = hostileUpdate({ clients, states, author, start }, dice);
    note(update);
    written.push(update);
  }
  return written;
}
