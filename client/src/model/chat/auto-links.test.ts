import { expect, it } from "vitest";
import { autoLinks } from "./auto-links.ts";

const channels = ["trip", "Trip plans", "küche"].map((name) => ({ name, href: `to:${name}` }));

it.each([
  ["Write to ana.b+club@mail.example.org.", "mailto:ana.b+club@mail.example.org"],
  ["'o'neil@example.org'", "mailto:o'neil@example.org"],
  ["Call +44 (0)20 7946 0958!", "tel:+442079460958"],
  ["(07700 900123)", "tel:07700900123"],
  ["07700 900123 (2 rings)", "tel:07700900123"],
  ["030/23125123", "tel:03023125123"],
  ["06.39.98.12.34", "tel:0639981234"],
  ["(212) 555-0123, or 212-555-0124", "tel:2125550123,tel:2125550124"],
  ["98765 43210", "tel:9876543210"],
  ["هاتف ٠١٠٠ ١٢٣ ٤٥٦٧", "tel:01001234567"],
  ["電話０９０－１２３４－５６７８、090ー1234ー5679", "tel:09012345678,tel:09012345679"],
  ["ana＠example.org", "mailto:ana@example.org"],
  ["See example.org/x, (youtu.be/a_b).", "https://example.org/x,https://youtu.be/a_b"],
  ["See #trip plans, #trip and #KÜCHE.", "to:Trip plans,to:trip,to:küche"],
])("turns the email addresses, phone numbers or channel names in %s into links", (text, hrefs) => {
  const segments = autoLinks(text, channels);
  expect(segments.flatMap(({ href }) => href ?? []).join()).toBe(hrefs);
  expect(segments.map((segment) => segment.text).join("")).toBe(text);
});

it.each([
  "2027-01-01, 01.02.2027 10 am, 01/02/27 0930, 01-02-2027 10:30",
  "09.00-17.00, 0900-1700, 01.02-05.02.2027",
  "1 250 000, +12 000 000, +12 345 678 €, $0123456789, +52.5200066, 0.123456789",
  "DE89 3704 0044 0532 0130 00, 4111 1111 1111 1111, order #0123456789",
  "192.168.100.200, ISBN 0306406152, 0-306-40615-2, 02134-1234, 1798761600",
  "react@19.1.0, git@example.org:ana/notes, @ana@example.org, müller@example.org",
  "12345 67890, ٢٠٢٧-٠١-٠٥, notes.md/x, ASP.NET/C, src/app.io/x, example.org",
  "#trips, #trip-2, page#trip, #unknown",
])("finds no email address, phone number or channel name to link in %s", (text) => {
  expect(autoLinks(text, channels)).toEqual([{ text, href: undefined }]);
});
