/** Lists files: those of a channel, and those that use storage on this device. */
import { type AttachedFile, fileKind, objectsOf } from "@skein/shared/chat/file.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { type OrderKey, orderKey } from "@skein/shared/crdt/order-key.ts";
import { signedId } from "@skein/shared/crdt/op/amendment.ts";
import { type ChannelFile, filesAfter } from "@skein/shared/read-models/file-rows.ts";
import { isWhole } from "@skein/shared/device/file-reads.ts";
import { type DeviceFileStore } from "@skein/shared/device/file-store.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { BlobId, DocumentId } from "@skein/shared/id/id.ts";
import { amendedMessages } from "../messages/amended-messages.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { nameOfStamp } from "../messages/message-views.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { ListedFile, FilePage } from "./api.ts";

const pageFiles = 60;
/** The batch size when scanning all file rows. */
const scanBatchSize = 256;
const deleteKind = 0x32;

/** Whether an entry adds files to a channel or may remove some. */
export const changesFiles = ({ operations }: ReadyEntry): boolean =>
  operations.some(({ kind }) => kind === fileKind || kind === deleteKind);

/**
 * Returns a page of a channel's files. Files of deleted messages and blocked members are omitted,
 * so a page may be short.
 */
export async function filesIn(
  core: SpaceCore,
  channel: DocumentId,
  before: OrderKey | undefined,
): Promise<FilePage> {
  const { queries } = core.device;
  const placed = await queries.filesBefore(core.tag, channel, before, pageFiles);
  const shown = placed.filter(({ id }) => !core.rules.isBlocked(core.memberOf(id.replica)));
  const listed = await Promise.all(shown.map((each) => listedFile(core, { ...each, channel })));
  const last = placed.length < pageFiles ? undefined : placed.at(-1);
  return { files: listed.flatMap((file) => file ?? []), before: last && orderKey(last) };
}

/** Returns undefined if the file's message is deleted, expired, or not on this device. */
async function listedFile(
  core: SpaceCore,
  { id, lamport, file, channel }: ChannelFile,
): Promise<ListedFile | undefined> {
  if (core.rules.isRefused(channel, { id, lamport })) return undefined;
  const { queries } = core.device;
  const authors = authorsIn(core);
  const author = authors.memberOf(id.replica);
  const authorName = author === undefined ? "" : core.nameOf(author);
  // The file belongs to a note, not a message (note-files.ts).
  if (id.index < file.back) return { channel, message: "", file, authorName, atMs: 0 };
  const stamp = { id: { ...id, index: id.index - file.back }, lamport };
  const message = await queries.message(core.tag, channel, orderKey(stamp));
  const [amended] = await amendedMessages(core, channel, message ? [message] : []);
  if (message === undefined || amended === undefined || amended.isDeleted) return undefined;
  return {
    channel,
    message: nameOfStamp({ id: signedId(authors, stamp.id), lamport }),
    file,
    authorName,
    atMs: shownMs(message.timeMs),
  };
}

/**
 * Lists the files that are complete on this device, or with `isHere` false those that are not.
 * Largest first.
 */
export async function filesWhere(
  core: SpaceCore,
  shelf: DeviceFileStore,
  isHere: boolean,
): Promise<readonly ListedFile[]> {
  const kept = new Set<BlobId>();
  for (const file of await shelf.all()) if (isWhole(file)) kept.add(nameOfObject(file.object));
  return filesMatching(core, ({ object }) => kept.has(nameOfObject(object)) === isHere);
}

/** Lists the files whose content or preview is one of these objects, largest first. */
export async function filesOf(
  core: SpaceCore,
  objects: readonly BlobId[],
): Promise<readonly ListedFile[]> {
  if (objects.length === 0) return [];
  return filesMatching(core, (file) => hasAny(file, objects));
}

export async function largestFiles(
  core: SpaceCore,
  countMax: number,
): Promise<readonly ListedFile[]> {
  const all = await filesMatching(core, () => true);
  const distinct = new Map(all.map((listed) => [nameOfObject(listed.file.object), listed]));
  return [...distinct.values()].slice(0, countMax);
}

export const hasAny = (file: AttachedFile, objects: readonly BlobId[]): boolean =>
  objectsOf(file).some((object) => objects.includes(nameOfObject(object)));

async function filesMatching(
  core: SpaceCore,
  matches: (file: AttachedFile) => boolean,
): Promise<readonly ListedFile[]> {
  const { kv } = core.device;
  const files: ListedFile[] = [];
  let after: Parameters<typeof filesAfter>[2];
  for (;;) {
    const from = after;
    const placed = await kv.read([stores.files], (tx) =>
      filesAfter(tx, core.tag, from, scanBatchSize),
    );
    const meant = placed.filter(({ file }) => matches(file));
    for (const each of meant) {
      const listed = await listedFile(core, each);
      if (listed !== undefined) files.push(listed);
    }
    const last = placed.at(-1);
    if (last === undefined || placed.length < scanBatchSize) break;
    after = [last.channel, orderKey(last)];
  }
  return files.sort((a, b) => b.file.object.size - a.file.object.size);
}
