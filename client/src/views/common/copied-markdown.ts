/**
 * Remembers the note that this tab last copied as Markdown. A paste keeps backslashes, because most
 * text that resembles Markdown is not. In this text they are certainly escapes.
 */

let lastCopied: string | undefined;

export function rememberCopiedMarkdown(markdown: string): string {
  lastCopied = markdown;
  return markdown;
}

/** Windows' clipboard changes line ends. */
export const isCopiedMarkdown = (pasted: string): boolean =>
  pasted.replaceAll("\r\n", "\n") === lastCopied;
