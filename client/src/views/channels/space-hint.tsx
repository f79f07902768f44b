/** Names the space in which a dialog creates a chat, because the list behind it shows all spaces. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { useObservable } from "../../ui/observable.ts";
import { useApp, useSpace } from "../common/app-context.ts";

export function SpaceHint(): ReactNode {
  const spaces = useObservable(useApp().spaces);
  const space = useObservable(useSpace().name);
  return spaces.length > 1 && <p className="field-hint">{t("Space: {space}", { space })}</p>;
}
