/**
 * Offers a passkey, warns that Safari erases unused sites, and asks users to save the recovery words
 * that this device stores.
 */
import { type ReactNode, useEffect, useState } from "react";
import { X } from "lucide-react";
import { t } from "../../language/t.ts";
import type { Observable } from "../../platform/observable.ts";
import type { OwnDevice } from "../../engine/api/devices.ts";
import type { OwnPasskey, RecoveryMeans } from "../../engine/api/passkeys.ts";
import { canOfferPasskey } from "../../platform/webauthn.ts";
import { attempt } from "../../ui/attempt.ts";
import { rich } from "../../ui/rich.tsx";
import { Button, IconButton } from "../../ui/button.tsx";
import { useMaybeObservable, useNow, useObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { useApp, useAppNavigation } from "../common/app-context.ts";
import { BarLine } from "../common/bar-line.tsx";
import { installation } from "./installation.ts";
import { useRecoveryMeans } from "./passkey-hooks.ts";
import { PasskeyOffer } from "./passkey-offer.tsx";
import { passkeysAt } from "./passkey-status.ts";
import { useAreWordsUnsaved } from "./words-reminder.ts";

const dayMs = 86_400_000;

const declinedKey = "passkey-declined";

/** The offer returns at a new address, and after a passkey has ended. */
const occasionOf = ({ passkeys }: RecoveryMeans): string =>
  `${location.hostname} ${passkeys.length}`;

/** People delete passkeys, so the words are still asked for, but later. */
const replacesWords = ({ state, isSynced, createdAtMs }: OwnPasskey, nowMs: number): boolean =>
  nowMs < createdAtMs + (state === "ready" && isSynced ? 30 : 1) * dayMs;

export function DataLossWarning(): ReactNode {
  const app = useApp();
  const { means, isLoading } = useRecoveryMeans();
  const custody = useObservable(app.account.custody);
  const declined = useObservable(app.setting(declinedKey));
  const nowMs = useNow(3_600_000);
  const [canOffer, setCanOffer] = useState<boolean>();
  useEffect(() => void canOfferPasskey().then(setCanOffer), []);
  const [areWordsDue, postponeWords] = useReminder("recovery");
  if (isLoading || canOffer === undefined) return null;
  const passkeys = passkeysAt(means, location.hostname);
  const isOffered = canOffer && custody === "words" && passkeys.length === 0;
  if (isOffered && means !== undefined && declined !== occasionOf(means)) {
    const decline = (): void => {
      postponeWords(1);
      attempt(app.setSetting(declinedKey, occasionOf(means)), t("That could not be saved."));
    };
    return <PasskeyOffer onDecline={decline} />;
  }
  return (
    <Reminder
      areWordsDue={areWordsDue && !passkeys.some((each) => replacesWords(each, nowMs))}
      postponeWords={() => postponeWords(5)}
    />
  );
}

interface ReminderProps {
  readonly areWordsDue: boolean;
  readonly postponeWords: () => void;
}

function Reminder({ areWordsDue, postponeWords }: ReminderProps): ReactNode {
  const { app, show } = useAppNavigation();
  const { isWebKit, isInstalled } = installation();
  const [isInstallDue, postponeInstall] = useReminder("install");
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
        onPress={isToInstall ? () => postponeInstall(30) : postponeWords}
      >
        <X aria-hidden />
      </IconButton>
    </BarLine>
  );
}

function useReminder(name: string): readonly [isDue: boolean, postpone: (days: number) => void] {
  const key = `skein.remind-${name}`;
  const [isDue, setDue] = useState(() => {
    try {
      return Date.now() >= Number(localStorage.getItem(key));
    } catch {
      return true;
    }
  });
  const postpone = (days: number): void => {
    setDue(false);
    try {
      localStorage.setItem(key, String(Date.now() + days * dayMs));
    } catch {
      // Without localStorage, the reminder returns after a reload.
    }
  };
  return [isDue, postpone];
}
