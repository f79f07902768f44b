import { useCallback } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type NoteSharing, SharingRefused } from "../../../runtime/api/note-sharing.ts";
import { useOpen } from "../../../ui/use-open.ts";
import { useApp, useSpace } from "../../common/app-context.ts";

const close = (sharing: NoteSharing | undefined): void => sharing?.close();

/** Undefined while it loads. */
export function useSharing(note: DocumentId): NoteSharing | undefined {
  const [app, { tag }] = [useApp(), useSpace()];
  const opening = useOpen(
    useCallback(async () => app.openSharing?.(tag, note), [app, tag, note]),
    close,
  );
  return opening.kind === "open" ? opening.value : undefined;
}

export const problemOf = (error: unknown): string =>
  error instanceof SharingRefused
    ? error.message
    : "That could not be saved on this device. Please try again.";
