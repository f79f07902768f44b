/** The way to a list, from a note that embeds it. */
import type { ReactNode } from "react";
import { Table } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { pathOf } from "../../model/places/place.ts";
import { useShown } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";

export function ListLink({ list }: { readonly list: DocumentId }): ReactNode {
  const space = useSpace();
  const title = useShown(space.catalog.tree, (tree) => tree.get(list)?.title);
  return (
    <a
      className="base-tab base-origin"
      href={`#${pathOf({ kind: "note", space: space.tag, note: list })}`}
    >
      <Table aria-hidden />
      <bdi className="base-text">{shownTitle(title)}</bdi>
    </a>
  );
}
