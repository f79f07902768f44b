import { useCallback } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type NoteSharing, SharingRefused } from "../../../runtime/api/note-sharing.ts";
import { useMaybeObservable, useShown } from "../../../ui/observable.ts";
import { useOpen } from "../../../ui/use-open.ts";
import { useApp, useSpace } from "../../common/app-context.ts";
import type { Outsiders } from "./audience-text.ts";

const close = (sharing: NoteSharing | undefined): void => sharing?.close();

/** Opens a note's sharing state for a component. Returns undefined while it loads. */
export function useSharing(note: DocumentId): NoteSharing | undefined {
  const [app, { tag }] = [useApp(), useSpace()];
  const opening = useOpen(
    useCallback(async () => app.openSharing?.(tag, note), [app, tag, note]),
    close,
  );
  return opening.kind === "open" ? opening.value : undefined;
}

export function useOutsiders(note: DocumentId, sharing: NoteSharing | undefined): Outsiders {
  const links = useMaybeObservable(sharing?.links) ?? [];
  const closing = useMaybeObservable(sharing?.closingLinks) ?? [];
  const isPublished = useShown(useSpace().tree, (tree) => tree.get(note)?.published !== undefined);
  return { hasGuests: links.length + closing.length > 0, isPublished };
}

export const problemOf = (error: unknown): string =>
  error instanceof SharingRefused
    ? error.message
    : "That could not be saved on this device. Please try again.";
