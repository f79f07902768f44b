/**
 * Pads plaintexts with Padmé (Nikitin, Barman, Lueks, Underwood, Hubaux, Ford, "Reducing Metadata
 * Leakage from Encrypted Files and Communication with PURBs", PETS 2019). A length up to n then
 * leaks only O(log log n) bits, for at most 12 % overhead. Short plaintexts are not padded, so that
 * a keystroke does not double in size.
 */

export const paddedFrom = 64;

/** The length to which `length` bytes are padded: its Padmé length, but at most `lengthMax`. */
export function paddedLength(length: number, lengthMax: number): number {
  if (length < paddedFrom) return length;
  const exponent = floorLog2(length);
  const keptBits = floorLog2(exponent) + 1;
  const droppedMask = (1 << (exponent - keptBits)) - 1;
  return Math.min((length + droppedMask) & ~droppedMask, lengthMax);
}

/** Pads `bytes` with zeros. The format must encode its own length. */
export function padded(bytes: Uint8Array, lengthMax: number): Uint8Array<ArrayBuffer> {
  if (bytes.length > lengthMax) throw new RangeError(`${bytes.length} bytes exceed ${lengthMax}`);
  const result = new Uint8Array(paddedLength(bytes.length, lengthMax));
  result.set(bytes);
  return result;
}

/** For integers from 1 to 2^31 − 1. */
const floorLog2 = (value: number): number => 31 - Math.clz32(value);
