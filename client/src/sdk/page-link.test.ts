import { expect, it } from "vitest";
import { formatInviteLink, parseInviteLink } from "@skein/shared/space/invite-link.ts";
import { checkPage, linkToPage } from "./page-link.ts";

const token = { code: new Uint8Array(8).fill(1), secret: new Uint8Array(16).fill(2) };
const relay = "https://relay.example:8443";
const linkTo = (page: unknown, origin = relay): string =>
  linkToPage(formatInviteLink(origin, token), checkPage(page, "page"));
const link = linkTo("https://my.app/editor?plan=7");

it("an invite link to a custom page keeps its path and query, and puts the relay and the secret in the fragment", () => {
  expect(link).toBe(
    "https://my.app/editor?plan=7#/join/https%3A%2F%2Frelay.example%3A8443/AQEBAQEBAQE.AgICAgICAgICAgICAgICAg",
  );
});

it("an invite link built from a page URL that already contains an invite replaces that invite", () => {
  expect(linkTo(new URL(linkTo(link, "https://earlier.example")))).toBe(link);
});

it.each([relay, "http://localhost:8787", "http://[::1]:8787"])(
  "an invite link preserves the relay origin %s",
  (origin) => {
    const parsed = parseInviteLink(linkTo("https://my.app", origin));
    expect(parsed).toEqual({ kind: "invite link", origin, ...token });
  },
);

it.each([
  `Join us at <${link}>.`,
  `[the plan](${link})!`,
  link.replace("#", "%23"),
  decodeURIComponent(link),
  new URL(link).hash,
  linkTo("https://my.app/ada's plan?next=https://other.example/"),
])("extracts the relay address and the invite from the pasted text %s", (text) => {
  expect(parseInviteLink(text)).toEqual({ kind: "invite link", origin: relay, ...token });
});

it("never mistakes the page's origin for the relay when the link is truncated or damaged", () => {
  for (const whole of [link, decodeURIComponent(link)]) {
    for (let length = whole.indexOf("/join") + 5; length < whole.length; length++)
      expect(parseInviteLink(whole.slice(0, length))).toMatchObject({ reason: "incomplete" });
  }
  for (const damaged of ["ftp%3A%2F%2F", "https%3A%2", "https%3A%2F%2Fme%40", ""]) {
    const text = link.replace("https%3A%2F%2F", damaged);
    expect(parseInviteLink(text)).toMatchObject({ reason: "damaged" });
  }
});

it.each(["", "/editor", "localhost:5173", "file:///a.html", "https://me:pw@my.app", 7])(
  "refuses to build an invite link for the page URL %j",
  (page) => expect(() => linkTo(page)).toThrow("`page` must be a full address"),
);
