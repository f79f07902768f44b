/**
 * A note's editor, and the pastes and files being added through it. When its view goes away, the editor continues
 * off screen until they are saved. A view that opens the note meanwhile takes over the same editor.
 */
import type { Editor } from "@tiptap/core";
import { t } from "../../../language/t.ts";
import { formatNames } from "../../../language/formatting.ts";
import { Cell, derived, type Observable, until } from "../../../platform/observable.ts";
import type { Engine } from "../../../engine/engine.ts";
import { isOnDevice, linkableNotes } from "../../../runtime/audiences/api.ts";
import { spaceOfNotes } from "../../../runtime/api/note-links.ts";
import type { OpenNote } from "../../../runtime/notes/api.ts";
import type { Space } from "../../../engine/space.ts";
import { showNotice } from "../../../ui/notices.tsx";
import { type PuttingFiles, putFiles } from "../aids/put-files.ts";
import { firstEdit } from "../../common/first-edit.ts";
import { beginWork } from "../../common/work.ts";
import { tasksIn } from "../note-tasks.ts";
import { type NoteEditor, noteEditor, type NoteEditorOptions } from "./note-editor.ts";
import type { PasteStatus } from "./paste.ts";
import { placeForFiles } from "./place.ts";
import { shownTitle } from "../../../model/note/note-labels.ts";
import { keepPictures } from "../aids/paste-pictures.ts";

interface Subject {
  readonly app: Engine;
  readonly space: Space;
  readonly note: OpenNote;
}

type View = Pick<
  NoteEditorOptions,
  "element" | "user" | "editable" | "onStranger" | "onUnbindable" | "onLink"
>;

const sessions = new WeakMap<OpenNote["doc"], EditorSession>();

export class EditorSession {
  readonly paste = new Cell<PasteStatus | undefined>(undefined);
  /** Progress or problems of files being added. */
  readonly fileStatus = new Cell<string | undefined>(undefined);
  readonly #subject: Subject;
  readonly #made: NoteEditor | undefined;
  readonly #mayWrite: Observable<boolean>;
  #view: View | undefined;
  #hasUnknownContent = false;
  #lastBatch: Promise<unknown> = Promise.resolve();

