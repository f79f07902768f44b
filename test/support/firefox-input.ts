/** Lets tests fill in and paste in Firefox as they do in Chromium. Runs in the page, and so names nothing outside. */
export function inputAsPeopleDo(): void {
  // Playwright's `fill` assigns the field's value, which React takes for its own doing and tells nobody of.
  // oxlint-disable-next-line typescript/no-deprecated -- nothing else has the browser itself put text in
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
