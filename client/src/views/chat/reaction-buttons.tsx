/** Buttons that react with the user's frequent emoji, and one that opens the picker. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { EmojiPanel, type EmojiPanelProps } from "./emoji-panel.tsx";
import "./reaction-buttons.css";

interface ReactionButtonsProps extends Omit<EmojiPanelProps, "label"> {
  readonly frequent: readonly string[];
}

export function ReactionButtons({ frequent, ...picker }: ReactionButtonsProps): ReactNode {
  return (
    <>
      {frequent.map((emoji) => (
        <BareButton
          key={emoji}
          className="icon-button message-emoji"
          aria-label={t("React with {emoji}", { emoji })}
          onPress={() => picker.onPick(emoji)}
        >
          {emoji}
        </BareButton>
      ))}
      <EmojiPanel label={t("Other reactions")} {...picker} />
    </>
  );
}
