import type { Space } from "../api/space.ts";
import type { EngineCore } from "./engine-core.ts";

/** What the engine needs of a space that is loaded in this tab. */
export interface LoadedSpace
  extends Pick<Space, "tag" | "within" | "ending">, Partial<Pick<Space, "conversation">> {
  readonly core: EngineCore;
}
