/** What the methods that load on demand get from their device or space. */
import type { InTurn } from "../apply-change.ts";
import type { Lifetime } from "../lifetime.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import type { DeviceTools } from "../tool-types.ts";
import type { FullBrowserSkein, FullBrowserSpace, SkeinOptions } from "../types.ts";

export interface DeviceContext<Space extends FullBrowserSpace = FullBrowserSpace> {
  readonly life: Lifetime;
  readonly options: Pick<SkeinOptions, "name" | "token">;
  readonly defaultName: string;
  readonly facade: Omit<FullBrowserSkein<Space>, keyof DeviceTools<Space>>;
  /** Rejects with `no-relay` on a new device that has none. */
  readonly start: () => Promise<Engine>;
  /** Stops the runtime at once, and deletes all that it stores. */
  readonly erase: () => Promise<void>;
}

export interface SpaceContext {
  readonly app: Engine;
  readonly space: Space;
  readonly life: Lifetime;
  readonly inTurn: InTurn;
  readonly sync: FullBrowserSpace["sync"];
}
