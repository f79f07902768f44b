/** The operator's Web Push settings. */
import { isIP } from "node:net";
import { isLoopback } from "./address.ts";
import { parseOrigins, InvalidSetting } from "./setting-values.ts";

export interface PushConfig {
  /** The allowed origins of push services; `*.` stands for any subdomain. */
  readonly services: readonly string[];
  /** A `mailto:` or `https:` URL at which push services can reach the operator. */
  readonly contact: string;
}

/** The push services of Chrome, Chromium, Firefox, Safari and Edge. */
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
  contact: contact ?? origins.find(isPublicContact) ?? "mailto:nobody@example.com",
});

/** Apple answers 403 BadJwtToken to a contact with a local name. */
function isPublicContact(contact: string): boolean {
  const { protocol, hostname, pathname } = new URL(contact);
  const host = (hostname || pathname.replace(/.*@/, "")).replace(/\.$/, "");
  const isLocal = /^[^.]*$|\.(local|localhost|localdomain|internal|lan|home|arpa)$/i.test(host);
  return protocol !== "http:" && !isLocal && isIP(host) === 0;
}

/** Asks for a public contact, unless the relay has no HTTPS origin for phones to open. */
export function pushContactWarnings(
  contact: string | undefined,
  origins: readonly string[] = [],
): string[] {
  const candidates =
    contact === undefined ? origins.filter((origin) => origin.startsWith("https:")) : [contact];
  if (candidates.some(isPublicContact) || candidates.length === 0) return [];
  return [
    "Apple may refuse this relay's push notifications. Set SKEIN_PUSH_CONTACT to a mailto: or https: URL with a public domain.",
  ];
}

export function parsePushServices(text: string): readonly string[] | InvalidSetting {
  const origins = parseOrigins(text);
  if (origins instanceof InvalidSetting) return origins;
  for (const origin of origins) {
    const { protocol, hostname } = new URL(origin);
    if (protocol !== "https:" && !isLoopback(hostname))
      return new InvalidSetting(
        `names ${origin}, but push services on other machines need https://`,
      );
    if (!/^(\*\.[a-z\d-]+\.)?[a-z\d][a-z\d.-]*$/.test(hostname))
      return new InvalidSetting(
        `names ${origin}, which is neither a host name nor *. followed by a domain`,
      );
  }
  return origins;
}

export const parsePushContact = (text: string): string | InvalidSetting =>
  /^(mailto:\S+@|https:\/\/)\S+$/.test(text) && URL.canParse(text)
    ? text
    : new InvalidSetting("is not a mailto: or https: URL");
