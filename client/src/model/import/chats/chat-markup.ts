/** Converts the markup of Slack and WhatsApp, where a fence has no language and one star means bold. */
export const withMarkdown = (text: string): string =>
  text
    .replaceAll(
      /\n?```\n?(.+?)\n?```\n?|`[^`\n]+`|https?:\/\/[^\s|>]+|(?<![\p{Cased}\p{N}*/\\)])(\*[^\s*](?:[^*\n]*[^\s*])?\*)(?![a-zA-Z\d*])/gsu,
      (whole, code?: string, bold?: string) => {
        if (code !== undefined) return `\n\`\`\`\n${code}\n\`\`\`\n`;
        return bold === undefined ? whole : `*${bold}*`;
      },
    )
    .trim();
