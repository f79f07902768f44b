/** The React view of the note editor, a separate bundle that loads with the first note. */
import { useEffect, useRef, useState } from "react";
import type { Editor } from "@tiptap/core";
import { t } from "../../../language/t.ts";
import type { Me } from "../../../engine/api/app.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import { useApp, useSpace } from "../../common/app-context.ts";
import { useMaybeObservable } from "../../../ui/observable.ts";
import { Failure } from "../../../ui/failure.tsx";
import { Meanwhile } from "../../../ui/later.tsx";
import { holdWhileComposing } from "../aids/composing.ts";
import { plainTextOf } from "../../../model/content/plain-text.ts";
import { nameCaret } from "./carets.ts";
import { EditorSession } from "./editor-session.ts";
import { tickWhileReading } from "./tick-while-reading.ts";
import { Tools } from "./tools.tsx";
import { LargeNoteGate } from "./large-note-gate.tsx";
import { Aids } from "./lazy-aids.ts";
import { PasteLine } from "./paste-line.tsx";
import "./editor.css";

export interface EditorViewProps {
  readonly note: OpenNote;
  readonly me: Me;
  readonly readOnly: boolean;
  /** What the user may still do if it is read-only. */
  readonly mayComment?: boolean;
  readonly mayTick?: boolean;
  /** Called when the note turns out to have content from a newer version of the app. */
  readonly onStranger: () => void;
  /** Receives a function that focuses the editor. */
  readonly onReady: (focus: (typed?: string) => void) => void;
  /** Called when the caret moves up out of the first line. */
  readonly onUp: () => void;
}

export function EditorView(props: EditorViewProps): React.ReactNode {
  return (
    <LargeNoteGate note={props.note}>
      <OpenEditor {...props} />
    </LargeNoteGate>
  );
}

function OpenEditor({
  note,
  me,
  readOnly,
  mayComment = false,
  mayTick = false,
  onStranger,
  onReady,
  onUp,
}: EditorViewProps) {
  const app = useApp();
  const space = useSpace();
  const host = useRef<HTMLDivElement>(null);
  const [editor, setEditor] = useState<Editor>();
  const [plain, setPlain] = useState<string>();
  const [session, setSession] = useState<EditorSession>();
  const paste = useMaybeObservable(session?.paste);
  const fileStatus = useMaybeObservable(session?.fileStatus);
  const [isFinding, setFinding] = useState(false);
  const [linking, setLinking] = useState(false);
  // The editor lives as long as the note is open, so it reads changing props through this ref.
  const now = { readOnly, onStranger, onReady, name: me.name, member: me.member };
  const latest = useRef(now);
  useEffect(() => {
    latest.current = now;
  });

  useEffect(() => {
    const element = host.current;
    if (element === null) return;
    const showPlain = () => {
      setEditor(undefined);
      setPlain(plainTextOf(note.doc.getXmlFragment(note.fragment)));
    };
    const { readOnly: isReadOnly, member, name } = latest.current;
    const attached = EditorSession.attach(
      { app, space, note },
      {
        element,
        user: { member, name },
        editable: !isReadOnly,
        onStranger: () => latest.current.onStranger(),
        onUnbindable: showPlain,
        onLink: () => setLinking(true),
      },
    );
    const made = attached.editor;
    if (made === undefined) {
      showPlain();
      return;
    }
    // Not loaded with the editing tools, because a composition can start before they arrive.
    const stopHolding = holdWhileComposing(made.view.dom, note);
    setSession(attached);
    setEditor(made);
    latest.current.onReady((typed = "") => {
      // The command alone waits for the next frame, and a key can come sooner.
      made.view.focus();
      made.commands.focus();
      for (const [at, line] of typed.split("\n").entries()) {
        if (at > 0) made.commands.splitBlock();
        if (line !== "") made.view.dispatch(made.state.tr.insertText(line));
      }
    });
    return () => {
      stopHolding();
      attached.detach();
    };
  }, [note, app, space]);

  useEffect(() => {
    if (editor !== undefined) nameCaret(note.awareness, { member: me.member, name: me.name });
  }, [editor, note, me.member, me.name]);

  useEffect(
    () => (mayTick && editor?.isDestroyed === false ? tickWhileReading(editor.view) : undefined),
    [editor, mayTick],
  );

  const pasting = paste?.kind === "pasting";
  const hadFocus = useRef(false);
  useEffect(() => {
    if (editor === undefined || editor.isDestroyed) return;
    // The browser removes the focus from non-editable text, so remember whether to restore it.
    if (pasting) hadFocus.current ||= editor.view.hasFocus();
    editor.setEditable(!readOnly && !pasting, false);
    if (pasting || !hadFocus.current) return;
    hadFocus.current = false;
    const { activeElement, body } = document;
    if (activeElement !== body && activeElement !== editor.view.dom) return;
    editor.view.focus();
    editor.commands.scrollIntoView();
  }, [editor, readOnly, pasting]);

  return (
    <div className="editor">
      {editor !== undefined && (
        <Tools
          editor={editor}
          readOnly={readOnly}
          linking={linking}
          onLinking={setLinking}
          onFind={() => setFinding(!isFinding)}
        />
      )}
      {fileStatus !== undefined && <output className="editor-news">{fileStatus}</output>}
      {paste !== undefined && (
        <PasteLine news={paste} onClose={() => session?.paste.set(undefined)} />
      )}
      {editor !== undefined && (
        <Failure title={t("The editing tools could not be shown")}>
          <Meanwhile>
            <Aids
              editor={editor}
              readOnly={readOnly}
              mayComment={mayComment || !readOnly}
              isFinding={isFinding}
              note={note}
              onLink={() => setLinking(true)}
              onUp={onUp}
              onFinding={setFinding}
            />
          </Meanwhile>
        </Failure>
      )}
      {plain === undefined ? (
        <div ref={host} className="editor-host" />
      ) : (
        <>
          <p className="editor-news">
            {t(
              "This note has content that this version cannot display, so it is shown as plain text. Nothing is lost.",
            )}
          </p>
          <pre className="editor-plain">{plain}</pre>
        </>
      )}
    </div>
  );
}
