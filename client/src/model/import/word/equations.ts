/** Converts Word's equations (Office Math) to the TeX of a note's formulas. Mammoth ignores them. */
import { DomUtils } from "htmlparser2";
import { child, childrenOf, isOn, valueAt, type Xml } from "./word-xml.ts";

const escapes: Readonly<Record<string, string>> = {
  "\\": "\\backslash ",
  "^": "\\wedge ",
  "~": "\\sim ",
  "`": "'",
  " ": "\\ ",
};

const escaped = (text: string): string =>
  text
    .replaceAll(/\s/gu, " ")
    .replaceAll(/[\\^~` {}$%&#_]/gu, (sign) => escapes[sign] ?? `\\${sign}`);

/** By combining character. A hat is the default. */
const accents: Readonly<Record<string, string>> = {
  "\u0300": "grave",
  "\u0301": "acute",
  "\u0303": "tilde",
  "\u0304": "bar",
  "\u0305": "bar",
  "\u203E": "bar",
  "\u0307": "dot",
  "\u0308": "ddot",
  "\u030C": "check",
  "\u20D7": "vec",
};

export function texOf(element: Xml | undefined): string {
  if (element === undefined) return "";
  const part = (name: string) => `{${texOf(child(element, `m:${name}`))}}`;
  const option = (name: string) => valueAt(element, `${element.name}Pr`, `m:${name}`);
  const all = (name: string) =>
    childrenOf(element).flatMap((each) => (each.name === `m:${name}` ? [texOf(each)] : []));
  switch (element.name) {
    case "m:t":
      return escaped(DomUtils.textContent(element));
    case "m:f":
      return option("type") === "noBar"
        ? `{${part("num")}\\atop${part("den")}}`
        : `\\frac${part("num")}${part("den")}`;
    case "m:sSup":
      return `${part("e")}^${part("sup")}`;
    case "m:sSub":
      return `${part("e")}_${part("sub")}`;
    case "m:sSubSup":
      return `${part("e")}_${part("sub")}^${part("sup")}`;
    case "m:sPre":
      return `{}_${part("sub")}^${part("sup")}${part("e")}`;
    case "m:rad":
      return isOn(child(element, "m:radPr", "m:degHide"))
        ? `\\sqrt${part("e")}`
        : `\\sqrt[${part("deg")}]${part("e")}`;
    case "m:nary":
      return `${escaped(option("chr") ?? "∫")}_${part("sub")}^${part("sup")}${part("e")}`;
    case "m:d": {
      const open = escaped(option("begChr") ?? "(") || ".";
      const close = escaped(option("endChr") ?? ")") || ".";
      return `\\left${open}${all("e").join(escaped(option("sepChr") ?? "|"))}\\right${close}`;
    }
    case "m:func":
      return `${part("fName")}\\,${part("e")}`;
    case "m:limLow":
      return `\\underset${part("lim")}${part("e")}`;
    case "m:limUpp":
      return `\\overset${part("lim")}${part("e")}`;
    case "m:acc":
      return `\\${accents[option("chr") ?? ""] ?? "hat"}${part("e")}`;
    case "m:bar":
      return `\\${option("pos") === "top" ? "overline" : "underline"}${part("e")}`;
    case "m:m":
      return `\\begin{matrix}${all("mr").join("\\\\")}\\end{matrix}`;
    case "m:mr":
      return all("e").join("&");
    case "m:eqArr":
      return `\\begin{gathered}${all("e").join("\\\\")}\\end{gathered}`;
    default:
      return childrenOf(element).map(texOf).join("");
  }
}
