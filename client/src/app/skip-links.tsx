/** The first tab stops. They are buttons, because the address's fragment holds the route. */
import type { ReactNode } from "react";
import { t } from "../language/t.ts";
import { takesFocus } from "../ui/take-focus.ts";

export function SkipLinks({ hasChannels }: { readonly hasChannels: boolean }): ReactNode {
  return (
    <>
      <Skip to="main">{t("Skip to content")}</Skip>
      {hasChannels && (
        <Skip to='section:has([data-section="channels"]) :is(.list-toggle[aria-expanded="false"], .row-link)'>
          {t("Skip to channels")}
        </Skip>
      )}
    </>
  );
}

function Skip({ to, children }: { readonly to: string; readonly children: string }): ReactNode {
  const skip = (): void => {
    const target = document.querySelector<HTMLElement>(to);
    if (target && takesFocus(target)) target.scrollIntoView({ block: "nearest" });
  };
  return (
    <button type="button" className="skip-link" onClick={skip}>
      {children}
    </button>
  );
}
