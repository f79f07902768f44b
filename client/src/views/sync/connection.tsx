/** The sync panel's section for the relay, direct connections and the "Work offline" switch. */
import { t } from "../../language/t.ts";
import { parseUrl } from "../../platform/parse-url.ts";
import { outdatedText } from "../../runtime/api/problem-text.ts";
import type { Network } from "../../engine/api/sync.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { Switch } from "../../ui/field.tsx";
import { useNow, useObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { formatTimeUntil } from "../../ui/time-text.ts";
import { RelayProblem } from "./relay-problem.tsx";

export function Connection() {
  const { app, show } = useAppNavigation();
  const space = useSpace();
  const ofDevice = useObservable(app.network);
  const relayOnly = useObservable(app.relayOnly);
  const { network: ofSpace, coming, devicesDirect } = useObservable(space.sync);
  const isOff = ofDevice.kind === "off";
  // Use this space's state, because the relay may refuse this space while others are connected.
  const network = isOff ? ofDevice : ofSpace;
  const nowMs = useNow(network.kind === "waiting" ? 500 : 60_000);
  return (
    <section className="panel-section" aria-label={t("Connection")}>
      <h3 className="panel-heading">{t("Connection")}</h3>
      <p className="sync-line">
        <Shape of={shapeOf(network)} />
        <span className="sync-words">
          {networkStatusText(network, nowMs)}
          {"relay" in network && <bdi className="sync-aside">{hostOf(network.relay)}</bdi>}
        </span>
        {network.kind === "waiting" && (
          <Button size="small" onPress={() => app.connectNow()}>
            {t("Now")}
          </Button>
        )}
      </p>
      {network.kind !== "connected" && !isOff && <RelayProblem key={space.tag} network={network} />}
      <p className="panel-quiet">
        {devicesDirect > 0
          ? t(
              "Directly connected with {count, plural, one {# device} other {# devices}}. This works without the server.",
              { count: devicesDirect },
            )
          : relayOnly
            ? t(
                "This device connects only through the server. You can change that in Settings, under Privacy.",
              )
            : t("No direct connections to other devices.")}
      </p>
      {coming > 0 && (
        <p className="panel-quiet">
          {t(
            "{count, plural, one {# part of this space’s history is} other {# parts of this space’s history are}} still syncing. You can keep working.",
            { count: coming },
          )}
        </p>
      )}
      <Switch
        isOn={isOff}
        onChange={(off) => attempt(app.setOffline(off), t("The setting could not be saved."))}
      >
        {t("Work offline")}
      </Switch>
      <Button
        size="small"
        isDisabled={isOff}
        onPress={() => {
          app.connectNow();
          space.network.syncNow();
        }}
      >
        {t("Sync now")}
      </Button>
      {network.kind !== "connected" && network.kind !== "off" && (
        <Button size="small" onPress={() => show({ kind: "by hand", space: space.tag })}>
          {t("Connect without the server")}
        </Button>
      )}
    </section>
  );
}

/** `relay` is a URL or a bare host. A bare host parses as a URL with an empty host. */
function hostOf(relay: string): string {
  return parseUrl(relay)?.host || relay;
}

function shapeOf(network: Network): "equal" | "saving" | "alert" | "offline" {
  if (network.kind === "connected") return "equal";
  if (network.kind === "refused") return "alert";
  return network.kind === "off" ? "offline" : "saving";
}

function networkStatusText(network: Network, nowMs: number): string {
  switch (network.kind) {
    case "off":
      return t("Working offline");
    case "connecting":
      return t("Connecting");
    case "connected":
      return t("Connected");
    case "waiting":
      if (network.outdated !== undefined) return outdatedText(network.outdated, network.relay);
      return t("Not reachable, next try in {duration}", {
        duration: formatTimeUntil(network.retryAtMs, nowMs),
      });
    case "refused":
      return network.reason
        ? t("Refused: {reason}", { reason: network.reason })
        : t("Refused: code {code}", { code: network.code });
  }
}
