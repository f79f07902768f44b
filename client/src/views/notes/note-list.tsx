/** Loads the rows of an open list, or the form of an open row. */
import { type ReactNode, useMemo } from "react";
import { t } from "../../language/t.ts";
import { isListYaml } from "../../model/lists/base-block.ts";
import { baseLanguage } from "../../model/lists/list.ts";
import type { OpenNote } from "../../runtime/notes/api.ts";
import { Failure } from "../../ui/failure.tsx";
import { later, Meanwhile } from "../../ui/later.tsx";
import { useShown } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";
import { watchBlocks } from "./watch-blocks.ts";

export const loadListParts = () => import("./list-parts.tsx");
export const NoteListView = later(async () => (await loadListParts()).NoteListView);
const NoteRowForm = later(async () => (await loadListParts()).NoteRowForm);

interface NoteListProps {
  readonly note: OpenNote;
  readonly readOnly: boolean;
}

export function NoteList({ note, readOnly }: NoteListProps): ReactNode {
  const { tree } = useSpace().catalog;
  const isRow = useShown(tree, (now) => now.listOf(note.id) !== undefined);
  const hasRows = useShown(tree, (now) => now.childrenOf(note.id).length > 0);
  const hasBlock = useShown(
    useMemo(() => watchBlocks(note.doc.getXmlFragment(note.fragment), baseLanguage), [note]),
    (blocks) => blocks.some(isListYaml),
  );
  return (
    <Failure title={t("This list could not be shown")}>
      <Meanwhile>
        {isRow && <NoteRowForm note={note.id} readOnly={readOnly} />}
        {(hasRows || hasBlock) && <NoteListView note={note.id} readOnly={readOnly} />}
      </Meanwhile>
    </Failure>
  );
}
