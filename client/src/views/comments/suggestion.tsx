/** The head of a suggestion's thread: who suggested what, and the buttons that decide it. */
import { useEffect, useRef, useState } from "react";
import { Check, RotateCcw, X } from "lucide-react";
import type * as Y from "yjs";
import {
  type Decision,
  suggestedText,
  type SuggestionState,
} from "@skein/shared/note/suggestions.ts";
import { t } from "../../language/t.ts";
import type { Located } from "../../model/suggestions/locate-suggestion.ts";
import { openSuggestions } from "../../model/suggestions/open-suggestions.ts";
import type { Message } from "../../runtime/chat/api.ts";
import type { NoteComments } from "../../runtime/comments/api.ts";
import { NoteSuggestions } from "../../runtime/comments/suggestions-api.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { BareButton } from "../../ui/bare-button.tsx";
import { Button } from "../../ui/button.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useNow, useObservable, useShown } from "../../ui/observable.ts";
import { formatDateTime } from "../../ui/time-text.ts";
import type { ReadWatch } from "../chat/read-watch.ts";
import { useSpace } from "../common/app-context.ts";
import { crossingText, memberLabel } from "../common/crossing-text.ts";
import { useMayWrite } from "../common/may-write.ts";
import { useRoster } from "../common/use-roster.ts";
import "../common/suggested.css";

const locateAfterMs = 150;

/** The text that each open suggestion would replace now. */
export function useLocated({ doc }: NoteComments, hasOpen: boolean): ReadonlyMap<string, Located> {
  const [located, setLocated] = useState<ReadonlyMap<string, Located>>(new Map());
  useEffect(() => {
    if (!hasOpen) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const locate = (): void => {
      timer = undefined;
      setLocated(new Map(openSuggestions(doc).map(({ name, now }) => [name, now])));
    };
    const soon = ({ changed }: Y.Transaction): void => {
      if (changed.size > 0) timer ??= setTimeout(locate, locateAfterMs);
    };
    doc.on("afterTransaction", soon);
    locate();
    return () => {
      clearTimeout(timer);
      doc.off("afterTransaction", soon);
    };
  }, [doc, hasOpen]);
  return located;
}

interface SuggestionProps {
  readonly comments: NoteComments;
  readonly suggestion: SuggestionState;
  readonly announcements: readonly Message[];
  /** Undefined once it is decided. */
  readonly now: Located | undefined;
  readonly watch: ReadWatch;
  readonly onShow: () => void;
  /** Called before the thread moves to the other list. */
  readonly onMove: () => void;
}

export function Suggested(props: SuggestionProps) {
  const { suggestion, announcements, now, watch, onShow } = props;
  const { by, atMs, replaced, crossing, decision } = suggestion;
  const roster = useRoster();
  const mayWrite = useMayWrite();
  const nowMs = useNow(30_000);
  const head = useRef<HTMLDivElement>(null);
  // Seeing the suggestion reads its announcements, and the newest one covers the others.
  const key = announcements.at(-1)?.key;
  useEffect(() => {
    const element = head.current;
    return element === null || key === undefined ? undefined : watch.watch(element, key);
  }, [watch, key]);
  const text = suggestedText(suggestion);
  const author = memberLabel(roster, by);
  const isOpen = decision === undefined;
  const change = (
    <>
      {replaced !== "" && (
        <del className="suggested" data-label={t("Suggested deletion:")} dir="auto">
          {withBreaks(replaced)}
        </del>
      )}
      {replaced !== "" && text !== "" && " "}
      {text !== "" && (
        <ins className="suggested" data-label={t("Suggested addition:")} dir="auto">
          {withBreaks(text)}
        </ins>
      )}
    </>
  );
  return (
    <>
      <div ref={head} className="comment">
        <Avatar id={by} name={author} size={24} />
        <div className="row-body">
          <p className="comment-head text-caption">
            <bdi className="row-author">{author}</bdi> {formatDateTime(atMs, nowMs)}
          </p>
          {crossing && isOpen && <p className="text-caption">{crossingText(suggestion, roster)}</p>}
        </div>
      </div>
      {isOpen && now?.isLineGone !== true ? (
        <BareButton className="suggestion-change" onPress={onShow}>
          <span className="visually-hidden">{t("Show in the text:")} </span>
          {change}
        </BareButton>
      ) : (
        <p className="suggestion-change">{change}</p>
      )}
      {isOpen && now !== undefined && <Changed replaced={replaced} now={now} />}
      {decision && (
        <p className="text-caption">
          {decisionText(decision, memberLabel(roster, decision.by))}
          {" · "}
          {formatDateTime(decision.atMs, nowMs)}
        </p>
      )}
      {mayWrite && <Decide {...props} isMine={roster.get(by ?? "")?.isMe === true} />}
    </>
  );
}

const withBreaks = (text: string): string => text.replaceAll("\n", "↵\n");

function Changed({ replaced, now }: { readonly replaced: string; readonly now: Located }) {
  if (now.text === replaced && !now.isLineGone) return null;
  if (now.text === "")
    return <p className="suggestion-changed">{t("This text is no longer in the note.")}</p>;
  return (
    <div className="suggestion-changed">
      <p>{t("This text has changed since the suggestion was made.")}</p>
      <dl>
        <dt>{t("Was", { context: "the earlier text" })}</dt>
        <dd dir="auto">{replaced}</dd>
        <dt>{t("Now", { context: "the current text" })}</dt>
        <dd dir="auto">{now.text}</dd>
      </dl>
    </div>
  );
}

function Decide({ isMine, ...props }: SuggestionProps & { readonly isMine: boolean }) {
  const { comments, suggestion, now, onMove } = props;
  const { name, replaced, crossing, decision } = suggestion;
  const space = useSpace();
  const readOnly = useObservable(comments.readOnly);
  const isLocked = useShown(space.catalog.tree, (tree) => tree.is("locked", comments.note));
  const suggestions = new NoteSuggestions(space, comments);
  if (decision?.kind === "accepted") return null;
  if (decision !== undefined) {
    const reopen = (): void => {
      onMove();
      suggestions.reopen(name);
    };
    return (
      <Button size="small" look="quiet" icon={<RotateCcw aria-hidden />} onPress={reopen}>
        {t("Reopen")}
      </Button>
    );
  }
  const accept = (): void => {
    onMove();
    const result = suggestions.accept(name, now?.text);
    if (result === "changed") showNotice(t("The text has just changed. Check it, and try again."));
    if (result === "refused") showNotice(t("This note cannot be edited now."));
  };
  const decline = (): void => {
    onMove();
    suggestions.decline(name);
  };
  return (
    <>
      <div className="comment-acts">
        <Button size="small" icon={<Check aria-hidden />} isDisabled={readOnly} onPress={accept}>
          {(now?.text ?? replaced) === replaced ? t("Accept") : t("Accept anyway")}
        </Button>
        <Button size="small" look="quiet" icon={<X aria-hidden />} onPress={decline}>
          {isMine && !crossing ? t("Withdraw") : t("Decline")}
        </Button>
      </div>
      {isLocked && <p className="text-caption">{t("Unlock the note to accept this.")}</p>}
    </>
  );
}

function decisionText({ kind }: Decision, name: string): string {
  if (kind === "accepted") return t("Accepted by {name}", { name });
  return kind === "declined" ? t("Declined by {name}", { name }) : t("Withdrawn");
}
