/** The notices above the oldest message of the message list. */
import { formatNames } from "../../language/formatting.ts";
import { t } from "../../language/t.ts";
import type { ConversationRow } from "../../runtime/chat/api.ts";
import { useMayWrite } from "../common/may-write.ts";

interface BeginningProps {
  readonly name: string;
  readonly empty: boolean;
  readonly conversation: ConversationRow | undefined;
}

export function Beginning({ name, empty, conversation }: BeginningProps): React.ReactNode {
  const mayWrite = useMayWrite();
  const others = conversation?.others.map((other) => other.called || t("a new member"));
  return (
    <div className="log-beginning">
      <p className="log-beginning-title">
        {conversation?.kind === "direct"
          ? t("This is the beginning of your conversation")
          : t("This is the beginning of {channel}", {
              channel: conversation === undefined ? `#${name}` : name,
            })}
      </p>
      {others !== undefined && (
        <p>
          {conversation?.isRemoved
            ? t("You are no longer in it, and see only earlier messages.")
            : others.length > 0
              ? t("Only you and {names} can read it.", { names: formatNames(others) })
              : t("Only you can read it.")}
        </p>
      )}
      <p>
        {empty &&
          (mayWrite
            ? t("Say hello. If you are offline, your message is sent when you reconnect.")
            : t("No messages yet."))}
      </p>
    </div>
  );
}

export function OlderComing({ empty }: { readonly empty: boolean }): React.ReactNode {
  return (
    <div className="log-beginning">
      <p>
        {empty
          ? t("Messages are still arriving. Stay connected to receive them.")
          : t("Older messages are still arriving. Stay connected to receive them.")}
      </p>
    </div>
  );
}
