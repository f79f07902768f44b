import { expect, it } from "vitest";
import { formatLinkingLink, parseCarried, wordsOf } from "@skein/shared/space/linking-secret.ts";
import { appAddressOf, mixUpText, oneTimeCode } from "./linking-text.ts";

const secret = new Uint8Array(16).fill(0x93);
const code = oneTimeCode(wordsOf(secret));
const recoveryWords = wordsOf(new Uint8Array(16).fill(0x13));

it("the one-time code for linking a device is twelve hyphenated upper-case words, and parses back to its secret", () => {
  expect(code).toMatch(/^[A-Z]+(-[A-Z]+){11}$/);
  expect(parseCarried(code)).toMatchObject({ kind: "linking", secret });
});

it.each([code, wordsOf(secret), formatLinkingLink("https://relay.example", secret)])(
  "the one-time code %s is accepted for linking a device, but not for recovery",
  (text) => {
    expect(mixUpText(text, "linking")).toBeUndefined();
    expect(mixUpText(text, "recovery")).toMatch(/^This is a one-time code/);
  },
);

it("recovery words are accepted only for recovery, and a typo is not reported as the wrong kind of code", () => {
  expect(mixUpText(recoveryWords, "recovery")).toBeUndefined();
  expect(mixUpText(recoveryWords, "linking")).toMatch(/^These are recovery words/);
  expect(mixUpText(`${recoveryWords}x`, "linking")).toBeUndefined();
});

it.each([
  [" skein.example.org/#/start ", "https://skein.example.org"],
  ["http://skein.example.org:8080", "http://skein.example.org:8080"],
  ["javascript://example.org", undefined],
  ["two words", undefined],
  ["", undefined],
])("the typed address “%s” opens %s", (typed, address) => {
  expect(appAddressOf(typed)).toBe(address);
});
