/**
 * The "Verify convergence" tool. On request, it checks that all online devices have the same
 * content, and offers a report to copy.
 */
import { useEffect, useRef } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { ComparedDevice, Comparison } from "../../engine/api/sync.ts";
import { useSpace } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { copyText } from "../../ui/clipboard.ts";
import { formatNames } from "../../language/formatting.ts";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { Shape, type ShapeName } from "../../ui/shape.tsx";
import { comparisonReport, comparisonSummary } from "./comparison-text.ts";
import { nameOfDevice } from "./connection-graph.ts";
import { useTitles } from "../common/titles.ts";

const shapes: Readonly<Record<ComparedDevice["verdict"], ShapeName>> = {
  asked: "saving",
  moving: "syncing",
  same: "equal",
  different: "alert",
  silent: "offline",
};

export function StateComparison() {
  const space = useSpace();
  const comparison = useObservable(space.comparison.result);
  const members = useObservable(space.members);
  const titleOf = useTitles(useSpace(), t("space metadata"));
  const stop = useRef<() => void>(undefined);
  useEffect(() => () => stop.current?.(), []);
  const isRunning = comparison?.isOver === false;
  useEffect(() => {
    // Every tab that shows a comparison keeps it running, since the one that started it may close.
    if (!isRunning) return;
    stop.current?.();
    stop.current = space.comparison.start(false);
  }, [isRunning, space]);
  const names = new Map(
    members.flatMap((member) =>
      member.devices.map(({ replica }, at) => [replica, nameOfDevice(member, at)] as const),
    ),
  );
  return (
    <>
      <p className="panel-quiet">
        {t(
          "Compare hashes of every note and channel with the devices that are online. Matching hashes mean identical content.",
        )}
      </p>
      {comparison !== undefined && (
        <>
          <output className="sync-line">{comparisonSummary(comparison)}</output>
          <ul className="stack">
            {comparison.devices.map((device) => (
              <li key={device.replica} className="sync-line">
                <Shape of={shapes[device.verdict]} />
                <span className="sync-words">
                  <bdi className="truncated">
                    {names.get(device.replica) ?? t("Unknown device")}
                  </bdi>
                  <span className="sync-aside">{verdictText(device, titleOf)}</span>
                </span>
              </li>
            ))}
          </ul>
        </>
      )}
      <Button
        size="small"
        isBusy={isRunning}
        onPress={() => {
          stop.current?.();
          stop.current = space.comparison.start();
        }}
      >
        {t("Verify convergence")}
      </Button>
      {comparison?.isOver === true && comparison.devices.length > 0 && (
        <Button size="small" onPress={() => void copyReport(comparison)}>
          {t("Copy report")}
        </Button>
      )}
    </>
  );
}

function verdictText(
  { verdict, different }: ComparedDevice,
  titleOf: (document: DocumentId) => string,
): string {
  switch (verdict) {
    case "asked":
      return t("Comparing");
    case "same":
      return t("Matches this device");
    case "moving":
      return t("Still syncing with this device. Try again when it finishes.");
    case "silent":
      return t("No response. It may be busy.");
    case "different":
      return t("Differs in {titles}", {
        titles: formatNames(different.map(({ document }) => titleOf(document))),
      });
  }
}

async function copyReport(comparison: Comparison): Promise<void> {
  const isCopied = await copyText(comparisonReport(comparison));
  showNotice(isCopied ? t("Report copied.") : t("The browser blocked clipboard access."));
}
