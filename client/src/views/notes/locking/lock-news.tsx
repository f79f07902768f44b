/** Says who locked a note, and points out the edits that crossed the lock. */
import { type ReactNode, useMemo } from "react";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { lockHolder, mayUnlock } from "@skein/shared/catalog/note-lock.ts";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import type { Space } from "../../../engine/space.ts";
import { formatNames } from "../../../language/formatting.ts";
import { t } from "../../../language/t.ts";
import { shownTitle } from "../../../model/note/note-labels.ts";
import { attempt } from "../../../ui/attempt.ts";
import { Button } from "../../../ui/button.tsx";
import { laterOf } from "../../../ui/later.tsx";
import { useObservable } from "../../../ui/observable.ts";
import { useAppNavigation, useSpace } from "../../common/app-context.ts";
import { useIsGuestSpace } from "../../common/is-guest-space.ts";
import { useMembers } from "../../common/members.ts";
import { unlock, unlockLabel } from "./lock-actions.tsx";
import "./lock-news.css";

const useLocks = laterOf((space: Space) => space.notes.locks());

export function LockNews({ note }: { readonly note: DocumentId }): ReactNode {
  const space = useSpace();
  const { setSide } = useAppNavigation();
  const locks = useLocks(space);
  const holder = lockHolder(useObservable(space.catalog.tree), note);
  const late = useObservable(useMemo(() => locks.lateEditors(note), [locks, note]));
  const role = useObservable(space.myRole);
  const members = useMembers();
  const isGuest = useIsGuestSpace();
  if (holder === undefined) return null;
  const me = members.find(({ isMe }) => isMe)?.id;
  const isAllowed = !isGuest && me !== undefined && mayUnlock(holder, me, role);
  const nameOf = (member: MemberId | undefined): string =>
    space.people.authors().find(({ id }) => id === member)?.name || t("Somebody");
  return (
    <>
      <div className="note-news lock-news">
        <span>
          <b>
            {isGuest ? t("This note is locked.") : lockedBy(holder, note, nameOf(holder.locked))}
          </b>{" "}
          {t("A lock prevents accidents. It is not a key: members can still read and comment.")}
        </span>
        {isAllowed && (
          <Button size="small" onPress={() => unlock(space, holder)}>
            {unlockLabel(holder, note)}
          </Button>
        )}
      </div>
      {late.length > 0 && (
        <div className="note-news note-news-serious lock-news">
          <output>
            {t("Changes by {names} were made before the lock reached them, and are kept.", {
              names: formatNames(late.map(nameOf)),
            })}
          </output>
          <span className="note-news-acts">
            <Button size="small" onPress={() => setSide({ kind: "history", note })}>
              {t("Show changes")}
            </Button>
            {isAllowed && (
              <Button
                size="small"
                look="quiet"
                onPress={() =>
                  attempt(locks.accept(note), t("The note could not be changed. Please try again."))
                }
              >
                {t("Accept changes")}
              </Button>
            )}
          </span>
        </div>
      )}
    </>
  );
}

const lockedBy = (holder: CatalogNote, note: DocumentId, member: string): string =>
  holder.id === note
    ? t("Locked by {member}.", { member })
    : t("Locked by {member}, with “{name}”.", { member, name: shownTitle(holder.title) });
