/** The sidebar tree of a space's notes and folders, with create buttons and a menu for each. */
import { memo, useEffect, useRef, useState, type ReactNode, type RefObject } from "react";
import {
  Archive,
  FileText,
  Folder,
  FolderOpen,
  FolderPlus,
  Lock,
  Plus,
  Trash2,
  Share2,
  Split,
} from "lucide-react";
import { isEmoji } from "@skein/shared/chat/amendment.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { compareText } from "../../../language/format.ts";
import { t } from "../../../language/t.ts";
import { Cell } from "../../../platform/observable.ts";
import { SpaceContext, useSpace, useAppNavigation } from "../../common/app-context.ts";
import { useDefersPreloads } from "../../common/use-defers-downloads.ts";
import { BareButton } from "../../../ui/bare-button.tsx";
import { IconButton } from "../../../ui/button.tsx";
import { focusWhenFree } from "../../../ui/focus-when-free.ts";
import { useIsArriving } from "../../common/use-is-arriving.ts";
import { useMayWrite } from "../../common/may-write.ts";
import { useObservable, useShown } from "../../../ui/observable.ts";
import { useNewNote } from "./new-note.ts";
import { useNoteActions } from "./note-actions.ts";
import { NoteMenu, RenameInput } from "./note-menu.tsx";
import { type NoteSort, sorted } from "../../../model/note/note-sort.ts";
import { NotesMore } from "./notes-more.tsx";
import { openFolders, setOpen } from "./open-folders.ts";
import { pathOf, type Place } from "../../../model/places/place.ts";
import type { ListProps } from "../../common/list-props.ts";
import { ListTitle } from "../../common/list-title.tsx";
import { shownSuffix, shownTitle } from "../../../model/note/note-labels.ts";
import { hasGuests } from "../../../runtime/audiences/api.ts";
import { markedNotes } from "../../common/marked-notes.ts";
import { newNoteFor } from "../../common/fresh-note.ts";
import { Meanwhile } from "../../../ui/later.tsx";
import { selectedNotes } from "../selection/selected-notes.ts";
import { loadTreeTools, SelectBox, SelectionBar } from "./lazy-tree-tools.ts";

const useIsSelecting = (space: SpaceTag): boolean =>
  useShown(selectedNotes, (selection) => selection?.space === space);

const noTimes = new Cell<ReadonlyMap<DocumentId, number>>(new Map());

interface Shown {
  readonly tree: NoteTree;
  readonly current: DocumentId | undefined;
  readonly open: ReadonlySet<string>;
  readonly sort: NoteSort;
  /** The time of each note's last edit. Empty unless the list is sorted by it. */
  readonly changed: ReadonlyMap<DocumentId, number>;
}

/** The space's notes, then those of each smaller group of readers (audience). */
export function NotesList(props: ListProps) {
  const [, ...others] = useObservable(useSpace().audiences);
  return (
    <>
      <Section {...props} />
      {others.map(({ kind, name, space }, at) => (
        <SpaceContext key={space.tag} value={space}>
          <Section place={props.place} audience={name} continues={kind === "me" && at > 0} />
        </SpaceContext>
      ))}
    </>
  );
}

interface SectionProps extends ListProps {
  readonly audience?: string;
  /** Omits the heading. Private notes that two devices started independently share one. */
  readonly continues?: boolean;
}

