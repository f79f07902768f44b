/**
 * Merges a day's offline edits of two writers, against applying the same updates with plain Yjs. An
 * edit is one gesture in the app's editor, such as retyping a word, and takes about four updates.
 */
import * as Y from "yjs";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { joinUpdates, resolveUpdate } from "@skein/shared/crdt/engine/yjs-update.ts";
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import { NoteSession } from "@skein/shared/note/note-session.ts";
import { suggestionsIn } from "@skein/shared/note/suggestions.ts";
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import { findCrossings } from "@skein/client/model/crossings/find-crossings.ts";
import { Replay } from "@skein/client/model/crossings/replay.ts";
import { writeMerge } from "@skein/client/model/crossings/write-merge.ts";
import { AppWorld } from "../support/app-world.ts";
import { idle, setOffline } from "../support/merging/devices.ts";
import { type Bench, fastest, type Figure } from "./figure.ts";
import { type Apart, editApart } from "./merge/apart.ts";

export const mergeBench: Bench = {
  name: "merge",
  about: "merging a day's offline edits by words, beside applying them with plain Yjs",
  async run(say, isShort) {
    const figures: Figure[] = [];
    for (const count of isShort ? [200] : [200, 2_000]) {
      const world = new AppWorld();
      try {
        say(`typing ${count} edits`);
        const apart = await editApart(world, count);
        say(`merging their ${apart.edits.length} updates`);
        figures.push(...(await measure(apart, `${count} edits`, isShort ? 1 : 15)));
      } finally {
        await world.end();
      }
    }
    return figures;
  },
};

async function measure(apart: Apart, name: string, rounds: number): Promise<Figure[]> {
  const updates = plainUpdates(apart);
  const [merged = 0, plain = 0, batched = 0] = await fastest(rounds, [
    () => void merge(apart),
    () => applyPlainly(updates, (_, apply) => apply()),
    () => applyPlainly(updates, (doc, apply) => Y.transact(doc, apply, null, false)),
  ]);
  const suggestions = merge(apart);
  const inApp = await mergeInApp(apart);
  if (suggestions === 0 || inApp.suggestions !== suggestions)
    throw new Error(`${suggestions} suggestions, and ${inApp.suggestions} in the app`);
  const time = (what: string, value: number, reference: number, goal: string | null): Figure => ({
    figure: `${name}: ${what}`,
    value,
    unit: "ms",
    reference,
    goal,
  });
  return [
    time("from stored updates to the merged note", merged, plain, "<= 2 ×"),
    time("the same (reference: Yjs in one transaction)", merged, batched, null),
    time("from reconnecting, with sync, signatures and storage", inApp.ms, plain, null),
    {
      figure: `${name}: updates`,
      value: apart.edits.length,
      unit: "",
      reference: null,
      goal: null,
    },
    { figure: `${name}: suggestions`, value: suggestions, unit: "", reference: null, goal: null },
  ];
}

function plainUpdates({ ana, note, base, edits }: Apart): readonly Uint8Array[] {
  const authors = new NoteAuthors(ana.space.core.device.suite, note);
  return authors.authored([...base, ...edits]).map(({ client, update }) => {
    const parts = resolveUpdate(update, client);
    if (isMalformed(parts)) throw parts;
    return joinUpdates(client, [parts]);
  });
}

function applyPlainly(
  updates: readonly Uint8Array[],
  around: (doc: Y.Doc, apply: () => void) => void,
): void {
  const doc = new Y.Doc();
  const content = noteContent(doc);
  around(doc, () => {
    for (const update of updates) Y.applyUpdate(doc, update);
  });
  if (content.length === 0 || doc.store.pendingStructs !== null)
    throw new Error("updates are missing");
}

/** Loads the note, finds the crossings and encodes their settlement. Returns the number of suggestions. */
function merge({ ana, note, base, edits }: Apart): number {
  const authors = new NoteAuthors(ana.space.core.device.suite, note);
  const steps = [...base, ...edits].flatMap((update) =>
    authors.authored([update]).map((each) => ({ ...each, id: update.id, lamport: update.lamport })),
  );
  const input = { snapshot: undefined, vector: new Map(), steps, upTo: steps.length };
  const found = findCrossings(new Replay(input), input);
  const session = new NoteSession({
    clock: Date,
    tail: steps,
    nextPeer: () => ({ client: 2 ** 52, clock: 0 }),
    emit: () => {},
  });
  const memberOf = (replica: ReplicaId) => replica as string as MemberId;
  const suggestions = writeMerge(session.doc, found, { memberOf, nowMs: Date.now() });
  session.close();
  return suggestions?.length ?? 0;
}

/** Ana's edits wait at the relay. The time includes the relay's work, which shares the process. */
async function mergeInApp({ ana, ben, note }: Apart): Promise<{ ms: number; suggestions: number }> {
  await setOffline(false, ana);
  await idle(ana);
  await setOffline(true, ana);
  const { log, head } = ana.space.core;
  const { core, notes } = ben.space;
  const arrived = Promise.withResolvers<void>();
  const stop = core.vector.subscribe(() => {
    if ((core.vector.get().get(log) ?? 0) >= head.get()) arrived.resolve();
  });
  const startMs = performance.now();
  await setOffline(false, ben);
  await arrived.promise;
  const open = await notes.open(note);
  await notes.crossings.settle(note);
  const result = { ms: performance.now() - startMs, suggestions: suggestionsIn(open.doc).length };
  stop();
  await open.close();
  return result;
}
