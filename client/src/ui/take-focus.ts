// Untranslated: a selector.
export const regions = 'main, section, [role="dialog"], [role="log"], [data-region]';

/**
 * Tries to focus the element. It fails if that is removed, hidden or behind a dialog. A region gets
 * a temporary tabindex until it loses the focus.
 */
export function takesFocus(element: HTMLElement): boolean {
  const needsTabIndex = element.matches(regions) && !element.hasAttribute("tabindex");
  if (needsTabIndex) element.tabIndex = -1;
  element.focus({ preventScroll: true });
  const removeTabIndex = (): void => {
    // Blur also fires when the window loses the focus. Keep the tabindex in that case.
    if (document.activeElement === element)
      element.addEventListener("blur", removeTabIndex, { once: true });
    else element.removeAttribute("tabindex");
  };
  if (needsTabIndex) removeTabIndex();
  return document.activeElement === element;
}