function Section({ place, heading = false, audience, continues = false }: SectionProps) {
  const space = useSpace();
  const ways = useAppNavigation();
  const tree = useObservable(space.catalog.tree);
  const { make, busy } = useNewNote();
  const current = place.kind === "note" ? place.note : undefined;
  const open = useObservable(openFolders(space.tag));
  const mayWrite = useMayWrite();
  const isRevoked = useObservable(ways.app.isRevoked);
  const sort = useObservable(space.notes.sort);
  const changed = useObservable(sort === "changed" ? space.notes.times : noTimes);
  const shown: Shown = { tree, current, open, sort, changed };
  // Reordering is only possible while the list is sorted manually.
  const list = useArranging(mayWrite && sort === "hand");
  useEffect(() => {
    // Expand the folders above the open note.
    let above = current && space.catalog.tree.get().parentOf(current);
    for (; above !== undefined; above = space.catalog.tree.get().parentOf(above)) {
      setOpen(space.tag, above, true);
    }
  }, [space, current]);
  const favourites = useObservable(space.notes.favourites)
    .flatMap((id) => tree.get(id) ?? [])
    .filter(({ id, kind }) => kind === "page" && tree.isListed(id))
    .toSorted((a, b) => compareText(a.title, b.title));
  const isEmpty = !tree.notes.some(({ id }) => tree.isListed(id));
  const isSelecting = useIsSelecting(space.tag);
  const Title = heading ? "h1" : "h2";
  return (
    <section
      aria-label={audience === undefined ? t("Notes") : t("Notes for {audience}", { audience })}
    >
      {favourites.length > 0 && (
        <>
          <div className="list-head">
            <Title className="list-title">{t("Favourites")}</Title>
          </div>
          <ul className="row-favourites">
            {favourites.map((note) => (
              <NoteItem
                key={note.id}
                note={note}
                shown={shown}
                suffix={shownSuffix(tree, note.id)}
              />
            ))}
          </ul>
        </>
      )}
      {!continues && (
        <div className="list-head">
          <ListTitle section="notes" heading={heading}>
            {audience !== undefined && <Lock size={12} aria-hidden />}{" "}
            <bdi>{audience ?? t("Notes")}</bdi>
          </ListTitle>
          <span>
            <NotesMore />
            {audience === undefined && !isRevoked && (
              <IconButton
                label={t("New private note")}
                onPress={() => newNoteFor(ways, space.tag, "me")}
              >
                <Lock aria-hidden />
              </IconButton>
            )}
            {mayWrite && (
              <>
                <IconButton
                  label={
                    audience === undefined
                      ? t("New folder")
                      : t("New folder for {audience}", { audience })
                  }
                  onPress={() =>
                    ways.show({ kind: "new folder", parent: undefined, audience: space.tag })
                  }
                >
                  <FolderPlus aria-hidden />
                </IconButton>
                <IconButton
                  label={
                    audience === undefined
                      ? t("New note")
                      : t("New note for {audience}", { audience })
                  }
                  onPress={make}
                  isDisabled={busy}
                >
                  <Plus aria-hidden />
                </IconButton>
              </>
            )}
          </span>
        </div>
      )}
      {isEmpty && audience === undefined && <NoNotes mayWrite={mayWrite} />}
      <ul ref={list}>
        <Notes parent={undefined} shown={shown} />
        {tree.notes.some(({ id, archived }) => archived && !tree.is("trashed", id)) && (
          <PageLink
            place={place}
            list="archive"
            icon={<Archive aria-hidden />}
            label={t("Archived")}
          />
        )}
        {tree.notes.some(({ trashed }) => trashed) && (
          <PageLink place={place} list="trash" icon={<Trash2 aria-hidden />} label={t("Trash")} />
        )}
      </ul>
      {isSelecting && (
        <Meanwhile>
          <SelectionBar />
        </Meanwhile>
      )}
    </section>
  );
}

interface PageLinkProps {
  readonly place: Place;
  readonly list: "archive" | "trash";
  readonly icon: ReactNode;
  readonly label: string;
}

function PageLink({ place, list, icon, label }: PageLinkProps) {
  const {
    tag,
    deletion: { awaitingOwner: originalsToDelete, isAllowed: mayDeleteNotes },
  } = useSpace();
  const requests = useObservable(originalsToDelete).length;
  const mustDecide = useObservable(mayDeleteNotes) && list === "trash" && requests > 0;
  const isCurrent = place.kind === "space" && place.space === tag && place.list === list;
  return (
    <li className="row">
      <a
        className="row-link"
        href={`#${pathOf({ kind: "space", space: tag, list })}`}
        {...(isCurrent && { "aria-current": "page" as const })}
      >
        {icon}
        <span className="row-label">{label}</span>
        {mustDecide && (
          <span className="row-count">{t("To review: {count}", { count: requests })}</span>
        )}
      </a>
    </li>
  );
}

/** Loads selecting and reordering after the first paint. If that fails, the menu still offers both. */
function useArranging(mayReorder: boolean): RefObject<HTMLUListElement | null> {
  const list = useRef<HTMLUListElement>(null);
  const space = useSpace();
  const { app } = useAppNavigation();
  const isWanted = !useDefersPreloads();
  useEffect(() => {
    if (!isWanted) return undefined;
    const over = new AbortController();
    void app.shown
      .then(loadTreeTools)
      .then(({ arrangeNotes }) => {
        if (list.current !== null) arrangeNotes(list.current, space, over.signal, mayReorder);
      })
      .catch(() => {});
    return () => over.abort();
  }, [app, space, isWanted, mayReorder]);
  return list;
}

/** The page size of a folder. Rendering thousands of rows at once would block the page. */
const notesAtOnce = 100;

function Notes({
  parent,
  shown,
}: {
  readonly parent: DocumentId | undefined;
  readonly shown: Shown;
}) {
  const { tree, current, sort, changed } = shown;
  const [countMax, setCountMax] = useState(notesAtOnce);
  const listed = tree.childrenOf(parent).filter(({ id }) => tree.isListed(id));
  const notes = sorted(listed, sort, changed);
  const drawn = notes.slice(0, countMax);
  // Always show the open note, even beyond the current page.
  const read = notes.slice(countMax).find(({ id }) => current && tree.isWithin(current, id));
  if (read !== undefined) drawn.push(read);
  return (
    <>
      {drawn.map((note) => (
        <NoteItem key={note.id} note={note} shown={shown} />
      ))}
      {notes.length > drawn.length && (
        <li className="row">
          <BareButton className="row-link" onPress={() => setCountMax(countMax + notesAtOnce)}>
            {t("Show more ({count})", { count: notes.length - drawn.length })}
          </BareButton>
        </li>
      )}
    </>
  );
}

