/** What a space is used for and who can read it (docs/design/audiences.md). */
import type { MemberId, SpaceTag } from "@skein/shared/id/id.ts";

/** Finer than the kind that a space records when it is created. */
export type KindOfSpace =
  | "workspace"
  /** A private channel or direct conversation. */
  | "conversation"
  | "private notes"
  /** One note behind a guest link, on the devices of its host and of its guests. */
  | "guest copy"
  /** The user's settings and devices. */
  | "personal";

export interface SpaceReader {
  readonly id: MemberId;
  readonly name: string;
  /** The display name, disambiguated if another member of the workspace has the same name. */
  readonly called: string;
}

/** Derived from the space's own membership, so it is also correct for a space that no list shows. */
export interface SpaceDescription {
  readonly space: SpaceTag;
  readonly kind: KindOfSpace;
  /** A direct conversation is named after its members, and a guest copy after its note. */
  readonly name: string;
  readonly isDirect: boolean;
  /** The other members of a conversation. Empty for other kinds. */
  readonly others: readonly SpaceReader[];
  /** Names of those who left a conversation. They can read on until its keys change. */
  readonly former: readonly string[];
  /** Those of `others` who have not received it yet, and depend on this user for its keys. */
  readonly awaited: readonly MemberId[];
  /** A conversation that lists omit because the user blocked a member. Its members still read it. */
  readonly isBlocked: boolean;
}

export interface SpaceEnding {
  readonly by: string;
  readonly atMs: number;
}
