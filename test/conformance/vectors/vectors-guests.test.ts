/** The placeholders of docs/protocol/audiences.md. */
import { expect, it } from "vitest";
import { Element, keyOf, Text } from "@skein/client/model/content/content.ts";
import { GuestRedaction } from "@skein/client/model/content/redact.ts";
import { relaySuite } from "@skein/server/base/suite.ts";
import { H } from "../../support/open-ssl.ts";

const digest = (text: string) =>
  H("skein/guest-placeholder", Buffer.from(`salt${text}`)).toString("hex");
const line = (member: string, link: Record<string, string>) => [
  new Text([{ text: "@Ben", marks: { link: { href: `member:${member}:Ben` } } }]),
  new Element("noteLink", link, []),
];

it("mentions and note links in a note shared with guests are replaced with placeholders, which the sharing member can reverse", () => {
  const member = "ab".repeat(16);
  const content = line(member, { title: "Pay", note: "01", anchor: "May" });
  const redaction = new GuestRedaction(relaySuite(), "salt");
  const note = digest('["noteLink",{"anchor":"May","note":"01","title":"Pay"},[]]').slice(0, 16);
  const hidden = redaction.hide(content);
  expect(keyOf(hidden)).toBe(
    keyOf(line(digest(member).slice(0, 32), { note, title: "Private note" })),
  );
  expect(keyOf(redaction.restore(hidden))).toBe(keyOf(content));
});
