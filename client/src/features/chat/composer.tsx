/**
 * The input for writing, replying to and editing messages. Enter sends, Shift+Enter inserts a line
 * break, and the field grows with its text. The draft is saved on every keystroke and kept if
 * sending fails.
 */
import { useContext, useEffect, useId, useLayoutEffect, useRef, useState } from "react";
import { ArrowUp, CalendarDays, ChartBar, Check, Mic, Paperclip } from "lucide-react";
import { draftPost } from "@skein/shared/chat/post.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { messageDirection } from "../../model/chat/message-direction.ts";
import type { OpenChannel, PostResult } from "../../runtime/chat/api.ts";
import { Cell } from "../../platform/observable.ts";
import { firstEdit } from "../common/first-edit.ts";
import { useApp, useAppNavigation, useSpace } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { IconButton } from "../../ui/button.tsx";
import { useGrowing } from "../../ui/growing.ts";
import { isComposing, isPlain, isSending } from "../../ui/keys.ts";
import { formatBytes, formatBytesOverLimit } from "../../language/formatting.ts";
import { Failure } from "../../ui/failure.tsx";
import { focusWhenFree } from "../../ui/focus-when-free.ts";
import { later, Meanwhile } from "../../ui/later.tsx";
import { useLate, useMaybeObservable, useObservable } from "../../ui/observable.ts";
import { troubleWords } from "../../runtime/api/problem-text.ts";
import {
  beginRecording,
  beginSending,
  followChosen,
  unreadableAttachmentsText,
  choose as chooseFiles,
  chosenIn,
  pastedFiles,
} from "./choosing.ts";
import { EmojiPanel } from "./emoji-panel.tsx";
import { type Completion, completed, completionAt } from "../../model/chat/mentions.ts";
import { translatedTitle } from "../../model/note/note-labels.ts";
import { MemberNames, nameId, pressInNames } from "./member-names.tsx";
import { MentionContext } from "./message-content.tsx";
import {
  toStoredNoteLinks,
  spaceOfNotes,
  titlesOf,
  toTypedNoteLinks,
} from "../../runtime/api/note-links.ts";
import { ConversingContext, mayEdit } from "../common/writing.ts";
import { useStrayKeys } from "./stray-keys.ts";
import type { Drafting } from "./thread-draft.ts";
import { ComposerContextBar } from "./composer-context-bar.tsx";
import { editableText } from "../../model/chat/member-mentions.ts";
import { everyone } from "../../model/chat/inlines.ts";
import { useMayModerate } from "../common/moderating.tsx";
import { linkableNotes } from "../../runtime/audiences/api.ts";
import "./composer.css";

const ChosenList = later(async () => (await import("../files/chosen-list.tsx")).ChosenList);
const PollDialog = later(async () => (await import("./poll-dialog.tsx")).PollDialog);
const EventDialog = later(
  async () => (await import("../events/new-event-dialog.tsx")).ChatEventDialog,
);
const VoiceDialog = later(async () => (await import("../files/voice-dialog.tsx")).VoiceDialog);

/** Channels where a message waits for its attachments. The wait can outlast the composer. */
const waitingForFiles = new Cell<ReadonlySet<DocumentId>>(new Set());

function setWaiting(channel: DocumentId, isWaiting: boolean): void {
  const others = [...waitingForFiles.get()].filter((other) => other !== channel);
  waitingForFiles.set(new Set(isWaiting ? [...others, channel] : others));
}

/** A channel has one list of attachments. It is in the composer that last added to it. */
const attachingThread = new Cell<Drafting | undefined>(undefined);

export interface ComposerProps {
  readonly channel: OpenChannel;
  readonly name: string;
  /** Incremented whenever the user starts a reply or an edit, to focus the field. */
  readonly asked: number;
  readonly onSent: () => void;
  /** In the thread panel, the draft to use instead of the channel's. */
  readonly thread?: Drafting;
  /** In the channel, the part of its draft that no thread shows. */
  readonly beside?: Drafting;
}

