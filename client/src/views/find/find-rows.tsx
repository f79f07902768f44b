/** Builds the palette's rows for the notes, chats and full-text results of one or more spaces. */
import { type ReactNode, useCallback, useMemo } from "react";
import { Hash, MessageSquare } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { noteLabel } from "../../model/note/note-labels.ts";
import type { Place } from "../../model/places/place.ts";
import type { Findable } from "../../model/search/palette-search.ts";
import { derived, each, type Observable } from "../../platform/observable.ts";
import { audienceWith, everyNote } from "../../runtime/audiences/api.ts";
import type { SpacesSearch, TextInSpace } from "../../runtime/api/search-spaces.ts";
import type { Space } from "../../engine/space.ts";
import { useNow, useObservable } from "../../ui/observable.ts";
import { formatTimeAgo } from "../../ui/time-text.ts";
import { useOpen } from "../../ui/use-open.ts";
import { ConversationIcon } from "../channels/channel-item.tsx";
import { type AppNavigation, useAppNavigation, useSpace } from "../common/app-context.ts";
import { threadInList } from "../common/comment-requests.ts";
import { messageJumpRequest } from "../common/message-jump.ts";
import { audienceSuffix, outsidersOf } from "../notes/sharing/audience-text.ts";
import { eventNotesIn, lookOf } from "./found-notes.ts";
import { Excerpt } from "./found-texts.tsx";

export interface Row {
  readonly id: string;
  readonly kind: string;
  /** Set if several spaces are searched. */
  readonly spaceName?: string | undefined;
  readonly icon: ReactNode;
  readonly run: () => void;
  readonly words?: ReactNode;
}

export interface Entry extends Findable, Omit<Row, "words"> {
  /** The tags, if the entry is a note. */
  readonly tags?: readonly string[];
}

type Open = (place: Place) => void;
type EventNotes = ReadonlySet<DocumentId>;

const noEvents: EventNotes = new Set();
const leaveOpen = (): void => {};

/** The notes that are events, in spaces that must be stable. Results do not wait for them. */
export function useEventNotes(spaces: readonly Space[]): EventNotes {
  const audiences = useObservable(
    useMemo(
      () =>
        derived(
          spaces.map((one) => one.audiences),
          (...all) => all.flat(),
        ),
      [spaces],
    ),
  );
  const opening = useOpen(
    useCallback(() => eventNotesIn(audiences), [audiences]),
    leaveOpen,
  );
  return opening.kind === "open" ? opening.value : noEvents;
}

/** The notes, channels and conversations of the spaces, which must be stable. */
export function useDocumentEntries(
  spaces: readonly Space[],
  events: EventNotes,
  hasRows: boolean,
): Entry[] {
  const openIn = useOpenIn();
  useObservable(useMemo(() => derived(spaces.map(listsOf), () => ({})), [spaces]));
  return spaces.flatMap((space) =>
    documentsOf(space, events, openIn(space), hasRows).map((entry) =>
      withSpace(entry, space, spaces),
    ),
  );
}

/** Omits results of spaces that are no longer searched. */
export function useTextRows(
  result: SpacesSearch | undefined,
  spaces: readonly Space[],
  events: EventNotes,
): Row[] {
  const openIn = useOpenIn();
  const { setSide } = useAppNavigation();
  const nowMs = useNow(60_000);
  if (result?.found === undefined) return [];
  return result.found.texts.flatMap((text): Row[] => {
    const { space, document, excerpt } = text;
    const source = spaces.includes(space) && sourceOf(text, events, openIn(space), setSide);
    if (!source) return [];
    const { where, who, atMs, ...row } = source;
    const words = (
      <span className="find-text">
        <Excerpt text={excerpt} typed={result.words} />
        <span className="text-caption truncated">
          <bdi>{where}</bdi> · {who !== "" && <bdi>{who}</bdi>} {formatTimeAgo(atMs, nowMs)}
        </span>
      </span>
    );
    const id = `text:${document} ${text.kind === "message" ? text.message : ""}`;
    return [withSpace({ ...row, id, words }, space, spaces)];
  });
}

function useOpenIn(): (space: Space) => Open {
  const { go, setSide } = useAppNavigation();
  const current = useSpace();
  return (space) => (place) => {
    // A thread or another panel would stay open beside the content of another space.
    if (space !== current) setSide(undefined);
    go(place);
  };
}

