/** The link to the Tasks view. */
import { type ReactNode, useEffect } from "react";
import { ListChecks } from "lucide-react";
import { t } from "../../language/t.ts";
import { pathOf, type Place } from "../../model/places/place.ts";
import { useShown } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";

/** From this many notes on, tasks are indexed in the background, not when the view opens. */
const preparedNotesMin = 50;
const prepareAfterMs = 3_000;

export function TasksLink({ place }: { readonly place: Place }): ReactNode {
  const space = useSpace();
  const count = useShown(space.catalog.notes, ({ length }) => length);
  useEffect(() => {
    if (count < preparedNotesMin) return undefined;
    // The view reports any failure.
    const prepare = (): void =>
      void space.tasks().then(
        (tasks) => tasks.prepare(),
        () => {},
      );
    const timer = setTimeout(prepare, prepareAfterMs);
    return () => clearTimeout(timer);
  }, [space, count]);
  return (
    <div className="row">
      <a
        className="row-link"
        href={`#${pathOf({ kind: "space", space: space.tag, list: "tasks" })}`}
        {...(place.kind === "space" &&
          place.list === "tasks" && { "aria-current": "page" as const })}
      >
        <ListChecks aria-hidden />
        <span className="row-label">{t("Tasks")}</span>
      </a>
    </div>
  );
}
