/** Adds, reads and deletes the files beside a space's documents. The leader tab transfers them. */
import { nameOfObject, type ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import { isWhole } from "@skein/shared/device/file-reads.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import type { StallReason } from "@skein/shared/device/file-transfers.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import {
  encodeAddedFile,
  encodeDeletedFile,
  fileLabelBytesMax,
  spaceFileBytesMax,
} from "@skein/shared/space/space-file.ts";
import { filesDocument } from "../../engine/blobs/file-operations.ts";
import { LocalFiles } from "../../engine/blobs/local-files.ts";
import { indexedFiles } from "../../engine/blobs/program-file-index.ts";
import { type ProgramFile, programFiles } from "../../engine/blobs/program-files.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { steadyRead } from "../../engine/core/steady-reads.ts";
import { applyChange, checkWritable } from "../apply-change.ts";
import { contentToAttach } from "../attachment.ts";
import { checkJoined } from "../joined-spaces.ts";
import type { Rule } from "../checks.ts";
import { SkeinError, type SkeinErrorCode } from "../errors.ts";
import { pause } from "../pause.ts";
import type { FileInfo } from "../tool-types.ts";
import type { SpaceContext } from "./context.ts";
import { isRemoved, poll, statusOf } from "./waits.ts";

/** A leader tab can die without announcing its work, so waits also check the database. */
const recheckMs = 500;

/** The stalls that waiting does not end. */
const failures: Partial<Record<StallReason, readonly [SkeinErrorCode, string]>> = {
  "no room there": ["refused", "the relay has no room for it. Withdraw it with `deleteFile`"],
  refused: ["refused", "the relay refuses it. Withdraw it with `deleteFile`"],
  "read only": ["read-only", "this device can no longer write"],
  "no room here": ["storage", "the device's storage is full"],
  "disk fails": ["storage", "the device's storage fails"],
  damaged: ["storage", "its only copy is corrupted. Withdraw it with `deleteFile`"],
};

const storeOf = ({ device, tag }: SpaceCore): DeviceFileStore =>
  new DeviceFileStore(device.kv, tag);
const nameOf = (file: Blob): string => (file instanceof File ? file.name : "");

export const checkFile: Rule = (file, name) => {
  const refusal = (problem: string): SkeinError =>
    new SkeinError("invalid-input", `\`${name}\` ${problem}.`);
  if (!(file instanceof Blob)) throw refusal("must be a File or a Blob");
  if (file.size > spaceFileBytesMax) throw refusal(`is larger than ${spaceFileBytesMax / 1e6} MB`);
  if ([nameOf(file), file.type].some((text) => new Blob([text]).size > fileLabelBytesMax))
    throw refusal(`has a name or type of more than ${fileLabelBytesMax} bytes`);
  return file;
};

export async function addFile(
  context: SpaceContext,
  file: Blob,
  keepLocation: boolean | undefined,
  signal: AbortSignal,
): Promise<FileInfo> {
  const { space, life, inTurn } = context;
  const { core } = space;
  const [name, type] = [nameOf(file), file.type];
  checkWritable(space);
  const content = await contentToAttach(file, name, keepLocation);
  const object = await new LocalFiles(core).keep(content, () => {}, signal);
  await life.write(() =>
    applyChange(space, inTurn, async () => {
      // The upload is queued first, so that a crash cannot leave a listed file that is never sent.
      await upload(context, object);
      await core.append(filesDocument(core), () => [encodeAddedFile({ name, type, object })]);
    }),
  );
  return { id: nameOfObject(object), name, type, size: object.size };
}

/** Queues the upload, if this device has the file. */
async function upload(
  { app, space: { core } }: Pick<SpaceContext, "app" | "space">,
  object: ObjectRef,
): Promise<void> {
  if ((await storeOf(core).say([object], core.device.env.clock.now())).length > 0) return;
  const files = [nameOfObject(object)];
  core.unsentFiles.filesGoOut(files);
  app.link.wish({ kind: "send files", space: core.tag, files });
}

export async function listFiles(context: SpaceContext, signal: AbortSignal): Promise<FileInfo[]> {
  const files = await readWhenListed(context, signal, programFiles);
  return files
    .filter(({ isDeleted }) => !isDeleted)
    .map(({ id, name, type, object }) => ({ id, name, type, size: object.size }));
}

export async function getFile(
  context: SpaceContext,
  id: string,
  signal: AbortSignal,
): Promise<File> {
  const { core } = context.space;
  const file = await findFile(context, id, signal);
  const read = async (): Promise<Blob | undefined> => {
    await download(context, file, signal, async (stall) => {
      checkJoined(context.space, "getFile");
      if (isRemoved(core))
        throw new SkeinError("refused", "This device no longer has access to the space's files.");
      checkStall(file, stall);
      await findFile(context, id, signal);
      return true;
    });
    return new LocalFiles(core).open(file.object, "");
  };
  // A failed read discards the corrupted chunks, which the second one downloads again.
  const blob = (await read()) ?? (await read());
  if (blob === undefined) throw new SkeinError("storage", `The file ${id} is corrupted.`);
  return new File([blob], file.name, { type: file.type });
}

/** Returns once the file is on this device, or `keepsWaiting` says no. */
export async function download(
  { app, space: { core } }: SpaceContext,
  { id, object }: ProgramFile,
  signal: AbortSignal,
  keepsWaiting: (stall: StallReason | undefined) => boolean | Promise<boolean>,
): Promise<void> {
  for (let isFirst = true; !isWhole(await storeOf(core).kept(id)); isFirst = false) {
    const transfer = isFirst ? undefined : statusOf(app, core)?.transfers.get(id);
    if (!isFirst && !(await keepsWaiting(transfer?.stands))) return;
    let hasArrived = false;
    const stop = core.onFile.on((name) => (hasArrived ||= name === id));
    if (transfer === undefined) app.link.wish({ kind: "fetch file", space: core.tag, object });
    await poll(() => hasArrived, signal, recheckMs).finally(stop);
  }
}

export async function deleteFile(
  context: SpaceContext,
  id: string,
  signal: AbortSignal,
): Promise<void> {
  const { app, space, life, inTurn } = context;
  const { core } = space;
  const file = await findFile(context, id, signal);
  await life.write(() =>
    applyChange(space, inTurn, () =>
      core.append(filesDocument(core), () => [encodeDeletedFile(file.id)]),
    ),
  );
  app.link.wish({ kind: "leave file", space: core.tag, object: file.object });
}

/** Offers this device's files to a new relay. */
export async function uploadAll(context: Pick<SpaceContext, "app" | "space">): Promise<void> {
  const { core } = context.space;
  for (const { object, isDeleted } of core.mayWrite ? await programFiles(core) : [])
    if (!isDeleted) await upload(context, object);
}

/** Rejects if an upload cannot finish. */
export async function untilUploaded(
  { app, space: { core } }: SpaceContext,
  signal: AbortSignal,
): Promise<void> {
  const isDone = (): boolean =>
    core.outgoing.get().size === 0 ||
    core.isClosed ||
    statusOf(app, core)?.network.kind === "refused";
  while (!(await poll(isDone, signal, recheckMs))) {
    await core.unsentFiles.readOutgoing();
    for (const file of await programFiles(core)) {
      if (!file.isDeleted && core.outgoing.get().has(file.id))
        checkStall(file, statusOf(app, core)?.transfers.get(file.id)?.stands);
    }
  }
}

function checkStall({ id }: ProgramFile, stall: StallReason | undefined): void {
  const [code, reason] = (stall && failures[stall]) ?? [];
  if (code !== undefined)
    throw new SkeinError(code, `The file ${id} cannot be transferred: ${reason}.`);
}

async function findFile(
  context: SpaceContext,
  id: string,
  signal: AbortSignal,
): Promise<ProgramFile> {
  const file = (await readWhenListed(context, signal, indexedFiles)).get(id as BlobId);
  if (file === undefined || file.isDeleted)
    throw new SkeinError("not-found", `There is no file ${id} in this space.`);
  return file;
}

/** Waits while a snapshot's list of files is still downloading. */
async function readWhenListed<Result>(
  { app, space: { core } }: SpaceContext,
  signal: AbortSignal,
  read: (core: SpaceCore) => Promise<Result>,
): Promise<Result> {
  const document = filesDocument(core);
  await core.ready;
  while ((await core.device.models.pending(core.tag)).some((part) => part.document === document)) {
    app.link.wish({ kind: "want", space: core.tag, document });
    await pause(recheckMs, signal);
  }
  return steadyRead(core, () => read(core));
}
