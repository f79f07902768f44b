/** The app's keyboard shortcuts, and helpers for matching key events. */

const isMac = /Mac|iPhone|iPad/u.test(navigator.userAgent);

/** "Ctrl K" or "⌘ K". */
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

const hasCommand = ({ metaKey, ctrlKey }: KeyboardEvent): boolean =>
  isMac ? metaKey && !ctrlKey : ctrlKey && !metaKey;

export const hasMod = (event: KeyboardEvent): boolean => hasCommand(event) && !event.altKey;

/** Excludes AltGr, which also reports Ctrl and Alt. */
export const hasModAlt = (event: KeyboardEvent): boolean =>
  hasCommand(event) && event.altKey && !event.getModifierState("AltGraph");

export const isPlain = ({ shiftKey, altKey, ctrlKey, metaKey }: KeyboardEvent): boolean =>
  !shiftKey && !altKey && !ctrlKey && !metaKey;

/**
 * Whether the key sends a message or comment. On-screen keyboards have no Shift+Enter, so there
 * Enter inserts a line break and a button sends.
 */
export const isSending = (event: KeyboardEvent): boolean =>
  event.key === "Enter" &&
  (hasMod(event) || (isPlain(event) && !matchMedia("(pointer: coarse)").matches));

/** All shortcuts, for the help dialog that "?" opens. */
export const shortcuts: readonly {
  readonly title: string;
  readonly rows: readonly (readonly [keys: string, what: string])[];
}[] = [
  {
    title: "Everywhere",
    rows: [
      [mod("K"), "Find notes, channels, members, commands"],
      ["F6", "Next region"],
      ["Shift F6", "Previous region"],
      ["F2", "In a list: rename a note or channel"],
      ["Delete", "In a list: move a note to the trash, archive a channel"],
      [mod("Shift ↑"), "Move a note up (↓ down, → into the folder above, ← out of its folder)"],
      ["?", "Show keyboard shortcuts"],
      ["Esc", "Close a dialog, menu or panel"],
    ],
  },
  {
    title: "Notes",
    rows: [
      ["/", "Insert a block; also @ for members, [[ for notes, # for tags, : for emoji"],
      [mod("B"), "Bold"],
      [mod("I"), "Italic"],
      [mod("U"), "Underline"],
      [mod("Shift H"), "Highlight"],
      [mod("E"), "Code"],
      [mod("Shift S"), "Strikethrough"],
      [mod("Alt K"), "Link"],
      [mod("Alt 1"), "Heading, also 2 and 3"],
      [mod("Shift 7"), "Numbered list"],
      [mod("Shift 8"), "List"],
      [mod("Shift 9"), "Tasks"],
      [mod("Enter"), "Check a task, or open or close a toggle"],
      ["Alt Shift ↑", "Move the block up, also ↓"],
      [mod("Shift D"), "Duplicate the block"],
      [mod("F"), "Find and replace"],
      [mod("Alt M"), "Comment on the selected text"],
      [mod("Z"), "Undo"],
      [mod("Shift Z"), "Redo"],
    ],
  },
  {
    title: "Channels",
    rows: [
      ["Enter", "Send"],
      ["Shift Enter", "New line"],
      [mod("Enter"), "Send, also on a touch screen"],
      ["↑", "Edit your last message (in an empty field)"],
      ["Esc", "Cancel a reply or edit"],
      ["↑ ↓", "Select a message; Tab, then ← → for its actions"],
      ["R", "Reply to the selected message"],
      ["E", "Edit your selected message"],
      ["U", "Mark unread from the selected message"],
      ["Delete", "Delete your selected message"],
      ["Shift V", "Show message info"],
    ],
  },
];
