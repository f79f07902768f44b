/** The menu entry that mutes a note, list or folder, or unmutes it. */
import { useEffect, useState } from "react";
import { Bell, BellOff } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { t } from "../../language/t.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import type { UnreadNotes } from "../../runtime/unread/api.ts";
import { attempt } from "../../ui/attempt.ts";
import type { MenuEntry } from "../../ui/menu.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useMaybeObservable, useObservable } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";

function setMuted(space: Space, note: DocumentId, isMuted: boolean): void {
  const save = async (): Promise<void> => {
    await (await space.unreadNotes()).setMuted(note, isMuted);
    if (!isMuted) return;
    const name = shownTitle(space.catalog.tree.get().get(note)?.title);
    showNotice(t("Changes in “{name}” no longer appear in Unread.", { name }), {
      label: t("Undo"),
      run: () => setMuted(space, note, false),
    });
  };
  attempt(save(), t("That could not be saved. Please try again."));
}

export const muteEntry = (
  space: Space,
  note: DocumentId,
  label = t("Mute changes"),
): MenuEntry => ({
  id: `mute:${note}`,
  label,
  icon: <BellOff aria-hidden />,
  onAction: () => setMuted(space, note, true),
});

/** None for private notes, which nobody else changes. */
export function useMuteEntries(note: DocumentId): readonly MenuEntry[] {
  const space = useSpace();
  const isPrivate = useObservable(space.kind) === "private notes";
  const [unread, setUnread] = useState<UnreadNotes>();
  useEffect(() => {
    // A failure is reported when the entry is used.
    if (!isPrivate) space.unreadNotes().then(setUnread, () => {});
  }, [space, isPrivate]);
  const isMuted = useMaybeObservable(unread?.muted)?.has(note) === true;
  if (isPrivate) return [];
  const unmute: MenuEntry = {
    id: `mute:${note}`,
    label: t("Unmute changes"),
    icon: <Bell aria-hidden />,
    onAction: () => setMuted(space, note, false),
  };
  return [isMuted ? unmute : muteEntry(space, note)];
}
