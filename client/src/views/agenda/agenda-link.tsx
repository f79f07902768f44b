/** The link to the agenda. */
import type { ReactNode } from "react";
import { CalendarDays } from "lucide-react";
import { t } from "../../language/t.ts";
import { type List, pathOf, type Place } from "../../model/places/place.ts";
import { useSpace } from "../common/app-context.ts";

export const isAgenda = (list: List | undefined): list is "agenda" | "month" =>
  list === "agenda" || list === "month";

export function AgendaLink({ place }: { readonly place: Place }): ReactNode {
  return (
    <div className="row">
      <a
        className="row-link"
        href={`#${pathOf({ kind: "space", space: useSpace().tag, list: "agenda" })}`}
        aria-current={place.kind === "space" && isAgenda(place.list) ? "page" : undefined}
      >
        <CalendarDays aria-hidden />
        <span className="row-label">{t("Agenda")}</span>
      </a>
    </div>
  );
}
