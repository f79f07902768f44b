/** Shows a device's recent changes before it is revoked, and the revocation's progress after. */
import { type ReactNode, useEffect, useMemo, useState } from "react";
import type { DeviceId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { DeviceAct } from "../../engine/api/revocation.ts";
import { attempt } from "../../ui/attempt.ts";
import { Switch } from "../../ui/field.tsx";
import { useMaybeObservable, useNow } from "../../ui/observable.ts";
import { formatTimeAgo } from "../../ui/time-text.ts";
import { deviceActionText, progressRows, revocationStatusText } from "./revocation-text.ts";
import { useRevocations } from "./use-revocations.ts";
import "./revocation-progress.css";

export function RevocationReview({ device }: { readonly device: DeviceId }): ReactNode {
  const revocations = useRevocations();
  const nowMs = useNow(60_000);
  const [acts, setActs] = useState<readonly DeviceAct[]>([]);
  useEffect(() => {
    if (revocations === undefined) return;
    attempt(revocations.review(device).then(setActs), t("Its recent changes could not be listed."));
  }, [revocations, device]);
  if (revocations === undefined || acts.length === 0) return null;
  const choose = async (id: string, isUndone: boolean): Promise<void> => {
    await revocations.setUndone(id, isUndone);
    setActs((all) => all.map((act) => (act.id === id ? { ...act, isUndone } : act)));
  };
  return (
    <section className="field" aria-label={t("Undo changes that you did not make")}>
      <h3 className="field-label">{t("Undo changes that you did not make")}</h3>
      <ul className="revocation-rows">
        {acts.map((act) => (
          <li key={act.id}>
            <Switch
              isOn={act.isUndone}
              onChange={(isOn) => attempt(choose(act.id, isOn), t("That could not be saved."))}
            >
              <span className="revocation-row">
                {deviceActionText(act)}
                <span className="text-aside">
                  <bdi>{act.where}</bdi>
                  {act.atMs !== undefined && `, ${formatTimeAgo(act.atMs, nowMs)}`}
                </span>
              </span>
            </Switch>
          </li>
        ))}
      </ul>
      <p className="field-hint">{t("Undoing an invite removes the people who joined by it.")}</p>
    </section>
  );
}

export function RevocationProgress({ device }: { readonly device: DeviceId }): ReactNode {
  const revocations = useRevocations();
  const source = useMemo(() => revocations?.progress(device), [revocations, device]);
  const rows = useMaybeObservable(source) ?? [];
  if (rows.length === 0) return null;
  return (
    <ul className="revocation-rows revocation-progress" aria-label={t("Revocation progress")}>
      {progressRows(rows).map((row) => (
        <li key={row.space} className="revocation-row">
          <bdi>{row.name}</bdi>
          <span className="text-aside">
            {row.state !== "done" && <b>{t("Revocation pending.")} </b>}
            {revocationStatusText(row)}
          </span>
        </li>
      ))}
    </ul>
  );
}
