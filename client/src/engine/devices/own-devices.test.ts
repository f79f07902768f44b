import { expect, it } from "vitest";
import { nameOfBrowser } from "./own-devices.ts";

const mozilla = "Mozilla/5.0";

it.each([
  ["Firefox on Linux", `${mozilla} (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0`],
  [
    "Chrome on Android",
    `${mozilla} (Linux; Android 14) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Mobile Safari/537.36`,
  ],
  [
    "Safari on iPhone",
    `${mozilla} (iPhone; CPU iPhone OS 19_0 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/19.0 Mobile/15E148 Safari/604.1`,
  ],
  [
    "Edge on Windows",
    `${mozilla} (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36 Edg/140.0.0.0`,
  ],
  ["A device", "a test"],
])("a device's default name is %s", (name, userAgent) => {
  expect(nameOfBrowser(userAgent)).toBe(name);
});
