/** The checkboxes and the actions that the list shows while notes are selected. */
import { type ReactNode, useEffect, useRef } from "react";
import { Download, FolderInput, LockKeyhole, LockKeyholeOpen, Tag, Trash2, X } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../../language/t.ts";
import { IconButton } from "../../../ui/button.tsx";
import { focusWhenFree } from "../../../ui/focus-when-free.ts";
import { useObservable, useShown } from "../../../ui/observable.ts";
import { Toolbar } from "../../../ui/toolbar.tsx";
import { useAppNavigation, useSpace } from "../../common/app-context.ts";
import { useMayWrite } from "../../common/may-write.ts";
import { lockNotes, unlockNotes, withContents } from "./bulk-edits.ts";
import { clearSelection, selectionIn, toggleSelected } from "./change-selection.ts";
import { reportEdit } from "./report-edit.ts";
import { selectedNotes } from "./selected-notes.ts";
import "./selection-bar.css";

interface SelectBoxProps {
  readonly note: DocumentId;
  readonly name: string;
}

export function SelectBox({ note, name }: SelectBoxProps): ReactNode {
  const { tag } = useSpace();
  const isSelected = useShown(selectedNotes, (selection) => selection?.notes.has(note) === true);
  return (
    <label className="row-select">
      <input
        type="checkbox"
        aria-label={t("Select {name}", { name })}
        checked={isSelected}
        onChange={({ nativeEvent }) => {
          // select-notes.ts has handled a click with Shift.
          if (!(nativeEvent instanceof MouseEvent && nativeEvent.shiftKey))
            toggleSelected(tag, note);
        }}
      />
    </label>
  );
}

export function SelectionBar(): ReactNode {
  const space = useSpace();
  const { show } = useAppNavigation();
  const mayWrite = useMayWrite();
  const tree = useObservable(space.catalog.tree);
  const selection = useObservable(selectedNotes);
  const bar = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const section = bar.current?.closest("section");
    // The focus may be on a control that goes away with the selection.
    let anchor = selectionIn(space.tag)?.anchor;
    return selectedNotes.subscribe(() => {
      const now = selectedNotes.get();
      const row = `[data-note="${anchor}"] > .row > .row-link`;
      if (now === undefined) focusWhenFree(() => section?.querySelector(row) ?? null);
      anchor = now?.anchor;
    });
  }, [space]);
  const notes = [...(selection?.notes ?? [])].filter((id) => tree.get(id) && tree.isListed(id));
  const target = { notes, audience: space.tag };
  const areLocked = notes.every((id) => tree.is("locked", id));
  const lock = (): void =>
    reportEdit(lockNotes(space, notes), ({ length: count }) =>
      t("{count, plural, one {# item is} other {# items are}} locked.", { count }),
    );
  const unlock = (): void =>
    reportEdit(unlockNotes(space, notes), ({ length: count }) =>
      t("{count, plural, one {# item is} other {# items are}} unlocked.", { count }),
    );
  const exportNotes = (): void =>
    show({ kind: "export notes", ...target, notes: withContents(tree, notes).map(({ id }) => id) });
  return (
    <div className="selection-bar" ref={bar}>
      <output>{t("Selected: {count}", { count: notes.length })}</output>
      <IconButton label={t("Clear selection")} keys="Esc" onPress={clearSelection}>
        <X aria-hidden />
      </IconButton>
      <Toolbar className="selection-actions" label={t("Selected notes")}>
        {mayWrite && (
          <>
            <IconButton
              label={t("Move to a folder")}
              onPress={() => show({ kind: "move notes", ...target })}
            >
              <FolderInput aria-hidden />
            </IconButton>
            <IconButton
              label={t("Add tags")}
              onPress={() => show({ kind: "tag notes", ...target })}
            >
              <Tag aria-hidden />
            </IconButton>
            <IconButton
              label={areLocked ? t("Unlock notes") : t("Lock notes")}
              onPress={areLocked ? unlock : lock}
            >
              {areLocked ? <LockKeyholeOpen aria-hidden /> : <LockKeyhole aria-hidden />}
            </IconButton>
          </>
        )}
        <IconButton label={t("Export")} onPress={exportNotes}>
          <Download aria-hidden />
        </IconButton>
        {mayWrite && (
          <IconButton
            label={t("Move to trash")}
            onPress={() => show({ kind: "trash notes", ...target })}
          >
            <Trash2 aria-hidden />
          </IconButton>
        )}
      </Toolbar>
    </div>
  );
}
