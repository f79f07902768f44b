/** A dialog to save, copy or print a note. All of its options work offline. */
import { useState } from "react";
import { ClipboardCopy, Code, FileText, FileType, Link2, Printer, Type } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { saveBlob } from "../files/save-blob.ts";
import { useSpace } from "../common/app-context.ts";
import { rememberCopiedMarkdown } from "../common/copied-markdown.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { copyText } from "../../ui/clipboard.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { showNotice } from "../../ui/notices.tsx";
import {
  addressOfNote,
  copiedMarkdown,
  savedMarkdown,
  savedPage,
  savedText,
  savedWord,
  type SavedAs,
} from "./save-note.ts";
import { FormError } from "../../ui/form.tsx";
import "./save-note-dialog.css";

interface SaveNoteDialogProps {
  readonly note: DocumentId;
  /** Whether the note is on screen, which printing requires. */
  readonly isShown: boolean;
  readonly onClose: () => void;
}

export function SaveNoteDialog({ note, isShown, onClose }: SaveNoteDialogProps) {
  const space = useSpace();
  const [problem, setProblem] = useState<string>();
  const run = (work: () => Promise<string | undefined>) => () => {
    work().then(
      (notice) => {
        onClose();
        if (notice !== undefined) showNotice(notice);
      },
      () => setProblem(t("The note could not be fully loaded. Please try again.")),
    );
  };
  const save = (as: (of: typeof space, id: DocumentId) => Promise<SavedAs>) =>
    run(async () => {
      const { name, blob, missing } = await as(space, note);
      saveBlob(blob, name);
      if (missing === 0) return undefined;
      return t(
        "Saved “{name}” without {count, plural, one {# file} other {# files}} missing from this device.",
        { name, count: missing },
      );
    });
  const copy = (text: () => string | Promise<string>, notice: string) =>
    run(async () => {
      const isCopied = await copyText(text());
      return isCopied ? notice : t("The browser blocked clipboard access.");
    });
  const print = () => {
    onClose();
    // Wait until the dialog no longer covers the note.
    setTimeout(() => window.print(), 200);
  };
  return (
    <Dialog title={t("Save, copy or print")} onClose={onClose}>
      <div className="dialog-content">
        <div className="save-ways">
          <SaveOption
            icon={<Link2 aria-hidden />}
            name={t("Copy link")}
            hint={t("Opens this note for members of the space")}
            onPress={copy(() => addressOfNote(space, note), t("Link copied."))}
          />
          <SaveOption
            icon={<ClipboardCopy aria-hidden />}
            name={t("Copy as Markdown")}
            onPress={copy(
              () => copiedMarkdown(space, note).then(rememberCopiedMarkdown),
              t("Copied as Markdown."),
            )}
          />
          <SaveOption
            icon={<FileText aria-hidden />}
            name="Markdown"
            hint={t("Saved as a zip if the note has files")}
            onPress={save(savedMarkdown)}
          />
          <SaveOption
            icon={<Code aria-hidden />}
            name={t("Web page")}
            hint={t("One file, including images")}
            onPress={save(savedPage)}
          />
          <SaveOption
            icon={<FileType aria-hidden />}
            // Untranslated: a product name.
            name="Word"
            hint={t("Includes images, and only the names of other files")}
            onPress={save(savedWord)}
          />
          <SaveOption
            icon={<Type aria-hidden />}
            name={t("Plain text")}
            hint={t("Without formatting")}
            onPress={save(savedText)}
          />
          {isShown && (
            <SaveOption
              icon={<Printer aria-hidden />}
              name={t("Print or PDF")}
              hint={t("Opens your browser’s print dialog")}
              onPress={print}
            />
          )}
        </div>
        <p className="field-hint">
          {t("Saved copies are not encrypted. Markdown does not keep table column widths.")}
        </p>
        <FormError>{problem}</FormError>
      </div>
    </Dialog>
  );
}

interface SaveOptionProps {
  readonly icon: React.ReactNode;
  readonly name: string;
  readonly hint?: string;
  readonly onPress: () => void;
}

function SaveOption({ icon, name, hint, onPress }: SaveOptionProps) {
  return (
    <BareButton className="save-way" onPress={onPress}>
      {icon}
      <span>{name}</span>
      {hint !== undefined && <span className="save-hint">{hint}</span>}
    </BareButton>
  );
}
