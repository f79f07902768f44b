import { expect, test } from "vitest";
import { readConfig } from "./config.ts";

test.each(["SKIEN_SPACE_TOKEN", "skein_space_token", "SKEIN-SPACE-TOKEN", "SPACE_TOKEN"])(
  "warns that %s may be a misspelling of SKEIN_SPACE_TOKEN",
  (name) => {
    expect(readConfig({ [name]: "secret", PORT: "1", SKEIN_EMPTY: "" })).toMatchObject({
      warnings: [`${name} is not a known setting (did you mean SKEIN_SPACE_TOKEN?)`],
    });
  },
);

test.each([
  ["SKEIN_ADMIN_HOST", "127.0.0.1"],
  ["SKEIN_MEMBER_SPACES", "5"],
  ["SKEIN_PUSH_CONTACT", "https://skein.example"],
])("warns that %s is ignored while the feature that it configures is off", (name, value) => {
  expect(readConfig({ [name]: value, SKEIN_PUSH: "off" })).toMatchObject({
    warnings: [expect.stringContaining(`${name} is ignored because`)],
  });
});

test("warns when HTTPS_PROXY is set without NODE_USE_ENV_PROXY", () => {
  const HTTPS_PROXY = "http://proxy.example";
  expect(readConfig({ HTTPS_PROXY })).toMatchObject({
    warnings: [expect.stringContaining("NODE_USE_ENV_PROXY")],
  });
  expect(readConfig({ HTTPS_PROXY, NODE_USE_ENV_PROXY: "1" })).toMatchObject({ warnings: [] });
});
