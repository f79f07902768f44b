/** The lock screen of a device with a passphrase. The user's data is still encrypted here. */
import { useEffect, useState } from "react";
import { t } from "../../language/t.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/field.tsx";
import { Mark } from "../../ui/mark.tsx";
import type { LockedDoor } from "../../engine/api/devices.ts";
import { Form } from "../../ui/form.tsx";
import { PasskeyUnlock } from "./passkey-unlock.tsx";
import "./lock-screen.css";

export function LockScreen({
  door,
  onOpen,
}: {
  readonly door: LockedDoor;
  readonly onOpen: () => void;
}) {
  const [passphrase, setPassphrase] = useState("");
  const [state, setState] = useState<"closed" | "trying" | "wrong" | "failed" | "forgotten">(
    "closed",
  );
  useEffect(() => {
    void door.opened.then(onOpen);
  }, [door, onOpen]);
  return (
    <main className="lock">
      <Mark size={44} />
      <h1>{t("Skein is locked")}</h1>
      {state === "forgotten" ? (
        <Forgotten door={door} onBack={() => setState("closed")} />
      ) : (
        <Form
          onSubmit={() => {
            if (passphrase === "" || state === "trying") return;
            setState("trying");
            door.open(passphrase).then(
              (isOpen) => setState(isOpen ? "trying" : "wrong"),
              () => setState("failed"),
            );
          }}
        >
          {door.passkey && <PasskeyUnlock door={door} credential={door.passkey} />}
          <TextField
            label={t("Device passphrase")}
            value={passphrase}
            onChange={(typed) => {
              setPassphrase(typed);
              if (state !== "trying") setState("closed");
            }}
            isSecret
            autoComplete="current-password"
            startsFocused={door.passkey === undefined}
            problem={
              state === "wrong"
                ? t("Incorrect passphrase.")
                : state === "failed"
                  ? t("This device’s storage could not be read. Reload the page and try again.")
                  : undefined
            }
          />
          <Button
            submits
            {...(!door.passkey && { look: "primary" })}
            wide
            isBusy={state === "trying"}
          >
            {state === "trying" ? t("Unlocking …") : t("Open")}
          </Button>
          <Button look="quiet" wide onPress={() => setState("forgotten")}>
            {t("Forgot passphrase?")}
          </Button>
        </Form>
      )}
    </main>
  );
}

function Forgotten({ door, onBack }: { readonly door: LockedDoor; readonly onBack: () => void }) {
  const [isSure, setSure] = useState(false);
  const [busy, setBusy] = useState(false);
  return (
    <div className="lock-forgotten">
      <p>
        {door.passkey === undefined
          ? t(
              "No one can unlock this device without its passphrase, including the relay’s operator and Skein’s developers.",
            )
          : t("Only the passphrase or your passkey unlocks this device.")}
      </p>
      <p>
        {t(
          "You can erase this device and restore your identity from a passkey, another device, your recovery words or a backup. Your spaces then sync from the relay. Unsent changes will be lost.",
        )}
      </p>
      {isSure && (
        <p role="alert">
          {t(
            "Do you have a passkey, another device, your recovery words or a backup? Without one, you will start with a new identity and need new invites.",
          )}
        </p>
      )}
      <Button
        look="danger"
        wide
        isBusy={busy}
        onPress={() => {
          if (!isSure) return setSure(true);
          setBusy(true);
          void door.erase();
        }}
      >
        {isSure ? t("Erase it now") : t("Erase this device")}
      </Button>
      <Button wide onPress={onBack}>
        {t("Try again")}
      </Button>
    </div>
  );
}
