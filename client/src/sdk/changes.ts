/** Implements `space.changes()`, the SDK's stream of changes to messages, notes and members. */
import { amendmentOf } from "@skein/shared/chat/amendment.ts";
import { isVote } from "@skein/shared/chat/poll.ts";
import {
  covers,
  dominates,
  mergeVectors,
  type VersionVector,
} from "@skein/shared/clock/version-vector.ts";
import type { Delivered, OpId } from "@skein/shared/crdt/crdt.ts";
import type { Amendment } from "@skein/shared/crdt/op/amendment.ts";
import { updateKind } from "@skein/shared/device/placement.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { type Observable, sameValue } from "../platform/observable.ts";
import { isBackfilled } from "../runtime/backfill/backfill-state.ts";
import type { Engine } from "../engine/engine.ts";
import type { Space } from "../engine/space.ts";
import type { SpaceCore } from "../engine/core/space-core.ts";
import { authorsIn } from "../runtime/messages/channel-amendments.ts";
import { nameOfStamp } from "../runtime/messages/message-views.ts";
import { channelsOf } from "./channels.ts";
import { SkeinError } from "./errors.ts";
import type { Lifetime } from "./lifetime.ts";
import { membersOf } from "./members.ts";
import { missedAmendments } from "./missed-amendments.ts";
import { noteOf } from "./note-tree.ts";
import { messageById } from "./stored-messages.ts";
import { Stream } from "./stream.ts";
import type { Change, Member, WaitOptions } from "./types.ts";

/** Reads a change on demand. Undefined if it had no effect, and a list for a snapshot's changes. */
type Pending = () => Promise<Change | Pending[] | undefined>;

const queuedMax = 100_000;
const reported = new Set(["edit", "delete", "react", "unreact"]);

export function changes(
  app: Engine,
  space: Space,
  life: Lifetime,
  { signal }: WaitOptions,
): AsyncIterable<Change> {
  const stream = new Stream(space, life, signal);
  /** Edits of one note share a key, so typing queues one change. */
  const queue = new Map<unknown, Pending>();
  let hasOverflowed = false;

  function add(pending: Pending, key: unknown = pending): void {
    hasOverflowed ||= queue.size >= queuedMax;
    if (!hasOverflowed) queue.set(key, pending);
    stream.wake();
  }

  function follow<Value>(
    source: Observable<Value>,
    compare: (before: Value, after: Value) => Iterable<Change>,
  ): void {
    let before = source.get();
    const onChanged = (): void => {
      const after = source.get();
      for (const change of compare(before, after)) add(async () => change);
      before = after;
    };
    stream.onEnd(source.subscribe(onChanged));
  }

  async function noteEdited(id: DocumentId): Promise<void> {
    // Its creation is reported first.
    await space.catalog.catchUp();
    add(async () => {
      const tree = space.catalog.tree.get();
      return tree.get(id) && { kind: "note-edited", note: noteOf(tree, id) };
    }, id);
  }

  function watch(core: SpaceCore): void {
    // Entries can be applied twice: the history is replayed after a conflict in a log (a fork).
    let seen = core.vector.get();
    /** The log positions covered by scans of snapshots. It can be ahead of `seen`. */
    let searched = seen;
    /** The last batch. `onMissed` announces skipped entries only after those that follow them. */
    let latest: { before: VersionVector; entries: readonly ReadyEntry[] } = {
      before: seen,
      entries: [],
    };
    const stop = core.onApplied.on((entries) => {
      latest = { before: seen, entries };
      for (const entry of entries) {
        const { document, replica, seq, lamport, operations } = entry;
        if (document === undefined || isBackfilled(entry) || covers(seen, replica, seq)) continue;
        if (operations.some(({ kind }) => kind === updateKind)) void noteEdited(document);
        if (covers(searched, replica, seq)) continue;
        for (const [index, op] of operations.map(amendmentOf).entries()) {
          if (op === undefined || !reported.has(op.kind)) continue;
          add(() =>
            messageChange(app, space, core.tag, document, {
              id: { replica, seq, index },
              lamport,
              op,
            }),
          );
        }
      }
      seen = mergeVectors(seen, new Map(entries.map(({ replica, seq }) => [replica, seq])));
    });
    const onMissed = (): void => {
      const [from, to] = [mergeVectors(latest.before, searched), core.vector.get()];
      const reportedEntries = new Set(
        latest.entries.map(({ replica, seq }) => `${replica}:${seq}`),
      );
      searched = mergeVectors(searched, to);
      if (dominates(from, to)) return;
      add(() =>
        missedChanges(
          core,
          ({ replica, seq }) =>
            covers(to, replica, seq) &&
            !covers(from, replica, seq) &&
            !reportedEntries.has(`${replica}:${seq}`),
        ),
      );
    };
    stream.onEnd(stop, core.onMissed.on(onMissed));
  }

  async function missedChanges(
    core: SpaceCore,
    isMissed: (id: OpId) => boolean,
  ): Promise<Pending[]> {
    const channels = (await channelsOf(app, space)).filter(({ home }) => home.core === core);
    const missed = await missedAmendments(
      core,
      channels.map(({ id }) => id),
      ({ id, op }) => reported.has(op.kind) && isMissed(id),
      stream.signal,
    );
    return missed.map((each) => () => messageChange(app, space, core.tag, each.channel, each));
  }

  const watched = new WeakSet<SpaceCore>();
  function watchAll(): void {
    for (const { core } of [space, ...space.conversations.all.get()]) {
      if (!watched.has(core)) void core.ready.then(() => watch(core));
      watched.add(core);
    }
  }

  watchAll();
  stream.onEnd(
    space.conversations.all.subscribe(watchAll),
    space.core.onFilled.on((id) => void noteEdited(id)),
  );
  void space.core.ready.then(() => follow(membersOf(space), memberChanges));
  void space.catalog.painted.then(() => follow(space.catalog.tree, noteChanges));

  async function* resolve(read: Pending): AsyncIterable<Change> {
    const result = await stream.run(read);
    if (Array.isArray(result)) for (const each of result) yield* resolve(each);
    else if (result !== undefined) yield result;
  }

  async function* drain(): AsyncIterable<Change> {
    for (;;) {
      for (const [key, read] of queue) {
        queue.delete(key);
        yield* resolve(read);
      }
      if (hasOverflowed)
        throw new SkeinError("refused", `The loop fell more than ${queuedMax} changes behind.`);
      await stream.sleep();
    }
  }
  return stream.of(drain());
}