/** The parent must remount this component (with a new `key`) for each edited message. */
export function Composer({ channel, name, asked, onSent, thread, beside }: ComposerProps) {
  const app = useApp();
  const space = useSpace();
  const { names, roster } = useContext(MentionContext);
  const { setSide } = useAppNavigation();
  const isOwner = useMayModerate();
  const listId = useId();
  const problemId = useId();
  const conversing = useContext(ConversingContext);
  const drafting = thread ?? beside ?? channel;
  const draft = useObservable(drafting.draft);
  const about = useObservable(drafting.draftAbout);
  const { edit: edited, answers: parentMessage } = draft;
  // In a thread every message is a reply, so only a parent that the user chose is shown.
  const isAbout = edited !== undefined || (thread ? about : parentMessage) !== undefined;
  const { notes, tree } = linkableNotes(space, spaceOfNotes(app, space));
  const [before, setBefore] = useState<string>();
  // An edit started in another tab can arrive before its message has loaded.
  if (before === undefined && edited && about)
    setBefore(toTypedNoteLinks(editableText(about, roster), notes.get(), tree.get()));
  const text = edited === undefined ? draft.text : (edited.text ?? before ?? "");
  const [completion, setCompletion] = useState<Completion>();
  const [chosen, setChosen] = useState(0);
  const [problem, setProblem] = useState<string>();
  const isWaiting = useObservable(waitingForFiles).has(channel.id);
  const [isRecording, setRecording] = useState(false);
  const [creating, setCreating] = useState<"poll" | "event">();
  const CreateDialog = creating === "poll" ? PollDialog : EventDialog;
  const isBusy = useRef(false);
  const field = useRef<HTMLTextAreaElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  const ownsFiles = useObservable(attachingThread) === thread;
  const chosenFiles = useMaybeObservable(ownsFiles ? chosenIn(channel.id) : undefined);
  useEffect(() => thread && (() => attachingThread.set(undefined)), [thread]);
  // An edit can change the text but not the attachments.
  const attached = edited === undefined ? chosenFiles : undefined;
  const hasFiles = (useMaybeObservable(attached?.all)?.length ?? 0) > 0;
  const isEmpty = text.trim() === "" && !(edited ? about?.files.length : hasFiles);
  const attachFiles = (files: Iterable<File>) => {
    attachingThread.set(thread);
    attempt(chooseFiles(app, space, channel.id, files), t("The file could not be read."));
  };
  const focusField = () => {
    if (hasMouse()) field.current?.focus();
  };

  useEffect(() => {
    const back = app.shown.then(() => followChosen(space, channel.id));
    attempt(back, unreadableAttachmentsText);
  }, [app, space, channel]);

  useStrayKeys(field);
  useGrowing(field, text);
  // Starting a reply or an edit focuses the field, on touch screens too.
  useEffect(() => {
    if (isAbout) focusEnd(field.current);
  }, [isAbout, asked]);
  // Autofocus only with a mouse. On a touch screen it would open the on-screen keyboard.
  useEffect(() => {
    if (hasMouse()) focusEnd(field.current);
  }, [channel]);

  const change = (next: string) => {
    setProblem(undefined);
    drafting.changeDraft(edited ? { edit: { ...edited, text: next } } : { text: next });
    if (next !== "") channel.typing();
  };

  const complete = (caret: number | undefined, value: string) => {
    const offered = [...(roster?.offered ?? names), ...(isOwner ? [everyone] : [])];
    setCompletion(
      caret === undefined
        ? undefined
        : completionAt(value, caret, offered, () => titlesOf(notes.get(), tree.get())),
    );
    setChosen(0);
  };

  /** The caret position to set once an inserted name or emoji has been rendered. */
  const caretAfter = useRef<number>(undefined);
  useLayoutEffect(() => {
    if (caretAfter.current === undefined) return;
    field.current?.setSelectionRange(caretAfter.current, caretAfter.current);
    caretAfter.current = undefined;
  }, [text]);
  const choose = (index: number) => {
    const chosenName = completion?.names[index];
    if (completion === undefined || chosenName === undefined) return;
    const next = completed(text, completion, chosenName);
    caretAfter.current = next.caret;
    change(next.text);
    setCompletion(undefined);
    field.current?.focus();
  };

  const insert = (emoji: string) => {
    const { selectionStart: from, selectionEnd: to } = field.current ?? {
      selectionStart: text.length,
      selectionEnd: text.length,
    };
    caretAfter.current = from + emoji.length;
    change(`${text.slice(0, from)}${emoji}${text.slice(to)}`);
    focusWhenFree(() => field.current);
  };

  const leave = () => {
    setProblem(undefined);
    // Ending an edit brings back the previous draft.
    if (edited === undefined) drafting.changeDraft({ answers: undefined });
    else if (drafting.draft.get().edit?.message === edited.message) {
      drafting.changeDraft({ edit: undefined });
    }
    field.current?.focus();
  };

  const post = async (content: string) => {
    // Validate the text first, because the next step starts uploading the files.
    const drafted = content.trim() === "" ? undefined : draftPost(content, 0);
    if (drafted?.kind === "refused") return drafted;
    setWaiting(channel.id, true);
    const end = beginSending(app, space, channel.id);
    let result: PostResult | undefined;
    try {
      const files = await attached?.say().finally(() => setWaiting(channel.id, false));
      // A file could not be stored. The attachment list shows the error.
      if (files === undefined) return undefined;
      result = await attached?.post(files, content, (caption, album) =>
        channel.post(caption, parentMessage, album),
      );
      return result;
    } finally {
      end(result?.kind === "posted");
    }
  };

  const send = () => {
    if (isBusy.current || isEmpty) return;
    if (edited === undefined && waitingForFiles.get().has(channel.id)) return;
    if (edited !== undefined && text === before) return leave();
    isBusy.current = true;
    const focused = document.activeElement;
    attached?.problem.set(undefined);
    setCompletion(undefined);
    const content = toStoredNoteLinks(text, notes.get(), tree.get());
    const deliver = (markdown: string) =>
      edited
        ? channel.edit(edited.message, markdown)
        : hasFiles
          ? post(markdown)
          : channel.post(markdown, parentMessage);
    const sending = content.includes("*")
      ? withBold(content, before).then(deliver)
      : deliver(content);
    sending
      .then((result) => {
        if (result === undefined) return;
        if (result.kind === "posted" && edited !== undefined) return leave();
        if (result.kind === "posted") {
          // Keep any text that was typed, or reply that was started, while sending.
          const now = drafting.draft.get();
          drafting.changeDraft({
            text: typedAfter(text, now.text),
            answers: now.answers === parentMessage ? undefined : now.answers,
          });
          setProblem(undefined);
          if (hasFiles) attachingThread.set(undefined);
          onSent();
          firstEdit(app);
        } else {
          setProblem(postErrorText(result));
        }
      })
      .catch((error: unknown) => {
        const detail = error instanceof Error ? ` (${error.message})` : "";
        setProblem(t("The message could not be saved. Your text is still here.") + detail);
      })
      .finally(() => {
        isBusy.current = false;
        // Do not steal the focus if the user moved it while the message waited for its files.
        if ([focused, document.body].includes(document.activeElement)) field.current?.focus();
      });
  };

  /** Handles a key press. Returns false to leave the key to the text area. */
  const press = (key: string): boolean => {
    if (completion !== undefined) {
      return pressInNames(key, {
        count: completion.names.length,
        chosen,
        onMove: setChosen,
        onChoose: choose,
        onClose: () => setCompletion(undefined),
      });
    }
    if (key === "Escape" && isAbout) {
      leave();
      return true;
    }
    if (key === "Escape" && thread) {
      setSide(undefined);
      return true;
    }
    if (key !== "ArrowUp" || text !== "" || isAbout || thread) return false;
    const last = () => channel.messages.get().findLast(mayEdit);
    const editLast = (message = last()) => message && conversing?.write("edit", message);
    if (channel.hasNewer.get()) {
      attempt(
        channel.toNewest().then(() => editLast()),
        t("Your last message could not be read."),
      );
    } else if (last() === undefined) return false;
    else editLast();
    return true;
  };

  return (
    <form
      className="composer"
      onSubmit={(event) => {
        event.preventDefault();
        // A dialog's form bubbles here through its portal.
        if (event.target === event.currentTarget) send();
      }}
    >
      {problem !== undefined && (
        <p className="composer-problem" id={problemId} role="alert">
          {problem}
        </p>
      )}
      {isWaiting && ownsFiles && <WaitingForFiles />}
      {isAbout && (
        <ComposerContextBar
          channel={channel.id}
          isEdit={edited !== undefined}
          message={about}
          onLeave={leave}
        />
      )}
      {chosenFiles && (
        <Failure title={t("Your attachments could not be shown")}>
          <Meanwhile>
            <ChosenList
              chosen={chosenFiles}
              isEditing={edited !== undefined}
              onRemoved={focusField}
            />
          </Meanwhile>
        </Failure>
      )}
      {completion !== undefined && (
        <MemberNames
          label={completion.of === "notes" ? t("Notes") : t("Members")}
          id={listId}
          names={
            completion.of === "notes" ? completion.names.map(translatedTitle) : completion.names
          }
          roster={completion.of === "members" ? roster : undefined}
          chosen={chosen}
          onChoose={choose}
        />
      )}
      <div className="composer-box">
        {edited === undefined && (
          <>
            <input
              ref={picker}
              type="file"
              multiple
              hidden
              aria-label={t("Files to send")}
              onChange={({ target }) => {
                attachFiles(target.files ?? []);
                // Reset the input so that the same file can be picked again.
                target.value = "";
                // Focus the field, so that Enter sends instead of reopening the file picker.
                focusField();
              }}
            />
            <IconButton label={t("Attach files")} onPress={() => picker.current?.click()}>
              <Paperclip aria-hidden />
            </IconButton>
          </>
        )}
        <textarea
          ref={field}
          className="composer-field"
          rows={1}
          dir={messageDirection(text, () => names)}
          aria-label={
            edited
              ? t("Edited message")
              : thread
                ? t("Reply in thread")
                : t("Message to {name}", { name })
          }
          aria-autocomplete="list"
          {...(completion !== undefined && {
            "aria-controls": listId,
            "aria-activedescendant": nameId(listId, chosen),
          })}
          placeholder={
            thread
              ? t("Reply")
              : t("Message {name}", { name: space.within === undefined ? `#${name}` : name })
          }
          value={text}
          aria-invalid={problem !== undefined}
          {...(problem !== undefined && { "aria-describedby": problemId })}
          onChange={({ target }) => {
            change(target.value);
            complete(target.selectionStart, target.value);
          }}
          onSelect={({ currentTarget: { selectionStart } }) =>
            setCompletion((open) => (open?.to === selectionStart ? open : undefined))
          }
          onBlur={() => setCompletion(undefined)}
          onPaste={(event) => {
            const files = pastedFiles(event.clipboardData);
            if (!files) return;
            event.preventDefault();
            attachFiles(files);
          }}
          onKeyDown={(event) => {
            if (isComposing(event.nativeEvent)) return;
            if (isPlain(event.nativeEvent) && press(event.key)) {
              event.preventDefault();
              // Otherwise the Escape that ends an edit would also close the thread's sheet.
              if (thread) event.stopPropagation();
            } else if (isSending(event.nativeEvent)) {
              event.preventDefault();
              send();
            }
          }}
        />
        <div className="composer-emoji">
          <EmojiPanel label={t("Emoji")} onPick={insert} />
        </div>
        {edited === undefined && text === "" && (
          <>
            {!thread && (
              <>
                <IconButton label={t("Create event")} onPress={() => setCreating("event")}>
                  <CalendarDays aria-hidden />
                </IconButton>
                <IconButton label={t("Create poll")} onPress={() => setCreating("poll")}>
                  <ChartBar aria-hidden />
                </IconButton>
              </>
            )}
            <IconButton label={t("Record voice")} onPress={() => setRecording(true)}>
              <Mic aria-hidden />
            </IconButton>
          </>
        )}
        <BareButton
          type="submit"
          className="composer-send"
          aria-label={edited ? t("Save") : thread ? t("Send reply") : t("Send")}
          isDisabled={isEmpty}
          // Keep the focus in the field, so that the on-screen keyboard stays open.
          onMouseDown={(event) => event.preventDefault()}
        >
          {edited === undefined ? <ArrowUp aria-hidden /> : <Check aria-hidden />}
        </BareButton>
      </div>
      {creating && (
        <Failure title={t("This dialog could not be shown")} onClose={() => setCreating(undefined)}>
          <Meanwhile>
            <CreateDialog
              channel={channel}
              onSent={onSent}
              onClose={() => setCreating(undefined)}
            />
          </Meanwhile>
        </Failure>
      )}
      {isRecording && (
        <Failure title={t("The recorder could not be shown")} onClose={() => setRecording(false)}>
          <Meanwhile>
            <VoiceDialog
              onStarted={() => beginRecording(app, space, channel.id)}
              onRecorded={attachFiles}
              onClose={() => setRecording(false)}
            />
          </Meanwhile>
        </Failure>
      )}
    </form>
  );
}

