/** Shows the titles that members gave a note at the same time, and lets an editor choose one. */
import type { ReactNode } from "react";
import { Split } from "lucide-react";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { t } from "../../language/t.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { Button } from "../../ui/button.tsx";
import type { MenuEntry } from "../../ui/menu.tsx";
import { useShown } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";
import { chooseTitle } from "../common/choose-title.ts";
import "./other-titles.css";

/** Empty unless the titles conflict. */
export const titleEntries = (space: Space, { id, title, otherTitles }: CatalogNote): MenuEntry[] =>
  (otherTitles ? [title, ...otherTitles] : []).map((each, at) => ({
    id: `title ${at}`,
    label: t("Keep “{name}”", { name: shownTitle(each) }),
    icon: <Split aria-hidden />,
    onAction: () => chooseTitle(space, id, each),
  }));

interface OtherTitlesProps {
  readonly note: DocumentId;
  readonly readOnly: boolean;
}

export function OtherTitles({ note, readOnly }: OtherTitlesProps): ReactNode {
  const space = useSpace();
  const listed = useShown(space.catalog.tree, (tree) => tree.get(note));
  if (listed?.otherTitles === undefined) return null;
  return (
    <div className="note-news other-titles">
      <output>{t("Members gave this note different titles at the same time.")}</output>
      <ul>
        {[listed.title, ...listed.otherTitles].map((title) => (
          <li key={title}>
            <Split aria-hidden />
            <bdi>{shownTitle(title)}</bdi>
            {!readOnly && (
              <Button
                size="small"
                label={t("Keep “{name}”", { name: shownTitle(title) })}
                onPress={() => chooseTitle(space, note, title)}
              >
                {t("Keep", { context: "title" })}
              </Button>
            )}
          </li>
        ))}
      </ul>
    </div>
  );
}
