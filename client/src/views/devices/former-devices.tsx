/** Revoked devices with their progress, and signed-out devices, which can still be revoked. */
import { type ReactNode, useEffect, useState } from "react";
import { t } from "../../language/t.ts";
import type { DeviceManager, FormerDevice, RevokedState } from "../../engine/api/devices.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { useMaybeObservable } from "../../ui/observable.ts";
import { useApp, useAppNavigation } from "../common/app-context.ts";
import { remainingRisk } from "./custody-text.ts";
import { RevocationProgress } from "./revocation-progress.tsx";

export function FormerDevices(): ReactNode {
  const app = useApp();
  const [manager, setManager] = useState<DeviceManager>();
  useEffect(() => {
    attempt(app.devices.manager().then(setManager), t("Your devices could not be listed."));
  }, [app]);
  const devices = useMaybeObservable(manager?.former) ?? [];
  if (manager === undefined || devices.length === 0) return null;
  return (
    <section className="field" aria-labelledby="former-devices">
      <h3 className="field-label" id="former-devices">
        {t("Former devices")}
      </h3>
      <ul className="own-devices stack">
        {devices.map((former) => (
          <li key={former.device}>
            {former.isRevoked ? (
              <Revoked former={former} manager={manager} />
            ) : (
              <Line
                former={former}
                aside={t("Signed out")}
                action={{ text: t("Revoke …"), label: t("Revoke {name}", { name: former.name }) }}
              />
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}

interface LineProps {
  readonly former: FormerDevice;
  readonly aside: string;
  readonly action?: { readonly text: string; readonly label: string };
}

function Line({ former, aside, action }: LineProps): ReactNode {
  const { show } = useAppNavigation();
  return (
    <div className="own-device">
      <span className="own-device-words">
        <bdi>{former.name}</bdi>
        <span className="text-aside">{aside}</span>
      </span>
      {action !== undefined && (
        <Button
          size="small"
          look="quiet"
          label={action.label}
          onPress={() => show({ kind: "revoke device", ...former })}
        >
          {action.text}
        </Button>
      )}
    </div>
  );
}

function Revoked({
  former,
  manager,
}: {
  readonly former: FormerDevice;
  readonly manager: DeviceManager;
}): ReactNode {
  const { device, custody } = former;
  const [state, setState] = useState<RevokedState>();
  useEffect(() => {
    let latest = 0;
    const read = async (): Promise<void> => {
      const turn = ++latest;
      const next = await manager.stateOf(device);
      if (turn === latest) setState(next);
    };
    const refresh = (): void => attempt(read(), t("The revocation could not be checked."));
    refresh();
    return manager.changed.subscribe(refresh);
  }, [manager, device]);
  if (state === undefined) return null;
  return (
    <div className="stack">
      {state.isListSafe ? (
        <Line former={former} aside={`${t("Revoked.")} ${remainingRisk(custody) ?? ""}`} />
      ) : (
        <Line
          former={former}
          aside={t("Revocation pending: your settings are waiting for new keys")}
          action={{
            text: t("Finish revoking …"),
            label: t("Finish revoking {name}", { name: former.name }),
          }}
        />
      )}
      <RevocationProgress device={device} />
      {state.lost.map(({ tag, name }) => (
        <div className="own-device" key={tag}>
          <span className="own-device-words">
            <bdi>{name || t("A conversation")}</bdi>
            <span className="text-aside">
              {t("Left from that device. Restore it if that was not you")}
            </span>
          </span>
          <Button
            size="small"
            label={name ? t("Restore {name}", { name }) : t("Restore conversation")}
            onPress={() =>
              attempt(manager.restoreSpace(device, tag), t("That could not be saved."))
            }
          >
            {t("Restore")}
          </Button>
        </div>
      ))}
    </div>
  );
}
