/** Turns a chosen file into what is attached: its content, without a location, and its preview. */
import { fileBytesMax, fileNameOf } from "@skein/shared/chat/file.ts";
import { splitName } from "../../../model/export/file-names.ts";
import { isCanvasReadable } from "../../../model/files/canvas.ts";
import { hasMediaName, hasVideoName, mediaHeadBytes } from "../../../model/files/media-kind.ts";
import { hasLocation, withoutLocation } from "../../../model/files/photo-location.ts";
import { readPictureFormat } from "../../../model/files/picture-format.ts";
import { type DrawnPreview, previewOf } from "../../../model/files/preview.ts";
import type { FileWarning } from "../../../model/files/warning-text.ts";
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
/** Camera formats from which no location can be removed. */
const otherCameraName = /\.(jxl|jp2|psd|cr3|orf|raf|rw2|x3f|avi|m2?ts|mpe?g|wmv)$/i;

/** Rejects only if the file cannot be read. What cannot be processed is returned with a warning. */
export async function prepareFile(file: File, options: PrepareOptions): Promise<PreparedFile> {
  if (file instanceof Recording) return prepareRecording(file);
  const format = await readPictureFormat(file);
  if (format === undefined && (await isVideo(file))) return prepareVideo(file, options);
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
  const isOtherFormat = format === undefined && otherCameraName.test(file.name);
  if (isOtherFormat || (options.keepsLocation && (await hasLocation(file))))
    warnings.push("location stays");
  const content = options.keepsLocation ? file : await withoutLocation(file);
  return { name: fileNameOf(file.name), content, preview, isReducible, warnings };
}

function nameOfCopy(name: string, { type }: Blob): string {
  if (type !== "image/jpeg") return fileNameOf(`${splitName(name)[0]}.webp`);
  return fileNameOf(/\.jpe?g$/i.test(name) ? name : `${splitName(name)[0]}.jpg`);
}

async function isVideo(file: File): Promise<boolean> {
  if (hasMediaName(file.name)) return hasVideoName(file.name);
  const head = await file.slice(0, mediaHeadBytes).arrayBuffer();
  // Audiobooks and Canon's raw photos use the same container, and must not be rewritten.
  return /^.{4}ftyp(?!M4[ABP]|crx)/s.test(new TextDecoder("latin1").decode(head));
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
  const containers = await loadContainers();
  const cleaned = keepsLocation ? undefined : await containers?.videoWithoutLocation(file);
  const isCleaned = cleaned !== undefined && cleaned.size <= fileBytesMax;
  return {
    name,
    content: isCleaned ? cleaned : file,
    // Recipients take any other file with a preview for a picture.
    preview: hasStill && hasVideoName(name) ? await containers?.videoPreview(file) : undefined,
    isReducible: false,
    warnings: isCleaned ? [] : ["location stays"],
  };
}
