/**
 * Copies a text; false where the browser refuses (no permission, page not focused). Safari allows it only during
 * the click, so a text that has yet to be made is handed over as its promise. If that fails, this does.
 */
export async function copyText(text: string | Promise<string>): Promise<boolean> {
  try {
    if (typeof text === "string") await navigator.clipboard.writeText(text);
    else await navigator.clipboard.write([new ClipboardItem({ "text/plain": text })]);
    return true;
  } catch {
    await text;
    return false;
  }
}
