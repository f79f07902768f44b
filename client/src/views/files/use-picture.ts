/** Loads a stored file as an image, if its content (not its name) identifies it as one. */
import { useEffect, useState } from "react";
import type { ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import { useDownload } from "./use-download.ts";
import { readPictureKind } from "../../model/files/picture-format.ts";
import { type PreviewMarks, readMarks } from "../../model/files/preview-marks.ts";
import type { FilePlace, SpaceFiles } from "../../runtime/files/api.ts";
import { drawSvg } from "../../model/files/svg.ts";

export interface Shown extends PreviewMarks {
  readonly place: FilePlace;
  /** The object URL, once the file has been downloaded and read. */
  readonly picture: string | undefined;
  /** True if the file was downloaded but is not an image. */
  readonly isNone: boolean;
}

interface OpenedPicture extends PreviewMarks {
  /** An object URL for the caller to revoke. Undefined if missing or not an image. */
  readonly picture?: string | undefined;
}

/** Starts the download when the component mounts. */
export function usePicture(files: SpaceFiles, object: ObjectRef, pixelsMax?: number): Shown {
  const place = useDownload(files, object, pixelsMax !== undefined);
  const [read, setRead] = useState<OpenedPicture>();
  const isHere = place.kind === "here";
  useEffect(() => {
    if (!isHere) return;
    let address: string | undefined;
    let isCancelled = false;
    const free = () => {
      if (address !== undefined) URL.revokeObjectURL(address);
    };
    void openPicture(files, object, pixelsMax).then((found) => {
      address = found.picture;
      if (isCancelled) free();
      else setRead(found);
    });
    return () => {
      isCancelled = true;
      free();
    };
  }, [files, object, pixelsMax, isHere]);
  return { ...read, place, picture: read?.picture, isNone: read !== undefined && !read.picture };
}

/** Returns an object URL for the caller to revoke. Undefined if missing or not an image. */
export async function pictureAt(
  files: SpaceFiles,
  object: ObjectRef,
  pixelsMax?: number,
): Promise<string | undefined> {
  return (await openPicture(files, object, pixelsMax)).picture;
}

/** @param pixelsMax Set for a preview, which may have marks and is never SVG. */
async function openPicture(
  files: SpaceFiles,
  object: ObjectRef,
  pixelsMax?: number,
): Promise<OpenedPicture> {
  const read = await files.open(object, "", pixelsMax !== undefined).catch(() => undefined);
  if (read === undefined) return {};
  const { image, ...marks } = pixelsMax === undefined ? { image: read } : await readMarks(read);
  const kind = await readPictureKind(image, pixelsMax);
  if (kind !== undefined)
    return { ...marks, picture: URL.createObjectURL(image.slice(0, image.size, kind.type)) };
  if (pixelsMax !== undefined) return marks;
  const svg = await drawSvg(read);
  return { picture: svg && URL.createObjectURL(svg.png) };
}
