/**
 * Builds the header line that names the original author of an imported or guest message, which is
 * signed by someone else. It is plain text, so that every client version shows it.
 */

export type ChatSource = "Slack" | "Telegram" | "WhatsApp";

const boldName = (author: string, fallback: string): string =>
  `**${
    author
      .replaceAll(/[\s*`]+/gu, " ")
      .slice(0, 100)
      .toWellFormed()
      .trim() || fallback
  }**`;

export const importedHeader = (author: string, source: ChatSource): string =>
  `${boldName(author, source)} (imported from ${source})`;

// Untranslated: stored, and translated for display in markers.ts.
export const guestHeader = (author: string): string =>
  `${boldName(author, "Guest")} (via guest link)`;

// Untranslated: stored, and translated for display in markers.ts.
export const movedHeader = (author: string): string =>
  `${boldName(author, "Member")} (before the note moved)`;

/** Such a message notifies nobody. */
export const isImported = (text: string): boolean =>
  /^\*\*[^*\n]+\*\* \((?:imported from \w+|via guest link|before the note moved)\)(?:\n|$)/u.test(
    text,
  );

export interface ImportedText {
  /** Only the importer vouches for this name. */
  readonly author: string;
  readonly source: string;
  readonly body: string;
}

/** Splits a message of an imported chat. Undefined for any other message. */
export function importedText(text: string): ImportedText | undefined {
  const [header, author = "", source = ""] =
    /^\*\*([^*\n]+)\*\* \(imported from (Slack|Telegram|WhatsApp)\)(?:\n|$)/u.exec(text) ?? [];
  return header === undefined ? undefined : { author, source, body: text.slice(header.length) };
}
