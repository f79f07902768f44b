/**
 * Reads and edits notes for `skein sync`. An edit is drafted first and appended to the device's log
 * later, so that it can be recorded in between for crash recovery.
 */
import { createHash } from "node:crypto";
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { documentRow } from "@skein/shared/device/tail-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { ContextRecorder } from "@skein/shared/note/edit-context.ts";
import { markInitialText } from "@skein/shared/note/initial-text.ts";
import { noteContent, noteSchemaVersion, schemaOf } from "@skein/shared/note/note-schema.ts";
import { type NoteOperation, NoteSession } from "@skein/shared/note/note-session.ts";
import { suggestionsIn } from "@skein/shared/note/suggestions.ts";
import * as Y from "yjs";
import { type Content, keyOf } from "../../model/content/content.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { type Losses, noLosses, withLosses } from "../../model/content/lost-changes.ts";
import { mergeWithMoves } from "../../model/content/merge-moves.ts";
import { trackMoves } from "../../model/history/moved-text.ts";
import {
  type Located,
  locatedIn,
  type Recorded,
  suggestionsFor,
  writeWithSuggestions,
} from "../../model/suggestions/record-losses.ts";
import { bindNewAssignees } from "../../model/tasks/bind-assignees.ts";
import { rosterOf } from "../../runtime/api/roster.ts";
import type { Space } from "../../engine/space.ts";
import { announceLosses } from "../../runtime/notes/announce-losses.ts";
import { announceEdit } from "../../runtime/events/announce-edits.ts";
import { noteEntries } from "../../engine/core/note-entries.ts";
import type { NotePeer } from "../../engine/core/note-peers.ts";
import { SkeinError } from "../../sdk/errors.ts";
import { textEdit } from "../../sdk/note-text.ts";
import type { Outgoing } from "./records.ts";
import { differences, type SpellingChanges } from "./shared-spelling.ts";
import type { Spelling } from "./spelling.ts";

export interface Draft {
  readonly outgoing: Outgoing;
  append(): Promise<void>;
}

interface Edit {
  readonly content: Content;
  readonly losses?: Losses;
  /** The suggestions of an interrupted edit. */
  readonly pending?: Located;
}

export interface StoredNote {
  readonly content: Content;
  readonly spelling: Spelling;
  readonly digest: string;
  readonly hasMovedAway: boolean;
}

/** Changes with every update of the note. */
export async function versionOf({ core }: Space, id: DocumentId): Promise<string> {
  const row = await core.device.kv.read([stores.documents], (tx) => documentRow(tx, core.tag, id));
  return `${row.last} ${row.changedMs}`;
}

export const readNote = (space: Space, id: DocumentId): Promise<StoredNote> =>
  withSession(space, id, undefined, ({ doc }) => {
    const content = contentIn(doc);
    const digest = createHash("sha256").update(keyOf(content)).digest("base64");
    const hasMovedAway = [...doc.getMap("bases").keys()].some((key) => key.endsWith("/labels"));
    return { content, spelling: spellingIn(doc), digest, hasMovedAway };
  });

/** Undefined if nothing changes. @param respell is called after `change`. */
export function draftEdit(
  space: Space,
  id: DocumentId,
  change: (content: Content, doc: Y.Doc) => Edit,
  respell?: (shared: Spelling) => SpellingChanges,
): Promise<Draft | undefined> {
  const operations: NoteOperation<NotePeer>[] = [];
  const { core, peers: notePeers } = space;
  return withSession(space, id, operations, (session) => {
    if (schemaOf(session.doc) > noteSchemaVersion)
      throw new SkeinError("read-only", "Update Skein to edit this note.");
    const isNew = session.doc.store.clients.size === 0;
    const snapshot = session.snapshot();
    const live = new LiveContent(noteContent(session.doc));
    const before = live.content;
    const { content: edited, losses = noLosses, pending } = change(before, session.doc);
    const atMs = core.device.env.clock.now();
    const lost = suggestionsFor(session.doc, losses, { side: "mine", member: core.me, atMs });
    const suggestions = writeWithSuggestions(
      session.doc,
      [lost, pending ?? []].flat(),
      undefined,
      () => live.put(bindNewAssignees(before, edited, rosterOf(space)), undefined, textEdit),
    );
    live.close();
    session.doc.transact(() => {
      const isFirstText = isNew && session.doc.store.clients.size > 0;
      for (const [key, value] of respell?.(spellingIn(session.doc)) ?? []) {
        if (value === undefined) spellingRoot(session.doc).delete(key);
        else spellingRoot(session.doc).set(key, value);
      }
      if (isFirstText) markInitialText(session.doc);
    });
    session.flush();
    const end = session.resumable();
    if (snapshot === undefined || end === undefined || operations.length === 0) return undefined;
    return {
      outgoing: {
        snapshot,
        client: end.peer.client,
        updates: operations.map(({ update }) => update),
      },
      async append() {
        await Promise.all(
          noteEntries(operations).map((build) => core.append(id, build, { shares: true })),
        );
        notePeers.giveBack(id, end.peer, end.clock, core.head.get());
        await announceEdit(space, id, [before, edited]);
        if (suggestions.length > 0) await announce(space, id, suggestions);
      },
    };
  });
}

