/** Tells `Author: text` from a WhatsApp group notice, without knowing the language. */

export interface Authored {
  /** Empty for a notice. */
  readonly author: string;
  readonly body: string;
}

export const authorForm: RegExp = /^([^\n]{1,100}?)(?::(?:\s|$)|：)/u;

/** @param texts the messages of one chat, without their timestamps. */
export function authorReader(
  texts: readonly string[],
  chatName: string,
): (text: string) => Authored {
  // A name may contain a quotation mark too. The author's other messages show that it is a name.
  const authors = new Set<string>();
  for (const text of texts) {
    const [whole, name] = authorForm.exec(text) ?? [];
    if (whole && name && !authors.has(name) && !isInQuotation(name, text.slice(whole.length)))
      authors.add(name);
  }
  const group = groupPrefix(texts, chatName);
  return (text) => {
    if (group && text.startsWith(group)) return { author: "", body: text.slice(group.length) };
    const [whole = "", name = ""] = authorForm.exec(text) ?? [];
    if (!authors.has(name)) return { author: "", body: text };
    const author = name
      .replaceAll(/\p{Bidi_Control}/gu, "")
      .replaceAll(/\s+/gu, " ")
      .trim();
    return { author, body: text.slice(whole.length) };
  };
}

function isInQuotation(before: string, after: string): boolean {
  const double = /["“”„«»「」『』״]/gu;
  if ((before.match(double)?.length ?? 0) % 2 === 1) return after.search(double) >= 0;
  return (
    /(?:^|\s)['‘‚‹](?:[^'‘’›]|['’](?=\p{Ll}))*$/u.test(before) && /['‘’›](?!\p{Ll})/u.test(after)
  );
}

/**
 * An iPhone gives notices the group as their author and starts them with a direction mark. The first is the long one
 * about encryption, or names the group.
 */
function groupPrefix(texts: readonly string[], chatName: string): string | undefined {
  const [, prefix, name = "", body = ""] =
    /^((.{1,100}?):\s)[\u200E\u200F](.*)/u.exec(texts[0] ?? "") ?? [];
  if (prefix === undefined || /<|\.\w+\s\(|:\/\//u.test(body)) return undefined;
  const isNotice = name === chatName || body.includes(name) || body.length > 60;
  const isPerson = texts.some(
    (text) => text.startsWith(prefix) && !/^[\u200E\u200F][^<]/u.test(text.slice(prefix.length)),
  );
  return isNotice && !isPerson ? prefix : undefined;
}
