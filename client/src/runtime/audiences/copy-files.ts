/**
 * Copies a note's files to another space. The files keep their keys, so the note refers to them by
 * the same names in both spaces.
 */
import {
  nameOfObject,
  type Blob as Piece,
  type ObjectRef,
} from "@skein/shared/crypto/encrypted-object.ts";
import { objectsOf } from "@skein/shared/chat/file.ts";
import { filesBefore } from "@skein/shared/read-models/file-rows.ts";
import { DeviceFileStore, chunksPerPart } from "@skein/shared/device/file-store.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { type Content, Element } from "../../model/content/content.ts";
import { until } from "../../platform/observable.ts";
import { createFileDownloader } from "../api/file-downloader.ts";
import type { FileCopyProblems } from "../files/api.ts";
import type { NotePlace } from "./sharing-api.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { NoteFiles } from "../files/note-files.ts";
import type { NoteRef } from "./note-ref.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { untilReadable } from "./records.ts";

const downloadTimeoutMs = 3_000;

export const fileNamesIn = (content: Content): string[] =>
  content.flatMap((chunk) => {
    if (!(chunk instanceof Element)) return [];
    return chunk.name === "file" ? [String(chunk.attributes["file"])] : fileNamesIn(chunk.children);
  });

/**
 * Copies the files in `content` that `to` lacks. Returns false if some cannot be downloaded now.
 */
export async function copyFiles(from: NoteRef, to: NoteRef, content: Content): Promise<boolean> {
  const problems = await copyNamed(from, to, fileNamesIn(content));
  return ![...problems.values()].includes("unavailable");
}

/** Implements `Engine.sharing.copyFiles`. */
export async function copyPastedFiles(
  held: OpenSpaces,
  from: NotePlace,
  to: NotePlace,
  names: readonly string[],
): Promise<FileCopyProblems> {
  await held.whole;
  const [source, target] = [held.space(from.space), held.space(to.space)];
  if (target?.core.mayWrite !== true) throw new Error("the note is read-only");
  if (source === undefined) {
    const known = new NoteFiles(target.core, to.note);
    const found = await Promise.all(names.map((name) => known.find(name)));
    return new Map(names.filter((_, at) => !found[at]).map((name) => [name, "unknown"]));
  }
  await untilReadable(source.core);
  const [origin, destination] = [
    { ...from, space: source },
    { ...to, space: target },
  ];
  const problems = await copyNamed(origin, destination, names);
  for (const [name, problem] of problems) {
    // The user has been told that the copy failed, so a second failure adds nothing.
    if (problem === "unavailable") copyOnArrival(origin, destination, name).catch(() => {});
  }
  return problems;
}

/** Finishes a copy once the file is downloaded, for as long as this tab is open. */
async function copyOnArrival(from: NoteRef, to: NoteRef, name: string): Promise<void> {
  const source = await from.space.files();
  const file = await new NoteFiles(from.space.core, from.note).find(name);
  for (const object of file ? objectsOf(file) : []) {
    const place = source.place(object);
    await until(place, () => place.get().kind === "here").finally(source.fetch(object));
  }
  await copyNamed(from, to, [name]);
}

async function copyNamed(
  from: NoteRef,
  to: NoteRef,
  names: readonly string[],
): Promise<FileCopyProblems> {
  const { core } = to.space;
  const wanted = new Set(names);
  const problems = new Map<string, "unknown" | "unavailable">();
  if (wanted.size === 0) return problems;
  const attached = await core.device.kv.read([stores.files], (tx) =>
    filesBefore(tx, core.tag, to.note, undefined, Number.MAX_SAFE_INTEGER),
  );
  for (const { file } of attached) wanted.delete(nameOfObject(file.object));
  const [source, target] = await Promise.all([from.space.files(), to.space.files()]);
  const known = new NoteFiles(from.space.core, from.note);
  const bring = createFileDownloader(downloadTimeoutMs);
  for (const name of wanted) {
    const file = await known.find(name);
    if (file === undefined) {
      problems.set(name, "unknown");
      continue;
    }
    for (const object of objectsOf(file)) {
      if (await bring(source, object)) await copyChunks(from.space.core, core, object);
    }
    if ((await target.say([file])).length > 0) problems.set(name, "unavailable");
    else await new NoteFiles(core, to.note).attach([file]);
  }
  await untilReadable(core);
  return problems;
}

async function copyChunks(from: SpaceCore, to: SpaceCore, object: ObjectRef): Promise<void> {
  const { kv, env } = to.device;
  const [source, target] = [new DeviceFileStore(kv, from.tag), new DeviceFileStore(kv, to.tag)];
  if ((await target.lacking(object.chunks)).length === 0) return;
  const chunks: Piece[] = [];
  for (const id of object.chunks) {
    const bytes = await source.chunk(id);
    if (bytes === undefined) return;
    chunks.push({ id, bytes: bytes.slice() });
    if (chunks.length === chunksPerPart) await target.putPart(chunks.splice(0), env.clock.now());
  }
  await target.keepChosen(object, chunks, env.clock.now());
}
