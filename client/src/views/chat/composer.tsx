/** The input for writing, replying to and editing messages. */
import { useContext, useEffect, useId, useRef, useState } from "react";
import { ArrowUp, Check, Mic, Plus } from "lucide-react";
import { t } from "../../language/t.ts";
import { messageDirection } from "../../model/chat/message-direction.ts";
import type { OpenChannel, PostResult } from "../../runtime/chat/api.ts";
import { firstEdit } from "../common/first-edit.ts";
import { useApp, useAppNavigation, useSpace } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { IconButton } from "../../ui/button.tsx";
import { useGrowing } from "../../ui/growing.ts";
import { isComposing, isPlain, isSending } from "../../ui/keys.ts";
import { Failure } from "../../ui/failure.tsx";
import { Meanwhile } from "../../ui/later.tsx";
import { Opener } from "../../ui/menu.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { pastedFiles } from "./choosing.ts";
import {
  attachingThread,
  useAttachments,
  WaitingForFiles,
  waitingForFiles,
} from "./composer-attachments.tsx";
import { sendQueueOf } from "./composer-queue.ts";
import { postErrorText } from "./composer-text.ts";
import { EmojiPanel } from "./emoji-panel.tsx";
import { translatedTitle } from "../../model/note/note-labels.ts";
import { MemberNames, nameId, pressInNames } from "./member-names.tsx";
import { MentionContext } from "./message-content.tsx";
import { useInsertion } from "./composer-insertion.ts";
import {
  toStoredNoteLinks,
  spaceOfNotes,
  titlesOf,
  toTypedNoteLinks,
} from "../../runtime/api/note-links.ts";
import { ConversingContext, mayEdit } from "../common/writing.ts";
import { useStrayKeys } from "./stray-keys.ts";
import type { Drafting, ThreadDrafting } from "./thread-draft.ts";
import { ComposerContextBar } from "./composer-context-bar.tsx";
import { editableText } from "../../model/chat/member-mentions.ts";
import { useMayModerate } from "../common/moderating.tsx";
import { linkableNotes } from "../../runtime/audiences/api.ts";
import { withTypedBold } from "../../model/chat/typed-bold.ts";
import { ChosenList } from "../files/chosen-list.tsx";
import { ComposerMenu, ComposerTouch, CreateDialog, VoiceDialog } from "./lazy-composer-parts.ts";
import "./composer.css";

export interface ComposerProps {
  readonly channel: OpenChannel;
  readonly name: string;
  /** Incremented whenever the user starts a reply or an edit, to focus the field. */
  readonly asked: number;
  readonly onSent: () => void;
  /** In the thread panel, the draft to use instead of the channel's. */
  readonly thread?: ThreadDrafting;
  /** In the channel, the part of its draft that no thread shows. */
  readonly beside?: Drafting;
}

