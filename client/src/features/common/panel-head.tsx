import type { ReactNode } from "react";
import { X } from "lucide-react";
import { IconButton } from "../../ui/button.tsx";
import { useAppNavigation } from "./app-context.ts";

/** A side panel's heading and close button. `children` replaces `title` in the heading. */
export function PanelHead(props: { title: string; children?: ReactNode }): ReactNode {
  const { setSide } = useAppNavigation();
  return (
    <div className="panel-head">
      <h2 className="panel-title">{props.children ?? props.title}</h2>
      <IconButton label={`Close ${props.title.toLowerCase()}`} onPress={() => setSide(undefined)}>
        <X aria-hidden />
      </IconButton>
    </div>
  );
}
