/**
 * A forwarded message is a new post with a header line, so that every client version shows it as
 * forwarded.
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
