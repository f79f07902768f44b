/** A button that shows the current space and opens a menu of other spaces and space actions. */
import { ChevronsUpDown } from "lucide-react";
import { t } from "../../language/t.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { useObservable } from "../../ui/observable.ts";
import { later } from "../../ui/later.tsx";
import { Opener } from "../../ui/menu.tsx";
import { SpaceSign } from "./space-sign.tsx";
import "./space-switcher.css";

const SpacesPopover = later(async () => (await import("./spaces-popover.tsx")).SpacesPopover);

export function SpaceSwitcher() {
  const { app } = useAppNavigation();
  const space = useSpace();
  const name = useObservable(space.name);
  const spaces = useObservable(app.spaces);
  const unreadElsewhere = spaces.some(({ tag, unread }) => tag !== space.tag && unread > 0);
  return (
    <Opener popup="menu" opened={(state) => <SpacesPopover {...state} />}>
      <BareButton className="switcher">
        <SpaceSign tag={space.tag} name={name} />
        <bdi className="row-label">{name}</bdi>
        {unreadElsewhere && (
          <>
            <span className="switcher-dot" aria-hidden="true" />
            <span className="visually-hidden">, {t("unread in other spaces")}</span>
          </>
        )}
        <ChevronsUpDown aria-hidden />
        <span className="visually-hidden">, {t("switch space")}</span>
      </BareButton>
    </Opener>
  );
}
