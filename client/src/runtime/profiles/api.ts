/** The views' interface to members' photos, and to the names and pictures of spaces. All work offline. */
import type { MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Observable } from "../../platform/observable.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";

export interface Profiles {
  /** Image URLs from all of the user's spaces. Blocked and former members have none. */
  readonly pictures: Observable<ReadonlyMap<MemberId | SpaceTag, string>>;
  /** Sets the user's photo to a JPEG of at most 12,000 bytes. Undefined removes it. */
  setPhoto(jpeg: Uint8Array | undefined): Promise<void>;
  /** Like `setPhoto`. Rejects unless the user is an owner of the workspace. */
  setSpacePicture(space: SpaceTag, jpeg: Uint8Array | undefined): Promise<void>;
  /** Rejects for an invalid name, and unless the user is an owner of the workspace. */
  renameSpace(space: SpaceTag, name: string): Promise<void>;
}

export interface SpaceRename extends Stamp {
  readonly by: MemberId;
  readonly name: string;
  /** By the owner's clock. Undefined until the entry after the rename has arrived. */
  readonly atMs: number | undefined;
}
