/** Locks and unlocks one note or folder, from a menu or a button. */
import { LockKeyhole, LockKeyholeOpen } from "lucide-react";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { lockHolder } from "@skein/shared/catalog/note-lock.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../../engine/space.ts";
import { t } from "../../../language/t.ts";
import { shownTitle } from "../../../model/note/note-labels.ts";
import { attempt } from "../../../ui/attempt.ts";
import type { MenuEntry } from "../../../ui/menu.tsx";
import { showNotice } from "../../../ui/notices.tsx";

const failed = t("The note could not be changed. Please try again.");

function lock(space: Space, { id, title }: CatalogNote): void {
  const run = async (): Promise<void> => {
    const locks = await space.notes.locks();
    await locks.lock(id);
    showNotice(
      t("“{name}” is locked. This prevents accidents, but does not keep anyone out.", {
        name: shownTitle(title),
      }),
      { label: t("Undo"), run: () => attempt(locks.unlock(id), failed) },
    );
  };
  attempt(run(), failed);
}

export function unlock(space: Space, { id, title }: CatalogNote): void {
  const run = async (): Promise<void> => {
    await (await space.notes.locks()).unlock(id);
    showNotice(t("“{name}” is unlocked.", { name: shownTitle(title) }));
  };
  attempt(run(), failed);
}

/** Names the folder if the lock is inherited, because unlocking then affects other notes too. */
export function unlockLabel(holder: CatalogNote, note: DocumentId): string {
  if (holder.id !== note) return t("Unlock “{name}”", { name: shownTitle(holder.title) });
  return holder.kind === "folder" ? t("Unlock folder") : t("Unlock note");
}

/** A member who may not unlock is told who can. */
export function lockEntry(space: Space, note: CatalogNote): MenuEntry {
  const holder = lockHolder(space.catalog.tree.get(), note.id);
  return holder === undefined
    ? {
        id: "lock",
        label: note.kind === "folder" ? t("Lock folder") : t("Lock note"),
        icon: <LockKeyhole aria-hidden />,
        onAction: () => lock(space, note),
      }
    : {
        id: "unlock",
        label: unlockLabel(holder, note.id),
        icon: <LockKeyholeOpen aria-hidden />,
        onAction: () => unlock(space, holder),
      };
}
