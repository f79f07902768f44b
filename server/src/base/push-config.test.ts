/** Pure functions only: none of these addresses is contacted. */
import { expect, it } from "vitest";
import { isAllowedEndpoint } from "@skein/shared/protocol/push.ts";
import { readConfig } from "./config.ts";
import { pushConfig } from "./push-config.ts";

const { services } = pushConfig(["https://push.example", "https://*.wide.example"], undefined);

it.each([
  "https://fcm.googleapis.com/fcm/send/a:b-c_d",
  "https://updates.push.services.mozilla.com/wpush/v2/a",
  "https://web.push.apple.com/a",
  "https://wns2-par02p.notify.windows.com/w/?token=a%2b",
  "https://push.example/a",
  "https://eu.wide.example/a",
])("allows the push endpoint %s, which belongs to a listed service", (endpoint) =>
  expect(isAllowedEndpoint(services, endpoint)).toBe(true),
);

it.each([
  "http://push.example/a",
  "https://push.example:8443/a",
  "https://eu.wide.example:8443/a",
  "https://sub.push.example/a",
  "https://push.example.other.example/a",
  "https://push.example@other.example/a",
  "https://other.example\\.wide.example/a",
  "https://other.example#.wide.example/a",
  "https://notwide.example/a",
  "https://push.example/a\n",
  "",
])("refuses the malformed or unlisted push endpoint %j", (endpoint) =>
  expect(isAllowedEndpoint(services, endpoint)).toBe(false),
);

it("push notifications are on by default, and can be turned off or given more services", () => {
  const contact = "https://skein.example";
  expect(readConfig({ SKEIN_ORIGIN: contact })).toMatchObject({ config: { push: { contact } } });
  expect(readConfig({ SKEIN_PUSH: "off" })).toMatchObject({ config: { push: undefined } });
  expect(
    readConfig({ SKEIN_PUSH_SERVICES: "https://push.example/, https://*.wide.example" }),
  ).toMatchObject({ config: { push: { services } } });
});

it.each([
  ["SKEIN_PUSH_SERVICES", "http://push.example"],
  ["SKEIN_PUSH_SERVICES", "https://*.example"],
  ["SKEIN_PUSH_CONTACT", "admin@skein.example"],
])("refuses the invalid value %s=%s and names the setting", (name, value) => {
  expect(readConfig({ [name]: value })).toEqual({
    kind: "refused",
    problems: [expect.stringContaining(name)],
  });
});

it.each(["localhost:8443", "nas.local", "nas", "nas.home.arpa", "192.168.1.2", "[fd00::1]"])(
  "the Web Push contact address prefers a public origin to the local host %s, with a warning if there is none",
  (host) => {
    const [local, contact] = [`https://${host}`, "https://skein.example"];
    const accepted = { config: { push: { contact } }, warnings: [] };
    const warned = { warnings: [expect.stringContaining("Set SKEIN_PUSH_CONTACT")] };
    expect(readConfig({ SKEIN_ORIGIN: `${local},${contact}` })).toMatchObject(accepted);
    expect(readConfig({ SKEIN_ORIGIN: local, SKEIN_PUSH_CONTACT: contact })).toMatchObject(
      accepted,
    );
    expect(readConfig({ SKEIN_ORIGIN: local })).toMatchObject(warned);
    expect(readConfig({ SKEIN_PUSH_CONTACT: `mailto:admin@${host}` })).toMatchObject(warned);
    expect(readConfig({ SKEIN_ORIGIN: local, SKEIN_PUSH: "off" })).toMatchObject({ warnings: [] });
  },
);