/**
 * Enter sends, Shift+Enter inserts a line break, and the field grows with its text. The draft is
 * saved on every keystroke and kept if sending fails. The parent must remount this component (with
 * a new `key`) for each edited message.
 */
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
  const queue = sendQueueOf(space.tag, channel.id, thread?.root);
  useObservable(queue.state);
  const queued = queue.in(drafting);
  const text = edited === undefined ? (queued?.typed ?? draft.text) : (edited.text ?? before ?? "");
  const [problem, setProblem] = useState<string>();
  const [isRecording, setRecording] = useState(false);
  const [creating, setCreating] = useState<"poll" | "event">();
  const isSavingEdit = useRef(false);
  const field = useRef<HTMLTextAreaElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  const microphone = useRef<HTMLButtonElement>(null);
  const openPicker = () => picker.current?.click();
  const { chosenFiles, attached, hasFiles, filesAfter, attachFiles, onRecording, post } =
    useAttachments(channel, thread, edited !== undefined);
  const isWaiting = useObservable(waitingForFiles).has(channel.id);
  const hasOwnFiles = queued ? filesAfter(queued.messages)?.length : hasFiles;
  const isEmpty = text.trim() === "" && !(edited ? about?.files.length : hasOwnFiles);
  const focusField = () => {
    if (hasMouse()) field.current?.focus();
  };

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
    if (edited) drafting.changeDraft({ edit: { ...edited, text: next } });
    else queue.type(drafting, next);
    if (next !== "") channel.typing();
  };

  const noteTitles = () => titlesOf(notes.get(), tree.get());
  const { completion, setCompletion, chosen, setChosen, complete, choose, insert } = useInsertion(
    field,
    text,
    change,
    isOwner,
    noteTitles,
  );

  const leave = () => {
    setProblem(undefined);
    // Ending an edit brings back the previous draft.
    if (edited === undefined) drafting.changeDraft({ answers: undefined });
    else if (drafting.draft.get().edit?.message === edited.message) {
      drafting.changeDraft({ edit: undefined });
    }
    field.current?.focus();
  };

  /** Shows the reason if a message or an edit was not posted. */
  const isPosted = async (posting: Promise<PostResult | undefined>): Promise<boolean> => {
    try {
      const result = await posting;
      if (result) setProblem(result.kind === "posted" ? undefined : postErrorText(result));
      return result?.kind === "posted";
    } catch (error) {
      const detail = error instanceof Error ? ` (${error.message})` : "";
      setProblem(t("The message could not be saved. Your text is still here.") + detail);
      return false;
    }
  };

  const saveEdit = async (message: string, content: string): Promise<void> => {
    if (isSavingEdit.current) return;
    isSavingEdit.current = true;
    if (await isPosted(channel.edit(message, content))) leave();
    isSavingEdit.current = false;
  };

  const sendMessage = (content: string): void => {
    const earlier = queue.in(drafting)?.messages ?? [];
    // The listed files belong to a waiting message that this composer does not hold.
    if (attached && isWaiting && earlier.length === 0) return;
    // The message leaves without a refused file, and the user may not have read why yet.
    const refusal = attached?.takeRefusal();
    if (refusal !== undefined) showNotice(refusal);
    const listed = filesAfter(earlier);
    const mayHaveFiles = listed?.length !== 0;
    queue.send(drafting, {
      text,
      parentMessage,
      files: listed,
      async post(isWanted) {
        const posting = mayHaveFiles
          ? post({ content, parentMessage, listed, isWanted })
          : channel.post(content, parentMessage);
        if (!(await isPosted(posting))) return false;
        if (mayHaveFiles && attached?.listed?.length === 0) attachingThread.set(undefined);
        onSent();
        firstEdit(app);
        return true;
      },
    });
  };

  const send = (focusesField = true) => {
    if (isEmpty) return;
    if (edited !== undefined && text === before) return leave();
    setCompletion(undefined);
    const linked = toStoredNoteLinks(text, notes.get(), tree.get());
    const content = linked.includes("*") ? withTypedBold(linked, before) : linked;
    if (edited) void saveEdit(edited.message, content);
    else sendMessage(content);
    if (focusesField) field.current?.focus();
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
        if (event.target !== event.currentTarget) return;
        // A held recording is sent without a button, and must not open the on-screen keyboard.
        send(event.nativeEvent.submitter !== null);
      }}
    >
      {problem !== undefined && (
        <p className="composer-problem" id={problemId} role="alert">
          {problem}
        </p>
      )}
      {isWaiting && chosenFiles && <WaitingForFiles messages={queued?.messages ?? []} />}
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
            {thread ? (
              <IconButton label={t("Attach files")} onPress={openPicker}>
                <Plus aria-hidden />
              </IconButton>
            ) : (
              <Opener
                popup="menu"
                opened={(state) => (
                  <ComposerMenu {...state} onAttach={openPicker} onCreate={setCreating} />
                )}
              >
                <IconButton label={t("Add to chat")}>
                  <Plus aria-hidden />
                </IconButton>
              </Opener>
            )}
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
            {matchMedia("(pointer: coarse)").matches && (
              <Meanwhile>
                <ComposerTouch
                  microphone={microphone}
                  hasFiles={hasFiles}
                  onStarted={onRecording}
                  onFiles={attachFiles}
                />
              </Meanwhile>
            )}
            <BareButton
              ref={microphone}
              className="icon-button composer-record"
              aria-label={t("Record voice")}
              tip={{ words: t("Record voice") }}
              onPress={() => setRecording(true)}
            >
              <Mic aria-hidden />
            </BareButton>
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
              kind={creating}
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
              onStarted={onRecording}
              onRecorded={attachFiles}
              onClose={() => setRecording(false)}
            />
          </Meanwhile>
        </Failure>
      )}
    </form>
  );
}

const hasMouse = (): boolean => matchMedia("(pointer: fine)").matches;

/** Focuses the field with the caret at the end. A prefilled field has it at the start. */
function focusEnd(field: HTMLTextAreaElement | null): void {
  field?.focus({ preventScroll: true });
  field?.setSelectionRange(field.value.length, field.value.length);
}
