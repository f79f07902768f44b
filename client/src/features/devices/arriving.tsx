/** The first page on a newly linked device. It opens the first of the user's spaces to sync. */
import { type ReactNode, useEffect, useState } from "react";
import { isolate, t } from "../../language/t.ts";
import type { Observable } from "../../platform/observable.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { useMaybeObservable, useObservable } from "../../ui/observable.ts";
import { TextField } from "../../ui/field.tsx";
import { Form, FormError } from "../../ui/form.tsx";
import { useAction } from "../../ui/use-action.ts";
import { appAddressOf } from "./linking-text.ts";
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
      {arrival.kind === "nothing" && arrival.isUnknown && <TryAgain />}
      {arrival.kind !== "coming" && (
        <Button wide onPress={onSkip}>
          {t("Start fresh")}
        </Button>
      )}
    </>
  );
}

/** The device has no space and knows of none, so erasing it loses nothing. */
function TryAgain(): ReactNode {
  const { app } = useAppNavigation();
  const { busy, failed, run } = useAction(() => app.lock.erase());
  const [address, setAddress] = useState("");
  const [problem, setProblem] = useState<string>();
  const open = (): void => {
    const url = appAddressOf(address);
    if (url === undefined) setProblem(t("Enter an address such as skein.example.org."));
    else location.assign(url);
  };
  return (
    <>
      <Button wide look="primary" isBusy={busy} onPress={run}>
        {t("Enter words or a link again")}
      </Button>
      {failed && <FormError>{t("This device could not be erased. Please try again.")}</FormError>}
      <Form className="first-form" onSubmit={open}>
        <TextField
          label={t("Address where you used Skein")}
          value={address}
          onChange={setAddress}
          problem={problem}
          after={<Button submits>{t("Open")}</Button>}
        />
      </Form>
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
