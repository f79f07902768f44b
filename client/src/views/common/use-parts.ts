import { useMemo } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type ChannelPart, partsOf } from "../../runtime/conversations/api.ts";
import { useShown } from "../../ui/observable.ts";
import { useApp, useSpace } from "./app-context.ts";

/** The shown channel and any duplicates that devices created concurrently, as a stable list. */
export function useParts(id: DocumentId): readonly ChannelPart[] {
  const [app, space] = [useApp(), useSpace()];
  const tags = useShown(space.conversation, (row) => row?.parts?.map((part) => part.space).join());
  // oxlint-disable-next-line react/exhaustive-deps -- `tags` tracks what `partsOf` reads
  return useMemo(() => partsOf(app, space, id), [app, space, id, tags]);
}
