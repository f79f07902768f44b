/** Points out the edits that crossed a note's move to the trash. */
import type { ReactNode } from "react";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { formatNames } from "../../language/formatting.ts";
import { t } from "../../language/t.ts";
import type { TrashedEdit } from "../../runtime/notes/api.ts";
import { Button } from "../../ui/button.tsx";
import { laterOf } from "../../ui/later.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import "./locking/lock-news.css";

const useSource = laterOf((space: Space) => space.notes.trashedEdits());

/** Suspends until its code has loaded. */
export const useTrashedEdits = (): readonly TrashedEdit[] =>
  useObservable(useSource(useSpace()).all);

export function trashedEditText(space: Space, { by, trashedBy }: TrashedEdit): string {
  const nameOf = (member: MemberId | undefined): string =>
    space.people.authors().find(({ id }) => id === member)?.name || t("somebody");
  return t("Changes by {names} had not reached {member}, who moved it to the trash.", {
    names: formatNames(by.map(nameOf)),
    member: nameOf(trashedBy),
  });
}

export function TrashedEditNews({ note }: { readonly note: DocumentId }): ReactNode {
  const space = useSpace();
  const { setSide } = useAppNavigation();
  const edit = useTrashedEdits().find((each) => each.note === note);
  if (edit === undefined) return null;
  return (
    <div className="note-news note-news-serious lock-news">
      <output>{trashedEditText(space, edit)}</output>
      <Button size="small" onPress={() => setSide({ kind: "history", note })}>
        {t("History")}
      </Button>
    </div>
  );
}
