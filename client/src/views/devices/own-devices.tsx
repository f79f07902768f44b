/** The user's devices in Settings, with their status and actions to link, sign out and revoke. */
import { type ReactNode, useEffect, useState } from "react";
import { t } from "../../language/t.ts";
import type { Observable } from "../../platform/observable.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { useIsRevoked } from "../common/use-is-revoked.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { Disclosure } from "../../ui/disclosure.tsx";
import { TextField } from "../../ui/field.tsx";
import { useMaybeObservable, useNow } from "../../ui/observable.ts";
import { formatTimeAgo } from "../../ui/time-text.ts";
import { outKey, deviceNameKey, type OwnDevice } from "../../engine/api/devices.ts";
import { Form } from "../../ui/form.tsx";
import { custodyText } from "./custody-text.ts";
import { RecoverySettings } from "./passkey-settings.tsx";
import { RevokedHere } from "./revoked-here.tsx";
import { FormerDevices } from "./former-devices.tsx";
import "./own-devices.css";

/** `children` are further settings for the Advanced section. */
export function OwnDevices({ children }: { readonly children?: ReactNode }): ReactNode {
  const { app, show } = useAppNavigation();
  const [source, setSource] = useState<Observable<readonly OwnDevice[]>>();
  useEffect(() => {
    attempt(
      app.devices.own().then((devices) => setSource(devices)),
      t("Your devices could not be listed."),
    );
  }, [app]);
  const devices = useMaybeObservable(source) ?? [];
  const isRevoked = useIsRevoked();
  if (isRevoked) return <RevokedHere />;
  return (
    <>
      <RecoverySettings />
      <section className="field" aria-labelledby="own-devices">
        <h3 className="field-label" id="own-devices">
          {t("Your devices")}
        </h3>
        <ul className="own-devices stack">
          {devices.map((device) => (
            <Row key={device.device} device={device} />
          ))}
        </ul>
        <div className="button-row">
          <Button onPress={() => show({ kind: "link device", link: undefined })}>
            {t("Link a device")}
          </Button>
          <Button onPress={() => show({ kind: "device storage" })}>
            {t("Storage on this device")}
          </Button>
        </div>
      </section>
      <FormerDevices />
      <Disclosure label={t("Advanced")}>
        <div className="button-row">
          <Button onPress={() => show({ kind: "backup" })}>{t("Back up")}</Button>
          <Button onPress={() => show({ kind: "protect words" })}>{t("Protect words …")}</Button>
          <Button onPress={() => show({ kind: "new keys" })}>{t("Reset identity …")}</Button>
        </div>
        <p className="field-hint">
          {t(
            "Revoke a device that is lost or stolen. Protect your recovery words so that managing devices can be fully revoked too. If someone else has the words, reset your identity.",
          )}
        </p>
        {devices.map((device) => (
          <p key={device.device} className="row-text">
            <bdi>
              {device.isThis ? t("{device} (this one)", { device: device.name }) : device.name}
            </bdi>
            <span className="text-aside">{custodyText(device)}</span>
          </p>
        ))}
        {children}
      </Disclosure>
    </>
  );
}

function Row({ device: own }: { readonly device: OwnDevice }) {
  const { device, name, isThis, isTold } = own;
  const { app, show } = useAppNavigation();
  const nowMs = useNow(30_000);
  const [draft, setDraft] = useState<string>();
  if (draft !== undefined) {
    return (
      <li className="own-device">
        <Form
          onSubmit={() => {
            setDraft(undefined);
            const trimmed = draft.trim();
            if (trimmed === "" || trimmed === name) return;
            attempt(
              app.setSetting(deviceNameKey(device), trimmed),
              t("The name could not be saved."),
            );
          }}
        >
          <TextField
            label={t("Device name")}
            hidesLabel
            startsFocused
            value={draft}
            onChange={setDraft}
            maxLength={60}
            after={<Button submits>{t("Save")}</Button>}
          />
        </Form>
      </li>
    );
  }
  return (
    <li className="own-device">
      <span className="own-device-words">
        <bdi>{name}</bdi>
        <span className="text-aside">{statusText(own, nowMs)}</span>
      </span>
      <Button size="small" label={t("Rename {name}", { name })} onPress={() => setDraft(name)}>
        {t("Rename")}
      </Button>
      {!isThis && !isTold && (
        <Button
          size="small"
          label={t("Sign out {name}", { name })}
          onPress={() => show({ kind: "sign out", device, name })}
        >
          {t("Sign out …")}
        </Button>
      )}
      {!isThis && isTold && (
        <Button
          size="small"
          label={t("Cancel sign-out of {name}", { name })}
          onPress={() => attempt(app.setSetting(outKey(device), ""), t("That could not be saved."))}
        >
          {t("Cancel sign-out")}
        </Button>
      )}
      {!isThis && (
        <Button
          size="small"
          look="danger"
          label={t("Revoke {name}", { name })}
          onPress={() => show({ kind: "revoke device", device, name, custody: own.custody })}
        >
          {t("Revoke …")}
        </Button>
      )}
    </li>
  );
}

function statusText({ isThis, isHere, isTold, seenAtMs }: OwnDevice, nowMs: number): string {
  if (isThis) return t("This device");
  if (isHere) return isTold ? t("Signing out …") : t("Online");
  const seen =
    seenAtMs === undefined
      ? t("Offline")
      : t("Last seen {timeAgo}", { timeAgo: formatTimeAgo(seenAtMs, nowMs) });
  return isTold ? t("{lastSeen}. Signs out when it is next online", { lastSeen: seen }) : seen;
}
