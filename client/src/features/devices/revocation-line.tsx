/**
 * Warns members that a revoked device may still read the open space. An owner can finish the
 * revocation by excluding outdated devices.
 */
import { type ReactNode, useMemo, useState } from "react";
import { X } from "lucide-react";
import { formatNames } from "../../model/text/list-words.ts";
import type { RevocationState } from "../../runtime/api/revocation.ts";
import type { Space } from "../../runtime/api/space.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { useLate, useMaybeObservable, useObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { useApp } from "../common/app-context.ts";
import { BarLine } from "../common/bar-line.tsx";
import { revocationStatusText } from "./revocation-text.ts";
import { useRevocations } from "./use-revocations.ts";
import { thisSpace } from "../../runtime/api/space-text.ts";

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
            <b>Revocation pending.</b> A device that <bdi>{formatNames(status.of)}</bdi> revoked may
            still read what is written here. {revocationStatusText(status)}
          </span>
          {isOwner && status.state === "outdated" && (
            <Button size="small" onPress={() => setExcluding(status.waitsFor)}>
              Exclude older devices …
            </Button>
          )}
          <IconButton label="Close" onPress={() => setClosed([...closed, key])}>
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
  const exclude = async (): Promise<void> => {
    const revocations = await app.revocations();
    await revocations.excludeOutdated(
      space.tag,
      members.map(({ id }) => id),
    );
  };
  return (
    <ConfirmDialog
      title="Exclude older devices?"
      action="Exclude"
      failureText="The keys could not be changed. Please try again."
      onConfirm={exclude}
      onClose={onClose}
    >
      <p>
        Older versions of Skein pass keys to revoked devices. To finish the revocation now, change
        the keys without the older devices of{" "}
        <bdi>
          {formatNames(
            members.map(({ name }) => name),
            Infinity,
          )}
        </bdi>
        .
      </p>
      <p>
        Those devices stop syncing{" "}
        {kind === "workspace"
          ? "this space, and your conversations here that have a pending revocation"
          : thisSpace(kind)}
        . They lose nothing, and catch up once they are updated and an owner is online. They cannot
        show the reason, so ask these people to update first.
      </p>
    </ConfirmDialog>
  );
}
