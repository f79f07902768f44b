/** The first page on a newly linked device. It opens the first of the user's spaces to sync. */
import { type ReactNode, useEffect, useEffectEvent, useState } from "react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { isolate, t } from "../../language/t.ts";
import type { Observable } from "../../platform/observable.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { useMaybeObservable, useObservable } from "../../ui/observable.ts";
import { TextField } from "../../ui/field.tsx";
import { Form, FormError } from "../../ui/form.tsx";
import { useAction } from "../../ui/use-action.ts";
import { appAddressOf } from "./linking-text.ts";
import { isInvitePending } from "./pending-invite.ts";
import type { Arrival } from "../../engine/api/devices.ts";

export interface ArrivingProps {
  /** The invite that the user opened before returning. It is offered again if it still matters. */
  readonly invite: string | undefined;
  readonly onDone: () => void;
  /** Called if the user chooses to start fresh, or to use the invite, instead of waiting. */
  readonly onSkip: () => void;
}

export function Arriving({ invite, onDone, onSkip }: ArrivingProps) {
  const { app, go, show } = useAppNavigation();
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
  const enter = useEffectEvent((space: SpaceTag, isInvited: boolean) => {
    onDone();
    go({ kind: "space", space, list: undefined }, { replace: true });
    if (isInvited) show({ kind: "join", link: invite });
  });
  useEffect(() => {
    if (tag === undefined) return;
    if (invite === undefined) return enter(tag, false);
    let isCurrent = true;
    void isInvitePending(app, invite).then((isPending) => isCurrent && enter(tag, isPending));
    return () => void (isCurrent = false);
  }, [app, tag, invite]);
  return (
    <>
      <h1 className="first-title">
        {arrival.kind === "nothing" ? t("No spaces found") : t("Syncing your spaces")}
      </h1>
      <output className="first-lead">{statusText(arrival)}</output>
      {arrival.kind === "nothing" && arrival.isUnknown && <TryAgain invite={invite} />}
      {arrival.kind !== "coming" && (
        <Button wide onPress={onSkip}>
          {invite === undefined ? t("Start fresh") : t("View invite")}
        </Button>
      )}
    </>
  );
}

/** The device has no space and knows of none, so erasing it loses nothing. */
function TryAgain({ invite }: Pick<ArrivingProps, "invite">): ReactNode {
  const { app } = useAppNavigation();
  const { busy, failed, run } = useAction(() => {
    // Erasing reloads the page, which then removes the secret from the address again.
    if (invite?.startsWith(`${location.origin}/#`)) history.replaceState(null, "", invite);
    return app.lock.erase();
  });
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
        "None of your spaces are at this address. If you used Skein at another address, open it there. If that address is gone, ask for a new invite: you rejoin as the same member. If you have only just linked this device, keep the other one open for a moment.",
      );
    case "looking":
      return arrival.isConnected
        ? t("Looking for your spaces …")
        : t(
            "Your spaces will sync when the server responds. You can close this page and come back.",
          );
  }
}
