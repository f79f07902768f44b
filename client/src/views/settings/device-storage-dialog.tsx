/** A dialog with the budget for files on this device, and each space's usage. */
import { type ReactNode, useEffect, useReducer, useState } from "react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { formatBytes } from "../../language/formatting.ts";
import { t } from "../../language/t.ts";
import {
  changeStorageSettings,
  noBudget,
  onStorageSettings,
  readStorageSettings,
  setKeptOffline,
  type StorageSettings,
} from "../../runtime/files/storage-settings-api.ts";
import { type FileUsage, fileUsage } from "../../runtime/files/storage-usage-api.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Choice, Switch } from "../../ui/field.tsx";
import { useNow, useObservable } from "../../ui/observable.ts";
import { useApp, useAppNavigation } from "../common/app-context.ts";
import "./device-storage-dialog.css";

const budgetChoices = [250e6, 1e9, 5e9, 20e9, noBudget];
/** Downloads and evictions change the usage while the dialog is open. */
const refreshMs = 3_000;

export function DeviceStorageDialog({ onClose }: { readonly onClose: () => void }): ReactNode {
  const app = useApp();
  const spaces = useObservable(app.spaces).flatMap(({ tag }) => app.space(tag) ?? []);
  const [settings, setSettings] = useState<StorageSettings>();
  const [readCount, readAgain] = useReducer((count: number) => count + 1, 0);
  useEffect(() => onStorageSettings(app, readAgain), [app]);
  useEffect(() => {
    const reading = readStorageSettings(app.device.kv).then(setSettings);
    attempt(reading, t("The file list could not be loaded."));
  }, [app, readCount]);
  if (settings === undefined) return null;

  /** Shows a change at once, and the stored settings again if it cannot be saved. */
  const save = (shown: Partial<StorageSettings>, saving: Promise<void>): void => {
    setSettings({ ...settings, ...shown });
    saving.catch(readAgain);
    attempt(saving, t("That could not be saved."));
  };
  const change = (changed: Partial<StorageSettings>): void =>
    save(
      changed,
      changeStorageSettings(app, () => changed),
    );
  const keepOffline = (tag: SpaceTag, isKept: boolean): void => {
    const others = settings.keptOffline.filter((each) => each !== tag);
    save({ keptOffline: isKept ? [...others, tag] : others }, setKeptOffline(app, tag, isKept));
  };
  return (
    <Dialog title={t("Storage on this device")} size="wide" onClose={onClose}>
      <div className="dialog-content">
        <div className="field">
          <Choice
            label={t("Limit for downloaded files")}
            value={String(settings.budgetBytes)}
            options={budgetChoices.map((bytes) => ({
              value: String(bytes),
              label: bytes === noBudget ? t("No limit") : formatBytes(bytes),
            }))}
            onChange={(bytes) => change({ budgetBytes: Number(bytes) })}
          />
          <p className="field-hint">
            {t(
              "Above the limit, Skein removes the least recently used files that the relay has. They download again when you open them.",
            )}{" "}
            {t("Files used in the last hour stay.")}
          </p>
        </div>
        <div className="field">
          <Switch isOn={settings.limitsAll} onChange={(limitsAll) => change({ limitsAll })}>
            {t("Apply the limit to all files")}
          </Switch>
          <p className="field-hint">
            {t(
              "Otherwise this device keeps your own files, all files in notes and conversations, and all files in the spaces that you own. They can restore a relay that loses its data.",
            )}
          </p>
        </div>
        <ul className="space-usage">
          {spaces.map((space) => (
            <SpaceUsage
              key={space.tag}
              space={space}
              isKept={settings.keptOffline.includes(space.tag)}
              onKeep={(isKept) => keepOffline(space.tag, isKept)}
            />
          ))}
        </ul>
      </div>
    </Dialog>
  );
}

interface SpaceUsageProps {
  readonly space: Space;
  readonly isKept: boolean;
  readonly onKeep: (isKept: boolean) => void;
}

function SpaceUsage({ space, isKept, onKeep }: SpaceUsageProps): ReactNode {
  const { show } = useAppNavigation();
  const name = useObservable(space.name);
  const usage = useFileUsage(space);
  return (
    <li>
      <fieldset>
        <legend>
          <bdi>{name}</bdi>
        </legend>
        <p className="text-aside">
          {usage === undefined ? "…" : formatBytes(usage.usedBytes)}
          {isKept &&
            usage !== undefined &&
            usage.missing > 0 &&
            ` · ${t("Files still to download: {count, number}", { count: usage.missing })}`}
        </p>
        <Switch isOn={isKept} onChange={onKeep}>
          {t("Keep offline")}
        </Switch>
        <Button
          size="small"
          isDisabled={isKept}
          onPress={() => show({ kind: "storage", space: space.tag })}
        >
          {t("Free up space")}
        </Button>
      </fieldset>
    </li>
  );
}

/** Includes the space's conversations. */
function useFileUsage(space: Space): FileUsage | undefined {
  const { kv } = useApp().device;
  const inner = useObservable(space.innerSpaces);
  const nowMs = useNow(refreshMs);
  const [usage, setUsage] = useState<FileUsage>();
  useEffect(() => {
    const reading = fileUsage(kv, [space.tag, ...inner.map((row) => row.space)]);
    // The last figure stays until the next attempt.
    reading.then(setUsage, () => {});
  }, [kv, space, inner, nowMs]);
  return usage;
}
