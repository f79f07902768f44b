/** The menu button of the whole note list. */
import { MoreHorizontal } from "lucide-react";
import { t } from "../../../language/t.ts";
import { BareButton } from "../../../ui/bare-button.tsx";
import { later } from "../../../ui/later.tsx";
import { Opener } from "../../../ui/menu.tsx";

const NotesPopover = later(async () => (await import("./notes-popover.tsx")).NotesPopover);

export function NotesMore() {
  return (
    <Opener popup="menu" opened={(state) => <NotesPopover {...state} />}>
      <BareButton className="icon-button" aria-label={t("Notes list options")}>
        <MoreHorizontal aria-hidden />
      </BareButton>
    </Opener>
  );
}
