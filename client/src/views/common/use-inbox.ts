/** Hooks for the views that cover all of the user's spaces. */
import { useMemo } from "react";
import { inboxNews, inboxSpaces, type SpaceNews } from "../../runtime/api/inbox.ts";
import type { Space } from "../../engine/space.ts";
import { useObservable } from "../../ui/observable.ts";
import { useApp, useSpace } from "./app-context.ts";

/** The array stays the same until a space is added or removed. */
export function useInboxSpaces(): readonly Space[] {
  const app = useApp();
  const { tag } = useSpace();
  return useObservable(useMemo(() => inboxSpaces<Space>(app, tag), [app, tag]));
}

/** `spaces` must be stable. */
export const useInboxNews = (spaces: readonly Space[]): readonly SpaceNews[] =>
  useObservable(useMemo(() => inboxNews(spaces), [spaces]));
