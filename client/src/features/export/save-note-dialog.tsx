/** A dialog to save, copy or print a note. All of its options work offline. */
import { useState } from "react";
import { ClipboardCopy, Code, FileText, Link2, Printer, Type } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { saveBlob } from "../files/save-file.ts";
import { useSpace } from "../common/app-context.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { copyText } from "../../ui/clipboard.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { counted } from "../../model/text/list-words.ts";
import { showNotice } from "../../ui/notices.tsx";
import {
  addressOfNote,
  copiedMarkdown,
  savedMarkdown,
  savedPage,
  savedText,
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
      () => setProblem("The note could not be fully loaded. Please try again."),
    );
  };
  const save = (as: (of: typeof space, id: DocumentId) => Promise<SavedAs>) =>
    run(async () => {
      const { name, blob, missing } = await as(space, note);
      saveBlob(blob, name);
      if (missing === 0) return undefined;
      return `Saved “${name}” without ${counted(missing, "file")} missing from this device.`;
    });
  const copy = (text: () => string | Promise<string>, notice: string) =>
    run(async () => {
      const isCopied = await copyText(text());
      return isCopied ? notice : "The browser blocked clipboard access.";
    });
  const print = () => {
    onClose();
    // Wait until the dialog no longer covers the note.
    setTimeout(() => window.print(), 200);
  };
  return (
    <Dialog title="Save, copy or print" onClose={onClose}>
      <div className="dialog-content">
        <div className="save-ways">
          <SaveOption
            icon={<Link2 aria-hidden />}
            name="Copy link"
            hint="Opens this note for members of the space"
            onPress={copy(() => addressOfNote(space, note), "Link copied.")}
          />
          <SaveOption
            icon={<ClipboardCopy aria-hidden />}
            name="Copy as Markdown"
            onPress={copy(() => copiedMarkdown(space, note), "Copied as Markdown.")}
          />
          <SaveOption
            icon={<FileText aria-hidden />}
            name="Markdown"
            hint="Saved as a zip if the note has files"
            onPress={save(savedMarkdown)}
          />
          <SaveOption
            icon={<Code aria-hidden />}
            name="Web page"
            hint="One file, including images"
            onPress={save(savedPage)}
          />
          <SaveOption
            icon={<Type aria-hidden />}
            name="Plain text"
            hint="Without formatting"
            onPress={save(savedText)}
          />
          {isShown && (
            <SaveOption
              icon={<Printer aria-hidden />}
              name="Print or PDF"
              hint="Opens your browser’s print dialog"
              onPress={print}
            />
          )}
        </div>
        <p className="field-hint">
          Saved copies are not encrypted. Markdown does not keep table column widths.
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
