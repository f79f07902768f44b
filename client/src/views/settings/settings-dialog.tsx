/** The Settings dialog: one tab for each section. */
import type { ReactNode } from "react";
import { Tab, TabList, TabPanel, Tabs } from "react-aria-components";
import { t } from "../../language/t.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { InstallButton } from "../devices/install-dialog.tsx";
import type { SettingsSection } from "../common/app-context.ts";
import { NotificationSettings } from "../unread/notification-settings.tsx";
import { AppearanceSettings } from "./appearance-settings.tsx";
import { DeviceSettings } from "./device-settings.tsx";
import { LanguageSettings } from "./language-settings.tsx";
import { PrivacySettings } from "./privacy-settings.tsx";
import { ProfileSettings } from "./profile-settings.tsx";
import { usePhone } from "../../ui/media.ts";
import "./settings-dialog.css";

interface Section {
  readonly id: SettingsSection;
  readonly title: string;
  readonly content: ReactNode;
}

const sections: readonly Section[] = [
  { id: "profile", title: t("Profile"), content: <ProfileSettings /> },
  { id: "devices", title: t("Devices and recovery"), content: <DeviceSettings /> },
  { id: "notifications", title: t("Notifications"), content: <NotificationSettings /> },
  { id: "privacy", title: t("Privacy"), content: <PrivacySettings /> },
  {
    id: "appearance",
    title: t("Appearance"),
    content: (
      <>
        <AppearanceSettings />
        <LanguageSettings />
      </>
    ),
  },
];

export interface SettingsDialogProps {
  /** The tab to open first. */
  readonly section?: SettingsSection | undefined;
  readonly onClose: () => void;
  readonly onShortcuts: () => void;
}

export function SettingsDialog({ section = "profile", onClose, onShortcuts }: SettingsDialogProps) {
  const isPhone = usePhone();
  return (
    <Dialog title={t("Settings")} size="wide" onClose={onClose}>
      <Tabs className="dialog-content settings" defaultSelectedKey={section}>
        <TabList className="settings-tabs" aria-label={t("Sections")}>
          {sections.map(({ id, title }) => (
            <Tab key={id} id={id} className="segment" aria-label={title}>
              {isPhone && id === "devices" ? t("Devices") : title}
            </Tab>
          ))}
        </TabList>
        {sections.map(({ id, content }) => (
          <TabPanel key={id} id={id} className="settings-panel">
            {content}
          </TabPanel>
        ))}
        <div className="dialog-actions">
          <p className="field-hint settings-version">Skein {import.meta.env["SKEIN_VERSION"]}</p>
          <InstallButton />
          <Button look="quiet" onPress={onShortcuts}>
            {t("Keyboard shortcuts")}
          </Button>
        </div>
      </Tabs>
    </Dialog>
  );
}
