/** The operator's Web Push settings. */
import { isLoopback } from "./address.ts";
import { parseOrigins, Wrong } from "./setting-values.ts";

export interface PushConfig {
  /** The allowed origins of push services; `*.` stands for any subdomain. */
  readonly services: readonly string[];
  /** A `mailto:` or `https:` URL at which push services can reach the operator. */
  readonly contact: string;
}

/** Of Chrome, Chromium, Firefox, Safari and Edge. */
const browserServices = [
  "https://fcm.googleapis.com",
  "https://jmt17.google.com",
  "https://updates.push.services.mozilla.com",
  "https://*.push.apple.com",
  "https://*.notify.windows.com",
];

export const pushConfig = (
  services: readonly string[],
  contact: string | undefined,
  origins: readonly string[] = [],
): PushConfig => ({
  services: [...browserServices, ...services],
  // Tokens must name a contact, even for a relay without a public address.
  contact:
    contact ?? origins.find((origin) => origin.startsWith("https:")) ?? "mailto:nobody@example.com",
});

export function parsePushServices(text: string): readonly string[] | Wrong {
  const origins = parseOrigins(text);
  if (origins instanceof Wrong) return origins;
  for (const origin of origins) {
    const { protocol, hostname } = new URL(origin);
    if (protocol !== "https:" && !isLoopback(hostname))
      return new Wrong(`names ${origin}, but push services on other machines need https://`);
    if (!/^(\*\.[a-z\d-]+\.)?[a-z\d][a-z\d.-]*$/.test(hostname))
      return new Wrong(`names ${origin}, which is neither a host name nor *. followed by a domain`);
  }
  return origins;
}

export const parsePushContact = (text: string): string | Wrong =>
  /^(mailto:\S+@|https:\/\/)\S+$/.test(text) && URL.canParse(text)
    ? text
    : new Wrong("is not a mailto: or https: URL");
