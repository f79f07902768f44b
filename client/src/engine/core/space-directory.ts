/**
 * The interface through which services list, open, create and join the spaces of this device.
 * open-spaces.ts implements it.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { SpaceKind } from "@skein/shared/space/membership-operation.ts";
import type { Observable } from "../../platform/observable.ts";
import type { OwnIdentity } from "./identity.ts";
import type { LoadedSpace } from "./loaded-space.ts";
import type { PersonalSettings } from "./settings.ts";
import type { SpaceCore } from "./space-core.ts";
import type { SpaceRecord, SpaceRecords } from "./space-records.ts";

type StoredRecords = Awaited<ReturnType<SpaceRecords["all"]>>;
type Entrance = Omit<SpaceRecord, "replica">;

export interface EngineDirectory {
  /** Includes the personal space, the hidden one that holds the user's settings. */
  readonly cores: Observable<readonly SpaceCore[]>;
  /** Excludes the personal space. */
  readonly all: Observable<readonly LoadedSpace[]>;
  readonly personal: Observable<PersonalSettings | undefined>;
  /** Resolves once every conversation is loaded, or listed from its stored summary. */
  readonly whole: Promise<void>;
  space(tag: SpaceTag): LoadedSpace | undefined;
  core(tag: SpaceTag): SpaceCore | undefined;
  records(): Promise<StoredRecords>;
  begin(records: StoredRecords, isFirst: (conversation: SpaceTag) => boolean): Promise<void>;
  follow(records: StoredRecords): Promise<void>;
  found(
    kind: SpaceKind,
    name: string,
    identity: OwnIdentity,
    more?: Partial<SpaceRecord>,
  ): Promise<SpaceCore>;
  foundPersonal(identity: OwnIdentity): Promise<void>;
  join(tag: SpaceTag, entrance: Entrance, identity: OwnIdentity): Promise<boolean>;
  enterOwn(tag: SpaceTag, entrance: Entrance): Promise<void>;
  forgetLeft(): Promise<void>;
  stop(): void;
}

/** Throws until the user has entered a name. */
export function personalSpace(held: EngineDirectory): [SpaceCore, PersonalSettings] {
  const core = held.cores.get().find(({ record }) => record.get().kind === "personal");
  const settings = held.personal.get();
  // Untranslated: an error for developers.
  if (core === undefined || settings === undefined) throw new Error("This device has no user yet.");
  return [core, settings];
}
