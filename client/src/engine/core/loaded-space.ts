import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Observable } from "../../platform/observable.ts";
import type { SpaceEnding } from "../api/space-kind.ts";
import type { SpaceCore } from "./space-core.ts";

/** What the engine's services need of a space that is loaded in this tab. */
export interface LoadedSpace {
  readonly tag: SpaceTag;
  readonly within: SpaceTag | undefined;
  readonly core: SpaceCore;
  readonly ending: Observable<SpaceEnding | undefined>;
  /** Its value is set while a nested space is listed to the user. */
  readonly conversation?: Observable<unknown>;
}
