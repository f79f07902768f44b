import { useEffect, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Observable } from "../../platform/observable.ts";
import { useShown } from "../../ui/observable.ts";

/** A list lags while it loads or is rebuilt, which must not interrupt typing. */
const graceMs = 3_000;

/** Whether the open note or channel is not in its list, so nobody would find what is written there. */
export function useIsUnlisted(
  list: Observable<readonly { readonly id: DocumentId }[]>,
  id: DocumentId,
): boolean {
  const isListed = useShown(list, (rows) => rows.some((row) => row.id === id));
  const [isUnlisted, setUnlisted] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setUnlisted(!isListed), isListed ? 0 : graceMs);
    return () => clearTimeout(timer);
  }, [isListed]);
  return isUnlisted;
}
