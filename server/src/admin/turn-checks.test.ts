import { expect, test } from "vitest";
import { checkTurn } from "./turn-checks.ts";

test("fails a port that Chromium never uses, and suggests 443", async () => {
  const urls = ["turn:127.0.0.1:993?transport=tcp"];
  const config = { urls, secret: "0123456789abcdef", lifetimeMs: 60_000 };
  expect(await checkTurn(config, { now: () => 0 })).toMatchObject([
    {
      status: "failed",
      message: expect.stringContaining("Chrome") as unknown,
      fix: expect.stringContaining("443") as unknown,
    },
  ]);
});
