/**
 * An unstyled native button. A screen can have hundreds, and React Aria's render ten times slower.
 * `watchPointer` adds the missing mouse behaviour for all of them at once.
 */
import { type ComponentProps, createContext, useContext } from "react";

export interface BareButtonProps extends Omit<
  ComponentProps<"button">,
  "disabled" | "onClick" | "tabIndex"
> {
  readonly onPress?: (() => void) | undefined;
  readonly isDisabled?: boolean | undefined;
  /** For buttons that are reached with keys other than Tab. */
  readonly excludeFromTabOrder?: boolean | undefined;
  readonly tip?: Tip | undefined;
}

/** A short tooltip for a focusable element. It must not be the only source of that information. */
export interface Tip {
  readonly words: string;
  /** The keyboard shortcut. */
  readonly keys?: string | undefined;
}

/** The props that make the enclosed button open a menu or popover (menu.tsx). */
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
      // Without an explicit tabIndex, Safari skips the button on Tab, and a click focuses its
      // container.
      tabIndex={excludeFromTabOrder || isDisabled ? -1 : 0}
      data-tip={tip?.words}
      data-tip-keys={tip?.keys}
      onClick={onPress}
      {...others}
      {...opener}
    />
  );
}
