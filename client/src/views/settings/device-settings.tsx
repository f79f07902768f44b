/** Linked devices, recovery and the file size limit. */
import { t } from "../../language/t.ts";
import { OwnDevices } from "../devices/own-devices.tsx";
import { largestChoices, largestOf, largestSetting } from "../files/sizes.ts";
import { useApp } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { Choice } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import { rich } from "../../ui/rich.tsx";

export function DeviceSettings() {
  const app = useApp();
  const me = useObservable(app.me);
  const largest = largestOf(useObservable(app.setting(largestSetting)));
  return (
    <OwnDevices>
      <div className="field">
        <Choice
          label={t("Maximum file size")}
          value={String(largest)}
          options={largestChoices.map((size) => ({
            value: String(size),
            label: t("{size} MB", { size }),
          }))}
          onChange={(size) =>
            attempt(app.setSetting(largestSetting, size), t("The size could not be saved."))
          }
        />
        <p className="field-hint">{t("Applies to each file you attach.")}</p>
      </div>
      {me !== undefined && (
        <p className="settings-me">
          {rich("Device ID: {id}", { id: <code dir="ltr">{me.device.slice(0, 8)}</code> })}
        </p>
      )}
    </OwnDevices>
  );
}