const withSpace = <Item extends Row>(row: Item, space: Space, all: readonly Space[]): Item => ({
  ...row,
  id: `${space.tag} ${row.id}`,
  spaceName: all.length > 1 ? space.name.get() : undefined,
});

/** Changes with everything that the rows of a space are built from. */
const listsOf = (space: Space): Observable<unknown> =>
  derived(
    [
      space.name,
      space.chat.channels,
      space.conversations.rows,
      space.members,
      space.audiences,
      everyNote(space),
      each(space.audiences, (one) => one.space.guestLinks),
    ],
    () => ({}),
  );

const documentsOf = (space: Space, events: EventNotes, open: Open, hasRows: boolean): Entry[] => [
  ...space.audiences.get().flatMap((audience) =>
    audience.space.catalog.notes
      .get()
      .filter(({ trashed }) => !trashed)
      .filter(({ id }) => hasRows || !audience.space.catalog.tree.get().listOf(id))
      .map(({ id, tags }): Entry => {
        const { Icon, kind } = lookOf(id, events);
        return {
          id,
          tags,
          label: noteLabel(audience.space.catalog.tree.get(), id),
          kind: kind + audienceSuffix(audience, outsidersOf(audience.space, id)),
          icon: <Icon aria-hidden />,
          run: () => open({ kind: "note", space: audience.space.tag, note: id }),
        };
      }),
  ),
  ...space.chat.channels.get().map(({ id, name, topic = "", archived }): Entry => ({
    id,
    label: name,
    words: topic,
    kind: archived ? t("Archived channel") : t("Channel"),
    icon: <Hash aria-hidden />,
    run: () => open({ kind: "channel", space: space.tag, channel: id }),
  })),
  ...space.conversations.rows
    .get()
    .filter((row) => !row.isDuplicate)
    .map((row): Entry => ({
      id: row.space,
      label: row.name,
      words: row.topic ?? "",
      kind: row.kind === "private" ? t("Private channel") : t("Direct message"),
      icon: <ConversationIcon row={row} />,
      run: () => open({ kind: "channel", space: row.space, channel: row.channel }),
    })),
];

interface Source extends Pick<Row, "kind" | "icon" | "run"> {
  readonly where: string;
  readonly who: string;
  readonly atMs: number;
}

/** Where a text was found. Undefined if that note or chat is no longer listed. */
function sourceOf(
  text: TextInSpace,
  events: EventNotes,
  open: Open,
  setSide: AppNavigation["setSide"],
): Source | undefined {
  const { space, document } = text;
  const holder = audienceWith(space, document)?.space ?? space;
  if (text.kind === "note") {
    const note = holder.catalog.notes.get().find(({ id, trashed }) => id === document && !trashed);
    if (note === undefined) return undefined;
    const { Icon, textKind } = lookOf(note.id, events);
    return {
      where: noteLabel(holder.catalog.tree.get(), note.id),
      who: space.members.get().find(({ id }) => id === note.createdBy)?.name ?? "",
      atMs: note.createdMs,
      kind: textKind,
      icon: <Icon aria-hidden />,
      run: () => open({ kind: "note", space: holder.tag, note: document }),
    };
  }
  const message = { who: text.authorName, atMs: text.atMs, icon: <MessageSquare aria-hidden /> };
  const note = holder.comments.noteOf(document);
  if (note !== undefined && !note.trashed) {
    return {
      ...message,
      where: t("Comments on {title}", { title: noteLabel(holder.catalog.tree.get(), note.id) }),
      kind: t("Comment", { context: "noun" }),
      run: () => {
        threadInList.set({ note: note.id, name: text.message });
        open({ kind: "note", space: holder.tag, note: note.id });
        setSide({ kind: "comments", note: note.id });
      },
    };
  }
  const conversation = space.conversations.rows.get().find(({ channel }) => channel === document);
  const channel = conversation ?? space.chat.channels.get().find(({ id }) => id === document);
  if (channel === undefined) return undefined;
  return {
    ...message,
    where: conversation === undefined ? `#${channel.name}` : channel.name,
    kind: t("Message"),
    run: () => {
      messageJumpRequest.set({ channel: document, message: text.message });
      open({ kind: "channel", space: conversation?.space ?? space.tag, channel: document });
    },
  };
}
