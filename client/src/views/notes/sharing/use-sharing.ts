import { useCallback, useMemo } from "react";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../../language/t.ts";
import { type NoteSharing, SharingRefused } from "../../../runtime/audiences/sharing-api.ts";
import { readersInWords } from "../../../engine/api/space-text.ts";
import { useMaybeObservable, useObservable } from "../../../ui/observable.ts";
import { useOpen } from "../../../ui/use-open.ts";
import { useApp, useSpace } from "../../common/app-context.ts";
import { type Outsiders, outsidersOf } from "./audience-text.ts";
import { derived, sameValue } from "../../../platform/observable.ts";
import type { Space } from "../../../engine/space.ts";

const close = (sharing: NoteSharing | undefined): void => sharing?.close();

/** Opens a note's sharing state for a component. Returns undefined while it loads. */
export function useSharing(note: DocumentId): NoteSharing | undefined {
  const [app, { tag }] = [useApp(), useSpace()];
  const opening = useOpen(
    useCallback(async () => app.sharing.open(tag, note), [app, tag, note]),
    close,
  );
  return opening.kind === "open" ? opening.value : undefined;
}

const closeNothing = (): void => {};

/** Whether a move to that audience withholds removed columns. Undefined while that is checked. */
export function useLeavesColumnsBehind(
  sharing: NoteSharing | undefined,
  audience: SpaceTag | undefined,
): boolean | undefined {
  const opening = useOpen(
    useCallback(
      async () => audience && sharing?.leavesColumnsBehind(audience),
      [sharing, audience],
    ),
    closeNothing,
  );
  // The move reports the same failure.
  return opening.kind === "opening" ? undefined : opening.kind === "open" && opening.value === true;
}

/** Undefined while the note's readers are unknown. */
export function useOutsiders(space: Space, note: DocumentId): Outsiders | undefined {
  const source = useMemo(
    () =>
      derived([space.guestLinks, space.catalog.tree], () => outsidersOf(space, note), sameValue),
    [space, note],
  );
  return useObservable(source);
}

export const problemOf = (error: unknown): string =>
  error instanceof SharingRefused
    ? error.message
    : t("That could not be saved on this device. Please try again.");

/** Says who can still read the originals of a note that has moved to fewer readers. */
export function useEarlierReaders(sharing: NoteSharing | undefined): string[] {
  const [app, space] = [useApp(), useSpace()];
  const originals = useMaybeObservable(sharing?.originals) ?? [];
  return [...new Set(originals.map((original) => original.space))]
    .flatMap((tag) => app.space(tag)?.description.get() ?? [])
    .filter(({ space: tag, kind }) => space.within && tag !== space.tag && kind !== "private notes")
    .map((description) =>
      t(
        "The original from before this note moved is still visible to {readers}, until it is deleted permanently from their trash.",
        { readers: readersInWords(description) },
      ),
    );
}
