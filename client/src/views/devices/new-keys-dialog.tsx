/**
 * The "Reset identity" dialog, for a user whose keys were stolen. It lists how to lock the thief
 * out of each space, then erases this device (see docs/design/devices.md).
 */
import { useState } from "react";
import { t } from "../../language/t.ts";
import type { Space } from "../../engine/space.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { copyText } from "../../ui/clipboard.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import {
  resetStepsText,
  directConversationsText,
  type ResetStep,
  resetStepText,
} from "./key-reset-text.ts";
import { FormError } from "../../ui/form.tsx";
import "./new-keys-dialog.css";

export function NewKeysDialog({ onClose }: { readonly onClose: () => void }) {
  const { app } = useAppNavigation();
  const spaces = useObservable(app.spaces).flatMap(({ tag }) => app.space(tag) ?? []);
  const away = useObservable(app.away);
  const [state, setState] = useState<"reading" | "asking" | "busy" | "failed">("reading");
  const copy = async () => {
    const isCopied = await copyText(
      resetStepsText(spaces.flatMap((space) => resetStepOf(space) ?? [])),
    );
    showNotice(isCopied ? t("Steps copied.") : t("The steps could not be copied."));
  };
  const erase = () => {
    if (state === "reading") return setState("asking");
    setState("busy");
    app.lock.erase().catch(() => setState("failed"));
  };
  return (
    <Dialog title={t("Reset identity")} size="wide" onClose={onClose}>
      <div className="dialog-content">
        <p>
          {t(
            "Anyone with your unlocked device, your recovery words, or a backup and its passphrase can read and write as you. You cannot take those keys back, but you can switch to a new identity with new keys. They keep whatever they have already seen.",
          )}
        </p>
        <h3 className="new-keys-step">{t("1. In each space, as soon as you can")}</h3>
        <ul className="new-keys-spaces stack">
          {spaces.map((space) => (
            <ResetStepItem key={space.tag} space={space} />
          ))}
          {away.map(({ tag, name }) => (
            <li key={tag}>
              <p>
                <bdi className="new-keys-space">{name}</bdi>{" "}
                {t("Not on this device. Open it from the list of spaces, then check here again.")}
              </p>
            </li>
          ))}
        </ul>
        <p>{directConversationsText}</p>
        <h3 className="new-keys-step">{t("2. Create a new identity")}</h3>
        <p>
          {t(
            "Sign out your other devices and erase this one. Then enter your name, join with the new invite links, write down your new recovery words and link your devices again. Your old recovery words and backups restore only the old identity.",
          )}
        </p>
        {state !== "reading" && (
          <FormError>
            {state === "failed"
              ? t("This device could not be erased. Please try again.")
              : t(
                  "This erases everything on this device, including these steps and unsent changes. Have you exported what you need?",
                )}
          </FormError>
        )}
        <div className="dialog-actions">
          <Button look="quiet" onPress={() => void copy()}>
            {t("Copy the steps")}
          </Button>
          <Button onPress={onClose}>{t("Not now")}</Button>
          <Button look="danger" isBusy={state === "busy"} onPress={erase}>
            {state === "reading" ? t("Erase this device …") : t("Erase and start over")}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}

/** Returns undefined if the user has already been removed from the space. */
function resetStepOf({ name, members, people: { removers } }: Space): ResetStep | undefined {
  const names = removers.get();
  const count = members.get().length;
  return (
    names && { space: name.get(), removers: names, isAlone: count < 2, isLoading: count === 0 }
  );
}

function ResetStepItem({ space }: { readonly space: Space }) {
  const { go, show } = useAppNavigation();
  const name = useObservable(space.name);
  useObservable(space.people.removers);
  useObservable(space.members);
  const hasPrivate = useObservable(space.allAudiences).length > 1;
  const step = resetStepOf(space);
  const exportIt = () => {
    go({ kind: "space", space: space.tag, list: undefined });
    show({ kind: "export" });
  };
  return (
    <li>
      <p>
        <bdi className="new-keys-space">{name}</bdi>{" "}
        {step === undefined
          ? t("You were removed from this space. Ask for a new link.")
          : resetStepText(step)}
        {hasPrivate &&
          ` ${t("Your new identity cannot open your private notes. Include them in an export now, and import it afterwards.")}`}
      </p>
      {(hasPrivate || step?.removers.length === 0) && (
        <Button size="small" label={t("Export {name}", { name })} onPress={exportIt}>
          {t("Export")}
        </Button>
      )}
    </li>
  );
}
