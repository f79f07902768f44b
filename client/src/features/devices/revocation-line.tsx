/**
 * Warns members that a revoked device may still read the open space. An owner can finish the
 * revocation by excluding outdated devices.
 */
import { type ReactNode, useMemo, useState } from "react";
import { X } from "lucide-react";
import { t } from "../../language/t.ts";
import { formatNames } from "../../model/text/formatting.ts";
import type { RevocationState } from "../../runtime/api/revocation.ts";
import type { Space } from "../../runtime/api/space.ts";
import { rich } from "../../ui/rich.tsx";
import { Button, IconButton } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { useLate, useMaybeObservable, useObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { useApp } from "../common/app-context.ts";
import { BarLine } from "../common/bar-line.tsx";
import { revocationStatusText } from "./revocation-text.ts";
import { useRevocations } from "./use-revocations.ts";

export function RevocationLine({ space }: { readonly space: Space }): ReactNode {
  const revocations = useRevocations();
  const source = useMemo(() => revocations?.inSpace(space.tag), [revocations, space]);
  const status = useMaybeObservable(source);
  const isOwner = useObservable(space.myRole) === "owner";
  const [closed, setClosed] = useState<readonly string[]>([]);
  const [excluding, setExcluding] = useState<RevocationState["waitsFor"]>();
  const key = `${space.tag} ${status?.of.join()}`;
  return (
    <>
      {status !== undefined && status.state !== "done" && !closed.includes(key) && (
        <LateLine>
          <Shape of="alert" />
          <span className="trouble-words">
            <b>{t("Revocation pending.")}</b>{" "}
            {rich("A device that {names} revoked may still read what is written here.", {
              names: <bdi>{formatNames(status.of)}</bdi>,
            })}{" "}
            {revocationStatusText(status)}
          </span>
          {isOwner && status.state === "outdated" && (
            <Button size="small" onPress={() => setExcluding(status.waitsFor)}>
              {t("Exclude older devices …")}
            </Button>
          )}
          <IconButton label={t("Close")} onPress={() => setClosed([...closed, key])}>
            <X aria-hidden />
          </IconButton>
        </LateLine>
      )}
      {excluding !== undefined && (
        <ExcludeDialog space={space} members={excluding} onClose={() => setExcluding(undefined)} />
      )}
    </>
  );
}

/** The warning is delayed, because every later key rotation is briefly pending too. */
function LateLine({ children }: { readonly children: ReactNode }): ReactNode {
  return useLate(1_500) && <BarLine weight="serious">{children}</BarLine>;
}

interface ExcludeProps {
  readonly space: Space;
  readonly members: RevocationState["waitsFor"];
  readonly onClose: () => void;
}

function ExcludeDialog({ space, members, onClose }: ExcludeProps): ReactNode {
  const app = useApp();
  const kind = useObservable(space.kind);
  const names = members.map(({ name }) => name);
  const exclude = async (): Promise<void> => {
    const revocations = await app.revocations();
    await revocations.excludeOutdated(
      space.tag,
      members.map(({ id }) => id),
    );
  };
  return (
    <ConfirmDialog
      title={t("Exclude older devices?")}
      action={t("Exclude")}
      failureText={t("The keys could not be changed. Please try again.")}
      onConfirm={exclude}
      onClose={onClose}
    >
      <p>
        {rich(
          "Older versions of Skein pass keys to revoked devices. To finish the revocation now, change the keys without the older devices of {names}.",
          { names: <bdi>{formatNames(names, Infinity)}</bdi> },
        )}
      </p>
      <p>
        {stopsSyncing[kind]}{" "}
        {t(
          "They lose nothing, and catch up once they are updated and an owner is online. They cannot show the reason, so ask these people to update first.",
        )}
      </p>
    </ConfirmDialog>
  );
}

const stopsSyncing = {
  workspace: t(
    "Those devices stop syncing this space, and your conversations here that have a pending revocation.",
  ),
  conversation: t("Those devices stop syncing this conversation."),
  "private notes": t("Those devices stop syncing your private notes."),
  "guest copy": t("Those devices stop syncing this guest copy."),
  personal: t("Those devices stop syncing your settings."),
};
