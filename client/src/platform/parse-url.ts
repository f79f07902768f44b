/** `URL.parse`, which Safari has from 18 on and Chromium from 126. */
export const parseUrl = (address: string): URL | null =>
  URL.canParse(address) ? new URL(address) : null;
