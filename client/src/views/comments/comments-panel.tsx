/** The side panel with a note's comment threads, and the text that each refers to. */
import { useCallback, useContext, useEffect, useRef, useState } from "react";
import { Check, MoreHorizontal, Pencil, RotateCcw, Trash2 } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { isolate, t } from "../../language/t.ts";
import { MentionContext, MessageText, useMentionable } from "../chat/message-content.tsx";
import type { ReadWatch } from "../chat/read-watch.ts";
import { useReadWatch } from "../chat/use-read-watch.ts";
import type { Message } from "../../runtime/chat/api.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { attention, attentionInSheet } from "../../ui/attention.ts";
import { attempt } from "../../ui/attempt.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { BareButton } from "../../ui/bare-button.tsx";
import { Button } from "../../ui/button.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { useNarrow } from "../../ui/media.ts";
import { Menu } from "../../ui/menu.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useNow, useObservable, useShown } from "../../ui/observable.ts";
import { formatDateTime } from "../../ui/time-text.ts";
import { useOpen } from "../../ui/use-open.ts";
import {
  commentedRange,
  commentOnSelection,
  threadInList,
  threadInText,
  threadPlaces,
} from "../common/comment-requests.ts";
import { CommentField } from "./comment-field.tsx";
import { GuestComments, useEditLinks } from "./guest-comments.tsx";
import {
  type CommentThread,
  type DraftPlace,
  type NoteComments,
  draftName,
} from "../../runtime/comments/api.ts";
import { PanelHead } from "../common/panel-head.tsx";
import { editableText } from "../../model/chat/member-mentions.ts";
import { deletedText, UnlessBlocked, useMayModerate } from "../common/moderating.tsx";
import type { Located } from "../../model/suggestions/locate-suggestion.ts";
import { Suggested, useLocated } from "./suggestion.tsx";
import { type RangeFieldProps, SuggestionField } from "./suggestion-field.tsx";
import "./comments-panel.css";

const close = (comments: NoteComments) => comments.close();

export function CommentsPanel({ note }: { readonly note: DocumentId }) {
  const space = useSpace();
  const mayWrite = useMayWrite();
  const rewinds = useObservable(space.notes.rewinds);
  // oxlint-disable-next-line react/exhaustive-deps -- a new role or a rewind needs a new document
  const open = useCallback(() => space.comments.open(note), [space, note, mayWrite, rewinds]);
  const comments = useOpen(open, close);
  const mentionable = useMentionable();
  return (
    <MentionContext value={mentionable}>
      <PanelHead title={t("Comments")} />
      <div className="panel-body">
        {comments.kind === "failed" && (
          <p className="panel-quiet">
            {t("Comments could not be loaded. Close the panel and try again.")}
          </p>
        )}
        {comments.kind === "open" && <Threads key={note} comments={comments.value} />}
      </div>
    </MentionContext>
  );
}

