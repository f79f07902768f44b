/** Lists the notes and rows in the trash that were edited meanwhile. */
import type { ReactNode } from "react";
import { t } from "../../../language/t.ts";
import { noteLabel } from "../../../model/note/note-labels.ts";
import { Button } from "../../../ui/button.tsx";
import { useObservable } from "../../../ui/observable.ts";
import { useAppNavigation, useSpace } from "../../common/app-context.ts";
import { trashedEditText, useTrashedEdits } from "../trashed-edits.tsx";

export function TrashedEditList(): ReactNode {
  const space = useSpace();
  const { go } = useAppNavigation();
  const tree = useObservable(space.catalog.tree);
  return useTrashedEdits().map((edit) => {
    const { note } = edit;
    const name = noteLabel(tree, note);
    return (
      <div key={note} className="trash-edit">
        <span>
          <bdi>{name}</bdi> {trashedEditText(space, edit)}
        </span>
        {tree.get(note)?.kind === "page" && (
          <Button
            size="small"
            label={t("Open {name}", { name })}
            onPress={() => go({ kind: "note", space: space.tag, note })}
          >
            {t("Open")}
          </Button>
        )}
      </div>
    );
  });
}
