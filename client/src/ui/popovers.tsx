/** What opens beside a button, loaded when it is first wanted: a menu, or a panel with anything in it. */
import type { RefObject } from "react";
import {
  Dialog as AriaDialog,
  Menu as AriaMenu,
  MenuItem,
  Popover,
  type PopoverProps,
} from "react-aria-components";
import { Covers } from "./covers.tsx";
import type { MenuProps, PanelProps } from "./menu.tsx";
import "./popovers.css";

interface Opened {
  readonly trigger: RefObject<HTMLButtonElement | null>;
  readonly isOpen: boolean;
  readonly onOpenChange: (isOpen: boolean) => void;
}

const place = ({ trigger, isOpen, onOpenChange }: Opened): PopoverProps => ({
  className: "popover",
  offset: 4,
  triggerRef: trigger,
  isOpen,
  onOpenChange,
});

export function MenuPopover({
  label,
  groups,
  placement = "bottom start",
  ...opened
}: Pick<MenuProps, "label" | "groups" | "placement"> & Opened) {
  return (
    <Popover {...place(opened)} placement={placement} aria-label={label}>
      <Covers onClose={() => opened.onOpenChange(false)} />
      <AriaMenu
        className="menu"
        aria-label={label}
        // oxlint-disable-next-line jsx-a11y/no-autofocus -- arrow keys go on from the first entry
        autoFocus="first"
        onClose={() => opened.onOpenChange(false)}
      >
        {groups.flatMap((entries, group) =>
          entries.map((entry, index) => (
            <MenuItem
              key={entry.id}
              id={entry.id}
              textValue={entry.label}
              className={`menu-item${group > 0 && index === 0 ? " menu-item-apart" : ""}${
                entry.isDangerous ? " menu-item-danger" : ""
              }`}
              onAction={entry.onAction}
              {...(entry.isCurrent && { "aria-current": "true" as const })}
            >
              {entry.icon}
              <span className="menu-label">{entry.label}</span>
              {entry.aside}
            </MenuItem>
          )),
        )}
      </AriaMenu>
    </Popover>
  );
}

export function PanelPopover({
  label,
  content,
  ...opened
}: Pick<PanelProps, "label" | "content"> & Opened) {
  return (
    <Popover {...place(opened)} placement="bottom end">
      <Covers onClose={() => opened.onOpenChange(false)} />
      <AriaDialog className="panel-popover" aria-label={label}>
        {content(() => opened.onOpenChange(false))}
      </AriaDialog>
    </Popover>
  );
}
