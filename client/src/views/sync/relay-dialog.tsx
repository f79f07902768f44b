/** Changes a space's relay, and explains how to continue at an address that this page cannot reach. */
import { type ComponentType, useEffect, useState } from "react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { SpaceRelay } from "../../engine/api/relay.ts";
import { outdatedText } from "../../runtime/api/problem-text.ts";
import { rich } from "../../ui/rich.tsx";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Switch, TextField } from "../../ui/field.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useMaybeObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";
import { Form } from "../../ui/form.tsx";
import { useFormDraft } from "../../ui/form-draft.ts";
import "./relay-dialog.css";

export interface RelayDialogProps {
  readonly space: SpaceTag;
  /** The address that an owner has announced. */
  readonly movedTo: string | undefined;
  /** The backup dialog, which temporarily replaces this one. */
  readonly Backup: ComponentType<{ readonly onClose: () => void }>;
  readonly onClose: () => void;
}

export function RelayDialog({ space, movedTo, Backup, onClose }: RelayDialogProps) {
  const [target, setTarget] = useState(movedTo);
  const [isBackingUp, setBackingUp] = useState(false);
  if (isBackingUp) return <Backup onClose={() => setBackingUp(false)} />;
  if (target === undefined) {
    return <AddressDialog space={space} onUnreachable={setTarget} onClose={onClose} />;
  }
  return (
    <Dialog title={t("Continue at the new address")} onClose={onClose}>
      <div className="dialog-content relay-move">
        <p>
          {rich(
            "This page cannot connect to <b>{address}</b>. Your browser stores data separately for each address, so take yours along in a backup.",
            { address: target, b: <b dir="ltr" /> },
          )}
        </p>
        <ol>
          <li>{t("Make a backup. It holds your identity, spaces, files and unsent changes.")}</li>
          <li>
            {rich(
              "Open {address}. Do not enter a name. Choose “I have used Skein before” and restore the backup.",
              {
                address: (
                  <a href={target} target="_blank" rel="noreferrer" dir="ltr">
                    {target}
                  </a>
                ),
              },
            )}
          </li>
          <li>
            {t(
              "From then on, use this space only there. Use spaces that have not moved only here.",
            )}
          </li>
        </ol>
        <p className="panel-quiet">
          {t(
            "The site where you restore a backup can read all your spaces, not only this one. Continue only if you trust whoever runs it.",
          )}
        </p>
        <div className="dialog-actions">
          <Button look="quiet" onPress={onClose}>
            {t("Done")}
          </Button>
          <Button look="primary" startsFocused onPress={() => setBackingUp(true)}>
            {t("Make a backup")}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}

interface AddressDialogProps extends Pick<RelayDialogProps, "space" | "onClose"> {
  readonly onUnreachable: (address: string) => void;
}

function AddressDialog({ space: tag, onUnreachable, onClose }: AddressDialogProps) {
  const space = useApp().space(tag);
  const isOwner = useMaybeObservable(space?.myRole) === "owner";
  const [relay, setRelay] = useState<SpaceRelay>();
  const draft = useFormDraft(`relay/${tag}`, { address: "", forEveryone: true });
  const { address, forEveryone } = draft.values;
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string>();
  useEffect(() => {
    space
      ?.relay()
      .then(setRelay, () => setProblem(t("This could not be loaded. Reload the page.")));
  }, [space]);
  const previous = relay?.previousAddress();
  const announces = isOwner && forEveryone;
  const change = async (current: SpaceRelay): Promise<void> => {
    const result = await (announces ? current.announce(address) : current.adopt(address));
    switch (result.kind) {
      case "invalid address":
        return setProblem(t("Enter an address such as https://skein.example.org."));
      case "not an owner":
        return setProblem(t("Only an owner can move the space for everyone."));
      case "outdated":
        return setProblem(
          t("{sentence}.", { sentence: outdatedText(result.side, result.address) }),
        );
      case "unreachable":
        return onUnreachable(result.address);
      case "moved":
        draft.discard();
        showNotice(t("The relay is set to {address}.", { address: result.address }));
        return onClose();
    }
  };
  return (
    <Dialog title={t("Change relay")} onClose={onClose}>
      <Form
        className="dialog-content relay-move"
        onSubmit={() => {
          if (relay === undefined || isBusy) return;
          setBusy(true);
          change(relay)
            .catch(() => setProblem(t("The address could not be saved.")))
            .finally(() => setBusy(false));
        }}
      >
        <p className="panel-quiet">
          {previous === undefined
            ? t("This space syncs through {address}.", { address: relay?.address() ?? "" })
            : t("This space syncs through {address} (previously {previous}).", {
                address: relay?.address() ?? "",
                previous,
              })}{" "}
          {t("Its conversations and invites move with it.")}
        </p>
        <TextField
          label={t("New address")}
          value={address}
          onChange={(text) => {
            draft.change({ address: text });
            setProblem(undefined);
          }}
          hint={
            announces
              ? t(
                  "Members are told through the current relay. If it is gone, send them the address yourself.",
                )
              : t(
                  "Applies to this device. Use only an address from an owner or the relay’s operator.",
                )
          }
          problem={problem}
          startsFocused
        />
        {isOwner && (
          <Switch isOn={forEveryone} onChange={(isOn) => draft.change({ forEveryone: isOn })}>
            {t("Move the space for all members")}
          </Switch>
        )}
        <div className="dialog-actions">
          <Button look="quiet" onPress={onClose}>
            {t("Cancel")}
          </Button>
          <Button
            submits
            look="primary"
            isBusy={isBusy}
            isDisabled={relay === undefined || address.trim() === ""}
          >
            {t("Use this address")}
          </Button>
        </div>
      </Form>
    </Dialog>
  );
}
