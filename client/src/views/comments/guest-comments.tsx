/**
 * Links from a note's comments to those on its guest copies, the copies that outsiders open through
 * a guest link. Guests' comments stay on the copy until the link ends.
 */
import { type ReactNode, useCallback } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { guestNoteId } from "../../model/note/derived-ids.ts";
import { formatNames } from "../../language/formatting.ts";
import type { NoteComments } from "../../runtime/comments/api.ts";
import type { GuestLink } from "../../runtime/audiences/sharing-api.ts";
import type { Space } from "../../engine/space.ts";
import { Button } from "../../ui/button.tsx";
import { useMaybeObservable } from "../../ui/observable.ts";
import { useOpen } from "../../ui/use-open.ts";
import { useApp, useAppNavigation } from "../common/app-context.ts";
import { useSharing } from "../notes/sharing/use-sharing.ts";

const close = (comments: NoteComments): void => comments.close();

/** The links whose guests can comment. */
export const useEditLinks = (note: DocumentId): readonly GuestLink[] =>
  useMaybeObservable(useSharing(note)?.links)?.filter(({ role }) => role === "editor") ?? [];

export function GuestComments({ link }: { readonly link: GuestLink }): ReactNode {
  const copy = useApp().space(link.space);
  if (copy !== undefined) return <CommentsOnCopy copy={copy} />;
  return (
    <p className="text-aside">
      {t("Comments by guests of {name} appear here when their link ends.", { name: link.creator })}
    </p>
  );
}

function CommentsOnCopy({ copy }: { readonly copy: Space }): ReactNode {
  const { go, setSide } = useAppNavigation();
  const note = guestNoteId(copy.tag);
  const opening = useOpen(
    useCallback(() => copy.comments.open(note), [copy, note]),
    close,
  );
  const threads = useMaybeObservable(opening.kind === "open" ? opening.value.threads : undefined);
  const messages = threads?.flatMap((thread) => thread.messages) ?? [];
  const names = new Set(messages.map(({ authorName }) => authorName || t("Somebody")));
  if (names.size === 0) return null;
  const show = (): void => {
    go({ kind: "note", space: copy.tag, note });
    setSide({ kind: "comments", note });
  };
  return (
    <div className="stack">
      <p>
        {t(
          "{count, plural, one {{names} commented} other {{names} commented}} on the guest copy.",
          { count: names.size, names: formatNames([...names]) },
        )}
      </p>
      <div className="button-row">
        <Button size="small" onPress={show}>
          {t("Show guest comments")}
        </Button>
      </div>
    </div>
  );
}
