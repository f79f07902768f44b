/** Styled buttons. A screen has at most one primary button, and an icon always has a label. */
import type { ReactNode } from "react";
import { BareButton } from "./bare-button.tsx";
import "./button.css";

export interface ButtonProps {
  readonly children: ReactNode;
  readonly onPress?: () => void;
  readonly look?: "primary" | "plain" | "quiet" | "danger";
  readonly size?: "normal" | "small";
  readonly icon?: ReactNode;
  readonly isDisabled?: boolean;
  /** The action is in progress. The button stays in place and ignores presses. */
  readonly isBusy?: boolean;
  readonly submits?: boolean;
  readonly wide?: boolean;
  readonly startsFocused?: boolean;
  readonly label?: string;
}

export function Button({
  children,
  onPress,
  look = "plain",
  size = "normal",
  icon,
  isDisabled = false,
  isBusy = false,
  submits = false,
  wide = false,
  startsFocused = false,
  label,
}: ButtonProps) {
  return (
    <BareButton
      className={`button button-${look} button-${size}${wide ? " button-wide" : ""}`}
      type={submits && !isBusy ? "submit" : "button"}
      isDisabled={isDisabled}
      data-busy={isBusy || undefined}
      // oxlint-disable-next-line jsx-a11y/no-autofocus -- only where a dialog or page begins
      autoFocus={startsFocused}
      aria-label={label}
      onPress={isBusy ? undefined : onPress}
    >
      {icon}
      <span>{children}</span>
    </BareButton>
  );
}

export interface IconButtonProps {
  /** The accessible name, also shown as a tooltip. */
  readonly label: string;
  readonly children: ReactNode;
  readonly onPress?: () => void;
  /** The keyboard shortcut, for the tooltip. */
  readonly keys?: string;
  readonly isPressed?: boolean;
  readonly isDisabled?: boolean;
  readonly className?: string;
  readonly excludeFromTabOrder?: boolean;
}

export function IconButton({
  label,
  children,
  onPress,
  keys,
  isPressed,
  isDisabled = false,
  className = "",
  excludeFromTabOrder = false,
}: IconButtonProps) {
  return (
    <BareButton
      className={`icon-button ${className}`}
      aria-label={label}
      aria-pressed={isPressed}
      isDisabled={isDisabled}
      excludeFromTabOrder={excludeFromTabOrder}
      tip={{ words: label, keys }}
      onPress={onPress}
    >
      {children}
    </BareButton>
  );
}