async function messageChange(
  app: Engine,
  space: Space,
  tag: SpaceTag,
  channel: DocumentId,
  amendment: Delivered<Amendment>,
): Promise<Change | undefined> {
  const { op } = amendment;
  const { home } =
    (await channelsOf(app, space, channel)).find(
      (each) => each.id === channel && each.home.tag === tag,
    ) ?? {};
  if (home === undefined || !("message" in op)) return undefined;
  const authors = authorsIn(home.core);
  const by = authors.memberOf(amendment.id.replica);
  if (by === undefined) return undefined;
  const id = nameOfStamp(op.message);
  const isByAuthor = by === authors.memberOf(op.message.id.replica);
  if (op.kind === "delete") {
    const counts = isByAuthor || home.core.rules.isByOwner(amendment);
    return counts ? { kind: "message-deleted", message: { id, channel } } : undefined;
  }
  if (op.kind === "edit" && home.core.rules.isRefused(channel, amendment)) return undefined;
  const message = await messageById(home, channel, id);
  if (message === undefined) return undefined;
  if (op.kind === "attest") return { kind: "message-edited", message };
  if (!("emoji" in op)) return isByAuthor ? { kind: "message-edited", message } : undefined;
  if (home.core.rules.isBlocked(by) && !isVote(message.poll, op.emoji)) return undefined;
  const kind = op.kind === "react" ? "reaction-added" : "reaction-removed";
  return { kind, message, emoji: op.emoji, member: { id: by, name: home.core.nameOf(by) } };
}

function* noteChanges(before: NoteTree, after: NoteTree): Iterable<Change> {
  for (const { id, kind } of after.notes) {
    if (kind === "folder") continue;
    const note = noteOf(after, id);
    const old = before.get(id) && noteOf(before, id);
    if (old === undefined) yield { kind: "note-created", note };
    if (old && old.title !== note.title) yield { kind: "note-renamed", note };
    if (old && !sameValue(old.folder, note.folder)) yield { kind: "note-moved", note };
    const isTrashed = after.is("trashed", id);
    if (isTrashed !== before.is("trashed", id))
      yield { kind: isTrashed ? "note-trashed" : "note-restored", note };
  }
  for (const { id, kind } of before.notes) {
    if (kind !== "folder" && after.get(id) === undefined)
      yield { kind: "note-deleted", note: noteOf(before, id) };
  }
}

function* memberChanges(before: readonly Member[], after: readonly Member[]): Iterable<Change> {
  const gone = new Map(before.map((member) => [member.id, member]));
  for (const member of after) {
    const old = gone.get(member.id);
    gone.delete(member.id);
    if (old === undefined) yield { kind: "member-joined", member };
    else if (old.role !== member.role || old.name !== member.name)
      yield { kind: "member-changed", member };
  }
  for (const member of gone.values()) yield { kind: "member-left", member };
}
