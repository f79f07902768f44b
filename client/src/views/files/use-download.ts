import { useEffect, useMemo } from "react";
import type { ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import type { FilePlace, SpaceFiles } from "../../runtime/files/api.ts";
import { useObservable } from "../../ui/observable.ts";

/** Downloads a file if it is not on this device, keeps it there, and returns the progress. */
export function useDownload(files: SpaceFiles, object: ObjectRef, isPreview = false): FilePlace {
  const place = useObservable(useMemo(() => files.place(object), [files, object]));
  const isAway = place.kind === "away";
  useEffect(() => (isAway ? files.fetch(object) : undefined), [files, object, isAway]);
  useEffect(() => (isPreview ? undefined : files.hold(object)), [files, object, isPreview]);
  return place;
}
