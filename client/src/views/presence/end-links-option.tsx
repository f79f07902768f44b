/** The removal dialog's choice to end links, and what follows from it for who can get in. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { Switch } from "../../ui/field.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";

interface EndLinksOptionProps {
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
}

export function EndLinksOption({ isOn, onChange }: EndLinksOptionProps): ReactNode {
  const space = useSpace();
  // Even an empty list of invites may lack those that have not synced.
  const hasInvites = useObservable(space.conversation) === undefined;
  const hasPublished = useObservable(space.catalog.notes).some(
    ({ published }) => published !== undefined,
  );
  const hasGuestLinks =
    useObservable(space.guestLinks)?.some(({ state }) => state === "open") === true;
  const { kind } = useObservable(space.sync).network;
  if (!hasInvites && !hasPublished && !hasGuestLinks) return null;
  const sentences = isOn
    ? [
        hasInvites &&
          t(
            "Everyone’s invite links stop working, except those that need approval. People who have already joined stay.",
          ),
        hasPublished && t("Notes stop being published. Publish them again to get new addresses."),
        hasGuestLinks &&
          t(
            "A guest link admits no new guests once its creator is online with an up-to-date Skein.",
          ),
        kind !== "connected" &&
          t("The links keep working until this device has synced with the relay."),
      ]
    : [
        hasInvites &&
          t(
            "Any invite link that still works would let them read again. Revoke those that they may know under Invite, Options.",
          ),
        hasGuestLinks && t("They can still open guest links that they know."),
      ];
  return (
    <div className="field">
      <Switch isOn={isOn} onChange={onChange}>
        {t("End all open links")}
      </Switch>
      <p className="field-hint">{sentences.filter(Boolean).join(" ")}</p>
    </div>
  );
}
