/** Warns that Safari erases unused sites, and asks users to save the recovery words that this device stores. */
import { useEffect, useState } from "react";
import { X } from "lucide-react";
import { t } from "../../language/t.ts";
import type { Observable } from "../../platform/observable.ts";
import type { OwnDevice } from "../../engine/api/devices.ts";
import { rich } from "../../ui/rich.tsx";
import { Button, IconButton } from "../../ui/button.tsx";
import { useMaybeObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { useAppNavigation } from "../common/app-context.ts";
import { BarLine } from "../common/bar-line.tsx";
import { installation } from "./installation.ts";
import { useAreWordsUnsaved } from "./words-reminder.ts";

const dayMs = 86_400_000;

export function DataLossWarning() {
  const { app, show } = useAppNavigation();
  const { isWebKit, isInstalled } = installation();
  const [isInstallDue, postponeInstall] = useReminder("install", 0, 30);
  // Other browsers do not erase data, so the reminder waits a day there.
  const [areWordsDue, postponeWords] = useReminder("recovery", isWebKit ? 0 : 1, 5);
  const isToSave = useAreWordsUnsaved() && areWordsDue;
  const [source, setSource] = useState<Observable<readonly OwnDevice[]>>();
  useEffect(() => {
    if (isToSave) app.devices.own().then(setSource, () => {});
  }, [app, isToSave]);
  const devices = useMaybeObservable(source)?.filter(({ isTold }) => !isTold) ?? [];
  const isOnlyDevice = devices.length === 1;
  const storesWords = devices.some(({ isThis, custody }) => isThis && custody === "words");

  const isToInstall = isWebKit && !isInstalled && isInstallDue;
  if (!isToInstall && !(isToSave && (isOnlyDevice || storesWords))) return null;
  return (
    <BarLine>
      <Shape of="alert" />
      <span className="trouble-words">
        {isToInstall
          ? rich(
              "<b>Install Skein to keep your data.</b> This browser erases it after seven days without a visit.",
              { b: <b /> },
            )
          : isOnlyDevice
            ? rich(
                "<b>This is your only device.</b> Save your recovery words in case you lose it.",
                { b: <b /> },
              )
            : rich(
                "<b>This device stores your recovery words.</b> Save them, so that you can revoke it if you lose it.",
                { b: <b /> },
              )}
      </span>
      <Button
        size="small"
        onPress={() => show({ kind: isToInstall ? "install" : "recovery words" })}
      >
        {isToInstall ? t("Install") : t("Save words")}
      </Button>
      <IconButton
        label={t("Remind me later")}
        onPress={isToInstall ? postponeInstall : postponeWords}
      >
        <X aria-hidden />
      </IconButton>
    </BarLine>
  );
}

function useReminder(
  name: string,
  firstDays: number,
  againDays: number,
): readonly [isDue: boolean, postpone: () => void] {
  const key = `skein.remind-${name}`;
  const schedule = (days: number) => localStorage.setItem(key, String(Date.now() + days * dayMs));
  const [isDue, setDue] = useState(() => {
    try {
      if (localStorage.getItem(key) === null && firstDays > 0) schedule(firstDays);
      return Date.now() >= Number(localStorage.getItem(key));
    } catch {
      return firstDays === 0;
    }
  });
  const postpone = () => {
    setDue(false);
    try {
      schedule(againDays);
    } catch {
      // Without localStorage, the reminder returns after a reload.
    }
  };
  return [isDue, postpone];
}
