/** Reads an event's description as plain text. */
import { Parser } from "htmlparser2";
import { type Component, textOf, textsOf } from "./components.ts";

const htmlUnitsMax = 100_000;

/** Only Google Calendar stores HTML there. Anywhere else, angle brackets are the author's text. */
export function descriptionOf(source: Component, calendar: Component): string {
  const written = textOf(source, "DESCRIPTION");
  // Untranslated: the name in a file's product id.
  const isHtml =
    textOf(calendar, "PRODID").includes("Google") &&
    written.length <= htmlUnitsMax &&
    /<br ?\/?>|<\/(a|b|i|u|p|li|div|span|html-blob)>/i.test(written);
  const text = isHtml ? withoutMarkup(written) : written;
  const addresses = new Set([textOf(source, "URL"), ...textsOf(source, "CONFERENCE")]);
  return [text, ...[...addresses].filter((address) => !text.includes(address))].join("\n").trim();
}

function withoutMarkup(html: string): string {
  let text = "";
  let address = "";
  new Parser({
    ontext: (piece) => (text += piece),
    onopentag: (name, { href = "" }) => {
      if (name === "a") address = href.replace(/^mailto:/, "");
      if (/^(p|div|ul|ol)$/.test(name) && !text.endsWith("\n")) text += "\n";
    },
    onclosetag: (name) => {
      if (name === "a" && !text.endsWith(address)) text += ` (${address})`;
      if (/^(br|p|div|li|td|h\d)$/.test(name)) text += "\n";
    },
    // An address in angle brackets is not a tag.
  }).end(html.replaceAll(/<(?=https?:|[\w.+-]+@)/g, "&lt;"));
  return text;
}
