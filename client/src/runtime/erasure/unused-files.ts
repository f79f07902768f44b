/**
 * Erases the files that were removed from notes. A file is unused once its note's text, named
 * versions and history no longer have it. An `erase file` operation names the file's operation, and is
 * carried out like a message's (shared/src/read-models/erasing.ts).
 */
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import type { PlacedFile } from "@skein/shared/chat/file.ts";
import { seqOf } from "@skein/shared/clock/version-vector.ts";
import { signedId } from "@skein/shared/crdt/op/amendment.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { type OrderKey, orderKey } from "@skein/shared/crdt/order-key.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { ChannelFile } from "@skein/shared/read-models/file-rows.ts";
import { fileBatches } from "@skein/shared/read-models/file-search.ts";
import { readStoredVersions } from "@skein/shared/read-models/version-rows.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { noteSnapshot } from "../notes/note-snapshot.ts";
import { cameFromSnapshot, storeNoteHistory, unknownStartMs } from "../notes/past.ts";
import { handOver, namesInUpdates, namesInVersions, remainingNotes } from "./shared-files.ts";

/** Undo and the clipboard can bring a file back, and a new file's text follows its operation. */
const graceMs = dayMs;

/** Installing a snapshot deletes this row, which only delays an erasure. */
interface Progress {
  /** The notes whose text had all their files, each with its state at that time. */
  readonly complete: ReadonlyMap<DocumentId, string>;
  readonly unusedSinceMs: ReadonlyMap<OrderKey, number>;
}

const nameOf = ({ file }: PlacedFile): string => nameOfObject(file.object);

/** Runs daily, on a device that is in sync. */
export async function eraseUnusedFiles(core: SpaceCore, isClosed: () => boolean): Promise<void> {
  const { kv, env, typing } = core.device;
  const key = [core.tag, "unused files"];
  const before = (await kv.read([stores.expiries], (tx) => tx.get(stores.expiries, key))) as
    | Progress
    | undefined;
  const complete = new Map<DocumentId, string>();
  const unusedSinceMs = new Map<OrderKey, number>();
  const due: ChannelFile[] = [];
  const notes = await remainingNotes(core);
  const erasable: ChannelFile[] = [];
  for await (const files of fileBatches(kv, core.tag))
    erasable.push(...files.filter((file) => notes.has(file.channel) && mayErase(core, file)));
  for (const [note, files] of Map.groupBy(erasable, ({ channel }) => channel)) {
    const state = `${notes.get(note)} ${files.length}`;
    const isKnown = before?.complete.get(note) === state;
    if (!isKnown) await typing.longPause();
    if (isClosed()) return;
    const removed = isKnown ? [] : await absentFromText(core, note, files);
    if (removed.length === 0) complete.set(note, state);
    for (const file of await absentFromHistory(core, note, removed)) {
      const sinceMs = before?.unusedSinceMs.get(orderKey(file)) ?? env.clock.now();
      unusedSinceMs.set(orderKey(file), sinceMs);
      if (env.clock.now() - sinceMs >= graceMs) due.push(file);
    }
  }
  await handOver(core, due, async (note, files) => {
    const names = `${await namesInUpdates(core, note)} ${await namesInVersions(core, note)}`;
    const named = files.filter((file) => names.includes(nameOf(file)));
    const unused = await absentFromHistory(core, note, await absentFromText(core, note, named));
    return named.filter((file) => !unused.includes(file));
  });
  for (const { channel, id, lamport } of due) {
    if (isClosed() || !core.mayWrite) return;
    const message = { id: signedId(authorsIn(core), id), lamport };
    const erase = encodeAmendment({
      kind: "erase",
      message,
      timeMs: 0,
      parent: undefined,
      isFile: true,
    });
    await core.append(channel, () => [erase]);
  }
  if (erasable.length === 0 && before === undefined) return;
  await kv.write([stores.expiries], "relaxed", async (tx) => {
    tx.put(stores.expiries, key, { complete, unusedSinceMs } satisfies Progress);
  });
}

/** Protects files from an erasure that crossed an edit which put them back into a text. */
export class FilesInUse {
  readonly #core: SpaceCore;
  /** Each file is erased on its own, so the notes are read only once for all of them. */
  readonly #names = new Map<DocumentId, { readonly upTo: number; readonly names: string }>();

  constructor(core: SpaceCore) {
    this.#core = core;
  }

  /** Attaches those files again that a text has. Call it before erasing them. */
  keep(going: readonly ChannelFile[]): Promise<void> {
    const core = this.#core;
    return handOver(core, going, async (note, files, upTo) => {
      const known = this.#names.get(note);
      const names = known?.upTo === upTo ? known.names : await namesInUpdates(core, note);
      this.#names.set(note, { upTo, names });
      const named = files.filter((file) => names.includes(nameOf(file)));
      const removed = await absentFromText(core, note, named);
      return named.filter((file) => !removed.includes(file));
    });
  }
}

const mayErase = (core: SpaceCore, { id }: PlacedFile): boolean =>
  core.mayWrite &&
  (core.memberOf(id.replica) === core.me || core.record.get().seeds.role === "owner");

/** The files that neither the note's text nor a version that all devices share has. */
async function absentFromText(
  core: SpaceCore,
  note: DocumentId,
  files: readonly ChannelFile[],
): Promise<ChannelFile[]> {
  if (files.length === 0) return [];
  // Unlike the stored updates, this has no deleted content.
  const current = await noteSnapshot(core, note);
  if (current === undefined) return [];
  const shared = await core.device.models.operations(core.tag, note);
  const text = [current.bytes, ...shared.map(({ payload }) => payload)]
    .map((bytes) => new TextDecoder().decode(bytes))
    .join();
  return files.filter((file) => !text.includes(nameOf(file)));
}

/** Leaves out a file that was attached before this device's history of the note begins. */
async function absentFromHistory(
  core: SpaceCore,
  note: DocumentId,
  files: readonly ChannelFile[],
): Promise<ChannelFile[]> {
  if (files.length === 0) return [];
  // Storing the versions also thins them.
  await storeNoteHistory(core, note, undefined);
  const { versions } = await readStoredVersions(core.device.kv, core.tag, note);
  const isInGap = ({ id }: PlacedFile): boolean => {
    const first = [...versions.values()].find(({ vector }) => seqOf(vector, id.replica) >= id.seq);
    return first !== undefined && (cameFromSnapshot(first) || first.fromMs === unknownStartMs);
  };
  const names = await namesInVersions(core, note);
  return files.filter((file) => !names.includes(nameOf(file)) && !isInGap(file));
}
