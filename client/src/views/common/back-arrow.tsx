/** The arrow in a phone's header. It takes the same step as the browser's Back. */
import type { ReactNode } from "react";
import { ChevronLeft } from "lucide-react";
import { t } from "../../language/t.ts";
import { pathOf } from "../../model/places/place.ts";
import { tabOf } from "../../model/places/screens-after.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { useObservable } from "../../ui/observable.ts";
import { pageNavigation } from "../../ui/page-navigation.ts";
import { useSpace } from "./app-context.ts";

interface BackArrowProps {
  /** The tab that lists this screen. The arrow leads there if there is no previous screen. */
  readonly list: "channels" | "notes";
  /** The arrow's name when it leads to that tab. */
  readonly label: string;
}

export function BackArrow({ list, label }: BackArrowProps): ReactNode {
  const { within, tag } = useSpace();
  const navigation = pageNavigation();
  const tab = pathOf({ kind: "space", space: within ?? tag, list });
  const previous = useObservable(navigation.screens).at(-2) ?? tab;
  return (
    <BareButton
      className="icon-button bar-back"
      aria-label={tabOf(previous) === tab ? label : t("Back")}
      onPress={() => navigation.back(tab)}
    >
      <ChevronLeft aria-hidden />
    </BareButton>
  );
}
