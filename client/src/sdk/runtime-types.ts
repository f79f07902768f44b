/** What the facades that Node and browsers share need of the runtime. */
import type { Observable } from "../platform/observable.ts";
import type { App } from "../runtime/api/app.ts";
import type { SyncState } from "../engine/api/sync.ts";
import type { EngineApp } from "../engine/leader/engine-app.ts";
import type { BaseSpace } from "../engine/spaces/base-space.ts";
import type { ManagedSpace } from "../engine/spaces/open-spaces.ts";

export type SdkSpace = BaseSpace & ManagedSpace & { readonly sync: Observable<SyncState> };

export type SdkApp<Space extends SdkSpace = SdkSpace> = Pick<
  EngineApp<Space>,
  keyof EngineApp<Space>
> &
  Pick<App, "me" | "spaces" | "troubles" | "unsaved" | "leave">;
