/** Turns a chosen file into what is attached: its content, without a location, and its preview. */
import { fileNameOf } from "@skein/shared/chat/file.ts";
import { splitName } from "../../../model/export/file-names.ts";
import { isCanvasReadable } from "../../../model/files/canvas.ts";
import { hasVideoName } from "../../../model/files/media-kind.ts";
import { readPictureFormat } from "../../../model/files/picture-format.ts";
import { type DrawnPreview, previewOf } from "../../../model/files/preview.ts";
import type { FileWarning } from "../../../model/files/warning-text.ts";
import { removeMetadata } from "../../../model/metadata/remove-metadata.ts";
import { Recording } from "../record-voice.ts";
import type * as Containers from "./containers.ts";
import { type PhotoSize, preparePicture } from "./prepare-picture.ts";

export interface PrepareOptions {
  readonly keepsLocation: boolean;
  readonly photoSize: PhotoSize;
  /** Whether a video gets a preview. */
  readonly hasStill: boolean;
}

export interface PreparedFile {
  readonly name: string;
  readonly content: Blob;
  readonly preview: DrawnPreview | undefined;
  /** Whether the sender can choose between a smaller copy and the original. */
  readonly isReducible: boolean;
  readonly warnings: readonly FileWarning[];
}

const pictureName = /\.(jpe?g|png|gif|webp|hei[cf]|avif|jxl)$/i;

/** Rejects only if the file cannot be read. What cannot be processed is returned with a warning. */
export async function prepareFile(file: File, options: PrepareOptions): Promise<PreparedFile> {
  if (file instanceof Recording) return prepareRecording(file);
  const format = await readPictureFormat(file);
  if (format === undefined && hasVideoName(file.name)) return prepareVideo(file, options);
  const picture =
    format === undefined || format.isTooLarge
      ? undefined
      : await preparePicture(file, format, options.photoSize).catch(() => undefined);
  const preview = format === undefined ? await previewOf(file) : picture?.preview;
  const isReducible = picture?.isReducible ?? false;
  if (picture?.copy !== undefined) {
    const name = nameOfCopy(file.name, picture.copy);
    return { name, content: picture.copy, preview, isReducible, warnings: [] };
  }
  const warnings: FileWarning[] = [];
  if (preview === undefined && (format !== undefined || pictureName.test(file.name)))
    warnings.push(format && !isCanvasReadable() ? "canvas blocked" : "not a picture");
  const cleaned = await removeMetadata(file);
  const content = options.keepsLocation ? file : (cleaned ?? file);
  if (content !== cleaned) warnings.push("location stays");
  return { name: fileNameOf(file.name), content, preview, isReducible, warnings };
}

function nameOfCopy(name: string, { type }: Blob): string {
  if (type !== "image/jpeg") return fileNameOf(`${splitName(name)[0]}.webp`);
  return fileNameOf(/\.jpe?g$/i.test(name) ? name : `${splitName(name)[0]}.jpg`);
}

/** The code may be unavailable offline. */
const loadContainers = (): Promise<typeof Containers | undefined> =>
  import("./containers.ts").catch(() => undefined);

/** Firefox writes a WebM with a duration of zero and no index, which Chromium cannot seek in. */
async function prepareRecording(file: Recording): Promise<PreparedFile> {
  const { name, preview } = file;
  const containers = name.endsWith(".weba") ? await loadContainers() : undefined;
  const content = (await containers?.seekableWebm(file)) ?? file;
  return { name, content, preview, isReducible: false, warnings: [] };
}

async function prepareVideo(
  file: File,
  { keepsLocation, hasStill }: PrepareOptions,
): Promise<PreparedFile> {
  const name = fileNameOf(file.name);
  const cleaned = keepsLocation ? undefined : await removeMetadata(file);
  // Recipients take any other file with a preview for a picture.
  const containers = hasStill && hasVideoName(name) ? await loadContainers() : undefined;
  return {
    name,
    content: cleaned ?? file,
    preview: await containers?.videoPreview(file),
    isReducible: false,
    warnings: cleaned === undefined ? ["location stays"] : [],
  };
}
