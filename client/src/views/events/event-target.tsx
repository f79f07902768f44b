/** Where new events go, and who can then read them. */
import type { ReactNode } from "react";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import { readersInWords } from "../../engine/api/space-text.ts";
import { useMaybeObservable } from "../../ui/observable.ts";
import { useApp } from "../common/app-context.ts";

export interface EventTarget {
  readonly value: string;
  readonly label: string;
  readonly space: SpaceTag;
  /** The chat that gets the card. */
  readonly channel?: DocumentId;
  /** The user's private notes in `space`, which may not exist yet. */
  readonly isOnlyMe?: boolean;
}

export async function spaceOf(app: Engine, { space, isOnlyMe }: EventTarget): Promise<Space> {
  const tag = isOnlyMe ? await app.conversations.onlyMe(space) : space;
  const found = app.space(tag);
  // Untranslated: an error for developers.
  if (found === undefined) throw new Error("The space is no longer on this device.");
  return found;
}

export function Readers({ target }: { readonly target: EventTarget }): ReactNode {
  const space = useApp().space(target.space);
  const description = useMaybeObservable(space?.description);
  const row = useMaybeObservable(space?.chat.channels)?.find(({ id }) => id === target.channel);
  if (description === undefined) return null;
  const readers = target.isOnlyMe ? t("only you") : readersInWords(description);
  return (
    <p className="field-hint" translate="no">
      {t("Visible to {readers}.", { readers })}{" "}
      {Boolean(row?.stays?.days) &&
        t("The answers disappear with the messages, but the event stays.")}
    </p>
  );
}
