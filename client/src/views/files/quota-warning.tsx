/** Warns above the open note or channel before a quota at the relay is full. */
import { type ReactNode, useState } from "react";
import { X } from "lucide-react";
import { t } from "../../language/t.ts";
import { percentUsed, quotaKinds, warningLevel } from "../../model/files/quota.ts";
import type { Space } from "../../engine/space.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { Shape } from "../../ui/shape.tsx";
import { useAppNavigation } from "../common/app-context.ts";
import { BarLine } from "../common/bar-line.tsx";
import { useRelayUsage } from "./use-relay-usage.ts";

/** Delays the usage request so that it does not slow down opening a space. */
const delayMs = 2_000;

export function QuotaWarning({ space }: { readonly space: Space }): ReactNode {
  const { show } = useAppNavigation();
  const usage = useRelayUsage(space, delayMs);
  const [dismissed, setDismissed] = useState<readonly string[]>([]);
  if (typeof usage !== "object") return null;
  return quotaKinds.map((kind) => {
    const level = warningLevel(usage[kind]);
    const percent = percentUsed(usage[kind]);
    const key = `${space.tag} ${kind} ${level}`;
    if (level === undefined || dismissed.includes(key)) return null;
    return (
      <BarLine key={key} weight="serious">
        <Shape of="alert" />
        <span className="trouble-words">
          <b>
            {kind === "files"
              ? t("Relay storage for files is {percent}% full.", { percent })
              : t("Relay storage for notes and messages is {percent}% full.", { percent })}
          </b>{" "}
          {t("When it fills up, new ones cannot be sent.")}
        </span>
        <Button size="small" onPress={() => show({ kind: "relay storage", space: space.tag })}>
          {t("View storage")}
        </Button>
        <IconButton label={t("Close")} onPress={() => setDismissed([...dismissed, key])}>
          <X aria-hidden />
        </IconButton>
      </BarLine>
    );
  });
}
