import { tell } from "./notices.tsx";

/**
 * Copies a text; false where the browser refuses (no permission, page not focused). Safari allows it only during
 * the click, so a text that has yet to be made is handed over as its promise. If that fails, this does.
 */
export async function copyText(text: string | Promise<string>): Promise<boolean> {
  const type = "text/plain";
  // Chromium takes nothing but blobs before 133.
  const made = typeof text === "string" ? text : text.then((words) => new Blob([words], { type }));
  try {
    if (typeof made === "string") await navigator.clipboard.writeText(made);
    else await navigator.clipboard.write([new ClipboardItem({ [type]: made })]);
    return true;
  } catch {
    await made;
    return false;
  }
}

/** Copies text that is also on the screen, and says whether that worked. */
export function copyShown(text: string, success: string): void {
  const failure = "Copying failed. Select the text and copy it manually.";
  void copyText(text).then((isCopied) => tell(isCopied ? success : failure));
}
