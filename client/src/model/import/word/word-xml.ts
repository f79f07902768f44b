/** Parses and queries the XML parts of a Word file. */
import { render } from "dom-serializer";
import { DomUtils, parseDocument } from "htmlparser2";

export type Xml = ReturnType<typeof DomUtils.findAll>[number];
export type XmlDocument = ReturnType<typeof parseDocument>;

export const parseXml = (text: string): XmlDocument => parseDocument(text, { xmlMode: true });

export const xmlText = (document: XmlDocument): string =>
  render(document, { xmlMode: true, encodeEntities: "utf8" });

export const descendants = (parent: Xml | XmlDocument, ...names: readonly string[]): Xml[] =>
  DomUtils.findAll(({ name }) => names.includes(name), parent.children);

export const childrenOf = (parent: Xml | undefined): Xml[] =>
  (parent?.children ?? []).filter((node): node is Xml => "attribs" in node);

/** Follows a path of child names. */
export const child = (parent: Xml | undefined, ...path: readonly string[]): Xml | undefined =>
  path.reduce((at, name) => childrenOf(at).find((each) => each.name === name), parent);

/** The `val` attribute of the element at a path. */
export function valueAt(parent: Xml | undefined, ...path: readonly string[]): string | undefined {
  const attributes = child(parent, ...path)?.attribs;
  return attributes?.["w:val"] ?? attributes?.["m:val"];
}

/** Whether a switch such as `w:vanish` is present and on. */
export const isOn = (element: Xml | undefined): boolean =>
  element !== undefined && !/^(?:0|false|off)$/u.test(valueAt(element) ?? "");

export const escapeXml = (text: string): string =>
  text.replaceAll(/[<&"]/gu, (sign) => `&#${sign.codePointAt(0)};`);

/** Parses one element. */
export const xmlOf = (markup: string): Xml => parseXml(markup).firstChild as Xml;

export function replaceWith(element: Xml, nodes: Xml["children"]): void {
  for (const node of [...nodes]) DomUtils.prepend(element, node);
  DomUtils.removeElement(element);
}
