/**
 * What is mine and goes with me: name, theme, quiet hours. What belongs to this device alone: notifications,
 * its address, installing it.
 */
import { useState } from "react";
import { Label, RadioButton, RadioField, RadioGroup } from "react-aria-components";
import { OwnDevices } from "../devices/own-devices.tsx";
import { largestChoices, largestOf, largestSetting } from "../files/sizes.ts";
import { install } from "../common/install.ts";
import { LockSettings } from "../lock/lock-settings.tsx";
import { useApp } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { Button } from "../../ui/button.tsx";
import { Choice, Switch, TextField } from "../../ui/field.tsx";
import { tell } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { showTheme, themeOf, themeSetting, type Theme } from "../../ui/theme.ts";
import { ReadReceipts } from "./read-receipts.tsx";
import { NotificationSettings } from "../unread/notification-settings.tsx";
import "./settings-dialog.css";

const themes: readonly { readonly value: Theme; readonly label: string }[] = [
  { value: "system", label: "As the system" },
  { value: "light", label: "Light" },
  { value: "dark", label: "Dark" },
];

export interface SettingsDialogProps {
  readonly onClose: () => void;
  readonly onShortcuts: () => void;
}

export function SettingsDialog({ onClose, onShortcuts }: SettingsDialogProps) {
  const app = useApp();
  const me = useObservable(app.me);
  const theme = themeOf(useObservable(app.setting(themeSetting)));
  const relayOnly = useObservable(app.relayOnly);
  const largest = largestOf(useObservable(app.setting(largestSetting)));
  const installs = useObservable(install);
  const [name, setName] = useState(me?.name ?? "");
  const trimmed = name.trim();
  const changed = trimmed !== "" && trimmed !== me?.name;
  return (
    <Dialog title="Settings" onClose={onClose}>
      <div className="dialog-content">
        <form
          onSubmit={(event) => {
            event.preventDefault();
            if (!changed) return;
            app.rename(trimmed).then(
              () => tell("Your new name goes to everyone in your spaces."),
              () => tell("The name could not be saved. Please try again."),
            );
          }}
        >
          <TextField
            label="My name"
            value={name}
            onChange={setName}
            maxLength={60}
            autoComplete="nickname"
            hint="Members of your spaces see it."
            after={
              <Button submits look={changed ? "primary" : "plain"} isDisabled={!changed}>
                Save
              </Button>
            }
          />
        </form>
        <OwnDevices />
        <LockSettings />
        <RadioGroup
          className="field"
          value={theme}
          onChange={(value) => {
            const chosen = themeOf(value);
            showTheme(chosen);
            attempt(app.setSetting(themeSetting, chosen), "The theme could not be saved.");
          }}
        >
          <Label className="field-label">Colours</Label>
          <div className="segments">
            {themes.map(({ value, label }) => (
              <RadioField key={value} value={value}>
                <RadioButton className="segment">{label}</RadioButton>
              </RadioField>
            ))}
          </div>
        </RadioGroup>
        <NotificationSettings />
        <div className="field">
          <Choice
            label="Files that I send may have"
            value={String(largest)}
            options={largestChoices.map((size) => ({ value: String(size), label: `${size} MB` }))}
            onChange={(size) =>
              attempt(app.setSetting(largestSetting, size), "The size could not be saved.")
            }
          />
          <p className="field-hint">Larger ones are refused before they are read.</p>
        </div>
        <div className="field">
          <Switch
            isOn={relayOnly}
            onChange={(on) => attempt(app.setRelayOnly(on), "The switch could not be saved.")}
          >
            Hide my network address
          </Switch>
          <p className="field-hint">
            This device then reaches others through relays only. Otherwise members of your spaces
            connect with it directly: that is faster and goes on when the relay is down, but their
            devices learn its address.
          </p>
        </div>
        <ReadReceipts />
        {me !== undefined && (
          <p className="settings-me">
            <Avatar id={me.member} name={trimmed || me.name} size={36} />
            <span>
              Your colour comes from your key and stays the same everywhere. This device is{" "}
              <code>{me.device.slice(0, 8)}</code>.
            </span>
          </p>
        )}
        <div className="dialog-actions">
          {installs !== undefined && <Button onPress={() => void installs()}>Install Skein</Button>}
          <Button look="quiet" onPress={onShortcuts}>
            Keyboard shortcuts
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