async function announce(
  { core, notes }: Space,
  id: DocumentId,
  suggestions: readonly Recorded[],
): Promise<void> {
  await core.untilApplied(core.head.get());
  const open = await notes.open(id);
  try {
    await announceLosses(core, { id, doc: open.doc }, suggestions);
  } finally {
    await open.close();
  }
}

/** Drafts the part of an interrupted edit that did not reach the log. */
export function draftRest(
  space: Space,
  id: DocumentId,
  { snapshot, client, updates }: Outgoing,
): Promise<Draft | undefined> {
  let changes: SpellingChanges = new Map();
  const change = (content: Content, doc: Y.Doc): Edit => {
    const replay = new NoteSession({
      clock: space.core.device.env.clock,
      emit: () => {},
      snapshot,
    });
    const rest = updates.map((update) => ({ client, update }));
    while (rest.length > 0 && Y.getState(replay.doc.store, client) < Y.getState(doc.store, client))
      replay.receive(rest.splice(0, 1));
    const [reached, spelling] = [contentIn(replay.doc), spellingIn(replay.doc)];
    const known = new Set(suggestionsIn(replay.doc).map(({ name }) => name));
    replay.receive(rest);
    const pending = locatedIn(replay.doc, ({ name }) => !known.has(name));
    const wanted = contentIn(replay.doc);
    changes = differences(spelling, spellingIn(replay.doc));
    replay.close();
    const merged = withLosses((onConflict) => ({
      content: mergeWithMoves(reached, wanted, content, onConflict),
    }));
    return { ...merged, pending };
  };
  return draftEdit(space, id, change, () => changes);
}

/** The note's Markdown formatting. Outside `content`, so copies and exports skip it. */
const spellingRoot = (doc: Y.Doc): Y.Map<unknown> => doc.getMap("spelling");

export const spellingIn = (doc: Y.Doc): Spelling =>
  new Map(
    [...spellingRoot(doc)].flatMap(([key, value]) =>
      typeof value === "string" ? [[key, value]] : [],
    ),
  );

function contentIn(doc: Y.Doc): Content {
  const live = new LiveContent(noteContent(doc));
  const { content } = live;
  live.close();
  return content;
}

/** @param operations receives the edits. Without it, the note is only read. */
async function withSession<Result>(
  { core, peers: notePeers }: Space,
  id: DocumentId,
  operations: NoteOperation<NotePeer>[] | undefined,
  task: (session: NoteSession<NotePeer>) => Result,
): Promise<Result> {
  const { models, env, suite } = core.device;
  const { snapshot, updates, pending } = await models.document(core.tag, id);
  if (pending) throw new SkeinError("unreachable", "The note has not arrived yet.");
  let damage: string | undefined;
  const session: NoteSession<NotePeer> = new NoteSession<NotePeer>({
    clock: env.clock,
    snapshot: snapshot?.bytes,
    tail: new NoteAuthors(suite, id).authored(updates),
    ...(operations && { nextPeer: () => notePeers.next(id) }),
    emit: (effect) => {
      if (effect.kind === "omitted") damage = effect.reasons.join("; ");
      else if (effect.kind === "ended") damage = effect.reason;
      else if (effect.kind === "persist") {
        operations?.push(...effect.operations);
        session.persisted();
      }
    },
  });
  trackMoves(session.doc);
  const context = new ContextRecorder(session.doc, core.replica);
  context.saw([
    ...(snapshot?.vector ?? []),
    ...updates.map(({ id: { replica, seq } }) => [replica, seq] as const),
  ]);
  try {
    const result = task(session);
    if (damage !== undefined)
      throw new SkeinError("storage", `The note cannot be synced: ${damage}.`);
    return result;
  } finally {
    session.close();
  }
}
