/** Shows who can read the open note (its audience), and its moves between audiences. */
import type { ReactNode } from "react";
import { Lock, Share2 } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../../language/t.ts";
import { Button, IconButton } from "../../../ui/button.tsx";
import { usePhone } from "../../../ui/media.ts";
import { showNotice } from "../../../ui/notices.tsx";
import { useMaybeObservable, useObservable } from "../../../ui/observable.ts";
import { useSpace, useAppNavigation } from "../../common/app-context.ts";
import { useHasLinkEnded, useIsGuestSpace } from "../../common/is-guest-space.ts";
import { useLinkTarget } from "../../common/use-link-target.ts";
import { audienceLabel } from "./audience-text.ts";
import { problemOf, useEarlierReaders, useOutsiders, useSharing } from "./use-sharing.ts";

interface NoteProps {
  readonly note: DocumentId;
}

export function AudienceButton({ note }: NoteProps): ReactNode {
  const space = useSpace();
  const { show } = useAppNavigation();
  const phone = usePhone();
  const kind = useObservable(space.kind);
  const outsiders = useOutsiders(space, note);
  if (kind === "guest copy" || outsiders === undefined) return null;
  const { hasGuests, isPublished } = outsiders;
  const text = audienceLabel(kind, outsiders);
  const isLocked = kind !== "workspace" && !hasGuests && !isPublished;
  const icon = isLocked ? <Lock aria-hidden /> : <Share2 aria-hidden />;
  const props = {
    label: t("Who can see it: {audience}", { audience: text }),
    onPress: () => show({ kind: "share note", note }),
  };
  if (phone && !hasGuests) return <IconButton {...props}>{icon}</IconButton>;
  return (
    <Button size="small" look="quiet" icon={icon} {...props}>
      {phone ? audienceLabel(kind, { hasGuests, isPublished: false }) : text}
    </Button>
  );
}

function LinkEnded({ note }: NoteProps): ReactNode {
  const { show } = useAppNavigation();
  const hasUnsent = useObservable(useSpace().outbox.items).length > 0;
  return (
    <div className="note-news">
      <span role="alert">
        {hasUnsent
          ? t("This link ended before your last changes were sent. They are only in this copy.")
          : t(
              "This link has ended. You keep this copy, but any recent edits may not have reached the original.",
            )}
      </span>
      <Button size="small" onPress={() => show({ kind: "save note", note, isShown: true })}>
        {t("Save or copy")}
      </Button>
    </div>
  );
}

export function DeletionReason({ note }: NoteProps): ReactNode {
  const moves = useObservable(useSpace().core.rules.deletions.moves);
  return (
    <span>
      {moves.some(({ original, step }) => original === note && step !== "withdraw")
        ? t("This note moved to another audience, and its original was erased.")
        : t("This note was permanently deleted.")}
    </span>
  );
}

export function MoveNews({ note }: NoteProps): ReactNode {
  const { go } = useAppNavigation();
  const { within } = useSpace();
  const hasEnded = useHasLinkEnded();
  const sharing = useSharing(note);
  const original = useMaybeObservable(sharing?.editedOriginal);
  const earlier = useEarlierReaders(sharing);
  const target = useLinkTarget(note);
  const settle = (answer: "merge" | "ignore"): void => {
    sharing?.settle(answer).catch((error: unknown) => showNotice(problemOf(error)));
  };
  if (useIsGuestSpace()) {
    if (hasEnded) return <LinkEnded note={note} />;
    return (
      <p className="note-news">
        {within === undefined
          ? t(
              "You are a guest. This copy syncs with the original while the person who shared it has Skein open. Comments are added to the original when the link ends.",
            )
          : t(
              "This is the copy that guests see. They can read its comments, which are added to the original when the link ends.",
            )}
      </p>
    );
  }
  if (target !== undefined && target.row.id !== note) {
    return (
      <div className="note-news">
        <span>{t("This note has moved to another audience.")}</span>
        <Button
          size="small"
          onPress={() => go({ kind: "note", space: target.space, note: target.row.id })}
        >
          {t("Open it")}
        </Button>
      </div>
    );
  }
  return (
    <>
      {earlier.map((text) => (
        <p key={text} className="note-news">
          {text}
        </p>
      ))}
      {original && (
        <div className="note-news">
          <span>{t("The original was edited after this note moved.")}</span>
          <span className="button-row">
            <Button size="small" onPress={() => go({ kind: "note", ...original })}>
              {t("View")}
            </Button>
            <Button size="small" onPress={() => settle("merge")}>
              {t("Add the changes")}
            </Button>
            <Button size="small" look="quiet" onPress={() => settle("ignore")}>
              {t("Ignore")}
            </Button>
          </span>
        </div>
      )}
    </>
  );
}
