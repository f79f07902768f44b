/** Offers a blob as a download. */

/** The delay before the object URL is revoked, since a download starts asynchronously. */
const freeAfterMs = 60_000;

export function saveBlob(blob: Blob, name: string): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), freeAfterMs);
}
