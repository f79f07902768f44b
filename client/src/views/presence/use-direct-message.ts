import type { MemberId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { attempt } from "../../ui/attempt.ts";
import { useMaybeObservable } from "../../ui/observable.ts";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { useIsGuestSpace } from "../common/is-guest-space.ts";
import { useBlocked } from "../common/moderating.tsx";

/** Returns a function that opens the direct conversation, or undefined if the user cannot have one. */
export function useDirectMessage(
  member: MemberId,
  onOpened?: () => void,
): (() => void) | undefined {
  const { app, go } = useAppNavigation();
  const space = useSpace();
  const isRemoved = useMaybeObservable(app.space(space.within ?? space.tag)?.isRemoved);
  const isBlocked = useBlocked(space).has(member);
  if (useIsGuestSpace() || isRemoved === true || isBlocked) return undefined;
  const open = async (): Promise<void> => {
    const tag = await app.conversations.start(space.within ?? space.tag, {
      kind: "direct",
      others: [member],
    });
    const channel = app
      .space(tag)
      ?.chat.channels.get()
      .find(({ general }) => general)?.id;
    onOpened?.();
    if (channel !== undefined) go({ kind: "channel", space: tag, channel });
  };
  return () => attempt(open(), t("The conversation could not be opened. Please try again."));
}
