/** The menu button of the whole note list. */
import { MoreHorizontal } from "lucide-react";
import { t } from "../../../language/t.ts";
import { BareButton } from "../../../ui/bare-button.tsx";
import { Opener } from "../../../ui/menu.tsx";
import { NotesPopover } from "./lazy-tree-tools.ts";

export function NotesMore() {
  return (
    <Opener popup="menu" opened={(state) => <NotesPopover {...state} />}>
      <BareButton className="icon-button" aria-label={t("Notes list options")}>
        <MoreHorizontal aria-hidden />
      </BareButton>
    </Opener>
  );
}
