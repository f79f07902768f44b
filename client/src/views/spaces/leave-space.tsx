/**
 * A dialog to delete a space from this device, leave it on all devices, or delete it for everyone.
 * It explains the effects of each.
 */
import { useState } from "react";
import { t } from "../../language/t.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { SharingRefused } from "../../runtime/audiences/sharing-api.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { unsendable } from "./unsendable.ts";
import { FormError } from "../../ui/form.tsx";
import "./leave-space.css";

export function LeaveSpaceDialog({ onClose }: { readonly onClose: () => void }) {
  const { app, go, show } = useAppNavigation();
  const space = useSpace();
  // Remember the name, because the space is removed before the dialog closes.
  const [name] = useState(() => space.name.get());
  const members = useObservable(space.members);
  const isLoading = !useObservable(space.isLoaded);
  const role = useObservable(space.myRole);
  const inner = useObservable(space.innerSpaces);
  const hasPrivate = inner.some(({ kind }) => kind === "private notes");
  const keptNotes = t("You keep your private notes, as a space of their own.");
  const blocked = inner.filter(({ isBlocked }) => isBlocked).length;
  const ending = useObservable(space.ending);
  const { mayOnlyRead, waiting, hasStrandedChanges = false } = useObservable(space.sync);
  const isRemoved = useObservable(space.isRemoved);
  const isReader = role === "reader" || mayOnlyRead;
  const lost = isReader ? unsendable(app, space) : 0;
  const isStranded = hasStrandedChanges || (isRemoved && waiting > 0);
  const losesUnsent = lost > 0 || isStranded;
  const [busy, setBusy] = useState<"here" | "everywhere">();
  const [problem, setProblem] = useState<string>();
  const fail = (error: unknown): void =>
    setProblem(
      error instanceof SharingRefused
        ? error.message
        : t("That could not be saved on this device. Please try again."),
    );
  const others = members.filter(({ isMe }) => !isMe);
  // The list is empty while it loads, and after joining until the first sync.
  const isAlone = members.length > 0 && others.length === 0;
  const { primary, managesOwners } = useObservable(space.ownership);
  const mustHandOver = primary !== undefined && managesOwners && others.length > 0;
  const isLastOwner = role === "owner" && others.every((each) => each.role !== "owner");

  const leave = (where: "here" | "everywhere") => {
    setBusy(where);
    // Discard a reader's unsent changes, including cancelled ones. Otherwise the deletion would
    // wait for them forever.
    if (where === "here" && isReader) space.outbox.giveUp();
    const leaving = where === "here" ? app.putAway(space.tag) : app.leave(space.tag);
    leaving.then(
      () => {
        onClose();
        showNotice(
          where === "here"
            ? lost > 0 || isRemoved
              ? t("{space} will be deleted from this device.", { space: name })
              : t("{space} will be deleted from this device once everything has synced.", {
                  space: name,
                })
            : t("You left {space}.", { space: name }),
        );
        const [next] = app.spaces.get();
        if (next !== undefined) go({ kind: "space", space: next.tag, list: undefined });
      },
      (error: unknown) => {
        setBusy(undefined);
        fail(error);
      },
    );
  };

  const end = () => {
    space.setEnding(true).then(onClose, fail);
  };

  return (
    <Dialog title={t("Leave or delete {space}", { space: name })} size="wide" onClose={onClose}>
      <div className="dialog-content">
        <section className="parting" aria-label={t("On this device")}>
          <div>
            <h3>{t("Delete from this device")}</h3>
            <p className="parting-words">
              {t("You stay a member, and your other devices keep the space.")}{" "}
              {isStranded
                ? t("Some unsent changes can no longer be sent, and will be lost.")
                : losesUnsent
                  ? t(
                      "You now have read-only access, so {lost, plural, one {# change} other {# changes}} cannot be sent and will be lost.",
                      { lost },
                    )
                  : t("Unsent changes are sent before it is deleted.")}{" "}
              {t(
                "You can reopen it from the list of spaces while a relay or another device has it. “Storage on the relay” in the sync panel says how long the relay keeps it.",
              )}
              {hasPrivate &&
                ` ${isRemoved ? keptNotes : t("Other members cannot keep your private notes for you. Unless another of your devices has them, include them in an export first.")}`}
            </p>
          </div>
          <Button
            {...(losesUnsent && { look: "danger" })}
            isBusy={busy === "here"}
            isDisabled={busy !== undefined}
            onPress={() => leave("here")}
          >
            {t("Delete here")}
          </Button>
        </section>
        <section className="parting" aria-label={t("Everywhere")}>
          <div>
            <h3>{t("Leave the space")}</h3>
            <p className="parting-words">
              {isLoading
                ? t("Loading the members…")
                : isAlone
                  ? t(
                      "You are the only member, so no one will be able to open this space again. It will be deleted from all your devices. The relay keeps only unreadable encrypted data.",
                    )
                  : t(
                      "The space and its private conversations will be deleted from all your devices. Others will see that you left and keep what you wrote. Changes the relay rejects will be lost. Another device with unsent changes asks you first. You will need an invite to rejoin.",
                    )}
              {hasPrivate && ` ${keptNotes}`}
              {blocked > 0 &&
                ` ${t("You will also lose {blocked, plural, one {# conversation} other {# conversations}} hidden by blocking.", { blocked })}`}
              {others.length > 0 &&
                isLastOwner &&
                !mustHandOver &&
                ` ${t("You are the only owner, so the longest-standing member will become an owner.")}`}
              {mustHandOver &&
                ` ${t("You are the primary owner. Before you leave, open Members and make another owner the primary owner.")}`}
            </p>
          </div>
          <Button
            look="danger"
            isBusy={busy === "everywhere"}
            isDisabled={busy !== undefined || isLoading || mustHandOver}
            onPress={() => leave("everywhere")}
          >
            {t("Leave")}
          </Button>
        </section>
        {role === "owner" && others.length > 0 && ending === undefined && (
          <section className="parting" aria-label={t("For everybody")}>
            <div>
              <h3>{t("Delete for everybody")}</h3>
              <p className="parting-words">
                {t(
                  "Members are notified now, and their devices delete the space in seven days. Until then, any owner can cancel and members can export it. The relay deletes its encrypted copy a few weeks later. This cannot delete copies people made, or data on devices that stay offline for more than five weeks.",
                )}{" "}
                {t("Everyone keeps their private notes.")}
              </p>
            </div>
            <Button look="danger" isDisabled={busy !== undefined} onPress={end}>
              {t("Delete for all")}
            </Button>
          </section>
        )}
        {problem !== undefined && <FormError>{problem}</FormError>}
        <div className="dialog-actions">
          <Button look="quiet" onPress={() => show({ kind: "export" })}>
            {t("Export it first")}
          </Button>
          <Button onPress={onClose} startsFocused>
            {t("Cancel")}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
