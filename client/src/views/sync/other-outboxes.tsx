/** Points to unsent changes in the user's other spaces, whose chats are in the same list. */
import { type ReactNode, useMemo } from "react";
import { t } from "../../language/t.ts";
import { derived, sameValue } from "../../platform/observable.ts";
import type { SpaceSummary } from "../../engine/api/app.ts";
import { Button } from "../../ui/button.tsx";
import { useObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { useInboxSpaces } from "../common/use-inbox.ts";

export interface OtherOutbox extends Pick<SpaceSummary, "tag" | "name"> {
  /** The number of unsent changes. Never 0. */
  readonly count: number;
}

/** The number in a space's outbox heading. */
export function unsentCount(
  listed: number,
  { sendsFiles, waiting }: { readonly sendsFiles: boolean; readonly waiting: number },
): number {
  // `waiting` can exceed the listed items. While the list is empty, it counts only changes that are
  // about to be delivered, so ignore it.
  return listed === 0 ? Number(sendsFiles) : Math.max(listed, waiting);
}

export function useOtherOutboxes(): readonly OtherOutbox[] {
  const { tag } = useSpace();
  const spaces = useInboxSpaces();
  const outboxes = useMemo(() => {
    const others = spaces
      .filter((space) => space.tag !== tag)
      .map((space) =>
        derived(
          [space.name, space.outbox.items, space.sync],
          (name, { length }, sync): OtherOutbox => ({
            tag: space.tag,
            name,
            count: unsentCount(length, sync),
          }),
        ),
      );
    return derived(others, (...all) => all.filter(({ count }) => count > 0), sameValue);
  }, [spaces, tag]);
  return useObservable(outboxes);
}

export function OtherOutboxLine({ tag, name, count }: OtherOutbox): ReactNode {
  const { go, setSide } = useAppNavigation();
  const open = (): void => {
    go({ kind: "space", space: tag, list: undefined });
    setSide({ kind: "sync" });
  };
  return (
    <p className="sync-line">
      <Shape of="clock" />
      <span className="sync-words">
        <bdi className="truncated" translate="no">
          {name}
        </bdi>
        <span className="sync-aside">
          {t("{count, plural, one {# change} other {# changes}} saved on this device", { count })}
        </span>
      </span>
      <Button size="small" look="quiet" label={t("Open {name}", { name })} onPress={open}>
        {t("Open")}
      </Button>
    </p>
  );
}
