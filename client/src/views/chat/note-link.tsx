/** A link to a note from a message, labelled with the note's current title. */
import { useCallback } from "react";
import { CalendarDays, FileText } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { pathOf } from "../../model/places/place.ts";
import { useOpen } from "../../ui/use-open.ts";
import { useApp } from "../common/app-context.ts";
import { useLinkTarget } from "../common/use-link-target.ts";
import { shownTitle } from "../../model/note/note-labels.ts";

export interface NoteLinkProps {
  readonly note: DocumentId;
  /** The fallback text if the note is not on this device. */
  readonly text: string;
  /** Shown instead of the title and the anchor. */
  readonly label?: string;
  readonly anchor?: string;
  readonly onFollow?: () => void;
}

const leaveOpen = (): void => {};

export function NoteLink({ note, text, label, anchor, onFollow }: NoteLinkProps) {
  const target = useLinkTarget(note);
  const app = useApp();
  const [home, id] = [target && app.space(target.space), target?.row.id];
  const isEvent = useOpen(
    useCallback(async () => home && id && (await home.tasks()).isEvent(id), [home, id]),
    leaveOpen,
  );
  const Icon = isEvent.kind === "open" && isEvent.value ? CalendarDays : FileText;
  if (target === undefined)
    return <bdi>{label || (text === "Private note" ? t("Private note") : text)}</bdi>;
  const { space, row } = target;
  return (
    <a
      className="note-link"
      onClick={onFollow}
      href={`#${pathOf({ kind: "note", space, note: row.id })}`}
    >
      <Icon aria-hidden />
      <bdi>{label || shownTitle(row.title)}</bdi>
      {!label && anchor && ` › ${anchor}`}
      {row.trashed && ` ${t("(in the trash)")}`}
    </a>
  );
}
