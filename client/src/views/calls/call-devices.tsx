/** Lets the user choose a call's microphone, camera and speaker. */
import { type ReactNode, useEffect, useState } from "react";
import { t } from "../../language/t.ts";
import type { DeviceKind, MediaDevice } from "../../platform/call-port.ts";
import type { CallControls, Calls } from "../../runtime/calls/api.ts";
import { Disclosure } from "../../ui/disclosure.tsx";
import { Choice } from "../../ui/field.tsx";
import { useShown } from "../../ui/observable.ts";
import { control } from "./use-calls.ts";

const labels: Readonly<Record<DeviceKind, string>> = {
  audioinput: t("Microphone"),
  videoinput: t("Camera"),
  audiooutput: t("Speaker", { context: "loudspeaker" }),
};

interface CallDevicesProps {
  readonly calls: Calls;
  readonly controls: CallControls;
}

export function CallDevices({ calls, controls }: CallDevicesProps): ReactNode {
  const chosen = useShown(calls.capture, (capture) => capture?.devices);
  const [devices, setDevices] = useState<readonly MediaDevice[]>([]);
  // Browsers list the devices of a kind only once one of them was allowed.
  useEffect(() => {
    const list = (): void => void controls.listDevices().then(setDevices, () => {});
    list();
    navigator.mediaDevices.addEventListener("devicechange", list);
    return () => navigator.mediaDevices.removeEventListener("devicechange", list);
  }, [controls, chosen]);
  if (devices.length === 0) return null;
  return (
    <Disclosure label={t("Microphone, camera and speaker")}>
      {Array.from(
        Map.groupBy(devices, ({ kind }) => kind),
        ([kind, list]) => (
          <Choice
            key={kind}
            label={labels[kind]}
            value={chosen?.[kind] ?? list[0]?.id ?? ""}
            options={list.map(({ id, label }) => ({ value: id, label: label || labels[kind] }))}
            onChange={(id) => control(calls, () => controls.chooseDevice(kind, id))}
          />
        ),
      )}
    </Disclosure>
  );
}
