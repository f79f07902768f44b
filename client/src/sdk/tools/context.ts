/** What the methods that load on demand get from their device or space. */
import type { InTurn } from "../apply-change.ts";
import type { BrowserSkein, BrowserSpace } from "../browser/types.ts";
import type { Lifetime } from "../lifetime.ts";
import type { SdkApp, SdkSpace } from "../runtime-types.ts";
import type { SkeinOptions } from "../types.ts";

export interface DeviceContext<Space extends BrowserSpace = BrowserSpace> {
  readonly life: Lifetime;
  readonly options: Pick<SkeinOptions, "name" | "token">;
  readonly defaultName: string;
  readonly facade: BrowserSkein<Space>;
  /** Rejects with `no-relay` on a new device that has none. */
  readonly start: () => Promise<SdkApp>;
  /** Stops the runtime at once, and deletes all that it stores. */
  readonly erase: () => Promise<void>;
}

export interface SpaceContext {
  readonly app: SdkApp;
  readonly space: SdkSpace;
  readonly life: Lifetime;
  readonly inTurn: InTurn;
  readonly sync: BrowserSpace["sync"];
}
