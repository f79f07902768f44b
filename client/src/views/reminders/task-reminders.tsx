/** The switch for reminders of the user's due tasks, on all their devices. */
import { type ReactNode, useContext } from "react";
import { t } from "../../language/t.ts";
import { taskRemindersKey, taskRemindersOff } from "../../model/reminders/reminder-settings.ts";
import { attempt } from "../../ui/attempt.ts";
import { Switch } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import { SpaceContext, useApp } from "../common/app-context.ts";
import { DeliveryHint } from "./delivery-hint.tsx";

export function TaskReminders(): ReactNode {
  const app = useApp();
  const space = useContext(SpaceContext);
  const isOn = useObservable(app.setting(taskRemindersKey)) !== taskRemindersOff;
  const switchTo = (on: boolean): void =>
    attempt(
      app.setSetting(taskRemindersKey, on ? "" : taskRemindersOff),
      t("The setting could not be saved."),
    );
  return (
    <div className="field">
      <Switch isOn={isOn} onChange={switchTo}>
        {t("Remind me of my due tasks")}
      </Switch>
      <p className="field-hint">
        {t("At 9:00 on the due day. Quiet hours do not silence reminders.")}
      </p>
      {isOn && space !== undefined && <DeliveryHint space={space} />}
    </div>
  );
}
