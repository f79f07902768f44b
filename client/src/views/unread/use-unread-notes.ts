/** Follows the unread notes of several spaces, in every audience that the user is in. */
import { useMemo } from "react";
import type { Space } from "../../engine/space.ts";
import { Cell, derived, each, nested, type Observable } from "../../platform/observable.ts";
import type { UnreadNoteList, UnreadNotes } from "../../runtime/unread/api.ts";
import { useObservable } from "../../ui/observable.ts";

export interface AudienceNews extends UnreadNoteList {
  readonly workspace: Space;
  /** Holds the notes: the workspace, or a conversation in it. */
  readonly space: Space;
  /** Undefined until it has loaded. */
  readonly unread: UnreadNotes | undefined;
}

function newsOf(workspace: Space, space: Space): Observable<AudienceNews> {
  const loaded = new Cell<UnreadNotes | undefined>(undefined);
  const hasFailed = new Cell(false);
  space.unreadNotes().then(
    (unread) => loaded.set(unread),
    () => hasFailed.set(true),
  );
  return derived(
    [loaded, nested(loaded, (unread) => unread?.list), hasFailed],
    (unread, list, isFailed) => ({
      workspace,
      space,
      unread,
      ...(list ?? { state: isFailed ? "failed" : "reading", lines: [], marked: new Set() }),
    }),
  );
}

function newsIn(workspace: Space): Observable<readonly AudienceNews[]> {
  // Private notes count too, because the edits of the user's own devices can cross.
  const spaces = derived([workspace.audiences, workspace.guestNote], (audiences, guestNote) =>
    guestNote ? [] : audiences.map(({ space }) => space),
  );
  return each(spaces, (space) => newsOf(workspace, space));
}

/** `spaces` must be stable. */
export const useUnreadNotes = (spaces: readonly Space[]): readonly AudienceNews[] =>
  useObservable(useMemo(() => derived(spaces.map(newsIn), (...all) => all.flat()), [spaces]));
