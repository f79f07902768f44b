export const nonceBytes = 12;

/**
 * Builds an AES-GCM nonce from a counter: `u32 0 ‖ count u64`.
 * @param nonce the output buffer. It must hold zeros or an earlier result.
 */
export function countedNonce(
  count: number,
  nonce = new Uint8Array(nonceBytes),
): Uint8Array<ArrayBuffer> {
  if (!Number.isSafeInteger(count) || count < 0)
    throw new RangeError(`the nonce counter ${count} is not a non-negative integer`);
  for (let at = nonceBytes - 1, rest = count; at >= 4; at--) {
    // Storing a byte keeps the low eight bits.
    nonce[at] = rest;
    rest = Math.floor(rest / 0x100);
  }
  return nonce;
}
