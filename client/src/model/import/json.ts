/** Reads another app's JSON, in which any value can be missing or have the wrong type. */
import { stringOf } from "../note/source-syntax.ts";

export type Json = Readonly<Record<string, unknown>>;

export const recordOf = (value: unknown): Json =>
  typeof value === "object" && value !== null ? (value as Json) : {};

export const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** The first of the properties that is a non-empty string. */
export const firstOf = (value: unknown, ...keys: readonly string[]): string =>
  keys.map((key) => stringOf(recordOf(value)[key])).find(Boolean) ?? "";

/** Undefined for invalid JSON. Any Unicode space may separate values. */
export const parseJson = (text: string): unknown =>
  parsed(text) ?? (/[^\S\n\t ]/u.test(text) ? parsed(withPlainSpaces(text)) : undefined);

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function withPlainSpaces(text: string): string {
  let isInString = false;
  return text.replaceAll(/\\.|"|[^\S\n\t ]/gu, (token) => {
    if (token === '"') isInString = !isInString;
    return isInString || token.trim() !== "" ? token : " ";
  });
}

const depthMax = 40;

/** The strings under these keys at any depth. Those of one object come in the order of `keys`. */
export function stringsIn(value: unknown, keys: readonly string[], depth = 0): string[] {
  if (depth > depthMax) return [];
  const rank = (key: string): number => (keys.includes(key) ? keys.indexOf(key) : keys.length);
  return Object.entries(recordOf(value))
    .toSorted(([a], [b]) => rank(a) - rank(b))
    .flatMap(([key, inner]) =>
      keys.includes(key) && typeof inner === "string" ? [inner] : stringsIn(inner, keys, depth + 1),
    );
}
