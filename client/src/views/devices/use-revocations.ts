import { useEffect, useState } from "react";
import { t } from "../../language/t.ts";
import type { Revocations } from "../../engine/api/revocation.ts";
import { attempt } from "../../ui/attempt.ts";
import { useApp } from "../common/app-context.ts";

/** Loads the app's revocation tracker. Returns undefined until it is ready. */
export function useRevocations(): Revocations | undefined {
  const app = useApp();
  const [revocations, setRevocations] = useState<Revocations>();
  useEffect(() => {
    attempt(
      app.devices.revocations().then(setRevocations),
      t("Revoked devices could not be checked."),
    );
  }, [app]);
  return revocations;
}
