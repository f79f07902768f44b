/** Makes invite links that open a developer's own page (docs/protocol/invites.md). */
import { parseUrl } from "../platform/parse-url.ts";
import { SkeinError } from "./errors.ts";

/** Checks the `page` option. Drops its fragment, which in `location.href` can hold another invite. */
export function checkPage(value: unknown, name: string): string {
  const text = value instanceof URL ? value.href : value;
  const url = typeof text === "string" ? parseUrl(text) : null;
  if (url === null || !/^https?:$/.test(url.protocol) || url.username + url.password !== "") {
    throw new SkeinError(
      "invalid-input",
      `\`${name}\` must be a full address such as https://app.example/editor, without a login.`,
    );
  }
  url.hash = "";
  return url.href;
}

/** Points a relay's invite link at `page`, a result of `checkPage`, if there is one. */
export function linkToPage(link: string, page: string | URL | undefined): string {
  if (page === undefined) return link;
  const relay = encodeURIComponent(new URL(link).origin);
  return `${String(page)}#/join/${relay}${link.slice(link.lastIndexOf("/"))}`;
}
