/** Completes the `EngineDevice` that all services of a tab share, once its database is open. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { EngineDevice } from "./engine-device.ts";
import { ReadPrivacy } from "./read-privacy.ts";
import { TabChannel } from "./tabs.ts";
import { TypingScheduler, type TypingWaits } from "./typing-scheduler.ts";

type DeviceParts = Required<
  Omit<
    EngineDevice,
    "env" | "tabs" | "privacy" | "shown" | "previewed" | "typing" | "projectedDocuments"
  >
>;

export function newDevice<Parts extends DeviceParts>(parts: Parts): Parts & EngineDevice {
  const { env, idleMs } = parts.platform;
  return newDeviceWith(parts, new TypingScheduler(env.clock, parts.scheduler, idleMs));
}

export function newDeviceWith<Parts extends DeviceParts>(
  parts: Parts,
  typing: TypingWaits,
): Parts & EngineDevice {
  const { name, platform, troubles } = parts;
  const tabs = new TabChannel({
    channel: platform.newChannel(name),
    id: toHex(platform.env.random.bytes(8)),
    onNewerVersion: () => {
      troubles.raise({ kind: "update needed", atMs: platform.env.clock.now() });
    },
  });
  return {
    ...parts,
    env: platform.env,
    tabs,
    privacy: new ReadPrivacy(),
    shown: Promise.resolve(),
    typing,
  };
}
