/** The side panel's content, and the frames that hold it. Loaded lazily. */
import { MessageInfoPanel } from "../views/chat/message-info.tsx";
import { ThreadPanel } from "../views/chat/thread-panel.tsx";
import { MembersPanel } from "../views/presence/members-panel.tsx";
import { SyncPanel } from "../views/sync/sync-panel.tsx";
import { type Side, useAppNavigation } from "../views/common/app-context.ts";
import { Dialog } from "../ui/dialog.tsx";
import { later, Meanwhile } from "../ui/later.tsx";
import { sideTitle } from "./side-title.ts";
import { FilesPanel } from "../views/files/files-panel.tsx";
import { CommentsPanel } from "../views/comments/comments-panel.tsx";
import { MentionsPanel } from "../views/mentions/mentions-panel.tsx";
import "./side-content.css";

export { SideBeside } from "./side-beside.tsx";

const HistoryPanel = later(
  async () => (await import("../views/history/history-panel.tsx")).HistoryPanel,
);

export function SideSheet({ side }: { readonly side: Side }) {
  const { setSide } = useAppNavigation();
  return (
    <Dialog title={sideTitle(side)} place="side" hidesTitle onClose={() => setSide(undefined)}>
      <SideContent side={side} />
    </Dialog>
  );
}

export function SideContent({ side }: { readonly side: Side }) {
  return <Meanwhile>{panelOf(side)}</Meanwhile>;
}

function panelOf(side: Side): React.ReactNode {
  switch (side.kind) {
    case "members":
      return <MembersPanel />;
    case "sync":
      return <SyncPanel />;
    case "files":
      return <FilesPanel channel={side.channel} />;
    case "history":
      return <HistoryPanel key={side.note} note={side.note} />;
    case "comments":
      return <CommentsPanel key={side.note} note={side.note} />;
    case "mentions":
      return <MentionsPanel key={side.note} note={side.note} />;
    case "thread":
      return <ThreadPanel key={side.message} channel={side.channel} message={side.message} />;
    case "message":
      return <MessageInfoPanel message={side.message} />;
  }
}
