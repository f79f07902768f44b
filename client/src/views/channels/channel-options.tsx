/** The menu button of a channel or conversation, in the sidebar and in its header. */
import { MoreHorizontal } from "lucide-react";
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import type { ChannelRow } from "../../runtime/chat/api.ts";
import { useSpace } from "../common/app-context.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { later } from "../../ui/later.tsx";
import { Opener } from "../../ui/menu.tsx";
import type { ChannelTarget } from "./channel-gestures.ts";

const ChannelPopover = later(async () => (await import("./channel-popover.tsx")).ChannelPopover);

export interface ChannelMenuProps {
  readonly channel: ChannelRow;
  readonly isCurrent: boolean;
  /** Whether the button is in a sidebar row, where it appears on hover or focus. */
  readonly inRow?: boolean;
}

export function ChannelMenu({ channel: { id, name }, isCurrent, inRow = false }: ChannelMenuProps) {
  const { tag, within } = useSpace();
  return (
    <ChannelOptions
      tag={tag}
      id={id}
      isCurrent={isCurrent}
      inRow={inRow}
      called={within === undefined ? `#${name}` : name}
    />
  );
}

export function ChannelOptions({
  called,
  inRow,
  ...target
}: ChannelTarget & { readonly called: string; readonly inRow: boolean }): ReactNode {
  const label = t("Options for {name}", { name: called });
  return (
    <Opener
      popup="menu"
      opened={(state) => <ChannelPopover label={label} {...target} {...state} />}
    >
      <BareButton className={inRow ? "icon-button row-menu" : "icon-button"} aria-label={label}>
        <MoreHorizontal aria-hidden />
      </BareButton>
    </Opener>
  );
}
