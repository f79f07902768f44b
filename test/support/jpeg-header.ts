/** The start of a square JPEG, which is all that the runtime checks. Each size gives another picture. */
export function jpegHeader(side: number): { readonly bytes: Uint8Array; readonly url: string } {
  const size = [side >> 8, side & 0xff];
  const bytes = Uint8Array.from([0xff, 0xd8, 0xff, 0xc0, 0, 17, 8, ...size, ...size]);
  return { bytes, url: `data:image/jpeg;base64,${Buffer.from(bytes).toString("base64")}` };
}
