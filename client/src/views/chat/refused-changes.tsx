/** Lists a member's changes to a channel that failed because it had become announcement-only. */
import { type ReactNode, useEffect, useState } from "react";
import { t } from "../../language/t.ts";
import { formatNames } from "../../language/formatting.ts";
import type { ChannelRow } from "../../runtime/chat/api.ts";
import type { RefusedChange } from "../../runtime/moderation/api.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useApp, useSpace } from "../common/app-context.ts";

const settingKey = (space: string, channel: string): string => `refused/${space}/${channel}`;

export function RefusedChanges({ channel }: { readonly channel: ChannelRow }): ReactNode {
  const app = useApp();
  const space = useSpace();
  const { id, name, topic, archived, pinned, stays } = channel;
  const [setting] = useState(() => app.setting(settingKey(space.tag, id)));
  const dismissed = useObservable(setting) ?? "";
  const [changes, setChanges] = useState<readonly RefusedChange[]>([]);
  // A rejection reverts one of these fields, so check again when any of them changes.
  const shown = JSON.stringify([name, topic, archived, pinned, stays]);
  useEffect(() => {
    let isCurrent = true;
    const read = async (): Promise<void> => {
      const found = await (await space.moderation()).refusedChanges(id);
      if (isCurrent) setChanges(found);
    };
    attempt(read(), t("Your changes to this channel could not be checked."));
    return () => {
      isCurrent = false;
    };
  }, [space, id, shown]);
  const unseen = changes.filter(({ key }) => !dismissed.split(" ").includes(key));
  if (unseen.length === 0) return null;
  const dismiss = (): void => {
    const keys = changes.map(({ key }) => key).join(" ");
    attempt(app.setSetting(settingKey(space.tag, id), `1 ${keys}`), t("That could not be saved."));
  };
  return (
    <div className="channel-archived">
      <p role="alert">
        {t("An owner made this channel announcement-only, so this was not applied: {changes}.", {
          changes: formatNames(unseen.map(describe), Infinity),
        })}
      </p>
      <Button size="small" onPress={dismiss}>
        {t("Dismiss")}
      </Button>
    </div>
  );
}

function describe({ field, value }: RefusedChange): string {
  switch (field) {
    case "name":
      return value === ""
        ? t("removing the name")
        : t("your name “{name}”", { name: value, context: "of a channel" });
    case "topic":
      return value === "" ? t("removing the topic") : t("your topic “{topic}”", { topic: value });
    case "archived":
      return value === "" ? t("restoring it") : t("archiving it");
    case "pinned":
    case "order":
      return t("moving it in the list");
    case "stays":
      return t("your setting for disappearing messages");
  }
}
