/** The dialog that a long press opens: a message's common actions, and the others on request. */
import type { ReactNode } from "react";
import { Reply } from "lucide-react";
import { t } from "../../language/t.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Disclosure } from "../../ui/disclosure.tsx";
import type { MenuEntry } from "../../ui/menu.tsx";
import { MessageLine } from "../common/message-line.tsx";
import type { MessageInChannel } from "./message-keys.ts";
import { excerpt, textOrFileNames } from "./message-quote.tsx";
import { ReactionButtons } from "./reaction-buttons.tsx";
import { useMessageActions } from "./use-message-actions.tsx";
import "./message-sheet.css";

/** The ids of the actions that are shown at once, in order. */
const commonIds: readonly string[] = ["reply", "copy", "forward", "edit", "delete"];

interface MessageSheetProps extends MessageInChannel {
  readonly onClose: () => void;
}

export function MessageSheet({ channel, message, onClose }: MessageSheetProps): ReactNode {
  const { frequent, react, reply, groups } = useMessageActions(channel, message);
  const entries: readonly MenuEntry[] = [
    ...(reply
      ? [{ id: "reply", label: t("Reply"), icon: <Reply aria-hidden />, onAction: reply }]
      : []),
    ...groups.flat(),
  ];
  const buttonOf = ({ id, label, icon, isDangerous, onAction }: MenuEntry): ReactNode => (
    <BareButton
      key={id}
      className={`message-sheet-action${isDangerous ? " message-sheet-danger" : ""}`}
      onPress={() => {
        onClose();
        onAction();
      }}
    >
      {icon}
      {label}
    </BareButton>
  );
  return (
    <Dialog title={t("Message actions")} onClose={onClose}>
      <div className="message-sheet">
        <MessageLine className="truncated message-sheet-excerpt">
          {message.isBlocked ? t("Blocked message") : excerpt(textOrFileNames(message))}
        </MessageLine>
        {react && (
          <div className="message-sheet-reactions">
            <ReactionButtons
              frequent={frequent}
              onPick={(emoji) => {
                onClose();
                react(emoji);
              }}
            />
          </div>
        )}
        {commonIds.flatMap((id) => entries.filter((entry) => entry.id === id)).map(buttonOf)}
        <Disclosure label={t("More actions")}>
          {entries.filter(({ id }) => !commonIds.includes(id)).map(buttonOf)}
        </Disclosure>
      </div>
    </Dialog>
  );
}
