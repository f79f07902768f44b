/** Asks which view of which list to embed in a note. */
import { type ReactNode, useMemo, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { embedYaml } from "../../model/lists/base-block.ts";
import { noteLabel } from "../../model/note/note-labels.ts";
import { DoneAction } from "../../ui/dialog-actions.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Choice } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";
import { FormDialog } from "./dialog-parts.tsx";
import { useLists } from "./list-context.ts";

interface EmbedDialogProps {
  /** Receives the text of the `base` block. */
  readonly onChoose: (yaml: string) => void;
  readonly onClose: () => void;
}

export function EmbedDialog({ onChoose, onClose }: EmbedDialogProps): ReactNode {
  const tree = useObservable(useSpace().catalog.tree);
  const [first, ...others] = tree.notes
    .filter(
      ({ id, kind }) => kind === "page" && tree.isListed(id) && tree.childrenOf(id).length > 0,
    )
    .map(({ id }) => ({ value: id, label: noteLabel(tree, id) }));
  if (first !== undefined)
    return <ViewChoice options={[first, ...others]} onChoose={onChoose} onClose={onClose} />;
  return (
    <Dialog title={t("View of a list")} onClose={onClose}>
      <div className="dialog-content">
        <p>{t("No list with the same readers as this note has rows yet.")}</p>
        <DoneAction onPress={onClose} />
      </div>
    </Dialog>
  );
}

interface ListOption {
  readonly value: DocumentId;
  readonly label: string;
}

function ViewChoice(
  props: EmbedDialogProps & { readonly options: readonly [ListOption, ...ListOption[]] },
): ReactNode {
  const { options, onChoose, onClose } = props;
  const lists = useLists(useSpace());
  const [{ list, view }, setChosen] = useState<{
    readonly list: DocumentId;
    readonly view?: string;
  }>({
    list: options[0].value,
  });
  const state = useObservable(
    useMemo(() => lists.watch({ note: list }, { view }), [lists, list, view]),
  );
  const shown = state.kind === "shown" ? state : undefined;
  return (
    <FormDialog
      title={t("View of a list")}
      action={t("Add")}
      onSave={() => onChoose(embedYaml(list, shown?.view.id))}
      onClose={onClose}
    >
      <Choice
        label={t("List", { context: "of rows" })}
        value={list}
        options={options}
        onChange={(next) => setChosen({ list: next })}
      />
      <Choice
        label={t("View", { context: "of a list" })}
        value={shown?.view.id ?? ""}
        options={shown?.definition.views.map(({ id, name }) => ({ value: id, label: name })) ?? []}
        onChange={(next) => setChosen({ list, view: next })}
      />
    </FormDialog>
  );
}
