/** The side panel's content, and the frames that hold it. Loaded lazily. */
import { MessageInfoPanel } from "../features/chat/message-info.tsx";
import { ThreadPanel } from "../features/chat/thread-panel.tsx";
import { MembersPanel } from "../features/presence/members-panel.tsx";
import { SyncPanel } from "../features/sync/sync-panel.tsx";
import { type Side, useAppNavigation } from "../features/common/app-context.ts";
import { Dialog } from "../ui/dialog.tsx";
import { later, Meanwhile } from "../ui/later.tsx";
import { sideTitle } from "./side-title.ts";
import "./side-content.css";

export { SideBeside } from "./side-beside.tsx";

const FilesPanel = later(
  async () => (await import("../features/files/files-panel.tsx")).FilesPanel,
);
const CommentsPanel = later(
  async () => (await import("../features/comments/comments-panel.tsx")).CommentsPanel,
);
const MentionsPanel = later(
  async () => (await import("../features/mentions/mentions-panel.tsx")).MentionsPanel,
);
const HistoryPanel = later(
  async () => (await import("../features/history/history-panel.tsx")).HistoryPanel,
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
