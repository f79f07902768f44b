/** The lines of *Unread* about notes. Each opens its note, or lists the notes that it stands for. */
import { type ReactNode, useState } from "react";
import {
  Check,
  FileDiff,
  FilePlus2,
  Files,
  FileText,
  type LucideIcon,
  MoreHorizontal,
  Table,
  Trash2,
} from "lucide-react";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { formatNames } from "../../language/formatting.ts";
import { t } from "../../language/t.ts";
import { isOwnCrossing, type NewsLine, type NoteNews } from "../../model/history/news-lines.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { attempt } from "../../ui/attempt.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Button } from "../../ui/button.tsx";
import { Menu } from "../../ui/menu.tsx";
import { useObservable } from "../../ui/observable.ts";
import { formatTimeAgo } from "../../ui/time-text.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { threadInList } from "../common/comment-requests.ts";
import { changesRequest } from "./changes-request.ts";
import { muteEntry } from "./mute-entry.tsx";
import {
  actionText,
  notesText,
  rowsText,
  sizeTexts,
  suggestionsText,
  wordsText,
} from "./note-news-text.ts";
import type { AudienceNews } from "./use-unread-notes.ts";

export const linesAtOnce = 25;

const signs: Readonly<Record<NoteNews["kind"], LucideIcon>> = {
  added: FilePlus2,
  imported: FilePlus2,
  changed: FileText,
  trashed: Trash2,
  "edited in trash": Trash2,
  suggested: FileDiff,
  crossed: FileDiff,
  restored: FileDiff,
};

interface LineContext {
  readonly of: AudienceNews;
  readonly nowMs: number;
  /** Set in a list of several spaces. */
  readonly namesSpace: boolean;
}

interface LineProps extends LineContext {
  readonly line: NewsLine;
  /** Called before the line is removed by its own menu. */
  readonly onGone: () => void;
}

export const markAsRead = (work: Promise<unknown> | undefined): void =>
  work && attempt(work, t("That could not be saved. Please try again."));

export function NoteLine({ line, onGone, ...context }: LineProps): ReactNode {
  const { space, unread } = context.of;
  const [shownCount, setShownCount] = useState(0);
  const tree = useObservable(space.catalog.tree);
  const names = useNames(context.of, line.by);
  const { kind, note, items } = line;
  const count = new Set(items.map((item) => item.note).filter((id) => id !== note)).size;
  const title = note === undefined ? notesText(count) : shownTitle(tree.get(note)?.title);
  const mutable = isOwnCrossing(items[0]?.kind) ? undefined : note;
  const folder = mutable && tree.parentOf(mutable);
  const entries = [
    {
      id: "read",
      label: t("Mark as read"),
      icon: <Check aria-hidden />,
      onAction: () => markAsRead(unread?.dismiss(line)),
    },
    ...(mutable === undefined ? [] : [muteEntry(space, mutable)]),
    ...(folder === undefined
      ? []
      : [
          muteEntry(
            space,
            folder,
            t("Mute “{name}”", { name: shownTitle(tree.get(folder)?.title) }),
          ),
        ]),
  ];
  const menu = (
    <Menu
      label={title}
      placement="bottom end"
      groups={[
        entries.map((entry) => ({
          ...entry,
          onAction() {
            onGone();
            entry.onAction();
          },
        })),
      ]}
    >
      <BareButton className="icon-button" aria-label={t("Options for {name}", { name: title })}>
        <MoreHorizontal aria-hidden />
      </BareButton>
    </Menu>
  );
  if (kind === "note" && items[0] !== undefined) {
    return (
      <li className="away-note">
        <ItemButton {...context} item={items[0]} />
        {menu}
      </li>
    );
  }
  const Sign = kind === "rows" ? Table : Files;
  const facts =
    kind === "rows"
      ? [actionText("changed", names), rowsText(count)]
      : [actionText(kind === "note" ? "added" : kind, names)];
  return (
    <li className="away-note">
      <BareButton
        className="away-line"
        aria-expanded={shownCount > 0}
        onPress={() => setShownCount(shownCount > 0 ? 0 : linesAtOnce)}
      >
        <Sign aria-hidden />
        <Words {...context} title={title} facts={facts} atMs={line.atMs} />
      </BareButton>
      {menu}
      {shownCount > 0 && (
        <ul className="away-items" aria-label={title}>
          {items.slice(0, shownCount).map((item) => (
            <li key={item.kind + item.note}>
              <ItemButton {...context} item={item} namesSpace={false} />
            </li>
          ))}
          {items.length > shownCount && (
            <li>
              <Button look="quiet" size="small" onPress={() => setShownCount(shownCount * 4)}>
                {t("Show more ({count})", { count: items.length - shownCount })}
              </Button>
            </li>
          )}
        </ul>
      )}
    </li>
  );
}

function ItemButton({ item, ...context }: LineContext & { readonly item: NoteNews }): ReactNode {
  const { space, unread, lines } = context.of;
  const { kind, note, by, atMs, size, suggestions = [] } = item;
  const [name] = suggestions;
  const { go, setSide } = useAppNavigation();
  const tree = useObservable(space.catalog.tree);
  const isFolder = tree.get(note)?.kind === "folder";
  const isInside = (id: DocumentId): boolean => tree.isWithin(id, note);
  const amount = isFolder
    ? [notesText(tree.notes.filter((each) => each.kind === "page" && isInside(each.id)).length)]
    : kind === "added" && size !== undefined
      ? [wordsText(size.added)]
      : name === undefined
        ? sizeTexts(size)
        : [suggestionsText(suggestions.length)];
  const facts = [actionText(kind, useNames(context.of, by)), ...amount];
  const Sign = signs[kind];
  const open = (): void => {
    if (name !== undefined) {
      threadInList.set({ note, name });
      go({ kind: "note", space: space.tag, note });
      return setSide({ kind: "comments", note });
    }
    if (kind === "changed") changesRequest.set(note);
    if (!isFolder) return go({ kind: "note", space: space.tag, note });
    const line = lines.find((each) => each.note === note);
    markAsRead(line && unread?.dismiss(line));
    go({ kind: "space", space: space.tag, list: "trash" });
  };
  return (
    <BareButton className="away-line" onPress={open}>
      <Sign aria-hidden />
      <Words {...context} title={shownTitle(tree.get(note)?.title)} facts={facts} atMs={atMs} />
    </BareButton>
  );
}

interface WordsProps extends LineContext {
  readonly title: string;
  readonly facts: readonly string[];
  readonly atMs: number;
}

function Words({ of, title, facts, atMs, nowMs, namesSpace }: WordsProps): ReactNode {
  const { workspace, space } = of;
  const spaceName = useObservable(workspace.name);
  const audience = useObservable(workspace.audiences).find((each) => each.space === space);
  const places = [namesSpace && spaceName, space !== workspace && audience?.name].filter(Boolean);
  return (
    <>
      <span className="away-words">
        <bdi className="away-name">{title}</bdi>
        <span className="text-aside">{[...facts, formatTimeAgo(atMs, nowMs)].join(" · ")}</span>
      </span>
      {places.length > 0 && (
        <bdi className="away-space text-caption truncated">{places.join(" · ")}</bdi>
      )}
    </>
  );
}

function useNames({ workspace }: AudienceNews, members: readonly MemberId[]): string {
  useObservable(workspace.members);
  const authors = workspace.people.authors();
  return formatNames(
    members.map((member) => authors.find(({ id }) => id === member)?.name || t("somebody")),
  );
}
