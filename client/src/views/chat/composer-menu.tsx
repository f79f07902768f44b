/** The menu of the composer's + button, and the dialogs that it opens. */
import type { ReactNode } from "react";
import { CalendarDays, ChartBar, Paperclip } from "lucide-react";
import { t } from "../../language/t.ts";
import type { OpenChannel } from "../../runtime/chat/api.ts";
import type { MenuEntry, Opened } from "../../ui/menu.tsx";
import { MenuPopover } from "../../ui/popovers.tsx";
import { ChatEventDialog } from "../events/lazy-chat-events.ts";
import { PollDialog } from "./poll-dialog.tsx";

interface ComposerMenuProps extends Opened {
  readonly onAttach: () => void;
  readonly onCreate: (kind: "poll" | "event") => void;
}

export function ComposerMenu({ onAttach, onCreate, ...opened }: ComposerMenuProps): ReactNode {
  const entries: readonly MenuEntry[] = [
    { id: "files", label: t("Attach files"), icon: <Paperclip aria-hidden />, onAction: onAttach },
    {
      id: "poll",
      label: t("Create poll"),
      icon: <ChartBar aria-hidden />,
      onAction: () => onCreate("poll"),
    },
    {
      id: "event",
      label: t("Create event"),
      icon: <CalendarDays aria-hidden />,
      onAction: () => onCreate("event"),
    },
  ];
  return (
    <MenuPopover {...opened} label={t("Add to chat")} placement="top start" groups={[entries]} />
  );
}

interface CreateDialogProps {
  readonly kind: "poll" | "event";
  readonly channel: OpenChannel;
  readonly onSent: () => void;
  readonly onClose: () => void;
}

export function CreateDialog({ kind, ...props }: CreateDialogProps): ReactNode {
  return kind === "poll" ? <PollDialog {...props} /> : <ChatEventDialog {...props} />;
}
