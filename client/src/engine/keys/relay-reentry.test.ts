import { codes } from "@skein/shared/protocol/codes.ts";
import { expect, it, vi } from "vitest";
import { Cell } from "../../platform/observable.ts";
import { RelayReentry } from "./relay-reentry.ts";

vi.mock("./key-requests.ts", () => ({
  encryptKeyRequest: () => Promise.resolve(Uint8Array.of(1)),
}));

it("a device handles a second authentication failure at the relay without delay if it has tried newer keys since the first", async () => {
  const refusal = { kind: "refused", relay: "", code: codes.unproven, reason: "keys have changed" };
  let now = 0;
  const onAccess = vi.fn<() => void>();
  const reentry = new RelayReentry(
    {
      core: {
        record: { get: () => ({ certificates: [] }) },
        device: {
          env: { clock: { now: () => now } },
          platform: { page: { active: new Cell(true) } },
        },
      },
      onAccess,
      onDue: () => {},
      onChanged: () => reentry.seen(refusal),
    },
    { awaitsRelay: false },
  );
  const shown = vi.spyOn(reentry, "shown", "get").mockReturnValue("older");
  reentry.seen(refusal);
  now = 60_000;
  shown.mockReturnValue("newer");
  reentry.seen(refusal);

  await reentry.tick(Promise.resolve());
  expect(reentry.wakeAtMs()).toBe(now);
  await reentry.tick(Promise.resolve());
  expect(onAccess).toHaveBeenCalledOnce();
});

it("a device handles a refusal without delay if it has been connected since it last had to wait", () => {
  const refusal = { kind: "refused", relay: "", code: codes.unproven, reason: "keys have changed" };
  const reentry = new RelayReentry(
    {
      core: {
        record: { get: () => ({ certificates: [] }) },
        device: {
          env: { clock: { now: () => 0 } },
          platform: { page: { active: new Cell(true) } },
        },
      },
      onDue: () => {},
    },
    { awaitsRelay: false },
  );
  vi.spyOn(reentry, "shown", "get").mockReturnValue("keys");
  reentry.keyRequests = 6;
  reentry.seen(refusal);
  expect(reentry.wakeAtMs()).toBeGreaterThan(0);

  reentry.keyRequests = 0;
  reentry.seen({ kind: "connected", relay: "" });
  reentry.seen(refusal);
  expect(reentry.wakeAtMs()).toBe(0);
});
