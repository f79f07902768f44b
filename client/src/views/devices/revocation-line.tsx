/** Warns members that a revoked device may still read the open space. */
import { type ReactNode, useMemo, useState } from "react";
import { X } from "lucide-react";
import { t } from "../../language/t.ts";
import { formatNames } from "../../language/formatting.ts";
import type { Space } from "../../engine/space.ts";
import { rich } from "../../ui/rich.tsx";
import { IconButton } from "../../ui/button.tsx";
import { useLate, useMaybeObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { BarLine } from "../common/bar-line.tsx";
import { revocationStatusText } from "./revocation-text.ts";
import { useRevocations } from "./use-revocations.ts";

export function RevocationLine({ space }: { readonly space: Space }): ReactNode {
  const revocations = useRevocations();
  const source = useMemo(() => revocations?.inSpace(space.tag), [revocations, space]);
  const status = useMaybeObservable(source);
  const [closed, setClosed] = useState<readonly string[]>([]);
  const key = `${space.tag} ${status?.of.join()}`;
  if (status === undefined || status.state === "done" || closed.includes(key)) return null;
  return (
    <LateLine>
      <Shape of="alert" />
      <span className="trouble-words">
        <b>{t("Revocation pending.")}</b>{" "}
        {rich("A device that {names} revoked may still read what is written here.", {
          names: <bdi>{formatNames(status.of)}</bdi>,
        })}{" "}
        {revocationStatusText(status)}
      </span>
      <IconButton label={t("Close")} onPress={() => setClosed([...closed, key])}>
        <X aria-hidden />
      </IconButton>
    </LateLine>
  );
}

/** The warning is delayed, because every later key rotation is briefly pending too. */
function LateLine({ children }: { readonly children: ReactNode }): ReactNode {
  return useLate(1_500) && <BarLine weight="serious">{children}</BarLine>;
}
