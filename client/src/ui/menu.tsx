/** Buttons that open a menu or panel. popovers.tsx loads after the first paint or on first use. */
import { useRef, useState, type ReactNode, type RefObject } from "react";
import { t } from "../language/t.ts";
import { OpenerContext } from "./bare-button.tsx";
import { Failure } from "./failure.tsx";
import { later, Meanwhile } from "./later.tsx";

export const loadPopovers = () => import("./popovers.tsx");
const MenuPopover = later(async () => (await loadPopovers()).MenuPopover);
const PanelPopover = later(async () => (await loadPopovers()).PanelPopover);

export interface MenuEntry {
  readonly id: string;
  readonly label: string;
  readonly icon?: ReactNode;
  readonly aside?: ReactNode;
  readonly isCurrent?: boolean;
  readonly isDangerous?: boolean;
  readonly onAction: () => void;
}

export interface MenuProps {
  /** The button that opens it. */
  readonly children: ReactNode;
  readonly label: string;
  readonly groups: readonly (readonly MenuEntry[])[];
  readonly placement?: "bottom start" | "bottom end" | "top start";
  readonly onOpenChange?: (isOpen: boolean) => void;
}

export function Menu({ children, onOpenChange, ...menu }: MenuProps) {
  return (
    <Opener
      popup="menu"
      onOpenChange={onOpenChange}
      opened={(state) => <MenuPopover {...menu} {...state} />}
    >
      {children}
    </Opener>
  );
}

export interface PanelProps {
  /** The button that opens it. */
  readonly children: ReactNode;
  readonly label: string;
  readonly content: (close: () => void) => ReactNode;
  readonly onOpenChange?: (isOpen: boolean) => void;
}

/** A small popover next to its button, such as a picker or list. */
export function Panel({ children, onOpenChange, ...panel }: PanelProps) {
  return (
    <Opener
      popup="dialog"
      onOpenChange={onOpenChange}
      opened={(state) => <PanelPopover {...panel} {...state} />}
    >
      {children}
    </Opener>
  );
}

/**
 * The props of a popover, which is open while rendered. It has no exit animation, during which it
 * would still take keys.
 */
export interface Opened {
  readonly trigger: RefObject<HTMLElement | null>;
  readonly onClose: () => void;
}

export function Opener({
  children,
  popup,
  onOpenChange,
  opened,
}: {
  readonly children: ReactNode;
  readonly popup: "menu" | "dialog";
  readonly onOpenChange?: ((isOpen: boolean) => void) | undefined;
  readonly opened: (state: Opened) => ReactNode;
}) {
  const trigger = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  const change = (open: boolean) => {
    setOpen(open);
    onOpenChange?.(open);
  };
  const onClose = () => change(false);
  return (
    <>
      <OpenerContext
        value={{
          ref: trigger,
          "aria-haspopup": popup,
          "aria-expanded": isOpen,
          onClick: () => change(true),
          ...(popup === "menu" && {
            onKeyDown: (event) => {
              if (event.key !== "ArrowDown") return;
              event.preventDefault();
              event.stopPropagation();
              change(true);
            },
          }),
        }}
      >
        {children}
      </OpenerContext>
      {isOpen && (
        <Failure title={t("This menu could not be shown")} onClose={onClose}>
          <Meanwhile>{opened({ trigger, onClose })}</Meanwhile>
        </Failure>
      )}
    </>
  );
}
