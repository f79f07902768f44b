/** An imported message is signed by whoever imports it. Its first line names the original author, in every version. */

export type ChatSource = "Slack" | "Telegram" | "WhatsApp";

export const importedHeader = (author: string, source: ChatSource): string =>
  `**${
    author
      .replaceAll(/[\s*`]+/gu, " ")
      .slice(0, 100)
      .toWellFormed()
      .trim() || source
  }** (imported from ${source})`;

/** Such a message notifies nobody. */
export const isImported = (text: string): boolean =>
  /^\*\*[^*\n]+\*\* \(imported from \w+\)(?:\n|$)/u.test(text);
