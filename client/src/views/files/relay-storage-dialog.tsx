/** Shows what a space or conversation stores at its relay, and for how long. */
import { type ReactNode, useEffect, useState } from "react";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { plainName } from "../../model/files/file-label.ts";
import {
  percentUsed,
  policyText,
  quotaKinds,
  quotaLabels,
  quotaText,
} from "../../model/files/quota.ts";
import { formatBytes } from "../../language/formatting.ts";
import type { ListedFile } from "../../runtime/files/api.ts";
import type { Space } from "../../engine/space.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useApp, useAppNavigation } from "../common/app-context.ts";
import { messageJumpRequest } from "../common/message-jump.ts";
import { placeOfFile } from "./file-place.ts";
import { useRelayUsage } from "./use-relay-usage.ts";
import { useSpaceFiles } from "./use-space-files.ts";
import "./relay-storage-dialog.css";

const listedMax = 20;

const quotaScopes = {
  workspace: t(
    "Private notes, and each private channel, direct conversation and guest link, have their own quotas.",
  ),
  conversation: t("These quotas are for this conversation alone."),
  "private notes": t("These quotas are for your private notes alone."),
  "guest copy": t("These quotas are for this guest copy alone."),
  personal: t("These quotas are for your settings alone."),
} as const;

export function RelayStorageDialog({
  tag,
  onClose,
}: {
  readonly tag: SpaceTag;
  readonly onClose: () => void;
}): ReactNode {
  const space = useApp().space(tag);
  if (space === undefined) return null;
  return (
    <Dialog title={t("Storage on the relay")} size="wide" onClose={onClose}>
      <div className="dialog-content relay-storage">
        <Usage space={space} />
        <LargestFiles space={space} onClose={onClose} />
      </div>
    </Dialog>
  );
}

function Usage({ space }: { readonly space: Space }): ReactNode {
  const usage = useRelayUsage(space);
  const spaceKind = useObservable(space.kind);
  if (usage === undefined) return <p>{t("Asking the relay…")}</p>;
  if (usage === "unreachable")
    return <p>{t("The relay cannot be reached, so its usage and limits are unknown.")}</p>;
  return (
    <>
      <p>{policyText(usage)}</p>
      {quotaKinds.map((kind) => (
        <div key={kind} className="quota">
          <b>{quotaLabels[kind]}</b>
          <span>{quotaText(usage[kind])}</span>
          {usage[kind].maxBytes !== null && (
            <meter
              aria-label={quotaLabels[kind]}
              max={100}
              high={79}
              value={percentUsed(usage[kind])}
            />
          )}
        </div>
      ))}
      <p className="quota-hint">
        {quotaScopes[spaceKind]}{" "}
        {t(
          "The relay’s operator can raise them. Deleting a message frees its files after about 30 days. Files in notes stay with the note’s history.",
        )}
      </p>
    </>
  );
}

function LargestFiles({
  space,
  onClose,
}: {
  readonly space: Space;
  readonly onClose: () => void;
}): ReactNode {
  const { go, setSide } = useAppNavigation();
  const files = useSpaceFiles(space);
  const changes = useObservable(files.changes);
  const [largest, setLargest] = useState<readonly ListedFile[]>([]);
  useEffect(() => {
    attempt(files.largest(listedMax).then(setLargest), t("The file list could not be loaded."));
  }, [files, changes]);
  const open = ({ channel, message }: ListedFile): void => {
    onClose();
    setSide(undefined);
    if (message === "") return go({ kind: "note", space: space.tag, note: channel });
    messageJumpRequest.set({ channel, message });
    return go({ kind: "channel", space: space.tag, channel });
  };
  if (largest.length === 0) return null;
  return (
    <section>
      <h3>{t("Largest files")}</h3>
      <ul aria-label={t("Largest files")}>
        {largest.map((listed) => (
          <li key={nameOfObject(listed.file.object)}>
            <div>
              <bdi>{plainName(listed.file.name)}</bdi>
              <p className="quota-hint">
                {formatBytes(listed.file.object.size)}, <bdi>{placeOfFile(space, listed)}</bdi>
              </p>
            </div>
            <Button size="small" onPress={() => open(listed)}>
              {t("Show")}
              <span className="visually-hidden"> {plainName(listed.file.name)}</span>
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
