import { t } from "../language/t.ts";
import { showNotice } from "./notices.tsx";

/**
 * Copies text to the clipboard. Returns false if the browser refuses (no permission, or the page is
 * not focused). Safari allows copying only during the click, so pass a promise for text that is not
 * ready. If that promise rejects, so does this function.
 */
export async function copyText(text: string | Promise<string>): Promise<boolean> {
  const type = "text/plain";
  // Before version 133, Chromium accepts only blobs.
  const content =
    typeof text === "string" ? text : text.then((value) => new Blob([value], { type }));
  try {
    if (typeof content === "string") await navigator.clipboard.writeText(content);
    else await navigator.clipboard.write([new ClipboardItem({ [type]: content })]);
    return true;
  } catch {
    await content;
    return false;
  }
}

/** Copies text that is also on the screen, and says whether that worked. */
export function copyShown(text: string, success: string): void {
  const failure = t("Copying failed. Select the text and copy it manually.");
  void copyText(text).then((isCopied) => showNotice(isCopied ? success : failure));
}
