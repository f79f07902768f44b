/** The app's keyboard shortcuts, and helpers for matching key events. */

const isMac = /Mac|iPhone|iPad/u.test(navigator.userAgent);

/** "Ctrl K" or "⌘ K". */
// Untranslated: the name of a key.
export const mod = (key: string): string => (isMac ? `⌘ ${key}` : `Ctrl ${key}`);

/** Whether the target is a text field, where single letters must not act as shortcuts. */
export function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable || /^(?:INPUT|TEXTAREA|SELECT)$/u.test(target.tagName))
  );
}

/** Whether the target is in a dialog or menu, which trap the focus while open. */
export const isInOverlay = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest('[role="dialog"], [role="menu"]') !== null;

/** Whether an input method owns the key. Safari reveals that only through key code 229. */
export const isComposing = (event: KeyboardEvent): boolean =>
  // oxlint-disable-next-line typescript/no-deprecated -- nothing else says it (WebKit bug 165004)
  event.isComposing || event.keyCode === 229;

/**
 * The key in lower case. On a non-Latin layout it returns the physical key's Latin letter, as
 * browsers do for their shortcuts.
 */
export function letterOf({ key, code }: KeyboardEvent): string {
  const isOtherScript = /^[\p{L}--\p{sc=Latin}]$/v.test(key);
  return ((isOtherScript ? /^Key(.)$/u.exec(code)?.[1] : undefined) ?? key).toLowerCase();
}

/** The Mac's Delete key reports Backspace. */
export const isDelete = ({ key }: KeyboardEvent): boolean =>
  key === "Delete" || (isMac && key === "Backspace");

const hasCommand = ({ metaKey, ctrlKey }: KeyboardEvent | MouseEvent): boolean =>
  isMac ? metaKey && !ctrlKey : ctrlKey && !metaKey;

export const hasMod = (event: KeyboardEvent | MouseEvent): boolean =>
  hasCommand(event) && !event.altKey;

export const isPlain = ({ shiftKey, altKey, ctrlKey, metaKey }: KeyboardEvent): boolean =>
  !shiftKey && !altKey && !ctrlKey && !metaKey;

/**
 * Whether the key sends a message or comment. On-screen keyboards have no Shift+Enter, so there
 * Enter inserts a line break and a button sends.
 */
export const isSending = (event: KeyboardEvent): boolean =>
  event.key === "Enter" &&
  (hasMod(event) || (isPlain(event) && !matchMedia("(pointer: coarse)").matches));

/** Excludes AltGr, which also reports Ctrl and Alt. */
export const hasModAlt = (event: KeyboardEvent): boolean =>
  hasCommand(event) && event.altKey && !event.getModifierState("AltGraph");
