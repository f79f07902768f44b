/** What the facades that Node and browsers share need of the runtime. */
import type { Observable } from "../platform/observable.ts";
import type { App } from "../runtime/api/app.ts";
import type { SyncState } from "../runtime/api/sync.ts";
import type { EngineApp } from "../runtime/leader/engine-app.ts";
import type { BaseSpace } from "../runtime/spaces/base-space.ts";
import type { ManagedSpace } from "../runtime/spaces/open-spaces.ts";

export type SdkSpace = BaseSpace & ManagedSpace & { readonly sync: Observable<SyncState> };

export type SdkApp<Space extends SdkSpace = SdkSpace> = Pick<
  EngineApp<Space>,
  keyof EngineApp<Space>
> &
  Pick<App, "me" | "spaces" | "troubles" | "unsaved" | "leave">;
