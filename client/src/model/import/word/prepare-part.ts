/**
 * Rewrites the body or the footnotes of a Word file before Mammoth reads them. Mammoth would drop equations, simple
 * fields, list numbers and some text boxes, and would show hidden text.
 */
import { DomUtils } from "htmlparser2";
import { texOf } from "./equations.ts";
import type { Loss } from "./losses.ts";
import type { ParagraphRoles } from "./paragraph-roles.ts";
import {
  child,
  childrenOf,
  descendants,
  escapeXml,
  isOn,
  parseXml,
  replaceWith,
  valueAt,
  type Xml,
  type XmlDocument,
  xmlOf,
  xmlText,
} from "./word-xml.ts";

/** The run style of a formula. */
export const formulaStyle = "skein:formula";
/** Mammoth's paragraphs have no field for a role, so it travels as a bookmark: this prefix, and an index. */
export const roleMark = "skein:role:";

export interface Preparation {
  readonly roles: ParagraphRoles;
  readonly lose: (loss: Loss) => void;
  /** Returns the paragraph's index. */
  readonly addParagraph: (paragraph: Xml) => number;
}

export function preparePart(text: string, { roles, lose, addParagraph }: Preparation): string {
  const part = parseXml(text);
  // Mammoth reads the fallback, which repeats the content in an older form.
  for (const choices of descendants(part, "mc:AlternateContent")) {
    const chosen = child(choices, "mc:Fallback") ?? child(choices, "mc:Choice");
    if (chosen?.name === "mc:Fallback" && hasDrawings(choices)) lose("drawings");
    replaceWith(choices, chosen?.children ?? []);
  }
  if (hasDrawings(part) || descendants(part, "o:OLEObject", "w:altChunk").length > 0)
    lose("drawings");
  acceptChanges(part, lose);
  removeHidden(part, roles, lose);
  for (const box of descendants(part, "w:txbxContent").toReversed()) {
    if (DomUtils.textContent(box).trim() !== "") lose("boxes");
    const anchor = paragraphAround(box);
    for (const block of childrenOf(box).toReversed()) if (anchor) DomUtils.append(anchor, block);
  }
  for (const picture of descendants(part, "a:blip")) {
    if (picture.attribs["r:embed"] !== undefined) continue;
    lose("linkedPictures");
    DomUtils.removeElement(picture);
  }
  convertEquations(part, lose);
  for (const field of descendants(part, "w:fldSimple", "w:dir", "w:bdo", "m:oMathPara"))
    replaceWith(field, field.children);
  // A row can start in a later column.
  for (const gap of descendants(part, "w:gridBefore")) {
    const span = Number(valueAt(gap));
    const cell = `<w:tc><w:tcPr><w:gridSpan w:val="${span}"/></w:tcPr></w:tc>`;
    if (span > 0) DomUtils.append(gap.parent as Xml, xmlOf(cell));
  }
  // Mammoth knows only the symbol fonts. In any other, the code is Unicode's.
  for (const symbol of descendants(part, "w:sym")) {
    const { "w:char": code = "", "w:font": font = "" } = symbol.attribs;
    if (/^[1-9a-c][\da-f]{3}$/iu.test(code) && !/symbol$|dings/iu.test(font))
      replaceWith(symbol, [xmlOf(`<w:t>&#x${code};</w:t>`)]);
  }
  for (const end of descendants(part, "w:cr")) end.name = "w:br";
  for (const tab of descendants(part, "w:ptab")) tab.name = "w:tab";
  for (const paragraph of descendants(part, "w:p")) {
    // A deleted paragraph is joined to the next one, and has no number.
    if (child(paragraph, "w:pPr", "w:rPr", "w:del")) continue;
    const mark = `<w:bookmarkStart w:name="${roleMark}${addParagraph(paragraph)}"/>`;
    DomUtils.appendChild(paragraph, xmlOf(mark));
  }
  return xmlText(part);
}

/** Graphics other than pictures and text boxes. */
const hasDrawings = (parent: Xml | XmlDocument): boolean =>
  descendants(parent, "a:graphicData").some(
    (graphic) => !child(graphic, "pic:pic") && !child(graphic, "wps:wsp", "wps:txbx"),
  );

function paragraphAround({ parent }: Xml): Xml | undefined {
  if (parent === null || !("attribs" in parent)) return undefined;
  return parent.name === "w:p" ? parent : paragraphAround(parent);
}

function acceptChanges(part: XmlDocument, lose: Preparation["lose"]): void {
  const names = ["w:ins", "w:del", "w:moveTo", "w:moveFrom", "w:rPrChange", "w:pPrChange"];
  for (const change of descendants(part, ...names)) {
    lose("changes");
    // An empty one marks a paragraph or a row, which Mammoth handles.
    const isRemoved = change.name === "w:del" || change.name === "w:moveFrom";
    if (isRemoved && change.children.length > 0) DomUtils.removeElement(change);
  }
}

function removeHidden(part: XmlDocument, roles: ParagraphRoles, lose: Preparation["lose"]): void {
  for (const run of descendants(part, "w:r")) {
    const paragraphStyle = valueAt(paragraphAround(run), "w:pPr", "w:pStyle");
    const setting = [valueAt(run, "w:rPr", "w:rStyle"), paragraphStyle]
      .flatMap((style) => roles.withStyles(run, style))
      .map((each) => child(each, "w:rPr", "w:vanish"))
      .find(Boolean);
    if (!isOn(setting)) continue;
    // The marks of a field stay, because its other runs may be visible.
    for (const content of childrenOf(run)) {
      if (/^w:(?:rPr|fldChar|instrText|commentReference)$/u.test(content.name)) continue;
      lose("hidden");
      DomUtils.removeElement(content);
    }
  }
}

function convertEquations(part: XmlDocument, lose: Preparation["lose"]): void {
  for (const equation of descendants(part, "m:oMath")) {
    const tex = texOf(equation);
    const sign = (equation.parent as Xml).name === "m:oMathPara" ? "$$" : "$";
    // A formula cannot end with a space.
    const source = escapeXml(`${sign}${tex}${tex.endsWith(" ") ? "{}" : ""}${sign}`);
    const run = `<w:r><w:rPr><w:rStyle w:val="${formulaStyle}"/></w:rPr><w:t>${source}</w:t></w:r>`;
    replaceWith(equation, tex === "" ? [] : [xmlOf(run)]);
    lose("equations");
  }
}
