/** The lazily loaded popovers of menu.tsx: a menu, and a panel with arbitrary content. */
import type { ComponentProps } from "react";
import { Dialog as AriaDialog, Menu as AriaMenu, MenuItem, Popover } from "react-aria-components";
import { Covers } from "./covers.tsx";
import type { MenuProps, Opened, PanelProps } from "./menu.tsx";
import "./popovers.css";

/**
 * Focuses the popover. React Aria mistakes a key press on a native button for a screen reader's
 * click, and delays the focus until all transitions have ended. That never happens if a
 * transitioning element is removed, and the popover would get no keys.
 */
function takeFocus(popover: HTMLElement | null): void {
  if (popover === null) return;
  requestAnimationFrame(() => {
    if (popover.contains(document.activeElement)) return;
    popover.querySelector<HTMLElement>('[role="menuitem"], [role="dialog"]')?.focus();
  });
}

const place = ({ trigger, onClose }: Opened): ComponentProps<typeof Popover> => ({
  ref: takeFocus,
  className: "popover",
  offset: 4,
  triggerRef: trigger,
  isOpen: true,
  onOpenChange: onClose,
});

export function MenuPopover({
  label,
  groups,
  placement = "bottom start",
  ...opened
}: Pick<MenuProps, "label" | "groups" | "placement"> & Opened) {
  return (
    <Popover {...place(opened)} placement={placement} aria-label={label}>
      <Covers onClose={opened.onClose} />
      <AriaMenu
        className="menu"
        aria-label={label}
        // oxlint-disable-next-line jsx-a11y/no-autofocus -- arrow keys go on from the first entry
        autoFocus="first"
        onClose={opened.onClose}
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
              <span className="row-label">
                <bdi translate="yes">{entry.label}</bdi>
              </span>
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
      <Covers onClose={opened.onClose} />
      <AriaDialog className="panel-popover" aria-label={label}>
        {content(opened.onClose)}
      </AriaDialog>
    </Popover>
  );
}
