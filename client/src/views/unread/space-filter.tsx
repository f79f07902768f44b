/** The row of buttons that narrows *Chats*, *Unread* or search to one space. */
import type { ReactNode } from "react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { focusWhenFree } from "../../ui/focus-when-free.ts";
import { useObservable } from "../../ui/observable.ts";
import { useApp, useAppNavigation, useSpace } from "../common/app-context.ts";
import { useInboxSpaces } from "../common/use-inbox.ts";
import { Unread } from "./unread.tsx";
import "./space-filter.css";

interface SpaceFilterProps {
  /** Undefined for all spaces. */
  readonly chosen: SpaceTag | undefined;
  readonly onChoose: (space: SpaceTag | undefined) => void;
  readonly showsUnread?: boolean;
}

/** Renders nothing for a user with one space. */
export function SpaceFilter({ chosen, onChoose, showsUnread }: SpaceFilterProps): ReactNode {
  const spaces = useInboxSpaces();
  const summaries = useObservable(useApp().spaces).filter(({ tag }) =>
    spaces.some((space) => space.tag === tag),
  );
  if (spaces.length < 2) return null;
  const choice = (tag: SpaceTag | undefined, label: ReactNode): ReactNode => (
    <BareButton
      key={tag ?? "all"}
      className="space-choice"
      aria-pressed={tag === chosen}
      ref={tag === chosen ? intoView : undefined}
      onPress={() => onChoose(tag)}
    >
      {label}
    </BareButton>
  );
  return (
    <fieldset aria-label={t("Filter by space")} className="space-filter">
      {choice(undefined, t("All spaces"))}
      {summaries.map(({ tag, name, unread }) =>
        choice(
          tag,
          <>
            <bdi className="truncated">{name}</bdi>
            {showsUnread && <Unread count={unread} />}
          </>,
        ),
      )}
    </fieldset>
  );
}

function intoView(button: HTMLElement | null): void {
  button?.scrollIntoView({ block: "nearest", inline: "nearest" });
}

interface ListFilterProps {
  readonly list: "channels" | "unread";
  readonly isFiltered: boolean;
}

/**
 * The filter of a list that is a screen. Choosing a space also makes it the current one, so that
 * the header, *New channel* and *Invite* belong to the chats that are shown.
 */
export function ListFilter({ list, isFiltered }: ListFilterProps): ReactNode {
  const { go } = useAppNavigation();
  const current = useSpace().tag;
  const choose = (tag: SpaceTag | undefined): void => {
    const filter = tag && { space: tag, isFiltered: true };
    go({ kind: "space", space: current, list, ...filter }, { replace: true });
    // Switching spaces remounts the screen, which removes the focused button.
    if (tag !== undefined && tag !== current)
      focusWhenFree(() => document.querySelector('.space-choice[aria-pressed="true"]'));
  };
  return <SpaceFilter chosen={isFiltered ? current : undefined} onChoose={choose} showsUnread />;
}
