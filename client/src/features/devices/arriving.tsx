/** The first page on a newly linked device. It opens the first of the user's spaces to sync. */
import { useEffect, useState } from "react";
import { isolate, t } from "../../language/t.ts";
import type { Observable } from "../../platform/observable.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { useMaybeObservable, useObservable } from "../../ui/observable.ts";
import type { Arrival } from "../../engine/api/devices.ts";

export interface ArrivingProps {
  /** Called if the user chooses to start fresh instead of waiting. */
  readonly onSkip: () => void;
}

export function Arriving({ onSkip }: ArrivingProps) {
  const { app, go } = useAppNavigation();
  const [first] = useObservable(app.spaces);
  const [source, setSource] = useState<Observable<Arrival>>();
  useEffect(() => {
    app.devices.arrival().then(
      (arrival) => setSource(arrival),
      () => {},
    );
  }, [app]);
  const arrival = useMaybeObservable(source) ?? { kind: "looking", isConnected: true };
  const tag = first?.tag;
  useEffect(() => {
    if (tag !== undefined) go({ kind: "space", space: tag, list: undefined }, { replace: true });
  }, [tag, go]);
  return (
    <>
      <h1 className="first-title">
        {arrival.kind === "nothing" ? t("No spaces found") : t("Syncing your spaces")}
      </h1>
      <output className="first-lead">{statusText(arrival)}</output>
      {arrival.kind !== "coming" && (
        <Button wide look={arrival.kind === "nothing" ? "primary" : "plain"} onPress={onSkip}>
          {t("Start fresh")}
        </Button>
      )}
    </>
  );
}

function statusText(arrival: Arrival): string {
  switch (arrival.kind) {
    case "coming":
      return t("{spaces}: opening …", { spaces: arrival.names.map(isolate).join(", ") });
    case "nothing":
      return t(
        "This relay has none of your spaces. If you used Skein at another address, open it there. If that address is gone, ask for a new invite: you rejoin as the same member. If you have only just linked this device, keep the other one open for a moment.",
      );
    case "looking":
      return arrival.isConnected
        ? t("Looking for your spaces …")
        : t(
            "Your spaces will sync when the relay responds. You can close this page and come back.",
          );
  }
}
