/**
 * Fractional indexing: order keys that sort as strings and always have room between them (Figma,
 * "Realtime editing of ordered sequences", 2017; David Greenspan, "Implementing fractional
 * indexing"). A key is an integer followed by a fraction, both in base 62. The integer's first
 * character encodes its length, so ten thousand appended items have keys of four characters. Only
 * insertion between neighbours lengthens the fraction.
 */
const digits = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
const zero = "0";
const last = "z";

/** The key of the first item in an empty list. */
const middleInteger = "a0";
/** A lower bound that is not a valid key, because nothing could be inserted before it. */
const smallestInteger = `A${zero.repeat(26)}`;

const keyForm = /^(?:[a-z][0-9A-Za-z]+|[A-Z][0-9A-Za-z]+)$/;

/** Whether `keyBetween` accepts the key. Keys from other members are untrusted. */
export function isOrderKey(key: string): boolean {
  if (!keyForm.test(key) || key === smallestInteger) return false;
  return key.length >= integerLength(key) && !(hasFraction(key) && key.endsWith(zero));
}

const hasFraction = (key: string): boolean => key.length > integerLength(key);

/**
 * Returns a key between `below` and `above`, either of which may be undefined. If they are equal or
 * reversed, the key is just after `below`.
 */
export function keyBetween(below: string | undefined, above: string | undefined): string {
  if (below === undefined) return above === undefined ? middleInteger : keyBefore(above);
  if (above === undefined || above <= below) return keyAfter(below);
  const [low, high] = [integerOf(below), integerOf(above)];
  if (low === high) return low + middle(fractionOf(below), fractionOf(above));
  const next = incremented(low);
  if (next !== undefined && next < above) return next;
  return low + middle(fractionOf(below), undefined);
}

function keyBefore(above: string): string {
  const integer = integerOf(above);
  if (integer === smallestInteger) return integer + middle("", fractionOf(above));
  if (integer < above) return integer;
  const previous = decremented(integer);
  if (previous === undefined) throw new RangeError(`No order key comes before ${above}.`);
  return previous === smallestInteger ? previous + middle("", undefined) : previous;
}

const keyAfter = (below: string): string =>
  incremented(integerOf(below)) ?? integerOf(below) + middle(fractionOf(below), undefined);

/** `a` to `z` mean lengths 2 to 27 for ascending integers, and `Z` to `A` for descending ones. */
function integerLength(key: string): number {
  const head = key.charCodeAt(0);
  return head >= 0x61 ? head - 0x61 + 2 : 0x5a - head + 2;
}

const integerOf = (key: string): string => key.slice(0, integerLength(key));
const fractionOf = (key: string): string => key.slice(integerLength(key));

/** Returns a fraction between two others. An empty `below` is 0, and an undefined `above` is 1. */
function middle(below: string, above: string | undefined): string {
  let shared = 0;
  if (above !== undefined) {
    while ((below[shared] ?? zero) === above[shared]) shared++;
    if (shared > 0) {
      return above.slice(0, shared) + middle(below.slice(shared), above.slice(shared));
    }
  }
  const low = below === "" ? 0 : digits.indexOf(below.charAt(0));
  const high = above === undefined ? digits.length : digits.indexOf(above.charAt(0));
  if (high - low > 1) return digits.charAt((low + high) >>> 1);
  if (above !== undefined && above.length > 1) return above.charAt(0);
  return digits.charAt(low) + middle(below.slice(1), undefined);
}

/** Returns the next integer, or undefined after the greatest. */
function incremented(integer: string): string | undefined {
  const characters = integer.slice(1).split("");
  for (let at = characters.length - 1; at >= 0; at--) {
    const digit = digits.indexOf(characters[at] ?? "") + 1;
    if (digit < digits.length) {
      characters[at] = digits.charAt(digit);
      return integer.charAt(0) + characters.join("");
    }
    characters[at] = zero;
  }
  const head = integer.charAt(0);
  if (head === last) return undefined;
  if (head === "Z") return middleInteger;
  const next = String.fromCharCode(head.charCodeAt(0) + 1);
  return next + zero.repeat(integerLength(next) - 1);
}

/** Returns the previous integer, or undefined before the smallest. */
function decremented(integer: string): string | undefined {
  const characters = integer.slice(1).split("");
  for (let at = characters.length - 1; at >= 0; at--) {
    const digit = digits.indexOf(characters[at] ?? "") - 1;
    if (digit >= 0) {
      characters[at] = digits.charAt(digit);
      return integer.charAt(0) + characters.join("");
    }
    characters[at] = last;
  }
  const head = integer.charAt(0);
  if (head === "A") return undefined;
  if (head === "a") return `Z${last}`;
  const previous = String.fromCharCode(head.charCodeAt(0) - 1);
  return previous + last.repeat(integerLength(previous) - 1);
}
