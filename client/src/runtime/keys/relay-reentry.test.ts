import { codes } from "@skein/shared/protocol/codes.ts";
import { expect, it, vi } from "vitest";
import { RelayReentry } from "./relay-reentry.ts";

vi.mock("./key-requests.ts", () => ({
  encryptKeyRequest: () => Promise.resolve(Uint8Array.of(1)),
}));

it("when the relay refuses a device's old keys and then its newer keys, the device handles the second refusal without delay", async () => {
  const refusal = { kind: "refused", relay: "", code: codes.unproven, reason: "keys have changed" };
  let now = 0;
  const onAccess = vi.fn<() => void>();
  const reentry = new RelayReentry({
    core: {
      record: { get: () => ({ certificates: [] }) },
      device: { env: { clock: { now: () => now } } },
    },
    onAccess,
    onDue: () => {},
    onChanged: () => reentry.seen(refusal),
  });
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
