/** The sidebar link to a space's saved messages. It is hidden until a message has been saved. */
import type { ReactNode } from "react";
import { Bookmark } from "lucide-react";
import { t } from "../../language/t.ts";
import { pathOf, type Place } from "../../model/places/place.ts";
import { useObservable, useShown } from "../../ui/observable.ts";
import { useApp, useSpace } from "../common/app-context.ts";

export function SavedLink({ place }: { readonly place: Place }): ReactNode {
  const {
    tag,
    conversations: { rows: conversations },
  } = useSpace();
  const tags = useShown(conversations, (rows) => [tag, ...rows.map(({ space }) => space)]);
  const hasAny = useObservable(useApp().bookmarks).some(({ space }) => tags.includes(space));
  const isCurrent = place.kind === "space" && place.list === "saved";
  if (!hasAny && !isCurrent) return null;
  return (
    <div className="row">
      <a
        className="row-link"
        href={`#${pathOf({ kind: "space", space: tag, list: "saved" })}`}
        {...(isCurrent && { "aria-current": "page" as const })}
      >
        <Bookmark aria-hidden />
        <span className="row-label">{t("Saved", { context: "list of bookmarked messages" })}</span>
      </a>
    </div>
  );
}
