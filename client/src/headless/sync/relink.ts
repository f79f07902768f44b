/** Rewrites the link addresses in a Markdown text, and changes nothing around them. Pure. */
import { encodeAddress } from "../../model/export/wiki-links.ts";
import { parseFrontMatter } from "../../model/import/front-matter.ts";

export const linkKey = (address: string, isName: boolean): string =>
  isName ? `[${address}` : `(${address.replace(/#.*/su, "")}`;

/** Encodes only what an address cannot contain. */
export const addressOf = (path: string): string =>
  path.replaceAll(/[\s\p{Cc}<>"\\`%#?:&|[\]()]/gu, (character) =>
    /[()]/u.test(character) ? `%2${character === "(" ? 8 : 9}` : encodeURIComponent(character),
  );

/** A name in `[[ ]]`, an address in `< >`, or a bare one in a link or a definition, each up to its anchor. */
const addresses =
  /(?<=\[\[)([^[\]\n|#]*[^[\]\n|#\\])|(?<=\][(:]\s{0,9}<)([^<>\n#]+)|(?<=\]\(\s{0,9})(?!<)(?:[^\s()\\#]|\\.|\([^\s()]*\))+|(?<=\]:\s{0,9})(?!<)(?:[^\s[\]\\#]|\\.)+/gu;

/**
 * @param moved the new name or relative path for a link's key, or undefined if it stays.
 * @param keysIn the links that a text really has, as opposed to examples in code.
 */
export function relinked(
  text: string,
  moved: (key: string) => string | undefined,
  keysIn: (text: string) => ReadonlySet<string>,
): string {
  const bodyStart = text.length - parseFrontMatter(text).body.length;
  const rewritten = (write: (next: string, probe: string, isName: boolean) => string | undefined) =>
    text.replaceAll(addresses, (typed, name?: string, enclosed?: string, at = 0) => {
      const isName = name !== undefined;
      const address = encodeAddress(typed.replaceAll(/\\(?=[!-/:-@[-`{-~])/gu, ""));
      const to = at < bodyStart ? undefined : moved(linkKey(name?.trim() ?? address, isName));
      if (to === undefined) return typed;
      const isLiteral = isName || (enclosed !== undefined && !/[<>#?\\]|%\p{AHex}{2}/u.test(to));
      return write(isLiteral ? to : addressOf(to), `skein-probe-${at}`, isName) ?? typed;
    });
  const probed = rewritten((_, probe) => probe);
  if (probed === text) return text;
  const keys = keysIn(probed);
  return rewritten((next, probe, isName) => (keys.has(linkKey(probe, isName)) ? next : undefined));
}

/** A fenced code block, or a link definition up to its address and that address. */
const definitions = /^ *(`{3,}|~{3,})[^]*?^ *\1|^( {0,3}\[[^\]^][^\]]*\]:\s*)(<[^>\n]*>|\S+)/gmu;

const keyOfAddress = (typed: string): string =>
  linkKey(encodeAddress(typed.replaceAll(/^<|>$/gu, "")), false);

/**
 * A note stores link definitions as text, with the addresses that were typed. Gives those in `printed`
 * the relative addresses that they have in `file`, where `hasMoved` accepts the two keys.
 */
export function withDefinitionsOf(
  printed: string,
  file: () => string,
  hasMoved: (from: string, to: string) => boolean,
): string {
  if (!printed.includes("]:")) return printed;
  const own = [...file().matchAll(definitions)];
  return printed.replaceAll(definitions, (whole, _?: string, label?: string, from?: string) => {
    // A label can be defined twice, so each definition is used once.
    const at = own.findIndex((match) => match[2] === label);
    const to = at < 0 ? undefined : own.splice(at, 1)[0]?.[3];
    if (from === undefined || to === undefined || /^<?[a-z][a-z\d+.-]*:/iu.test(from)) return whole;
    return hasMoved(keyOfAddress(from), keyOfAddress(to)) ? `${label}${to}` : whole;
  });
}
