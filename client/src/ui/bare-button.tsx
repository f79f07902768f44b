/**
 * A button without a look of its own. It is the browser's: hundreds stand on a screen, each message has one, and
 * React Aria's take ten times as long to draw. What a button lacks for a mouse `watchPointer` adds, for all at once.
 */
import { type ComponentProps, createContext, useContext } from "react";

export interface BareButtonProps extends Omit<
  ComponentProps<"button">,
  "disabled" | "onClick" | "tabIndex"
> {
  readonly onPress?: (() => void) | undefined;
  readonly isDisabled?: boolean | undefined;
  /** Led to by other keys than Tab. */
  readonly excludeFromTabOrder?: boolean | undefined;
  readonly tip?: Tip | undefined;
}

/** A word or two about something that can be focused; never the only place where it stands. */
export interface Tip {
  readonly words: string;
  /** Keys that do the same. */
  readonly keys?: string | undefined;
}

/** What the button within has to know, and do, so that something opens beside it (menu.tsx). */
export const OpenerContext = createContext<ComponentProps<"button">>({});

export function BareButton({
  onPress,
  isDisabled,
  excludeFromTabOrder = false,
  tip,
  type = "button",
  ...others
}: BareButtonProps) {
  const opener = useContext(OpenerContext);
  return (
    <button
      type={type}
      disabled={isDisabled}
      // Unless it is said, Safari passes a button by with Tab, and a click takes the focus to what is around it.
      tabIndex={excludeFromTabOrder || isDisabled ? -1 : 0}
      data-tip={tip?.words}
      data-tip-keys={tip?.keys}
      onClick={onPress}
      {...others}
      {...opener}
    />
  );
}