function Threads({ comments }: { readonly comments: NoteComments }) {
  const { channel, note } = comments;
  const threads = useObservable(comments.threads);
  const hasOlder = useObservable(channel.hasOlder);
  const places = useObservable(threadPlaces);
  const sought = useObservable(threadInList);
  const news = useObservable(useSpace().chat.news).find((each) => each.note === note);
  const mayWrite = useMayWrite();
  const links = useEditLinks(note);
  const [showsResolved, setShowsResolved] = useState(false);
  // Threads are sorted by text position, so the user may see a newer comment before an older one.
  // Treat that like a jump to the newest.
  const newest = useShown(channel.messages, (all) => all.findLast(({ pending }) => !pending)?.key);
  const looking = useNarrow() ? attentionInSheet : attention;
  const watch = useReadWatch(channel, looking, newest && channel.nameOf(newest));
  useEffect(() => {
    if (commentedRange.get() === undefined) commentOnSelection.get()?.();
    return () => {
      threadInText.set(undefined);
      // Leave a request for another note to the panel that replaces this one.
      if (threadInList.get()?.note === note) threadInList.set(undefined);
      commentedRange.set(undefined);
    };
  }, [note]);
  useEffect(() => {
    if (hasOlder) attempt(channel.loadOlder(), t("Older comments could not be loaded."));
  }, [hasOlder, channel, threads]);
  const at = places?.note === note ? places.at : undefined;
  const placeOf = ({ name }: CommentThread) => at?.get(name) ?? Infinity;
  const open = threads.filter(({ mark }) => !mark.isResolved);
  const located = useLocated(
    comments,
    open.some(({ suggestion }) => suggestion !== undefined),
  );
  const inOrder = open.toSorted((a, b) => {
    const [one, other] = [placeOf(a), placeOf(b)];
    return one === other ? 0 : one - other;
  });
  const resolved = threads.filter(({ mark }) => mark.isResolved);
  const soughtName = sought?.note === note ? sought.name : undefined;
  const has = ({ messages, announcements = [] }: CommentThread, name: string | undefined) =>
    name !== undefined &&
    [...announcements, ...messages].some(({ key }) => channel.nameOf(key) === name);
  const isSought = (thread: CommentThread) => thread.name === soughtName || has(thread, soughtName);
  // A search result can be in a resolved thread, so expand those, once per request. A thread that
  // is resolved later is hidden as usual.
  const [handledRequest, setHandledRequest] = useState<typeof sought>();
  const soughtThread = soughtName === undefined ? undefined : threads.find(isSought);
  if (soughtThread !== undefined && handledRequest !== sought) {
    setHandledRequest(sought);
    if (soughtThread.mark.isResolved) setShowsResolved(true);
  }
  // Show resolved threads with unread comments, and keep them visible once those are read.
  const [keptVisible, setKeptVisible] = useState<ReadonlyMap<string, boolean>>(new Map());
  const keepVisible = (some: readonly CommentThread[], isVisible: boolean) =>
    setKeptVisible(
      new Map([...keptVisible, ...some.map(({ name }) => [name, isVisible] as const)]),
    );
  const unread = news ? [news.first, ...news.mentions.map(({ message }) => message)] : [];
  const unseen = resolved.filter(
    (thread) => !keptVisible.has(thread.name) && unread.some((name) => has(thread, name)),
  );
  if (unseen.length > 0) keepVisible(unseen, true);
  const shownResolved = resolved.filter(({ name }) => showsResolved || keptVisible.get(name));
  // Resolving or reopening moves a thread, and its button, to the other list. The focus follows it,
  // or goes to the toggle if the thread is hidden.
  const moving = useRef<string>(undefined);
  const toggle = useRef<HTMLDivElement>(null);
  const onMove = (thread: CommentThread) => {
    moving.current = thread.name;
    keepVisible([thread], false);
  };
  useEffect(() => {
    const name = moving.current;
    if (name === undefined || document.activeElement !== document.body) return;
    moving.current = undefined;
    const holder = document.getElementById(idOf(name)) ?? toggle.current;
    const button = ":scope > button:last-child, :scope > .comment-acts > button:last-child";
    (
      holder?.querySelector<HTMLElement>(button) ?? toggle.current?.querySelector("button")
    )?.focus();
  }, [threads]);
  const show = (thread: CommentThread) => (
    <Thread
      key={thread.name}
      comments={comments}
      thread={thread}
      isSought={soughtName !== undefined && isSought(thread)}
      isGone={at?.has(thread.name) === true && at.get(thread.name) === undefined}
      watch={watch}
      now={located.get(thread.name)}
      onMove={() => onMove(thread)}
    />
  );
  return (
    <>
      {mayWrite && <NewComments comments={comments} />}
      {links.map((link) => (
        <GuestComments key={link.space} link={link} />
      ))}
      {threads.length === 0 && (
        <p className="panel-quiet">
          {links.length > 0 ? t("No comments from members yet.") : t("No comments yet.")}
          {mayWrite && ` ${t("Select text in the note to comment on it.")}`}
        </p>
      )}
      {inOrder.length > 0 && (
        <ol className="stack-loose" aria-label={t("Open comments", { context: "not resolved" })}>
          {inOrder.map(show)}
        </ol>
      )}
      {resolved.length > 0 && (
        <>
          <div ref={toggle}>
            {" "}
            <Button
              size="small"
              look="quiet"
              onPress={() => {
                if (showsResolved) keepVisible(resolved, false);
                setShowsResolved(!showsResolved);
              }}
            >
              {showsResolved
                ? t("Hide resolved")
                : t("{count, plural, one {# comment} other {# comments}} resolved", {
                    count: resolved.length,
                  })}
            </Button>
          </div>
          {shownResolved.length > 0 && (
            <ol className="stack-loose" aria-label={t("Resolved comments")}>
              {shownResolved.map(show)}
            </ol>
          )}
        </>
      )}
    </>
  );
}

