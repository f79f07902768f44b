/** A forwarded message is a new post. Its first line says so, in every version. */

/** Such a message mentions nobody. */
export const isForwarded = (text: string): boolean =>
  /^\*Forwarded(?: from [^*\n]+)?\*(?:\n|$)/u.test(text);

/** Forwarding again keeps the first author. */
export function forwardedText(text: string, author: string): string {
  if (isForwarded(text)) return text;
  const name = author.replaceAll(/[\s*`[\]@]+/gu, " ").trim();
  return `*Forwarded${name && ` from ${name}`}*${text && `\n${text}`}`;
}
