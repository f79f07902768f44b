/** The panel behind the sync status: connection, outbox, devices, storage and diagnostics. */
import { useEffect, useState } from "react";
import { t } from "../../language/t.ts";
import { install } from "../common/install.ts";
import {
  syncLagText,
  inSentence,
  connectionPathText,
  devicePresenceText,
} from "../presence/presence-text.ts";
import { storageCaution } from "../../runtime/api/problem-text.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { Button } from "../../ui/button.tsx";
import { copyText } from "../../ui/clipboard.ts";
import { formatBytes } from "../../language/formatting.ts";
import { showNotice } from "../../ui/notices.tsx";
import { useNow, useObservable } from "../../ui/observable.ts";
import { Connection } from "./connection.tsx";
import { nameOfDevice } from "./connection-graph.ts";
import { ConnectionPicture } from "./connection-picture.tsx";
import { Outbox } from "./outbox.tsx";
import { PanelHead } from "../common/panel-head.tsx";
import { pillText } from "./pill-state.ts";
import { usePill } from "./use-pill.ts";
import { StateComparison } from "./state-comparison.tsx";
import "./sync-panel.css";

export function SyncPanel() {
  return (
    <>
      <PanelHead title={t("Sync")} />
      <div className="panel-body">
        <Summary />
        <Connection />
        <Outbox />
        <Devices />
        <Storage />
        <Advanced />
      </div>
    </>
  );
}

function Summary() {
  const state = usePill();
  const isSettled = state.kind === "equal" || state.kind === "alone";
  return <p className="panel-quiet">{isSettled ? pillText(state, 0) : t("Not up to date yet")}</p>;
}

export function Devices() {
  const space = useSpace();
  const members = useObservable(space.members);
  const sync = useObservable(space.sync);
  const nowMs = useNow(15_000);
  const tabs = useTabs();
  return (
    <section className="panel-section" aria-label={t("Devices")}>
      <h3 className="panel-heading">{t("Devices")}</h3>
      <ul className="stack">
        {members.flatMap((member) =>
          member.devices.map((device, index) => (
            <li key={device.replica} className="sync-line">
              <Avatar id={member.id} name={member.name} size={24} presence={device.presence} />
              <span className="sync-words">
                <bdi className="truncated">{nameOfDevice(member, index)}</bdi>
                <span className="sync-aside">
                  {syncLagText(device)}
                  {device.isThis &&
                    tabs > 1 &&
                    `, ${t("{tabs, plural, one {# tab} other {# tabs}}", { tabs })}`}
                  {!device.isThis && `, ${inSentence(devicePresenceText(device, nowMs))}`}
                  {device.path !== undefined && `, ${connectionPathText([device])}`}
                </span>
              </span>
            </li>
          )),
        )}
      </ul>
      {sync.unknownDevices > 0 && (
        <p className="panel-quiet">
          {t(
            "{count, plural, one {# unknown device} other {# unknown devices}}: changes are stored and will appear once their author is identified.",
            { count: sync.unknownDevices },
          )}
        </p>
      )}
    </section>
  );
}

/** Polls the number of open tabs, because a tab is not notified when another closes. */
function useTabs(): number {
  const { app } = useAppNavigation();
  const nowMs = useNow(2_000);
  const [tabs, setTabs] = useState(1);
  useEffect(() => {
    app.role.countTabs().then(setTabs, () => {});
  }, [app, nowMs]);
  return tabs;
}

function Relay() {
  const { show } = useAppNavigation();
  const { tag } = useSpace();
  return (
    <section className="panel-section" aria-label={t("Relay")}>
      <h3 className="panel-heading">{t("Relay")}</h3>
      <p className="panel-quiet">
        {t("The relay is the server that stores this space and passes it on. It cannot read it.")}
      </p>
      <Button size="small" onPress={() => show({ kind: "relay storage", space: tag })}>
        {t("Storage on the relay")}
      </Button>
      <Button size="small" onPress={() => show({ kind: "relay", space: tag })}>
        {t("Change relay")}
      </Button>
    </section>
  );
}

function usageText(usedBytes: number | undefined, quotaBytes: number | undefined): string {
  if (usedBytes === undefined) return t("Storage used: unknown.");
  const size = formatBytes(usedBytes);
  return quotaBytes === undefined
    ? t("{size} used.", { size })
    : t("{size} used of {quota}.", { size, quota: formatBytes(quotaBytes) });
}

function Storage() {
  const { app, show } = useAppNavigation();
  const { usedBytes, quotaBytes, persistent, isPrivate } = useObservable(app.storage);
  const installs = useObservable(install);
  const [refused, setRefused] = useState(false);
  return (
    <section className="panel-section" aria-label={t("Storage")}>
      <h3 className="panel-heading">{t("Storage on this device")}</h3>
      <p className="panel-quiet">
        {usageText(usedBytes, quotaBytes)}
        {persistent && ` ${t("The browser will not erase it.")}`}
      </p>
      {!persistent && (
        <>
          <p className="panel-quiet">{storageCaution({ isPrivate, persistent })}</p>
          {refused && (
            <p className="panel-quiet">
              {t("The browser declined. Installing or bookmarking the app often helps.")}
            </p>
          )}
          {!isPrivate && (
            <Button
              size="small"
              onPress={() => {
                app.storageWatch.askToPersist().then(
                  (agreed) => setRefused(!agreed),
                  () => setRefused(true),
                );
              }}
            >
              {t("Ask the browser to keep my data")}
            </Button>
          )}
        </>
      )}
      <Button size="small" onPress={() => show({ kind: "storage" })}>
        {t("Files on this device")}
      </Button>
      {installs !== undefined && (
        <Button size="small" onPress={() => void installs()}>
          {t("Install Skein")}
        </Button>
      )}
    </section>
  );
}

function Advanced() {
  return (
    <details className="sync-diagnostics">
      <summary className="panel-heading">{t("Advanced")}</summary>
      <Relay />
      <ConnectionPicture />
      <section className="panel-section" aria-label={t("Convergence")}>
        <h3 className="panel-heading">{t("Convergence")}</h3>
        <StateComparison />
        <Button size="small" onPress={() => location.assign("#/lab")}>
          {t("Convergence lab")}
        </Button>
      </section>
      <Troubleshooting />
    </details>
  );
}

function Troubleshooting() {
  const { app } = useAppNavigation();
  return (
    <section className="panel-section" aria-label={t("Troubleshooting")}>
      <h3 className="panel-heading">{t("Troubleshooting")}</h3>
      <p className="panel-quiet">
        {t("The report lists versions, counts and states. It has no content, names or keys.")}
      </p>
      <Button
        size="small"
        onPress={() => {
          copyText(app.devices.diagnostics()).then(
            (copied) =>
              showNotice(
                copied ? t("Diagnostics copied.") : t("The browser blocked clipboard access."),
              ),
            () => showNotice(t("Diagnostics could not be collected.")),
          );
        }}
      >
        {t("Copy diagnostics")}
      </Button>
    </section>
  );
}