  static attach(subject: Subject, view: View): EditorSession {
    const running = sessions.get(subject.note.doc);
    if (running?.editor === undefined) return new EditorSession(subject, view);
    running.#view = view;
    view.element.append(running.editor.view.dom);
    if (running.#hasUnknownContent) view.onStranger();
    return running;
  }

  private constructor(subject: Subject, view: View) {
    const { app, space, note } = subject;
    this.#subject = subject;
    this.#view = view;
    this.#mayWrite = derived(
      [space.myRole, note.readOnly, isOnDevice(app, space)],
      (role, readOnly, isHere) => role !== "reader" && !readOnly && isHere,
    );
    const linkable = linkableNotes(space, spaceOfNotes(app, space));
    this.#made = noteEditor({
      ...view,
      note,
      pasteTarget: { space: space.tag, note: note.id, linkable },
      onStranger: () => {
        this.#hasUnknownContent = true;
        this.#view?.onStranger();
      },
      onUnbindable: () => this.#view?.onUnbindable(),
      onLink: () => this.#view?.onLink(),
      isRow: () => space.catalog.tree.get().listOf(note.id) !== undefined,
      onEdit: () => firstEdit(app),
      onPaste: (news) => this.#showPaste(news),
      onLatePaste: (pasting) => this.#trackPaste(pasting),
      onFiles: (files, at) => this.#addFiles(files, at),
      onPictures: (html) => this.#addPictures(html),
    });
    sessions.set(note.doc, this);
  }

  /** Undefined if the note can only be shown as plain text, or the editor was destroyed. */
  get editor(): Editor | undefined {
    const editor = this.#made?.editor;
    return editor?.isDestroyed === false ? editor : undefined;
  }

  detach(): void {
    this.#view = undefined;
    this.#endIfUnused();
  }

  #endIfUnused(): void {
    if (this.#view === undefined && tasksIn(this.#subject.note).get() === 0) this.#made?.destroy();
  }

  get #title(): string {
    const { space, note } = this.#subject;
    const row = space.catalog.notes.get().find(({ id }) => id === note.id);
    return shownTitle(row?.title);
  }

  #putting(editor: Editor): PuttingFiles {
    return { ...this.#subject, editor, onWords: (status) => this.fileStatus.set(status) };
  }

  #showPaste(news: PasteStatus): void {
    this.paste.set(news);
    if (news.kind === "refused") this.#reportIfAway(t("The text was too large to paste."));
    else if (news.kind === "full") this.#reportIfAway(t("What you added did not fit in the note."));
    else if ("imagesLost" in news) this.#reportIfAway(t("The text was pasted without its images."));
  }

  #trackPaste(pasting: Promise<void>): void {
    pasting.catch(() => this.paste.set(undefined));
    this.#track(
      new Cell(
        t("Your paste into “{title}” may be incomplete. Check the note.", { title: this.#title }),
      ),
      pasting,
    );
  }

  async #addPictures(html: string): Promise<string> {
    if (this.editor === undefined) return html;
    const rest = await keepPictures(this.#putting(this.editor), html);
    const problem = this.fileStatus.get();
    // The status line is out of sight in a long note.
    if (problem !== undefined && this.#view !== undefined) showNotice(problem);
    this.#reportIfAway(problem);
    return rest;
  }

  #addFiles(files: readonly File[], at: number | undefined): void {
    const { editor } = this;
    if (editor === undefined) return;
    const place = placeForFiles(editor, at ?? editor.state.selection.to);
    const left = new Set(files);
    const notAdded = (): string =>
      t("Not added to “{title}”: {files}.", {
        title: this.#title,
        files: formatNames(
          Array.from(left, ({ name }) => t("“{name}”", { name })),
          10,
        ),
      });
    const message = new Cell(notAdded());
    const onAdded = (file: File): void =>
      this.#whenSaved(() => {
        left.delete(file);
        if (left.size > 0) message.set(notAdded());
      });
    // One batch at a time, so that files stand in the order in which they were chosen.
    const batch = this.#lastBatch.then(async () => {
      await putFiles({ ...this.#putting(editor), onAdded }, files, place.now);
      this.#reportIfAway(this.fileStatus.get());
    });
    this.#lastBatch = Promise.allSettled([batch]).then(() => place.leave());
    this.#track(message, batch);
  }

  /** Reports a problem through the app when no view is attached to show it. */
  #reportIfAway(problem: string | undefined): void {
    if (problem === undefined || this.#view !== undefined) return;
    const message = t("In “{title}”: {problem}", { title: this.#title, problem });
    beginWork(this.#subject.app, this.#subject.space, message).end(message);
  }

  /** Keeps the editor and the note open until the task's changes are stored, or can no longer be. */
  #track(ifUnfinished: Observable<string>, task: Promise<void>): void {
    const { app, space, note } = this.#subject;
    const tasks = tasksIn(note);
    const work = beginWork(app, space, ifUnfinished.get());
    const subscriptions = [
      ifUnfinished.subscribe(() => work.update(ifUnfinished.get())),
      this.#mayWrite.subscribe(() => end(false)),
    ];
    const end = (isSaved: boolean): void => {
      if (subscriptions.length === 0) return;
      for (const unsubscribe of subscriptions.splice(0)) unsubscribe();
      work.end(isSaved ? undefined : ifUnfinished.get());
      tasks.set(tasks.get() - 1);
      this.#endIfUnused();
    };
    tasks.set(tasks.get() + 1);
    if (!this.#mayWrite.get()) end(false);
    task.then(
      () => this.#whenSaved(() => end(this.editor !== undefined)),
      () => end(false),
    );
  }

  #whenSaved(then: () => void): void {
    const { level } = this.#subject.note;
    void until(level, () => level.get().level !== "saving").then(then);
  }
}
