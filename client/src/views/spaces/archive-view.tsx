/**
 * The Archived page. It lists archived notes, channels and conversations, and channels that the
 * user left. Each can still be read, written to and restored.
 */
import { useState } from "react";
import { Archive, ArchiveRestore, FileText, Folder } from "lucide-react";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import type { NotifyLevel } from "../../model/settings/notify-settings.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { useObservable } from "../../ui/observable.ts";
import { isArchivedOrLeft } from "../common/archived-or-left.ts";
import { restoreChannel } from "../common/restore-channel.ts";
import { pathOf, type Place } from "../../model/places/place.ts";
import { type FlaggedRow, flaggedRows } from "../notes/tree/flagged-rows.ts";
import { Unread } from "../unread/unread.tsx";
import { noteLabel } from "../../model/note/note-labels.ts";
import "../notes/tree/trash-view.css";

const notesAtOnce = 200;

export function ArchiveView() {
  const { within } = useSpace();
  const channels = useObservable(useSpace().chat.channels).filter(
    (row) => !within && isArchivedOrLeft(row),
  );
  const notes = flaggedRows(useObservable(useSpace().catalog.tree), "archived");
  const [countMax, setCountMax] = useState(notesAtOnce);
  const conversations = useObservable(useSpace().conversations.rows).filter(
    (row) => row.archived && !row.isDuplicate,
  );
  return (
    <>
      <header className="bar">
        <Archive className="bar-icon" aria-hidden />
        <h1 className="bar-title">{t("Archived")}</h1>
      </header>
      <div className="trash">
        {notes.length + channels.length + conversations.length === 0 ? (
          <p className="panel-quiet">
            {t("Nothing is archived. Archived items appear here and can be restored.")}
          </p>
        ) : (
          <ul>
            {notes.slice(0, countMax).map((row) => (
              <ArchivedNote key={row.note.id} {...row} />
            ))}
            {notes.length > countMax && (
              <li>
                <Button look="quiet" onPress={() => setCountMax(countMax + notesAtOnce)}>
                  {t("Show more ({count})", { count: notes.length - countMax })}
                </Button>
              </li>
            )}
            {channels.map(({ id, name, ...row }) => (
              <ArchivedRow key={id} {...row} channel={id} name={`#${name}`} />
            ))}
            {conversations.map((row) => (
              <ArchivedRow key={row.space} {...row} />
            ))}
          </ul>
        )}
      </div>
    </>
  );
}

function ArchivedNote({ note: { id, kind }, depth }: FlaggedRow) {
  const space = useSpace();
  const mayWrite = useMayWrite();
  const name = noteLabel(useObservable(space.catalog.tree), id);
  const place: Place = { kind: "note", space: space.tag, note: id };
  const label = <bdi className="row-label">{name}</bdi>;
  return (
    <li className="trash-row" style={{ paddingInlineStart: 24 * Math.min(depth, 6) }}>
      {kind === "folder" ? (
        <span className="row-link">
          <Folder aria-hidden />
          {label}
        </span>
      ) : (
        <a className="row-link" href={`#${pathOf(place)}`}>
          <FileText aria-hidden />
          {label}
        </a>
      )}
      {mayWrite && (
        <Button
          size="small"
          icon={<ArchiveRestore aria-hidden />}
          label={t("Restore {name}", { name })}
          onPress={() =>
            attempt(
              space.catalog.archiveNote(id, false),
              t("The note could not be restored. Try again."),
            )
          }
        >
          {t("Restore")}
        </Button>
      )}
    </li>
  );
}

interface ArchivedRowProps {
  /** The conversation's own space. Undefined for a channel. */
  readonly space?: SpaceTag;
  readonly channel: DocumentId;
  readonly name: string;
  readonly unread: number;
  readonly wanted: number;
  readonly notify?: NotifyLevel;
}

function ArchivedRow(row: ArchivedRowProps) {
  const { space: conversation, channel, name, unread, wanted } = row;
  const isLeft = row.notify === "left";
  const space = useSpace();
  const { app, go } = useAppNavigation();
  const mayWrite = useMayWrite();
  const place: Place = { kind: "channel", space: conversation ?? space.tag, channel };
  return (
    <li className="trash-row">
      <a className="row-link" href={`#${pathOf(place)}`}>
        <bdi className={`row-label${wanted > 0 ? " row-unread" : ""}`}>{name}</bdi>
        {isLeft && <span className="row-detail">{t("you left")}</span>}
        <Unread count={unread} isQuiet={wanted === 0} />
      </a>
      {(mayWrite || isLeft || conversation !== undefined) && (
        <Button
          size="small"
          icon={<ArchiveRestore aria-hidden />}
          label={t("Restore {name}", { name })}
          onPress={() => {
            const holder = app.space(place.space) ?? space;
            attempt(
              restoreChannel(app, holder, channel),
              t("The channel could not be restored. Try again."),
            );
            go(place);
          }}
        >
          {t("Restore")}
        </Button>
      )}
    </li>
  );
}
