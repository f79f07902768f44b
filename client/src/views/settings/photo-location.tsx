/** The setting that removes the metadata of attached photos and videos. */
import { type ReactNode, useMemo } from "react";
import { t } from "../../language/t.ts";
import { photoLocationSetting } from "../../model/settings/photo-location.ts";
import { attempt } from "../../ui/attempt.ts";
import { Switch } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";

export function PhotoLocation(): ReactNode {
  const app = useApp();
  const value = useObservable(useMemo(() => app.setting(photoLocationSetting), [app]));
  const change = (isOn: boolean): void =>
    attempt(
      app.setSetting(photoLocationSetting, isOn ? "" : "keep"),
      t("The setting could not be saved."),
    );
  return (
    <div className="field">
      <Switch isOn={value !== "keep"} onChange={change}>
        {t("Remove location from photos and videos")}
      </Switch>
      <p className="field-hint">
        {t("Also removes the date and camera details. Applies to files that you attach or import.")}
      </p>
    </div>
  );
}