const draftNameOf = (place: DraftPlace) =>
  place.isSuggestion ? draftName.suggest(place) : draftName.words(place);

/** The fields for new comments: for the selection and each drafted range, or the whole note. */
function NewComments({ comments }: { readonly comments: NoteComments }) {
  const { note, drafts } = comments;
  const range = useObservable(commentedRange);
  const begun = useObservable(drafts.places);
  const selected = range?.note === note ? range.place : undefined;
  const nameOfSelected = selected && draftNameOf(selected);
  const isBegun = begun.some((place) => draftNameOf(place) === nameOfSelected);
  const places = selected === undefined || isBegun ? begun : [selected, ...begun];
  return (
    <section className="stack-loose" aria-label={t("New comment")}>
      {places.map((place) => {
        const name = draftNameOf(place);
        const Field = place.isSuggestion ? SuggestionField : RangeCommentField;
        return (
          <Field
            key={name}
            comments={comments}
            place={place}
            startsFocused={name === nameOfSelected}
          />
        );
      })}
      {(places.length === 0 || drafts.of(draftName.note) !== "") && (
        <CommentField
          label={t("Comment on the whole note")}
          action={t("Comment", { context: "verb" })}
          before={drafts.of(draftName.note)}
          onText={(text) => drafts.keep(draftName.note, text)}
          onSend={(text) => comments.add(text, undefined)}
        />
      )}
    </section>
  );
}

function RangeCommentField({ comments, place, startsFocused }: RangeFieldProps) {
  const { note, drafts } = comments;
  const name = draftName.words(place);
  return (
    <div className="comment-new" onFocus={() => commentedRange.set({ note, place })}>
      <p className="comment-quote" dir="auto">
        {place.quote}
      </p>
      <CommentField
        label={t("Comment on this text")}
        action={t("Comment", { context: "verb" })}
        before={drafts.of(name)}
        startsFocused={startsFocused}
        onText={(text) => drafts.keep(name, text, place)}
        onSend={async (text) => {
          const posted = await comments.add(text, place);
          if (posted.kind === "posted") commentedRange.set(undefined);
          return posted;
        }}
        onCancel={() => {
          drafts.forget(name);
          commentedRange.set(undefined);
        }}
      />
    </div>
  );
}

interface ThreadProps {
  readonly comments: NoteComments;
  readonly thread: CommentThread;
  readonly isSought: boolean;
  /** Whether the commented text has been deleted from the note. */
  readonly isGone: boolean;
  readonly watch: ReadWatch;
  /** The text that an open suggestion would replace. */
  readonly now: Located | undefined;
  /** Called before the thread is resolved or reopened. */
  readonly onMove: () => void;
}

const idOf = (thread: string): string => `thread-${thread}`;

function Thread({ comments, thread, isSought, isGone, watch, now, onMove }: ThreadProps) {
  const { name, mark, messages, suggestion, announcements = [] } = thread;
  const mayWrite = useMayWrite();
  const { setSide } = useAppNavigation();
  const isNarrow = useNarrow();
  const box = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (isSought) box.current?.scrollIntoView({ block: "nearest" });
  }, [isSought]);
  const onShow = () => {
    threadInText.set({ note: comments.note, name });
    // On narrow screens the panel covers the text.
    if (isNarrow) setSide(undefined);
  };
  const onResolve = () => {
    onMove();
    comments.resolve(thread, !mark.isResolved);
  };
  const quote = suggestion ? undefined : mark.place?.quote;
  const isCommitted =
    suggestion !== undefined || comments.channel.nameOf(messages[0]?.key ?? "") !== undefined;
  return (
    <li ref={box} id={idOf(name)} className={`comment-thread${isSought ? " is-sought" : ""}`}>
      {suggestion && (
        <Suggested {...{ comments, suggestion, announcements, now, watch, onShow, onMove }} />
      )}
      {quote !== undefined &&
        (isGone ? (
          <p className="comment-quote is-gone">
            <span className="visually-hidden">{t("On deleted text:")} </span>
            {isolate(quote)}
          </p>
        ) : (
          <BareButton className="comment-quote" onPress={onShow}>
            <span className="visually-hidden">{t("Show in the text:")} </span>
            {isolate(quote)}
          </BareButton>
        ))}
      {isGone && <p className="text-caption">{t("This text is no longer in the note.")}</p>}
      <ol className="comment-messages" hidden={messages.length === 0}>
        {messages.map((message) => (
          <Comment
            key={message.key}
            comments={comments}
            thread={thread}
            message={message}
            watch={watch}
          />
        ))}
      </ol>
      {mayWrite && isCommitted && (
        <>
          {!mark.isResolved && (
            <CommentField
              label={t("Reply")}
              action={t("Reply")}
              before={comments.drafts.of(draftName.answer(name))}
              onText={(text) => comments.drafts.keep(draftName.answer(name), text)}
              onSend={(text) => comments.answer(thread, text)}
            />
          )}
          {!suggestion && (
            <Button
              size="small"
              look="quiet"
              icon={mark.isResolved ? <RotateCcw aria-hidden /> : <Check aria-hidden />}
              onPress={onResolve}
            >
              {mark.isResolved ? t("Reopen") : t("Resolve")}
            </Button>
          )}
        </>
      )}
    </li>
  );
}

