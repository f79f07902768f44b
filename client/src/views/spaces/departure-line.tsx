/** The warnings about a space that is being deleted, or that the user has left on another device. */
import { type ReactNode, useState } from "react";
import { t } from "../../language/t.ts";
import type { Space } from "../../engine/space.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { useNow, useObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { formatDay, sameDay } from "../../ui/time-text.ts";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { BarLine } from "../common/bar-line.tsx";

export function DepartureLine({ left }: { readonly left: Space | undefined }): ReactNode {
  return left ? <LeftElsewhereLine key={left.tag} space={left} /> : <SpaceDeletionLine />;
}

/** Warns that an owner is deleting the space. It cannot be dismissed, so nobody is surprised. */
function SpaceDeletionLine() {
  const { show } = useAppNavigation();
  const space = useSpace();
  const ending = useObservable(space.ending);
  const role = useObservable(space.myRole);
  const nowMs = useNow(60_000);
  if (ending === undefined) return null;
  return (
    <BarLine weight="serious">
      <Shape of="alert" />
      <span className="trouble-words">
        <b>
          {ending.by
            ? t("{name} is deleting this space for everyone.", { name: ending.by })
            : t("An owner is deleting this space for everyone.")}
        </b>{" "}
        {removalText(ending.atMs, nowMs)}{" "}
        {t("You keep your private notes. Export anything else that you want to keep.")}
      </span>
      <Button size="small" onPress={() => show({ kind: "export" })}>
        {t("Export")}
      </Button>
      {role === "owner" && (
        <Button
          size="small"
          onPress={() => attempt(space.setEnding(false), t("That could not be saved."))}
        >
          {t("Keep the space")}
        </Button>
      )}
    </BarLine>
  );
}

const removalText = (atMs: number, nowMs: number): string =>
  atMs <= nowMs || sameDay(atMs, nowMs)
    ? t("It will be removed from your devices today.")
    : t("It will be removed from your devices on {day}.", { day: formatDay(atMs, nowMs) });

/** Offers to export or delete a space that another device left while this one had unsent changes. */
function LeftElsewhereLine({ space }: { readonly space: Space }): ReactNode {
  const { app, go, show } = useAppNavigation();
  const { name } = useObservable(space.description);
  const [isAsking, setAsking] = useState(false);
  const close = (): void => setAsking(false);
  const discard = async (): Promise<void> => {
    await app.leave(space.tag);
    const next = space.within ?? app.spaces.get()[0]?.tag;
    if (next !== undefined) go({ kind: "space", space: next, list: undefined });
  };
  return (
    <BarLine weight="serious">
      <Shape of="alert" />
      <span className="trouble-words">
        <b>{t("You left {space} on another device.", { space: name })}</b>{" "}
        {t("This device has changes that had not synced. Export them before you delete this copy.")}
      </span>
      <Button
        size="small"
        onPress={() => show({ kind: "export", ...(space.within && { conversation: space.tag }) })}
      >
        {t("Export")}
      </Button>
      <Button size="small" onPress={() => setAsking(true)}>
        {t("Delete here")}
      </Button>
      {isAsking && (
        <Dialog title={t("Delete from this device")} onClose={close}>
          <div className="dialog-content">
            <p>
              {t(
                "Check that the archive has your unsent messages and note edits, and copy any drafts. Deleting removes them from this device.",
              )}
            </p>
            <div className="dialog-actions">
              <Button onPress={close} startsFocused>
                {t("Cancel")}
              </Button>
              <Button
                look="danger"
                onPress={() => attempt(discard(), t("It could not be deleted. Try again."))}
              >
                {t("Delete here")}
              </Button>
            </div>
          </div>
        </Dialog>
      )}
    </BarLine>
  );
}
