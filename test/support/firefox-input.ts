/**
 * Makes filling and pasting work in Firefox as in Chromium. Runs in the page, so it must be
 * self-contained.
 */
export function inputAsPeopleDo(): void {
  // Playwright's `fill` assigns the field's value, for which React fires no change event.
  // oxlint-disable-next-line typescript/no-deprecated -- the only way to insert text natively
  const insert = (text: string) => void document.execCommand("insertText", false, text);
  Object.defineProperty(globalThis, "__pw_bidiInsertText", { get: () => insert, set() {} });

  // Firefox leaves `clipboardData` empty in events that a page makes.
  globalThis.ClipboardEvent = class extends ClipboardEvent {
    constructor(type: string, init?: ClipboardEventInit) {
      super(type, init);
      if (init?.clipboardData) {
        Object.defineProperty(this, "clipboardData", { value: init.clipboardData });
      }
    }
  };
}
