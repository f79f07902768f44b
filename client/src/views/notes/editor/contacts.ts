/** Finds the phone numbers, email addresses and short web addresses in a line of a note. */
import { autoLinks } from "../../../model/chat/auto-links.ts";
import { segmentsOf } from "../../../model/text/linkify.ts";

interface Contact {
  readonly text: string;
  readonly index: number;
  readonly href: string;
}

/** Leaves out full web addresses and what they contain. The link mark handles those. */
export function contactsIn(line: string): Contact[] {
  const contacts: Contact[] = [];
  let index = 0;
  for (const segment of segmentsOf(line)) {
    const isPlain = segment.href === undefined;
    for (const { text, href } of isPlain ? autoLinks(segment.text, []) : [segment]) {
      if (isPlain && href !== undefined) contacts.push({ text, index, href });
      index += text.length;
    }
  }
  return contacts;
}
