/** The XML elements of an Evernote export, and the styles in which Evernote keeps its own attributes. */

export interface XmlElement {
  readonly name: string;
  readonly children: XmlElement[];
  text: string;
}

export const all = (parent: XmlElement | undefined, name: string): XmlElement[] =>
  parent?.children.filter((child) => child.name === name) ?? [];

export const textIn = (parent: XmlElement | undefined, name: string): string =>
  all(parent, name)[0]?.text.trim() ?? "";

export const isoTime = (text: string): string =>
  text.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z$/u, "$1-$2-$3T$4:$5:$6Z");

export const styleOf = ({ style }: HTMLElement, name: string): string =>
  style.getPropertyValue(`--en-${name}`).trim();
