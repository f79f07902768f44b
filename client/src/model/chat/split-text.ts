/** Splits a text that is too long for one message: between lines, else between words, else between characters. */

const fence = "```";

/** A code block that spans two parts is closed and opened again. */
export function splitText(text: string, bytesMax: number): string[] {
  if (text.length * 3 <= bytesMax) return [text];
  const buffer = new Uint8Array(bytesMax);
  const fitting = (some: string, bytes: number): number =>
    new TextEncoder().encodeInto(some, buffer.subarray(0, bytes)).read;
  const parts: string[] = [];
  for (let at = 0, opening = ""; at < text.length;) {
    const next = opening + text.slice(at, at + bytesMax + 1);
    if (fitting(next, bytesMax) === next.length) return [...parts, next];
    const head = next.slice(0, fitting(next, bytesMax - fence.length - 1));
    const line = head.lastIndexOf("\n");
    const gap = line > head.length / 2 ? line : head.search(/\s\S*$/u);
    const hasGap = gap > opening.length;
    const part = hasGap ? head.slice(0, gap) : head;
    at += part.length - opening.length + (hasGap ? 1 : 0);
    const isInCode = (part.match(/^```/gmu)?.length ?? 0) % 2 === 1;
    parts.push(isInCode ? `${part}\n${fence}` : part);
    opening = isInCode ? `${fence}\n` : "";
  }
  return parts;
}