interface NoteItemProps {
  readonly note: CatalogNote;
  readonly shown: Shown;
  /** Follows the title where the note is listed outside its folder. */
  readonly suffix?: string;
}

function NoteItem({ note, shown, suffix = "" }: NoteItemProps) {
  const { id, title, kind } = note;
  const { tree, current, open } = shown;
  const isFolder = kind === "folder";
  // The children of a page are the rows of a list, which stands for them.
  const isExpanded = isFolder && open.has(id);
  const isCurrent = !isFolder && current !== undefined && tree.isWithin(current, id);
  return (
    <li data-note={id} data-folder={isFolder || undefined}>
      <NoteRow note={note} suffix={suffix} isCurrent={isCurrent} isExpanded={isExpanded} />
      {isExpanded && (
        <ul className="row-inner" aria-label={shownTitle(title)}>
          {!tree.childrenOf(id).some((child) => tree.isListed(child.id)) ? (
            <li className="list-empty">{t("Nothing in here yet.")}</li>
          ) : (
            <Notes parent={id} shown={shown} />
          )}
        </ul>
      )}
    </li>
  );
}

interface NoteRowProps {
  readonly note: CatalogNote;
  readonly suffix: string;
  readonly isCurrent: boolean;
  readonly isExpanded: boolean;
}

/** Memoized, because there may be hundreds of rows. */
const NoteRow = memo(function NoteRow({ note, suffix, isCurrent, isExpanded }: NoteRowProps) {
  const space = useSpace();
  const mayWrite = useMayWrite();
  const [renames, setRenames] = useState(false);
  const actions = useNoteActions(note);
  const { id, title, kind } = note;
  const row = useRef<HTMLDivElement>(null);
  const isShared = useShown(space.guestLinks, (links) => hasGuests(links, id));
  const isSelecting = useIsSelecting(space.tag);
  const mark = useShown(markedNotes, (marked) => marked.has(id)) && {
    "data-changed": true,
    "aria-description": t("Has unread changes"),
  };
  if (renames) {
    return (
      <div className="row" ref={row}>
        <RenameInput
          value={title}
          onDone={(name) => {
            setRenames(false);
            actions.rename(name);
          }}
          onKeyedOut={() => focusWhenFree(() => row.current?.querySelector(".row-link") ?? null)}
        />
      </div>
    );
  }
  const icon = note.icon !== undefined && isEmoji(note.icon) && (
    <span className="row-icon" aria-hidden>
      {note.icon}
    </span>
  );
  const label = (
    <>
      <bdi className={`row-label${title.trim() === "" ? " row-untitled" : ""}`}>
        {actions.name + suffix}
      </bdi>
      {note.otherTitles && <Split className="row-sign" aria-label={t("Conflicting titles")} />}
      {note.locked && <Lock className="row-sign" aria-label={t("Locked", { context: "note" })} />}
    </>
  );
  const onKeyDown = ({ key }: React.KeyboardEvent) => {
    if (!mayWrite) return;
    if (key === "F2") setRenames(true);
    else if (key === "Delete") actions.trash();
  };
  return (
    <div className="row" ref={row}>
      {isSelecting && (
        <Meanwhile>
          <SelectBox note={id} name={actions.name} />
        </Meanwhile>
      )}
      {kind === "folder" ? (
        <BareButton
          className="row-link"
          aria-expanded={isExpanded}
          {...mark}
          onPress={() => setOpen(space.tag, id, !isExpanded)}
          onKeyDown={onKeyDown}
        >
          {icon || (isExpanded ? <FolderOpen aria-hidden /> : <Folder aria-hidden />)}
          {label}
        </BareButton>
      ) : (
        <a
          className="row-link"
          href={`#${pathOf({ kind: "note", space: space.tag, note: id })}`}
          {...(isCurrent && { "aria-current": "page" as const })}
          {...mark}
          title={isShared ? t("Shared with guests") : undefined}
          onKeyDown={onKeyDown}
        >
          {icon || <FileText aria-hidden />}
          {label}
          {isShared && <Share2 aria-hidden />}
        </a>
      )}
      <NoteMenu note={note} gestures={actions} onRename={() => setRenames(true)} />
    </div>
  );
});

function NoNotes({ mayWrite }: { readonly mayWrite: boolean }): ReactNode {
  const isLoading = useIsArriving();
  const none = mayWrite ? t("No notes yet. Press + to create one.") : t("No notes yet.");
  return (
    <p className="list-empty">
      {isLoading ? t("Notes and channels appear here as soon as they arrive.") : none}
    </p>
  );
}
