/** Finds a WhatsApp message's attachment by the names in the export, because the words around it are translated. */
import type { VaultFile } from "../vault-file.ts";
import { nameOf } from "../vault-map.ts";

export interface Marker {
  readonly file: VaultFile;
  /** The message without the marker, the text that names the attachment. */
  readonly caption: string;
  /** The words after a name that is not within the brackets. A person could have typed them. */
  readonly label?: string;
}

/** Windows drops a final dot when it unpacks a file. */
const keyOf = (name: string): string =>
  name
    .replaceAll(/\p{Cf}/gu, "")
    .replaceAll(/\s+/gu, " ")
    .trim()
    .replace(/\.$/u, "")
    .normalize();

const lineCharsMax = 600;

export function markerFinder(files: readonly VaultFile[]): (text: string) => Marker | undefined {
  const byName = new Map(files.map((file) => [keyOf(nameOf(file.path)), file]));
  const named = (name: string): VaultFile | undefined => byName.get(keyOf(name));
  const breaksIn = (text: string): number[] =>
    Array.from(text.matchAll(/^|[\s:：\p{Cf}]/gu), ({ 0: mark, index }) => index + mark.length);
  return (text) => {
    if (byName.size === 0) return undefined;
    const without = (from: number, to: number): string =>
      text.slice(0, from).replace(/\p{Bidi_Control}$/u, "") + text.slice(to);
    // <attached: name> and <name attached>
    for (const { 0: whole, 1: inner = "", index } of text.matchAll(/<([^<>\n]{1,300})>/gu)) {
      for (const at of breaksIn(inner)) {
        const file = named(inner.slice(at)) ?? named(inner.slice(0, at));
        if (file) return { file, caption: without(index, index + whole.length) };
      }
    }
    // name (file attached) and name <attached>
    const [line = ""] = text.slice(0, lineCharsMax).split("\n", 1);
    for (const { 0: label, index } of [...line.matchAll(/[(（<][^()（）<>]+[)）>]/gu)]
      .slice(-3)
      .toReversed()) {
      const [name = ""] = line.slice(0, index).split(/\s•\s(?=\p{Cf}*\p{Nd}[^.]*$)/u, 1);
      for (const at of breaksIn(name)) {
        const file = named(name.slice(at));
        if (file) return { file, caption: without(at, index + label.length), label: keyOf(label) };
      }
    }
    // "vCard attached: name" on older iPhones. A person could have typed it, so the words stay.
    const file = named(/[:：](.+)/u.exec(line)?.[1] ?? "");
    return file && { file, caption: text };
  };
}
