/** The folders and lists above a note. A folder's name shows it in the tree of notes. */
import type { ReactNode } from "react";
import { ChevronRight } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { pathOf } from "../../model/places/place.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { focusWhenFree } from "../../ui/focus-when-free.ts";
import { usePhone } from "../../ui/media.ts";
import { useObservable } from "../../ui/observable.ts";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { setOpen } from "./tree/open-folders.ts";
import "./breadcrumb.css";

export function Breadcrumb({ note }: { readonly note: DocumentId }): ReactNode {
  const { catalog, tag, within } = useSpace();
  const { go } = useAppNavigation();
  const isPhone = usePhone();
  const tree = useObservable(catalog.tree);
  const path: DocumentId[] = [];
  for (let at = tree.parentOf(note); at !== undefined; at = tree.parentOf(at)) path.unshift(at);
  const above = path.flatMap((id) => tree.get(id) ?? []);
  if (above.length === 0) return null;
  const reveal = (folder: DocumentId): void => {
    if (!tree.isListed(folder))
      return go({
        kind: "space",
        space: tag,
        list: tree.is("trashed", folder) ? "trash" : "archive",
      });
    for (const { id, kind } of above) if (kind === "folder") setOpen(tag, id, true);
    if (isPhone) go({ kind: "space", space: within ?? tag, list: "notes" });
    focusWhenFree(() => document.querySelector(`[data-note="${folder}"] .row-link`));
  };
  return (
    <nav className="breadcrumb" aria-label={t("Location of this note")}>
      <ol>
        {above.map(({ id, kind, title }) => (
          <li key={id}>
            {kind === "folder" ? (
              <BareButton onPress={() => reveal(id)}>
                <bdi>{shownTitle(title)}</bdi>
              </BareButton>
            ) : (
              <a href={`#${pathOf({ kind: "note", space: tag, note: id })}`}>
                <bdi>{shownTitle(title)}</bdi>
              </a>
            )}
            <ChevronRight aria-hidden />
          </li>
        ))}
      </ol>
    </nav>
  );
}
