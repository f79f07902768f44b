import type { ReactNode } from "react";
import { X } from "lucide-react";
import { t } from "../../language/t.ts";
import { IconButton } from "../../ui/button.tsx";
import { type Side, useAppNavigation } from "./app-context.ts";

const closeLabels: Readonly<Record<Side["kind"], string>> = {
  members: t("Close members"),
  sync: t("Close sync"),
  files: t("Close files"),
  history: t("Close history"),
  comments: t("Close comments"),
  mentions: t("Close links to this note"),
  thread: t("Close thread"),
  message: t("Close message info"),
};

/** A side panel's heading and close button. `children` replaces `title` in the heading. */
export function PanelHead(props: { title: string; children?: ReactNode }): ReactNode {
  const { side, setSide } = useAppNavigation();
  return (
    <div className="panel-head">
      <h2 className="panel-title">{props.children ?? props.title}</h2>
      <IconButton
        label={side ? closeLabels[side.kind] : t("Close")}
        onPress={() => setSide(undefined)}
      >
        <X aria-hidden />
      </IconButton>
    </div>
  );
}
