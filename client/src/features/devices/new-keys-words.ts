/** What somebody has to do in each of their spaces whose keys somebody else has. */
export interface WayOut {
  readonly space: string;
  /** Names of owners whose removal of this person holds. */
  readonly removers: readonly string[];
  readonly isAlone: boolean;
}

const anyOf = new Intl.ListFormat("en", { type: "disjunction" });
const namedMax = 3;

export function wayOutWords({ removers, isAlone }: WayOut): string {
  if (removers.length > 0) {
    return `Ask ${anyOf.format(removers.slice(0, namedMax))}, in person or by phone, to remove you and whoever has come by your links since, and to give you a new link.`;
  }
  const move = "Export it now. With your new keys, make a new space and import the notes";
  return isAlone
    ? `Nobody else is here who could remove you. ${move}; messages stay in the export.`
    : `Nobody here can remove you for good. ${move}; messages stay in the export. Invite the others there, and tell them in person or by phone to write here no more.`;
}

export const talksWords =
  "Whoever talks with you alone has to be told, too: those conversations stay open to your old keys.";

/** To be kept elsewhere: this device forgets them. */
export const stepsWords = (ways: readonly WayOut[]): string =>
  [...ways.map((way) => `${way.space}: ${wayOutWords(way)}`), talksWords].join("\n\n");
