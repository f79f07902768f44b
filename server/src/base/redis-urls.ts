import { parseRedisUrl, InvalidSetting } from "./setting-values.ts";

/** Splits SKEIN_REDIS_URL into URLs, only before a scheme, as a password may contain a comma. */
export const splitRedisUrls = (text: string): string[] => text.split(/\s*,\s*(?=rediss?:\/\/)/i);

/** One URL, or several for the nodes of a Redis Cluster. */
export function parseRedisUrls(text: string): string | InvalidSetting {
  const variants = new Set<string>();
  for (const url of splitRedisUrls(text)) {
    const parsed = parseRedisUrl(url);
    if (parsed instanceof InvalidSetting) return parsed;
    const { protocol, username, password, hostname, pathname } = new URL(url);
    if (hostname.includes(",")) return new InvalidSetting("needs a whole URL for each node");
    variants.add([protocol, username, password, Number(pathname.slice(1))].join(" "));
  }
  return variants.size > 1
    ? new InvalidSetting("lists URLs that differ in more than host and port")
    : text;
}
