/** Exchanges digests of a space's state with the other devices. */
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { stateComparisonOf } from "./state-comparison.ts";

export function inSpace({ core, host, services }: LedSpace): void {
  const { replica, devices, presence, effects } = services;
  const states = stateComparisonOf({
    core,
    version: () => replica.applied.version,
    present: () => devices.present(),
    whisper: (to, content) => presence.tell(to, content),
    onChanged: () => host.onChanged(),
  });
  services.plugIn({
    onCommand(command) {
      if (command.kind === "compare states") states.compare(command.isNew);
    },
    onShown: (from, content) => effects.start(states.hear(from, content), () => {}),
    status: () => ({ comparison: states.facts }),
  });
}
