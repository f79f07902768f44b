/** Confirms the permanent deletion of notes in the trash. */
import { type ReactNode, useCallback } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { formatNames } from "../../../language/formatting.ts";
import { t } from "../../../language/t.ts";
import { lineageOf } from "../../../model/note/derived-ids.ts";
import { noteLabel } from "../../../model/note/note-labels.ts";
import { spaceOfNotes } from "../../../runtime/api/note-links.ts";
import type { DeletionPlan } from "../../../runtime/audiences/sharing-api.ts";
import { ConfirmDialog } from "../../../ui/confirm-dialog.tsx";
import { FormError } from "../../../ui/form.tsx";
import { showNotice } from "../../../ui/notices.tsx";
import { useObservable, useShown } from "../../../ui/observable.ts";
import { useOpen } from "../../../ui/use-open.ts";
import { useSpace, useAppNavigation } from "../../common/app-context.ts";
import { describeOriginals } from "./originals-text.ts";

const failureText = t("That could not be deleted. Please try again.");
const leaveOpen = (): void => {};

/** Fixed when the dialog opens, so that it never includes what others move to the trash meanwhile. */
export interface Deletion {
  readonly title: string;
  readonly notes: readonly DocumentId[];
}

export function DeleteDialog({
  title,
  notes,
  onClose,
}: Deletion & { readonly onClose: () => void }): ReactNode {
  const space = useSpace();
  const tree = useObservable(space.catalog.tree);
  const trashed = useShown(space.catalog.tree, (now) =>
    notes.filter((note) => now.is("trashed", note)),
  );
  const count = trashed.filter((note) => tree.get(note)?.kind === "page").length;
  const { app } = useAppNavigation();
  const kind = useObservable(space.kind);
  const planning = useOpen(
    useCallback(() => app.sharing.planDeletion(space.tag, trashed), [app, space, trashed]),
    leaveOpen,
  );
  const plan = planning.kind === "open" ? planning.value : undefined;
  const lineages = new Set(trashed.map(lineageOf));
  const hasMoved = useObservable(spaceOfNotes(app, space).allAudiences).some((audience) =>
    audience.space.catalog.notes
      .get()
      .some((row) => !row.trashed && lineages.has(lineageOf(row.id))),
  );
  const erase = async (): Promise<void> => {
    await plan?.run();
    // Replaces an offer to undo the move to the trash.
    showNotice(t("Permanently deleted."));
  };
  const erased =
    kind === "private notes"
      ? t(
          "This erases the text, history, comments and files of {count, plural, one {# note} other {# notes}} from all your devices, as they sync.",
          { count },
        )
      : t(
          "This erases the text, history, comments and files of {count, plural, one {# note} other {# notes}} for all members, as their devices sync.",
          { count },
        );
  return (
    <ConfirmDialog
      title={title}
      action={t("Delete permanently")}
      isDisabled={plan === undefined}
      failureText={failureText}
      onConfirm={erase}
      onClose={onClose}
    >
      <p>
        {count > 0 && `${erased} `}
        {t("You cannot undo this.")}
      </p>
      {plan && <EditedMeanwhile plan={plan} />}
      {plan?.hadGuests && (
        <p>
          {t(
            "Guests keep what they received through a guest link. It cannot be erased from their devices.",
          )}
        </p>
      )}
      {plan && describeOriginals(plan).map((words) => <p key={words}>{words}</p>)}
      {hasMoved && <p>{t("A note that was moved to another audience stays there.")}</p>}
      <p className="panel-quiet">
        {t(
          "Earlier exports, backups and copies are not affected. A note that someone restores before this device syncs is kept.",
        )}
      </p>
      {planning.kind === "failed" && <FormError>{failureText}</FormError>}
    </ConfirmDialog>
  );
}

function EditedMeanwhile({ plan }: { readonly plan: DeletionPlan }): ReactNode {
  const tree = useObservable(useSpace().catalog.tree);
  const titles = useObservable(plan.editedMeanwhile).map((id) =>
    t("“{name}”", { name: noteLabel(tree, id) }),
  );
  if (titles.length === 0) return null;
  return (
    <p role="alert">
      <b>
        {t("This also erases changes that arrived after the move to the trash, in {titles}.", {
          titles: formatNames(titles),
        })}
      </b>
    </p>
  );
}
