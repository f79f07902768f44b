import { type ReactNode, useMemo } from "react";
import { formatNames } from "../../model/text/list-words.ts";
import { useMaybeObservable } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";
import { useRevocations } from "../devices/use-revocations.ts";

/** Names the members whose older devices an owner has excluded. */
export function ExcludedDevices(): ReactNode {
  return useMaybeObservable(useSpace().hasRevokedDevices) === true && <Names />;
}

function Names(): ReactNode {
  const { tag } = useSpace();
  const revocations = useRevocations();
  const source = useMemo(() => revocations?.inSpace(tag), [revocations, tag]);
  const names = useMaybeObservable(source)?.excluded ?? [];
  if (names.length === 0) return null;
  return (
    <section className="panel-section" aria-label="Excluded devices">
      <h3 className="panel-heading">Excluded devices</h3>
      <p className="panel-quiet">
        Older devices of <bdi>{formatNames(names, Infinity)}</bdi> do not sync here until they are
        updated.
      </p>
    </section>
  );
}
