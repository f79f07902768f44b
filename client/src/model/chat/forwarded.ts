/**
 * Marks a message as forwarded with a header line in its text, which every client version shows.
 */

/** Mentions in a forwarded message notify nobody. */
export const isForwarded = (text: string): boolean =>
  /^\*Forwarded(?: from [^*\n]+)?\*(?:\n|$)/u.test(text);

/** Forwarding again keeps the first author. */
export function forwardedText(text: string, author: string): string {
  if (isForwarded(text)) return text;
  const name = author.replaceAll(/[\s*`[\]@]+/gu, " ").trim();
  return `*Forwarded${name && ` from ${name}`}*${text && `\n${text}`}`;
}