interface CommentProps extends Pick<ThreadProps, "comments" | "thread" | "watch"> {
  readonly message: Message;
}

function Comment({ comments, thread, message, watch }: CommentProps) {
  const nowMs = useNow(30_000);
  const mayWrite = useMayWrite();
  const { roster } = useContext(MentionContext);
  const mayModerate = useMayModerate();
  const { drafts, channel } = comments;
  const draft = draftName.edit(channel.nameOf(message.key) ?? message.key);
  /** "before" is an unfinished edit restored from a draft, which does not take the focus. */
  const [editing, setEditing] = useState<"now" | "before" | undefined>(
    drafts.of(draft) === "" ? undefined : "before",
  );
  const box = useRef<HTMLLIElement>(null);
  const { key, author, authorName, atMs, isDeleted, isMine, pending, text, earlier } = message;
  useEffect(() => {
    const element = box.current;
    return element === null ? undefined : watch.watch(element, key);
  }, [watch, key]);
  const remove = () => {
    const undo = comments.remove(thread, key);
    showNotice(t("Comment deleted."), {
      label: t("Undo"),
      run: () => {
        if (!undo()) showNotice(t("It is too late to undo."));
      },
    });
  };
  return (
    <li ref={box} className="comment">
      <Avatar id={author} name={authorName} size={24} />
      <div className="row-body">
        <p className="comment-head text-caption">
          <bdi className="row-author">{authorName}</bdi> {formatDateTime(atMs, nowMs)}
          {earlier.length > 0 && `, ${t("edited")}`}
        </p>
        {isDeleted && (
          <p className="message-gone">
            {deletedText(message, /* Untranslated: selects the message. */ "Comment")}
          </p>
        )}
        {!isDeleted && editing === undefined && (
          <UnlessBlocked message={message}>
            <MessageText
              text={text}
              mentions={message.mentions}
              mayMentionEveryone={message.mayMentionEveryone}
            />
          </UnlessBlocked>
        )}
        {!isDeleted && editing !== undefined && (
          <CommentField
            label={t("Edit comment")}
            action={t("Save")}
            before={drafts.of(draft) || editableText(message, roster)}
            startsFocused={editing === "now"}
            onText={(next) => drafts.keep(draft, next)}
            onSend={async (next) => {
              const result = await comments.edit(key, next);
              if (result.kind === "posted") setEditing(undefined);
              return result;
            }}
            onCancel={() => {
              drafts.forget(draft);
              setEditing(undefined);
            }}
          />
        )}
      </div>
      {(isMine || mayModerate) && mayWrite && !pending && !isDeleted && editing === undefined && (
        <Menu
          label={t("This comment")}
          placement="bottom end"
          groups={[
            [
              {
                id: "edit",
                label: t("Edit"),
                icon: <Pencil aria-hidden />,
                onAction: () => setEditing("now"),
              },
              {
                id: "delete",
                label: t("Delete"),
                icon: <Trash2 aria-hidden />,
                isDangerous: true,
                onAction: remove,
              },
            ].filter(({ id }) => isMine || id === "delete"),
          ]}
        >
          <BareButton className="icon-button" aria-label={t("Comment options")}>
            <MoreHorizontal aria-hidden />
          </BareButton>
        </Menu>
      )}
    </li>
  );
}
