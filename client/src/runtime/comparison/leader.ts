/** Exchanges digests of a space's state with the other devices. */
import type { LedSpace } from "../../engine/leader/led-space.ts";
import type { StateComparison } from "./state-comparison.ts";

export function inSpace({ services }: LedSpace): void {
  let states: StateComparison | undefined;
  // Few sessions compare, so the code loads with the first command or request.
  const withStates = (action: (loaded: StateComparison) => void): void =>
    services.effects.start(import("./state-comparison.ts"), (loaded) =>
      action((states ??= loaded.stateComparisonOf(services))),
    );
  services.plugIn({
    onCommand(command) {
      if (command.kind === "compare states") withStates((loaded) => loaded.compare(command.isNew));
    },
    onShown: (from, content) =>
      withStates((loaded) => services.effects.start(loaded.hear(from, content), () => {})),
    status: () => ({ comparison: states?.facts }),
  });
}