/** If the conversion cannot load, the text is sent as typed. */
const withBold = (text: string, before: string | undefined): Promise<string> =>
  import("../../model/chat/typed-bold.ts").then(
    ({ withTypedBold }) => withTypedBold(text, before),
    () => text,
  );

/** The text to leave in the field after posting `sent`: all of it if the sent part was changed. */
function typedAfter(sent: string, now: string): string {
  const rest = now.slice(sent.length);
  const isWordChanged = /\p{L}$/u.test(sent) && /^\p{L}/u.test(rest);
  return now.startsWith(sent) && !isWordChanged ? rest.trimStart() : now;
}

/** The notice is delayed, because files are usually ready and it would only flash. */
function WaitingForFiles() {
  return (
    <output className="composer-about">
      {useLate() && t("This message will be sent when its files are ready.")}
    </output>
  );
}

function postErrorText(result: Exclude<PostResult, { kind: "posted" }>): string {
  if (result.kind === "failed") {
    const { title, advice } = troubleWords(result.trouble, undefined);
    return t("{title}. {advice}", { title, advice });
  }
  switch (result.reason) {
    case "empty":
      return t("There is nothing to send.");
    case "too long":
      return t(
        "This message is {size}; the limit is {limit}. Send it in parts or put it in a note.",
        {
          size: formatBytesOverLimit(result.bytes, result.bytesMax),
          limit: formatBytes(result.bytesMax),
        },
      );
    case "not text":
      return t("This message contains invalid characters. Remove them and try again.");
  }
}

const hasMouse = (): boolean => matchMedia("(pointer: fine)").matches;

/** Focuses the field with the caret at the end. A prefilled field has it at the start. */
function focusEnd(field: HTMLTextAreaElement | null): void {
  field?.focus({ preventScroll: true });
  field?.setSelectionRange(field.value.length, field.value.length);
}
