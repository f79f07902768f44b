/** Who can read a note. Each audience is a space with its own keys, catalog and search index. */
import { Cell, type Observable } from "../../platform/observable.ts";
import type { Space } from "./space.ts";

export interface NoteAudience {
  /** The whole space, only this user, a private channel, or a direct conversation. */
  readonly kind: "space" | "me" | "private" | "direct";
  readonly name: string;
  /** Holds the audience's notes. */
  readonly space: Space;
}

const none = new Cell<readonly NoteAudience[]>([]);

/**
 * The space itself, then each smaller audience of this user that has notes. Complete once `App.isWhole`.
 * Devices that were apart can each have created an audience of kind `me`.
 */
export const noteAudiences = (space: Space): Observable<readonly NoteAudience[]> =>
  space.audiences ?? none;
