/** Loads a stored file as an image, if its content (not its name) identifies it as one. */
import { useEffect, useState } from "react";
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import { useDownload } from "./use-download.ts";
import { headBytes, pictureKind } from "../../model/files/picture-kind.ts";
import type { FilePlace, SpaceFiles } from "../../runtime/api/files.ts";

export interface Shown {
  readonly place: FilePlace;
  /** The object URL, once the file has been downloaded and read. */
  readonly picture: string | undefined;
  /** True if the file was downloaded but is not an image. */
  readonly isNone: boolean;
}

/** Starts the download when the component mounts. */
export function usePicture(files: SpaceFiles, object: ObjectRef, pixelsMax?: number): Shown {
  const place = useDownload(files, object);
  const [read, setRead] = useState<{ readonly address: string | undefined }>();
  const isHere = place.kind === "here";
  useEffect(() => {
    if (!isHere) return;
    let address: string | undefined;
    let isCancelled = false;
    const free = () => {
      if (address !== undefined) URL.revokeObjectURL(address);
    };
    void pictureAt(files, object, pixelsMax).then((found) => {
      address = found;
      if (isCancelled) free();
      else setRead({ address });
    });
    return () => {
      isCancelled = true;
      free();
    };
  }, [files, object, pixelsMax, isHere]);
  return { place, picture: read?.address, isNone: read !== undefined && !read.address };
}

/** Returns an object URL for the caller to revoke. Undefined if missing or not an image. */
export async function pictureAt(
  files: SpaceFiles,
  object: ObjectRef,
  pixelsMax?: number,
): Promise<string | undefined> {
  const read = await files.open(object, "").catch(() => undefined);
  if (read === undefined) return undefined;
  const head = new Uint8Array(await read.slice(0, headBytes).arrayBuffer());
  const kind = pictureKind(head, pixelsMax);
  if (kind !== undefined) return URL.createObjectURL(read.slice(0, read.size, kind.type));
  // Only previews have a pixel limit, and a preview is never SVG.
  if (pixelsMax !== undefined) return undefined;
  const svg = await import("../../model/files/svg.ts").then(
    ({ drawSvg }) => drawSvg(read),
    () => undefined,
  );
  return svg && URL.createObjectURL(svg.png);
}
