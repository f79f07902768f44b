/** A button that opens the emoji picker. */
import { SmilePlus } from "lucide-react";
import { t } from "../../language/t.ts";
import { IconButton } from "../../ui/button.tsx";
import { Panel } from "../../ui/menu.tsx";
import { later, Meanwhile } from "../../ui/later.tsx";

export const Picker = later(async () => (await import("./emoji-picker.tsx")).Picker);

export interface EmojiPanelProps {
  readonly label: string;
  readonly onPick: (emoji: string) => void;
  readonly onOpenChange?: (isOpen: boolean) => void;
}

export function EmojiPanel({ label, onPick, onOpenChange }: EmojiPanelProps) {
  return (
    <Panel
      label={t("Emoji")}
      {...(onOpenChange && { onOpenChange })}
      content={(close) => (
        <Meanwhile fallback={<div className="emoji-picker" />}>
          <Picker
            onPick={(emoji) => {
              onPick(emoji);
              close();
            }}
          />
        </Meanwhile>
      )}
    >
      <IconButton label={label}>
        <SmilePlus aria-hidden />
      </IconButton>
    </Panel>
  );
}
